package cli

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"dlock/dsl"
	"dlock/internal/report/words"
	"dlock/internal/scripttest/golden"
	"dlock/internal/study/override"
	"dlock/internal/study/selection"
)

// complete offers fixed words for a flag.
func complete(cmd *cobra.Command, flag string, words ...string) {
	register(cmd, flag, cobra.FixedCompletions(words, cobra.ShellCompDirectiveNoFileComp))
}

// register cannot fail for a flag that the same function has just defined.
func register(cmd *cobra.Command, flag string, f cobra.CompletionFunc) {
	if err := cmd.RegisterFlagCompletionFunc(flag, f); err != nil {
		panic(err)
	}
}

// completeFiles offers scripts and folders.
func completeFiles(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return []string{golden.ScriptExt[1:]}, cobra.ShellCompDirectiveFilterFileExt
}

// completeSet offers "NAME=" for every let of the scripts on the line, then for every setting; after a setting's "=", its
// words.
func completeSet(cmd *cobra.Command, flag string) {
	register(cmd, flag, func(_ *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
		return assignments(args, word)
	})
}

// assignments completes NAME=VALUE, and the last one of several that commas divide: "fencing=off,on" as well as
// "fencing=on,servers=3".
func assignments(scripts []string, word string) ([]string, cobra.ShellCompDirective) {
	const alone = cobra.ShellCompDirectiveNoFileComp
	before, part := "", word
	if i := strings.LastIndexByte(word, ','); i >= 0 {
		before, part = word[:i+1], word[i+1:]
	}
	var words []string
	name, _, given := strings.Cut(part, "=")
	if !given {
		for _, n := range append(scriptWords(scripts, override.LetNames), dsl.SettingNames()...) {
			words = append(words, before+n+"=")
		}
	}
	if !given && before != "" { // a further value of the name before it
		if i := strings.LastIndexByte(before, '='); i >= 0 {
			name = before[strings.LastIndexByte(before[:i], ',')+1 : i]
		}
	}
	for _, v := range dsl.SettingWords(name) {
		if v == "number" || v == "text" {
			continue
		}
		if given {
			v = name + "=" + v
		}
		words = append(words, before+v)
	}
	if given {
		return words, alone
	}
	return words, alone | cobra.ShellCompDirectiveNoSpace
}

func runWords(s *dsl.Script) []string { return selection.Names(s) }

// addRun registers --run, which completes to the runs of the scripts on the line. A name may have the escapes of its file.
func addRun(cmd *cobra.Command, name *string, usage string) {
	cmd.Flags().StringVar(name, "run", "", usage)
	run := cmd.Flags().Lookup("run")
	run.Value = &blockName{run.Value}
	register(cmd, "run", func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
		return scriptWords(args, runWords), cobra.ShellCompDirectiveNoFileComp
	})
}

// blockName is a flag that names a block.
type blockName struct{ pflag.Value }

// Set takes a name as it is, or as a file has it between its quotes.
func (b *blockName) Set(s string) error {
	return b.Value.Set(strings.NewReplacer(`\\`, `\`, `\"`, `"`, `\n`, "\n", `\t`, "\t").Replace(s))
}

// scriptWords asks the scripts among the arguments for words; a script that cannot be read or has errors has none.
func scriptWords(args []string, words func(*dsl.Script) []string) []string {
	var all []string
	for _, name := range args {
		info, err := os.Stat(name)
		if err != nil || !info.Mode().IsRegular() || info.Size() > dsl.MaxFileSize {
			continue
		}
		text, err := os.ReadFile(name)
		if err != nil {
			continue
		}
		if s, ds := dsl.Parse(name, text); s != nil && !ds.HasErrors() {
			all = append(all, words(s)...)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func (a *app) completionCommand() *cobra.Command {
	shells := []string{"bash", "zsh", "fish", "powershell"}
	return &cobra.Command{
		Use:   "completion SHELL",
		Short: "Print the script that lets the Tab key of a shell complete dlock commands",
		Example: `source <(dlock completion bash)
dlock completion fish > dlock.fish`,
		Long: fmt.Sprintf(`SHELL is %s. The first example is for the shell that is open; to have it in each new one, put the line into
~/.bashrc. With zsh, put the same line with zsh in it into ~/.zshrc, after compinit. With fish, write the script to
~/.config/fish/completions/dlock.fish.`, words.List(shells, "or")),
		ValidArgs: shells,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 1 {
				switch root := cmd.Root(); args[0] {
				case "bash":
					return root.GenBashCompletionV2(a.buffered, true)
				case "zsh":
					return root.GenZshCompletion(a.buffered)
				case "fish":
					return root.GenFishCompletion(a.buffered, true)
				case "powershell":
					return root.GenPowerShellCompletionWithDesc(a.buffered)
				}
			}
			return errors.New("dlock completion needs a shell: " + words.List(shells, "or"))
		},
	}
}
