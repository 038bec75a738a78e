package cli

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/study/override"
)

// blockNamed gives the block of that name, nil without one.
func blockNamed(s *dsl.Script, name string) *dsl.Block {
	for _, b := range s.Blocks {
		if b.Name == name {
			return b
		}
	}
	return nil
}

// blockNames lists the blocks of some kinds.
func blockNames(s *dsl.Script, kinds ...dsl.BlockKind) []string {
	var names []string
	for _, b := range s.Blocks {
		if slices.Contains(kinds, b.Kind) {
			names = append(names, b.Name)
		}
	}
	return names
}

// notTaken says why a command cannot take the block of that name: there is none, or it is of a kind that another command
// takes. The kinds are those that the command takes itself.
func notTaken(s *dsl.Script, name string, kinds ...dsl.BlockKind) error {
	b := blockNamed(s, name)
	if b == nil {
		return noRun(name, blockNames(s, kinds...))
	}
	return otherKind(s, b)
}

// otherKind says what a block is, and which command takes it.
func otherKind(s *dsl.Script, b *dsl.Block) error {
	takes := func(command string, flags ...string) string {
		words := append([]string{"dlock", command, dsl.ShellFile(s.File), "--run", dsl.ShellWord(b.Name)}, flags...)
		return "`" + strings.Join(words, " ") + "`"
	}
	switch b.Kind {
	case dsl.SweepBlock:
		return fmt.Errorf("%q is a sweep; %s runs all of it, and %s one cell", b.Name, takes("sweep"), takes("run", cellFlags(b)))
	case dsl.ExploreBlock:
		return fmt.Errorf("%q is an explore block; %s takes it", b.Name, takes("explore"))
	default:
		return fmt.Errorf("%q is a run; %s takes it", b.Name, takes("run"))
	}
}

// oneCell refuses a sweep of which the overrides leave more than one cell, for a command that is about single runs.
func oneCell(b *dsl.Block, over []compile.Override) error {
	if b == nil || b.Kind != dsl.SweepBlock {
		return nil
	}
	for _, a := range b.Axes {
		if !slices.ContainsFunc(over, func(o compile.Override) bool { return o.Name == a.Name }) {
			return fmt.Errorf("%q is a sweep, and this command is about one run; choose a cell, as in %s", b.Name, cellFlags(b))
		}
	}
	return nil
}

// cellFlags writes the flags that choose the first cell of a sweep.
func cellFlags(b *dsl.Block) string {
	var flags []string
	for _, a := range b.Axes {
		value := "N"
		if len(a.Items) > 0 {
			if n, plain := a.Items[0].Lo.(*dsl.Num); plain {
				value = fmt.Sprint(n.Value)
			} else if a.Items[0].Word != "" {
				value = a.Items[0].Word
			}
		}
		flags = append(flags, "--set "+dsl.ShellWord(a.Name+"="+value))
	}
	return strings.Join(flags, " ")
}

// theRun names the block of a command about single runs: the run of that name or the one cell that is left of a sweep; nil for all runs.
func theRun(s *source, name string, over []compile.Override) ([]string, error) {
	if name == "" {
		return nil, nil
	}
	b := blockNamed(s.script, name)
	if b == nil {
		return nil, noRun(name, runNames(s.script))
	}
	return []string{name}, oneCell(b, over)
}

// onlyRun checks the overrides and the run name of a command about single runs. Without a name it takes the runs, or if there
// are none the families, which overrides may close.
func onlyRun(s *source, over []compile.Override, run string) error {
	blocks, err := theRun(s, run, over)
	if err != nil {
		return err
	}
	if run == "" {
		if blocks = blockNames(s.script, dsl.RunBlock); blocks == nil {
			blocks = blockNames(s.script, dsl.ExploreBlock)
		}
	}
	return override.Check(s.script, s.text, over, blocks)
}

// familyNames lists the explore blocks of a script, or the one that is asked for.
func familyNames(s *dsl.Script, run string) []string {
	if run != "" {
		return []string{run}
	}
	return blockNames(s, dsl.ExploreBlock)
}

// runNames lists the runs and sweeps of a script.
func runNames(s *dsl.Script) []string {
	return blockNames(s, dsl.RunBlock, dsl.SweepBlock, dsl.ExploreBlock)
}

func noRun(run string, known []string) error {
	slices.Sort(known)
	known = slices.Compact(known)
	switch n := dsl.Nearest(run, known); {
	case n != "":
		return fmt.Errorf("there is no run %q; did you mean %q?", run, n)
	case len(known) == 0:
		return fmt.Errorf("there is no run %q: the file has no runs with names", run)
	}
	for i := range known {
		known[i] = strconv.Quote(known[i])
	}
	return fmt.Errorf("there is no run %q; there is %s", run, strings.Join(known, ", "))
}
