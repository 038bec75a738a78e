package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/report"
	"dlock/internal/report/show"
	"dlock/internal/report/words"
	"dlock/internal/source/display"
	"dlock/internal/study"
	"dlock/internal/study/selection"
	"dlock/internal/web"
)

func (a *app) reportCommand() *cobra.Command {
	var over overrides
	on := realFlags{partial: true} // there is no --run to avoid a refused run
	var out string
	var ask, force bool
	cmd := &cobra.Command{
		Use:   "report FILE…",
		Short: "Write a page that steps through the runs, for people without dlock",
		Long: `The page is one HTML file that any browser opens, without a network. It shows each run as a picture, the line of the schedule
that acts, what happened and the state, step by step, and the whole transcript below. It opens where the gravest law breaks. The keys are the arrows, and ? shows the others.

An address that ends with #unfenced/t=16 opens the run "unfenced" at tick 16. One that ends with ?ask asks what will happen before it shows it, as the page
does by itself with --ask. Several files become one page with a list.

With --full, or if the file has no run, the page also has maps of sweeps and families, with a run for each kind of cell and the smallest member that breaks the gravest law. Families are
searched for that, as by dlock explore.`,
		Example: `  dlock report scenarios/pause.dlk -o pause.html
  dlock report scenarios -o all.html
  dlock report scenarios/pause.dlk --ask -o questions.html`,
		RunE: func(cmd *cobra.Command, args []string) error {
			found, err := a.someInputs(args)
			if err != nil {
				return err
			}
			if ext := strings.ToLower(filepath.Ext(out)); ext != "" && ext != ".html" && ext != ".htm" {
				return fmt.Errorf("-o %s: the page is an HTML file; name it %s.html", display.Path(out), display.Path(bare(out)))
			}
			if err := checkOutput(out, inputNames(found), force); err != nil {
				return err
			}
			return a.report(cmd.Context(), found, over.list, &on, ask, out)
		},
	}
	over.register(cmd)
	cmd.Flags().StringVarP(&out, "output", "o", "", "write the page to this file, not to standard output")
	cmd.Flags().BoolVar(&ask, "ask", false, "ask what will happen before it is shown")
	a.addFull(cmd)
	addForce(cmd, &force)
	on.register(cmd)
	return cmd
}

func (a *app) report(ctx context.Context, found []input, over []compile.Override, on *realFlags, ask bool, out string) error {
	var all []web.File
	add := func(s *source, file *study.File) {
		if on.given() && !hasRun(file) {
			a.eprintf("dlock: %s is left out, since none of its blocks has a result\n", display.Path(s.name))
			return
		}
		var text strings.Builder
		if err := report.HTML(&text, file, words.Options{Full: a.full}); err != nil {
			a.fail(err)
			return
		}
		steps := show.Of(file, s.text)
		for _, q := range steps.Unasked() {
			fmt.Fprintf(a.err, "%s:%d:%d: the page does not ask this: no step of %s with a choice of answers begins at that %s; `dlock run` shows the steps\n",
				display.Path(s.name), q.Span.Start.Line, q.Span.Start.Col, q.Client, words.UnitNamed(steps.Unit).TimeWord())
		}
		all = append(all, web.File{Show: steps, Transcript: text.String()})
	}
	var err error
	if on.given() {
		err = a.replayFiles(ctx, found, over, "", on, add)
	} else {
		err = a.simulateFiles(ctx, found, over, add)
	}
	if err != nil {
		return err
	}
	if len(all) == 0 {
		if on.given() && a.worst == inconclusive {
			return nil
		}
		return errors.New("there is nothing to report")
	}
	var b bytes.Buffer
	if err := web.Report(&b, all, ask); err != nil {
		return err
	}
	return a.output(out, b.Bytes())
}

// simulateFiles hands the results of files to add, with all that a page needs.
func (a *app) simulateFiles(ctx context.Context, found []input, over []compile.Override, add func(*source, *study.File)) error {
	for _, in := range found {
		s := a.script(in.name)
		if s == nil {
			continue
		}
		maps := a.full || len(s.script.Blocks) > 0 && selection.Names(s.script, dsl.RunBlock) == nil // without a run, the page would be empty
		file, err := a.studyWith(ctx, s, over, study.Options{RunsOnly: !maps, Samples: maps, Decide: true, Remedies: a.full})
		if err != nil {
			return err
		}
		if file == nil {
			continue
		}
		a.judge(s.name, file, false)
		add(s, file)
	}
	return nil
}
