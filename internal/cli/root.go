package cli

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/internal/scripttest/golden"
)

// command makes a command when it is asked for.
type command struct {
	name string
	make func() *cobra.Command
}

// commands are all that dlock has, but help.
func (a *app) commands() []command {
	return []command{
		{"run", a.runCommand}, {"check", a.checkCommand}, {"fmt", a.fmtCommand}, {"test", a.testCommand}, {"compare", a.compareCommand},
		{"sweep", a.sweepCommand}, {"explore", a.exploreCommand}, {"matrix", a.matrixCommand}, {"why", a.whyCommand}, {"margin", a.marginCommand},
		{"shrink", a.shrinkCommand}, {"mutate", a.mutateCommand}, {"figure", a.figureCommand}, {"explain", a.explainCommand}, {"list", a.listCommand},
		{"report", a.reportCommand}, {"share", a.shareCommand}, {"open", a.openCommand}, {"extract", a.extractCommand}, {"grade", a.gradeCommand}, {"export", a.exportCommand}, {"new", a.newCommand}, {"examples", a.examplesCommand},
		{"verify", a.verifyCommand}, {"lsp", a.lspCommand}, {"play", a.playCommand}, {"version", a.versionCommand}, {"completion", a.completionCommand},
	}
}

// root makes the tree of commands for a command line. Where that names a command, the others are left out: to make them all
// costs more than many a command does.
func (a *app) root(args []string) (*cobra.Command, []string) {
	root := a.trunk()
	args = impliedRun(root, args)
	asked := ""
	if at := firstWord(root, args); at < len(args) {
		asked = args[at]
	}
	all := a.commands()
	if i := slices.IndexFunc(all, func(c command) bool { return c.name == asked }); i >= 0 {
		all = all[i : i+1]
	}
	for _, c := range all {
		root.AddCommand(withScriptArgs(c.make()))
	}
	root.SetHelpCommand(helpCommand())
	return root, args
}

// trunk is the root without commands.
func (a *app) trunk() *cobra.Command {
	root := &cobra.Command{
		Use:   "dlock",
		Short: "Run schedules of distributed locks, and show what happens and why",
		Long: introduction + `

A file "-" is standard input. A folder means every .dlk file below it.`,
		SilenceErrors:     true,
		SilenceUsage:      true,
		DisableAutoGenTag: true,
		CompletionOptions: cobra.CompletionOptions{DisableDefaultCmd: true},
		Args:              knownCommand,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if a.version {
				return a.printVersion()
			}
			a.shortHelp(cmd)
			a.end(unusable) // a script whose command is an empty variable must not pass
			return nil
		},
		PersistentPreRunE:  rejectNegative,
		PersistentPostRunE: a.tellRefused,
	}
	root.SetIn(a.in)
	root.SetOut(a.buffered)
	root.SetErr(a.err)
	root.SetFlagErrorFunc(flagError)
	root.SetHelpFunc(func(cmd *cobra.Command, _ []string) { a.help(cmd) })
	a.globalFlags(root)
	return root
}

// globalFlags are those of every command.
func (a *app) globalFlags(root *cobra.Command) {
	flags := root.PersistentFlags()
	a.colour = "auto"
	words := []string{"auto", "always", "never"}
	flags.Var(&choice{value: &a.colour, words: words}, "color", "colour the output")
	complete(root, "color", words...)
	flags.Var(&columns{&a.columns}, "width", fmt.Sprintf("fold what is printed to `N` columns, %d to %d", minWidth, maxWidth))
	root.Flags().BoolVarP(&a.version, "version", "v", false, "print the version")
	addAlias(flags, "no-color", &choice{value: &a.colour, words: words}, "never")
	root.SetGlobalNormalizationFunc(oneSpelling)
}

// impliedRun gives `dlock x.dlk` the command that it leaves out.
func impliedRun(root *cobra.Command, args []string) []string {
	if at := firstWord(root, args); at < len(args) && golden.IsScript(args[at]) {
		return slices.Insert(slices.Clone(args), 0, "run")
	}
	return args
}

// firstWord finds the first argument that is no flag of every command, and no value of one; there may be none.
func firstWord(root *cobra.Command, args []string) int {
	flags := root.PersistentFlags()
	for i := 0; i < len(args); i++ {
		name, isFlag := strings.CutPrefix(args[i], "--")
		if !isFlag {
			return i
		}
		if f := flags.Lookup(name); f != nil && f.NoOptDefVal == "" {
			i++ // its value
		}
	}
	return len(args)
}

// knownCommand is reached with an argument only where it names no command.
func knownCommand(root *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	hint := "`dlock help` lists the commands"
	if _, _, err := findFile(args[0]); errors.Is(err, errLink) {
		return err
	} else if err == nil || args[0] == stdinName {
		hint = "did you mean `dlock run " + dsl.ShellFile(args[0]) + "`?"
	} else if n := dsl.Nearest(args[0], commandNames(root)); n != "" {
		hint = "did you mean `dlock " + n + "`?"
	}
	return fmt.Errorf("there is no command %q; %s", args[0], hint)
}

func commandNames(root *cobra.Command) []string {
	var names []string
	for _, c := range root.Commands() {
		if c.IsAvailableCommand() {
			names = append(names, c.Name())
		}
	}
	return names
}

// Tree gives all commands with their help, for hints and manuals. None of them can be run.
func Tree() *cobra.Command {
	silent := Streams{Out: io.Discard, Err: io.Discard, Env: func(string) (string, bool) { return "", false }}
	root, _ := newApp(silent).root(nil)
	return root
}
