package cli

import (
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"dlock/audit"
	"dlock/dsl"
	"dlock/internal/report/words"
)

// oneSpelling lets flags be spelled in British as well.
func oneSpelling(_ *pflag.FlagSet, name string) pflag.NormalizedName {
	return pflag.NormalizedName(strings.Replace(name, "colour", "color", 1))
}

// alias is a flag without a value that says what another one says with one: --json is --format json. Other tools have
// taught these names, so they are taken, but help shows only the one way.
type alias struct {
	of   pflag.Value
	word string
}

func addAlias(flags *pflag.FlagSet, name string, of pflag.Value, word string) {
	f := flags.VarPF(&alias{of, word}, name, "", "")
	f.NoOptDefVal, f.Hidden = "true", true
}

// String is empty, so that no default is shown.
func (*alias) String() string { return "" }

// Set says it.
func (a *alias) Set(s string) error {
	if on, err := strconv.ParseBool(s); err != nil || !on {
		return errors.New("it takes no value")
	}
	return a.of.Set(a.word)
}

// Type stands for the flag's value in the help.
func (*alias) Type() string { return "" }

// rejectNegative checks the numeric flags that several commands share.
func rejectNegative(cmd *cobra.Command, _ []string) error {
	for _, rule := range [][2]string{{"jobs", "must be"}, {"limit", "must be"}, {"at", "needs a tick, which is"}} {
		if f := cmd.Flags().Lookup(rule[0]); f != nil {
			if n, _ := strconv.ParseInt(f.Value.String(), 0, 64); n < 0 { // a duration has no sign
				return fmt.Errorf("--%s %s 0 or more", f.Name, rule[1])
			}
		}
	}
	return nil
}

// addChoice registers a flag that takes, and completes to, one of a few words.
func addChoice(cmd *cobra.Command, value *string, name, initial, usage string, words ...string) *choice {
	*value = initial
	c := &choice{value: value, words: words}
	cmd.Flags().Var(c, name, usage)
	complete(cmd, name, words...)
	return c
}

func addFormat(cmd *cobra.Command, value *string, words ...string) {
	format := addChoice(cmd, value, "format", words[0], "how to print it", words...)
	for _, w := range words[1:] {
		addAlias(cmd.Flags(), w, format, w)
	}
}

// flagError says what is wrong with a flag, and which one was probably meant.
func flagError(cmd *cobra.Command, err error) error {
	var unknown *pflag.NotExistError
	if errors.As(err, &unknown) {
		name, dashes := unknown.GetSpecifiedName(), "--"
		if unknown.GetSpecifiedShortnames() != "" {
			dashes = "-"
		}
		return fmt.Errorf("%s has no flag %s%s; %s", cmd.CommandPath(), dashes, name, flagHint(cmd, name))
	}
	var invalid *pflag.InvalidValueError
	var number *strconv.NumError
	switch {
	case errors.As(err, &invalid) && errors.Is(err, strconv.ErrRange):
		return fmt.Errorf("--%s cannot be %s: it is too large", invalid.GetFlag().Name, invalid.GetValue())
	case errors.As(err, &invalid) && errors.As(err, &number):
		return fmt.Errorf("--%s must be a number, not %q", invalid.GetFlag().Name, invalid.GetValue())
	case errors.As(err, &invalid) && invalid.GetFlag().Hidden: // an alias, which has no value of its own
		return fmt.Errorf("--%s: %w", invalid.GetFlag().Name, invalid.Unwrap())
	case errors.As(err, &invalid):
		return fmt.Errorf("--%s cannot be %q: %w", invalid.GetFlag().Name, invalid.GetValue(), invalid.Unwrap())
	}
	return fmt.Errorf("%w; `%s --help` lists the flags", err, cmd.CommandPath())
}

// flagHint answers a flag that a command does not have: one that other tools have taught, another command's, or one that
// is spelled nearly so.
func flagHint(cmd *cobra.Command, name string) string {
	has := func(flag string) bool { f := cmd.Flags().Lookup(flag); return f != nil }
	switch name {
	case "v", "verbose":
		if has("full") {
			return "--full shows everything, and `dlock version` prints the version"
		}
		return "`dlock version` prints the version"
	case "V", "version":
		return "`dlock version` prints the version"
	case "silent":
		if has("quiet") {
			return "did you mean --quiet?"
		}
	case "o", "out", "output":
		return "`> FILE` behind the command writes what it prints to a file"
	case "j":
		if has("jobs") {
			return "did you mean --jobs?"
		}
	case "seed":
		return "nothing in a run is random, so there is no seed"
	case "h":
		return fmt.Sprintf("`%s --help` shows the help", cmd.CommandPath())
	}
	var names []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			names = append(names, f.Name)
		}
	})
	if n := dsl.Nearest(name, names); n != "" && len(name) > 1 {
		return "did you mean --" + n + "?"
	}
	if others := commandsWith(Tree(), name); len(others) > 0 {
		return strings.Join(others, ", ") + words.Plural(len(others), " has it", " have it")
	}
	return fmt.Sprintf("`%s --help` lists the flags", cmd.CommandPath())
}

// commandsWith lists the commands that have a flag, hidden or not.
func commandsWith(root *cobra.Command, name string) []string {
	var with []string
	for _, c := range root.Commands() {
		f := c.Flags().Lookup(name)
		if f == nil && len(name) == 1 {
			f = c.Flags().ShorthandLookup(name)
		}
		if f != nil && c.IsAvailableCommand() {
			with = append(with, "dlock "+c.Name())
		}
	}
	slices.Sort(with)
	return with
}

// choice is a flag that is one of a few words.
type choice struct {
	value *string
	words []string
	given bool
}

// String gives the word.
func (c *choice) String() string { return *c.value }

// Set takes one of the words.
func (c *choice) Set(s string) error {
	if !slices.Contains(c.words, s) {
		return errors.New("it must be " + words.List(c.words, "or"))
	}
	if c.given && *c.value != s {
		return fmt.Errorf("%s was asked for before; leave one of them out", *c.value)
	}
	*c.value, c.given = s, true
	return nil
}

// Type stands for the flag's value in the help.
func (c *choice) Type() string { return strings.Join(c.words, "|") }

// columns is a flag that is a width.
type columns struct{ value *int }

// String gives the width; 0 is none.
func (c *columns) String() string {
	if c.value == nil || *c.value == 0 {
		return ""
	}
	return strconv.Itoa(*c.value)
}

// Set takes a width that pages can have.
func (c *columns) Set(s string) error {
	n, err := strconv.Atoi(s)
	if err != nil || n < minWidth || n > maxWidth {
		return fmt.Errorf("it must be a number from %d to %d", minWidth, maxWidth)
	}
	*c.value = n
	return nil
}

// Type stands for the flag's value in the help.
func (c *columns) Type() string { return "N" }

// addFull registers --full for a command that shows less without it.
func (a *app) addFull(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&a.full, "full", false, "show everything, not only the answer and what proves it")
}

// workers gives the number of workers that --jobs asks for.
func workers(jobs int) int {
	if jobs == 0 {
		return runtime.GOMAXPROCS(0)
	}
	return jobs
}

// lawWords lists the names of all laws.
func lawWords() []string { return words.LawNames(words.Laws()) }

// parseLaws returns the laws with the given names.
func parseLaws(names ...string) (laws []audit.Law, err error) {
	for _, name := range names {
		name = strings.TrimSpace(name)
		i := slices.Index(lawWords(), name)
		if i < 0 {
			if n := dsl.Nearest(name, lawWords()); n != "" {
				return nil, fmt.Errorf("there is no law %q; did you mean %q?", name, n)
			}
			return nil, fmt.Errorf("there is no law %q; the laws are %s", name, strings.Join(lawWords(), ", "))
		}
		laws = append(laws, audit.Law(i))
	}
	return laws, nil
}
