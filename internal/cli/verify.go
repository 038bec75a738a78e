package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"dlock/dsl/compile"
	"dlock/internal/report/words"
	"dlock/internal/scripttest"
	"dlock/internal/share"
	"dlock/internal/share/enclosure"
	"dlock/internal/study"
	"dlock/internal/study/selection"
)

// verifyLimit bounds the work that somebody else's transcript can cause: about two million small cells.
const verifyLimit = 100_000_000

func (a *app) verifyCommand() *cobra.Command {
	var limit int64
	cmd := &cobra.Command{
		Use:   "verify TRANSCRIPT…",
		Short: "Check that a saved transcript is what its schedule prints",
		Long: `"dlock run --source" prints a transcript that carries its schedule and its flags. This command runs that schedule again and
compares the lines. Colours, line ends and blanks at the end of a line do not count. If an older dlock worded it differently, its
results are compared, and the output says which.

Exit code 1 if a transcript differs, 3 at the work limit. One that shows a failed claim is true all the same.`,
		Example: `  dlock run scenarios/pause.dlk --source > transcript.txt
  dlock verify transcript.txt`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("dlock verify needs a transcript that `dlock run --source` printed, or - for standard input")
			}
			for _, arg := range args {
				err := a.verify(cmd.Context(), arg, limit)
				a.flush()
				if stopped := cmd.Context().Err(); stopped != nil {
					return stopped
				}
				if err != nil {
					a.fail(err)
				}
			}
			return nil
		},
	}
	cmd.Flags().Int64Var(&limit, "limit", verifyLimit, "how many steps, events and requests the sweeps of a transcript may take; 0 means no limit")
	return cmd
}

func (a *app) verify(ctx context.Context, arg string, limit int64) error {
	text, name, err := a.readHolder(arg)
	if err != nil {
		return err
	}
	saved, e, err := enclosure.Read(text)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	file, err := a.runEnclosed(ctx, e, limit)
	if errors.Is(err, study.ErrWork) {
		return failf(inconclusive, "%s was not checked: its sweeps take more than %d steps, events and requests; --limit 0 lifts the limit", name, limit)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	text, agrees, err := share.Verify(name, saved, e, file)
	if err != nil {
		return ended{inconclusive, err}
	}
	if !agrees {
		a.end(refuted)
	}
	a.printf("%s", text)
	return nil
}

// enclosed gives what dlock run --source prints below a transcript.
func enclosed(s *source, over []compile.Override, run string, o words.Options) *enclosure.Enclosure {
	e := &enclosure.Enclosure{File: s.name, Wording: scripttest.Wording, Width: o.Width, Run: run, Quiet: o.Quiet, Full: o.Full, Source: string(s.text)}
	for _, one := range over {
		e.Set = append(e.Set, one.Name+"="+one.Value)
	}
	return e
}

// runEnclosed runs an enclosed schedule. It reads no file, whatever name the enclosure has.
func (a *app) runEnclosed(ctx context.Context, e *enclosure.Enclosure, limit int64) (*study.File, error) {
	if e.File == "" || e.Width < minWidth || e.Width > maxWidth {
		return nil, fmt.Errorf("its schedule needs a file name and a width from %d to %d; copy the transcript again", minWidth, maxWidth)
	}
	over, err := settings(nil, e.Set)
	if err != nil {
		return nil, err
	}
	faulty := errors.New("the schedule that it carries has errors")
	s := a.parsed(e.File, []byte(e.Source))
	if s == nil {
		return nil, faulty
	}
	s.warnings = nil // they are for whoever wrote it
	if e.Run != "" && selection.Block(s.script, e.Run) == nil {
		return nil, selection.Unknown(e.Run, selection.Names(s.script))
	}
	file, err := a.studyWith(ctx, s, over, study.Options{Runs: selection.Only(e.Run), RunsOnly: true, MaxWork: limit, Remedies: e.Full})
	if err != nil || file == nil {
		return nil, cmp.Or(err, faulty)
	}
	return file, nil
}
