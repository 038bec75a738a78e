package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/report"
	"dlock/internal/report/family"
	"dlock/internal/study"
	"dlock/internal/study/override"
)

func (a *app) compareCommand() *cobra.Command {
	var run, format string
	cmd := &cobra.Command{
		Use:   "compare FILE [A] B [C…]",
		Short: "Show what differs when one schedule runs under several configurations",
		Long: `A configuration is settings and lets (fencing=off,servers=3), the name of a run (fenced), a run with overrides (fenced,stall=3),
or as-is. A single configuration is compared with the run as the file has it. A configuration without a run's name is about the
run that --run names, or else the file's first run.`,
		Example: `  dlock compare scenarios/pause.dlk fencing=on
  dlock compare scenarios/pause.dlk fencing=off fencing=on fencing=strict
  dlock compare scenarios/pause.dlk unfenced fenced`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) < 2 {
				return fmt.Errorf("dlock compare needs a file and a configuration, as in %s", usageHint(cmd))
			}
			return nil
		},
		ValidArgsFunction: func(cmd *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
			if len(args) == 0 {
				return completeFiles(cmd, args, prefix)
			}
			words, how := assignments(args[:1], prefix)
			if !strings.ContainsAny(prefix, "=,") {
				words = append(scriptWords(args[:1], runNames), words...)
			}
			return words, how
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			s, err := a.oneScript(args[0])
			if err != nil || s == nil {
				return err
			}
			return a.compare(cmd.Context(), s, args[1:], run, format)
		},
	}
	cmd.Flags().StringVar(&run, "run", "", "the run that the configurations are about")
	completeRuns(cmd)
	addFormat(cmd, &format, "text", "json", "markdown")
	return cmd
}

func (a *app) compare(ctx context.Context, s *source, configurations []string, run, format string) error {
	if len(configurations) > override.MaxConfigurations {
		return fmt.Errorf("at most %d configurations can be compared", override.MaxConfigurations)
	}
	base, err := baseRun(s.script, run)
	if err != nil {
		return err
	}
	if len(configurations) == 1 {
		if configurations, err = besideAsIs(s.script, base, configurations[0]); err != nil {
			return err
		}
	}
	var runs []*study.Run
	file := &study.File{Script: s.script}
	bar := a.progress("configurations")
	defer bar.stop()
	for i, text := range configurations {
		name, over, err := configuration(s.script, base, text)
		if err != nil {
			return err
		}
		bar.at(int64(i), int64(len(configurations)))
		got, err := a.study(ctx, s, over, name)
		if err != nil && ctx.Err() != nil && i > 1 {
			bar.stop()
			a.partial(i, len(configurations), "configurations")
			configurations = configurations[:i]
			break
		}
		if err != nil || got == nil {
			return err
		}
		if err := a.passed(s, got); err != nil {
			return err
		}
		r := got.Items[0].Run
		a.unfinished(text, study.Item{Run: r})
		runs = append(runs, r)
		file.Items = append(file.Items, study.Item{Run: r})
	}
	bar.stop()
	switch format {
	case "json":
		return report.JSON(a.buffered, []*study.File{file})
	case "markdown":
		return family.CompareMarkdown(a.buffered, runs, configurations, a.options(false))
	}
	return family.Compare(a.buffered, runs, configurations, a.options(false))
}

// baseRun is the run that configurations are about: the named one, else the first, else the first explore block, which a
// configuration may close; "" for a file without either.
func baseRun(s *dsl.Script, run string) (string, error) {
	names := append(blockNames(s, dsl.RunBlock), blockNames(s, dsl.ExploreBlock)...)
	switch {
	case run != "" && !slices.Contains(names, run):
		return "", notTaken(s, run, dsl.RunBlock, dsl.ExploreBlock)
	case run != "":
		return run, nil
	case len(names) > 0:
		return names[0], nil
	case len(s.Blocks) > 0:
		return "", errors.New("the file has sweeps, but no run to start from")
	}
	return "", nil
}

// besideAsIs puts before a single configuration the run as the file has it: the one that the configuration changes, or the
// first one if the configuration is another run and changes nothing.
func besideAsIs(s *dsl.Script, base, text string) ([]string, error) {
	only, over, err := configuration(s, base, text)
	if err != nil {
		return nil, err
	}
	plain := override.AsIs
	if len(only) > 0 && only[0] != base && len(over) > 0 {
		plain = only[0]
	}
	if len(over) == 0 && (len(only) == 0 || only[0] == base) {
		return nil, fmt.Errorf("%q is the run as the file has it; what should it be compared with?", text)
	}
	return []string{plain, text}, nil
}

// configuration reads "fencing=off,servers=3", "fenced", "fenced,stall=3" or "as-is".
func configuration(s *dsl.Script, base, text string) (only []string, over []compile.Override, err error) {
	names := blockNames(s, dsl.RunBlock, dsl.ExploreBlock)
	parts := override.Split(text, runNames(s))
	if text == override.AsIs && !slices.Contains(names, override.AsIs) {
		parts = nil
	}
	for i, part := range parts {
		if i == 0 && (slices.Contains(names, part) || !strings.Contains(part, "=")) {
			if !slices.Contains(names, part) {
				return nil, nil, notTaken(s, part, dsl.RunBlock, dsl.ExploreBlock)
			}
			base = part
			continue
		}
		o, err := override.Parse(part)
		if err != nil {
			return nil, nil, err
		}
		over = append(over, o)
	}
	if err := override.Unique(over); err != nil {
		return nil, nil, fmt.Errorf("%s: %w", text, err)
	}
	if base != "" {
		only = []string{base}
	}
	return only, over, nil
}
