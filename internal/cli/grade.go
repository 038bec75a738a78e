package cli

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/analysis/grade"
	sheet "dlock/internal/analysis/grade/report"
	"dlock/internal/scripttest/golden"
	"dlock/internal/source/display"
	"dlock/internal/study"
)

func (a *app) gradeCommand() *cobra.Command {
	var against, format string
	cmd := &cobra.Command{
		Use:   "grade FILE… --against KEY",
		Short: "Check the schedules of others by the claims of a key",
		Long: `The key is a schedule with claims. Those at its top level are put to each run of an answer, and those of a run to the run of the same
name. A sweep of the key sets its values in the answer. What an answer claims itself does not count.

A folder means every file below it. A file that cannot be graded has a row that says why, and the others are graded all the
same.

Exit code 1 if a claim fails in any answer.`,
		Example: `  dlock grade scenarios/lesson/key.dlk --against scenarios/lesson/key.dlk
  dlock grade scenarios/lesson/key.dlk --against scenarios/lesson/key.dlk --format csv > marks.csv`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if against == "" {
				return errors.New("dlock grade needs a key, as in `--against key.dlk`")
			}
			key, err := a.key(against)
			if err != nil || key == nil {
				return err
			}
			all, err := handedIn(args, against)
			if err != nil {
				return err
			}
			s, err := a.grade(cmd.Context(), key, all)
			if err != nil {
				return err
			}
			switch format {
			case "csv":
				return sheet.CSV(a.buffered, s)
			case "json":
				return sheet.JSON(a.buffered, s)
			}
			return sheet.Print(a.buffered, s, a.options(false))
		},
	}
	cmd.Flags().StringVar(&against, "against", "", "the schedule whose claims are put to the answers: `KEY`")
	a.addFull(cmd)
	addFormat(cmd, &format, "text", "csv", "json")
	return cmd
}

// key reads the key; nil if it has errors, which were shown.
func (a *app) key(name string) (*grade.Key, error) {
	s, err := a.oneScript(name)
	if err != nil || s == nil {
		return nil, err
	}
	if _, ds := study.New(s.script, nil); !a.diagnose(s, ds) {
		return nil, nil //nolint:nilnil // the diagnostics have been shown
	}
	key, err := grade.NewKey(s.script)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", display.Path(s.name), err)
	}
	return key, nil
}

// answerTime is the timeout for one answer, checked between its runs.
const answerTime = 10 * time.Second

func (a *app) grade(ctx context.Context, key *grade.Key, all []grade.Submission) (*sheet.Sheet, error) {
	s := &sheet.Sheet{Key: key}
	bar := a.progress("answers")
	defer bar.stop()
	for i, one := range all {
		told, err := a.gradeOne(ctx, key, &one)
		if errors.Is(err, context.Canceled) && i > 0 {
			bar.stop()
			a.partial(i, len(all), "answers")
			break
		}
		if err != nil {
			return nil, err
		}
		if told.Held < told.Of {
			a.end(refuted)
		}
		s.Answers = append(s.Answers, told)
		bar.at(int64(i+1), int64(len(all)))
	}
	return s, nil
}

// gradeOne grades an answer. Whatever is wrong with that is told in its row; an error is about the whole command.
func (a *app) gradeOne(ctx context.Context, key *grade.Key, one *grade.Submission) (told sheet.Answer, err error) {
	defer func() {
		if fault := recover(); fault != nil {
			a.end(broken)
			told, err = sheet.Refused(one.Name, fmt.Sprintf("a fault of dlock's own, not of this file; please report it: %v", fault), key), nil
		}
	}()
	text, err := one.Read()
	if err != nil {
		return sheet.Refused(one.Name, err.Error(), key), nil
	}
	script, ds := compile.Parse(one.Name, dsl.Normalise(text))
	if ds.HasErrors() {
		return sheet.Refused(one.Name, sheet.Fault(ds), key), nil
	}
	limited, cancel := context.WithTimeout(ctx, answerTime)
	defer cancel()
	marks, err := key.Grade(limited, script)
	var wrong *study.ScriptError
	switch {
	case ctx.Err() != nil:
		return told, ctx.Err()
	case errors.As(err, &wrong):
		return sheet.Refused(one.Name, sheet.Fault(wrong.Diagnostics), key), nil
	case errors.Is(err, context.DeadlineExceeded):
		return sheet.Refused(one.Name, fmt.Sprintf("it takes longer than %v", answerTime), key), nil
	case err != nil:
		return sheet.Refused(one.Name, err.Error(), key), nil
	}
	return sheet.Tell(one.Name, marks), nil
}

// handedIn lists the answers that arguments name: files, and everything below folders, sorted by name. A link in a folder is not
// followed, since it may lead to what others wrote or to a file without end. The key is no answer.
func handedIn(args []string, key string) ([]grade.Submission, error) {
	var all []grade.Submission
	for _, arg := range args {
		name, info, err := findFile(arg)
		switch {
		case err != nil:
			return nil, err
		case !info.IsDir():
			all = append(all, grade.Submission{Path: name, Name: name})
		default:
			below, err := grade.Submissions(filepath.Clean(name), key, golden.MaxWalked-len(all))
			if err != nil {
				return nil, err
			}
			all = append(all, below...)
		}
	}
	if len(args) == 1 {
		for i := range all { // the folder says nothing about who handed it in
			if rel, err := filepath.Rel(args[0], all[i].Path); err == nil && rel != "." {
				all[i].Name = rel
			}
		}
	}
	if len(all) == 0 {
		return nil, failf(refuted, "nobody has handed in a file below %s", display.Path(args[0]))
	}
	return all, nil
}
