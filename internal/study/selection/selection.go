// Package selection resolves which blocks of a script a command is about, and explains a name that does not fit.
package selection

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/study"
	"dlock/internal/study/override"
)

// Block gives the block of that name, nil without one.
func Block(s *dsl.Script, name string) *dsl.Block {
	for _, b := range s.Blocks {
		if b.Name == name {
			return b
		}
	}
	return nil
}

// Names lists the blocks of the given kinds, or all blocks if none is given.
func Names(s *dsl.Script, kinds ...dsl.BlockKind) []string {
	var names []string
	for _, b := range s.Blocks {
		if len(kinds) == 0 || slices.Contains(kinds, b.Kind) {
			names = append(names, b.Name)
		}
	}
	return names
}

// notTaken says why a command cannot take the block of that name: there is none, or it is of a kind that another command
// takes. The kinds are those that the command takes itself.
func notTaken(s *dsl.Script, name string, kinds ...dsl.BlockKind) error {
	b := Block(s, name)
	if b == nil {
		return Unknown(name, Names(s, kinds...))
	}
	return WrongKind(s, b)
}

// WrongKind says what a block is, and which command takes it.
func WrongKind(s *dsl.Script, b *dsl.Block) error {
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
	if b.Kind != dsl.SweepBlock {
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

// Single names the block of a command about single runs: the run of that name or the one cell that is left of a sweep; nil for all runs.
func Single(s *dsl.Script, name string, over []compile.Override) ([]string, error) {
	if name == "" {
		return nil, nil
	}
	b := Block(s, name)
	if b == nil {
		return nil, Unknown(name, Names(s))
	}
	return []string{name}, oneCell(b, over)
}

// CheckSingle checks the overrides and the run name of a command about single runs. Without a name it takes the runs, or if there
// are none the families, which overrides may close.
func CheckSingle(s *dsl.Script, source []byte, over []compile.Override, run string) error {
	blocks, err := Single(s, run, over)
	if err != nil {
		return err
	}
	if run == "" {
		if blocks = Names(s, dsl.RunBlock); blocks == nil {
			blocks = Names(s, dsl.ExploreBlock)
		}
	}
	return override.Check(s, source, over, blocks)
}

// Unknown returns the error for a name that is not among the known ones.
func Unknown(run string, known []string) error {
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

// Only returns the study.Options.Runs for one block, or for all if name is empty.
func Only(name string) []string {
	if name == "" {
		return nil
	}
	return []string{name}
}

// Sweeps returns the sweep blocks to run or, with axes, the run to vary.
func Sweeps(s *dsl.Script, run string, axes []compile.AxisSpec) ([]string, error) {
	if len(axes) > 0 {
		return Only(run), checkAxes(s, run, axes)
	}
	names := Names(s, dsl.SweepBlock)
	switch b := Block(s, run); {
	case run != "" && b != nil && b.Kind == dsl.ExploreBlock:
		return nil, WrongKind(s, b)
	case run != "" && b != nil && b.Kind == dsl.RunBlock:
		return nil, fmt.Errorf("%q is a run; say what to vary with --over, as in --over servers=1,3,5", run)
	case len(names) == 0:
		return nil, errors.New("the file has no sweep; say what to vary with --over, as in --over servers=1,3,5")
	case run == "":
		return names, nil
	case b == nil:
		return nil, Unknown(run, names)
	}
	return Only(run), nil
}

func checkAxes(s *dsl.Script, run string, axes []compile.AxisSpec) error {
	names := make([]compile.Override, len(axes))
	for i := range axes {
		names[i].Name = axes[i].Name
	}
	if err := override.CheckNames(s, names); err != nil || run == "" {
		return err
	}
	switch b := Block(s, run); {
	case b == nil:
		return Unknown(run, Names(s, dsl.RunBlock))
	case b.Kind == dsl.ExploreBlock:
		return fmt.Errorf("%q is an explore block, and --over sweeps a run; `dlock explore` takes it with --run %s", run, dsl.ShellWord(run))
	case b.Kind == dsl.SweepBlock:
		return fmt.Errorf("%q is a sweep, and --over sweeps a run; leave --over out to run the sweep", run)
	}
	return nil
}

// CheckHoles checks that each name is that of a hole of some of the blocks.
func CheckHoles(st *study.Study, blocks, split []string) error {
	var known []string
	for _, b := range blocks {
		for _, n := range st.HoleNames(b) {
			if !slices.Contains(known, n) {
				known = append(known, n)
			}
		}
	}
	for _, n := range split {
		if !slices.ContainsFunc(blocks, func(b string) bool { return st.HasHole(b, n) }) {
			return fmt.Errorf("no hole is called %q; the holes are %s", n, strings.Join(known, ", "))
		}
	}
	return nil
}
