package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"dlock/dsl/compile"
	"dlock/internal/enclosure"
	"dlock/internal/page"
	"dlock/internal/report"
	"dlock/internal/report/words"
)

func (a *app) verifyCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "verify TRANSCRIPT…",
		Short: "Check that a saved transcript is what its schedule prints",
		Long: `"dlock run --source" prints a transcript that carries its schedule and its flags. This command runs that schedule again and
compares the lines. Colours, line ends and blanks at the end of a line do not count.

Exit code 1 if a transcript differs. One that shows a failed claim is true all the same.`,
		Example: `  dlock run scenarios/pause.dlk --source > transcript.txt
  dlock verify transcript.txt`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("dlock verify needs a transcript that `dlock run --source` printed, or - for standard input")
			}
			for _, arg := range args {
				err := a.verify(cmd.Context(), arg)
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
}

func (a *app) verify(ctx context.Context, arg string) error {
	text, name, err := a.readHolder(arg)
	if err != nil {
		return err
	}
	saved, e, err := enclosure.Read(text)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	now, err := a.transcriptOf(ctx, e)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	if slices.Equal(saved, now) {
		a.printf("ok    %s is what its schedule prints\n", name)
		return nil
	}
	a.end(refuted)
	if more := len(saved) - len(now); more > 0 && slices.Equal(saved[more:], now) {
		a.printf("FAIL  %s has %s above the transcript, such as a command or a warning; the rest is what its schedule prints\n", name, count(more, "line"))
		return nil
	}
	at := 0
	for at < min(len(saved), len(now)) && saved[at] == now[at] {
		at++
	}
	a.printf("FAIL  %s differs from what its schedule prints, first in line %d\n", name, at+1)
	a.printf("      saved  %s\n      now    %s\n", lineOf(saved, at), lineOf(now, at))
	a.printf("      Somebody changed it, or another version of dlock printed it.\n")
	return nil
}

func lineOf(lines []string, at int) string {
	if at == len(lines) {
		return "(the end)"
	}
	return cmp.Or(page.Shorten(page.Safe(lines[at]), maxWidth), "(an empty line)")
}

// enclosed gives what dlock run --source prints below a transcript.
func enclosed(s *source, over []compile.Override, run string, o words.Options) *enclosure.Enclosure {
	e := &enclosure.Enclosure{File: s.name, Width: o.Width, Run: run, Quiet: o.Quiet, Full: o.Full, Source: string(s.text)}
	for _, one := range over {
		e.Set = append(e.Set, one.Name+"="+one.Value)
	}
	return e
}

// transcriptOf gives the lines that an enclosed schedule prints. It reads no file, whatever name the enclosure has.
func (a *app) transcriptOf(ctx context.Context, e *enclosure.Enclosure) ([]string, error) {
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
	var only []string
	if e.Run != "" {
		if names := runNames(s.script); !slices.Contains(names, e.Run) {
			return nil, noRun(e.Run, names)
		}
		only = []string{e.Run}
	}
	file, err := a.study(ctx, s, over, only)
	if err != nil || file == nil {
		return nil, cmp.Or(err, faulty)
	}
	var b strings.Builder
	err = report.Transcript(&b, file, words.Options{Terminal: page.Terminal{Width: e.Width}, Quiet: e.Quiet, Full: e.Full})
	return enclosure.Lines(b.String()), err
}
