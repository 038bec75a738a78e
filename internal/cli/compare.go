package cli

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"dlock/internal/report"
	"dlock/internal/report/family"
	"dlock/internal/study"
	"dlock/internal/study/selection"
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
				words = append(scriptWords(args[:1], runWords), words...)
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
	addRun(cmd, &run, "the run that the configurations are about")
	addFormat(cmd, &format, "text", "json", "markdown")
	return cmd
}

func (a *app) compare(ctx context.Context, s *source, texts []string, run, format string) error {
	configurations, err := selection.Compare(s.script, run, texts)
	if err != nil {
		return err
	}
	var runs []*study.Run
	var labels []string
	file := &study.File{Script: s.script}
	bar := a.progress("configurations")
	defer bar.stop()
	for i, c := range configurations {
		bar.at(int64(i), int64(len(configurations)))
		got, err := a.study(ctx, s, c.Overrides, selection.Only(c.Run))
		if err != nil && ctx.Err() != nil && i > 1 {
			bar.stop()
			a.partial(i, len(configurations), "configurations")
			break
		}
		if err != nil || got == nil {
			return err
		}
		if err := a.passed(s, got); err != nil {
			return err
		}
		r := got.Items[0].Run
		a.unfinished(c.Label, study.Item{Run: r})
		runs, labels = append(runs, r), append(labels, c.Label)
		file.Items = append(file.Items, study.Item{Run: r})
	}
	bar.stop()
	switch format {
	case "json":
		return report.JSON(a.buffered, []*study.File{file})
	case "markdown":
		return family.CompareMarkdown(a.buffered, runs, labels, a.options(false))
	}
	return family.Compare(a.buffered, runs, labels, a.options(false))
}
