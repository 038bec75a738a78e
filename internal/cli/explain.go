package cli

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/internal/report"
)

func (a *app) explainCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "explain [CODE or WORD]",
		Short: "Explain a diagnostic or a word of the language",
		Long: "A code is that of a diagnostic, such as D012. A word is a law, a verb, a setting, an outcome or any other word of the language. " +
			"Without an argument, it lists the words; `codes` lists the codes, and `card` has the whole language on a page.",
		Example: `  dlock explain stale-write
  dlock explain retry
  dlock explain D012
  dlock explain card`,
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return slices.Concat(dsl.TopicNames(), []string{allCodes, wholeCard}, codes()), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(_ *cobra.Command, args []string) error {
			words := strings.Join(args, " ")
			switch words {
			case "":
				return report.Topics(a.buffered, dsl.TopicGroups(), allCodes, a.terminal(a.outFile))
			case wholeCard:
				return report.Card(a.buffered, dsl.Card(), a.terminal(a.outFile))
			case allCodes:
				for _, p := range dsl.Codes() {
					a.printf("%s  %s\n", p.Code, p.Title)
				}
				return nil
			}
			page, found := explained(words)
			if !found {
				hint := "`dlock explain` lists the words, `dlock explain codes` the codes"
				if n := dsl.Nearest(strings.ToLower(words), slices.Concat(dsl.TopicNames(), codes())); n != "" {
					hint = "did you mean `dlock explain " + n + "`?"
				}
				return fmt.Errorf("there is no page about %q; %s", words, hint)
			}
			return report.Explain(a.buffered, page, a.terminal(a.outFile))
		},
	}
}

// The arguments that list the codes, and show the whole language on a page.
const (
	allCodes  = "codes"
	wholeCard = "card"
)

// explained gives the page about a code, with or without its D and zeros, or about words of the language.
func explained(words string) (dsl.CodePage, bool) {
	code := strings.ToUpper(words)
	if n, err := strconv.Atoi(strings.TrimPrefix(code, "D")); err == nil && n > 0 && n < 1000 {
		return dsl.CodePageOf(fmt.Sprintf("D%03d", n))
	}
	return dsl.TopicOf(words)
}

func codes() []string {
	var all []string
	for _, p := range dsl.Codes() {
		all = append(all, p.Code)
	}
	return all
}
