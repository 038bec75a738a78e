package cli

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// helpWidth is the width of help that goes to no terminal, and helpMax the widest on one: longer lines are hard to read.
const (
	helpWidth = 80
	helpMax   = 100
)

// introduction comes before any list of commands, since they all take schedules.
const introduction = `A schedule is a .dlk text file that says, tick by tick, what the clients of a lock do: acquire, read, write, pause
or crash. dlock simulates the lock servers and the protected resource, reports violations such as a stale write, and checks
the file's claims (its "expect" lines).`

// commandGroups is the order in which a newcomer meets the commands.
var commandGroups = []struct {
	title    string
	commands []string
}{
	{"Start here", []string{"new", "run", "play", "why", "examples"}},
	{"Claims", []string{"test", "mutate", "check", "fmt", "grade"}},
	{"Families", []string{"sweep", "compare", "matrix", "explore"}},
	{"A closer look", []string{"shrink", "margin", "figure"}},
	{"Sharing", []string{"report", "share", "open", "extract", "verify", "export"}},
	{"Reference", []string{"explain", "list", "lsp", "help", "completion", "version"}},
}

// help prints the help of a command: what it does in one sentence, examples, flags, and then the details.
func (a *app) help(cmd *cobra.Command) {
	h := &helpPage{width: a.helpWidth()}
	h.paragraph(cmd.Short + ".")
	if cmd.Runnable() && cmd.HasParent() {
		h.heading("Usage")
		h.command(cmd.CommandPath() + strings.TrimPrefix(cmd.Use, cmd.Name()))
	}
	if cmd.HasExample() {
		h.heading("Examples")
		for line := range strings.Lines(cmd.Example) {
			h.command(strings.TrimSpace(line))
		}
	}
	if !cmd.HasParent() {
		h.line("")
		h.paragraph(introduction)
		for _, g := range commandGroups {
			h.heading(g.title)
			h.list(commandRows(cmd, g.commands))
		}
	}
	if cmd.HasAvailableLocalFlags() {
		h.heading("Flags")
		h.list(flagRows(cmd.LocalFlags()))
	}
	if cmd.HasParent() {
		h.heading("Flags of every command")
		h.list(flagRows(cmd.InheritedFlags()))
	}
	for text := range strings.SplitSeq(strings.TrimSpace(strings.TrimPrefix(cmd.Long, introduction)), "\n\n") {
		if text != "" {
			h.line("")
			h.paragraph(text)
		}
	}
	if !cmd.HasParent() {
		h.line("")
		h.paragraph("`dlock help COMMAND` shows the examples and the flags of a command.")
	}
	a.printf("%s", h.text.String())
}

// shortHelp is what dlock alone prints.
func (a *app) shortHelp(root *cobra.Command) {
	h := &helpPage{width: a.helpWidth()}
	h.paragraph(root.Short + ".")
	h.line("")
	h.paragraph(introduction)
	h.heading("Start here")
	h.list([]helpRow{
		{"dlock new mine", "write a first schedule, mine.dlk"},
		{"dlock run mine.dlk", "run it and show what happened"},
		{"dlock help", "list all commands"},
	})
	h.heading("Commands")
	var rows []helpRow
	for _, g := range commandGroups {
		rows = append(rows, helpRow{g.title, strings.Join(g.commands, ", ")})
	}
	h.list(rows)
	a.printf("%s", h.text.String())
}

func (a *app) helpWidth() int {
	switch {
	case a.columns > 0:
		return a.columns
	case isTerminal(a.outFile):
		return min(a.width(a.outFile), helpMax)
	}
	return helpWidth
}

// helpRow is an entry of a list: a name and what it means.
type helpRow struct{ name, means string }

func commandRows(root *cobra.Command, names []string) []helpRow {
	var rows []helpRow
	for _, n := range names {
		for _, c := range root.Commands() {
			if c.Name() == n {
				rows = append(rows, helpRow{n, strings.ToLower(c.Short[:1]) + c.Short[1:]})
			}
		}
	}
	return rows
}

// valueName names the value of a flag whose own text does not.
func valueName(flag string) string {
	switch flag {
	case "run":
		return "NAME"
	case "law":
		return "LAW"
	case "keep":
		return "LAW,…"
	case "output":
		return "FILE"
	}
	return "TEXT"
}

func flagRows(flags *pflag.FlagSet) []helpRow {
	var rows []helpRow
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Hidden {
			return
		}
		name := "--" + f.Name
		if f.Shorthand != "" {
			name = "-" + f.Shorthand + ", " + name
		}
		value, means := pflag.UnquoteUsage(f)
		means = strings.TrimSuffix(means, ": "+value) // a value whose name has no place in the sentence
		switch value {
		case "":
		case "string", "stringArray", "strings":
			name += " " + valueName(f.Name)
		case "int":
			name += " N"
		default:
			name += " " + value
		}
		if f.Name == "help" {
			means = "show this help"
		}
		rows = append(rows, helpRow{name, means})
	})
	return rows
}

// helpPage is text that is folded to a width.
type helpPage struct {
	text  strings.Builder
	width int
}

func (h *helpPage) line(s string) { fmt.Fprintln(&h.text, strings.TrimRight(s, " ")) }

func (h *helpPage) heading(s string) {
	h.line("")
	h.line(s)
}

// paragraph folds words; lines that its author broke do not count.
func (h *helpPage) paragraph(text string) {
	for _, l := range fold(strings.Fields(text), h.width, "") {
		h.line(l)
	}
}

// command shows a command line. Where it must be folded it can still be pasted into a shell.
func (h *helpPage) command(line string) {
	const indent, hang = "  ", "      "
	lines := fold(flagsWithValues(shellParts(line)), h.width-len(hang), ` \`)
	if utf8.RuneCountInString(indent+line) <= h.width {
		lines = []string{line}
	}
	for i, l := range lines {
		if i == 0 {
			h.line(indent + l)
		} else {
			h.line(hang + l)
		}
	}
}

// maxName is the longest name that shares its line with what it means.
const maxName = 30

// list shows names and what they mean in two columns. Where a column would be too narrow to read, the meaning goes below.
func (h *helpPage) list(rows []helpRow) {
	column := 0
	for _, r := range rows {
		if n := utf8.RuneCountInString(r.name); n <= min(maxName, h.width/3) {
			column = max(column, n)
		}
	}
	column += 4 // two blanks before the name, and two behind it
	for _, r := range rows {
		lead := "  " + r.name
		if utf8.RuneCountInString(lead)+2 > column {
			h.command(r.name)
			lead = ""
		}
		for _, l := range fold(strings.Fields(r.means), h.width-column, "") {
			h.line(lead + strings.Repeat(" ", column-utf8.RuneCountInString(lead)) + l)
			lead = ""
		}
	}
}

// fold puts words into lines of at most width; each line but the last ends with tail, for which there is room.
func fold(words []string, width int, tail string) []string {
	var lines []string
	line := ""
	for _, w := range words {
		switch {
		case line == "":
			line = w
		case utf8.RuneCountInString(line)+1+utf8.RuneCountInString(w)+len(tail) > width:
			lines = append(lines, line+tail)
			line = w
		default:
			line += " " + w
		}
	}
	return append(lines, line)
}

// shellParts splits a command line at blanks outside of quotes, and keeps the quotes.
func shellParts(line string) []string {
	quoted := false
	return strings.FieldsFunc(line, func(r rune) bool {
		if r == '\'' || r == '"' {
			quoted = !quoted
		}
		return r == ' ' && !quoted
	})
}

// flagsWithValues joins each flag with the word behind it, so that a folded line does not part them.
func flagsWithValues(words []string) []string {
	var out []string
	for i, w := range words {
		if i > 0 && strings.HasPrefix(words[i-1], "--") && !strings.HasPrefix(w, "-") {
			out[len(out)-1] += " " + w
			continue
		}
		out = append(out, w)
	}
	return out
}

// helpCommand is cobra's, except that an unknown topic is an error.
func helpCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "help [COMMAND]",
		Short: "Show the help of a command",
		Example: `dlock help
dlock help run`,
		ValidArgsFunction: func(cmd *cobra.Command, _ []string, _ string) ([]string, cobra.ShellCompDirective) {
			return commandNames(cmd.Root()), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			about, rest, err := cmd.Root().Find(args)
			if err != nil || len(rest) > 0 {
				return knownCommand(cmd.Root(), args)
			}
			return about.Help()
		},
	}
}
