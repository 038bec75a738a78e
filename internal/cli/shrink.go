package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"dlock/audit"
	"dlock/dsl"
	"dlock/internal/analysis/shrink"
	"dlock/internal/report/words"
	"dlock/internal/source/display"
	"dlock/internal/study"
	"dlock/internal/study/selection"
)

func (a *app) shrinkCommand() *cobra.Command {
	var over overrides
	var keep, run, out string
	var bare, force bool
	cmd := &cobra.Command{
		Use:   "shrink FILE --keep LAW[,LAW…]",
		Short: "Find the smallest schedule that still breaks a law",
		Long: fmt.Sprintf(`The result is a file with claims. It is minimal: without any one statement or word, or with any one number lower by 1, it would no longer break the law.
It stays a lock schedule: a write keeps its client's grant, or at least its acquire, before it, and every ttl stays at least 1.
--bare drops that rule.

Without --run, the first run that breaks the laws is used. The exit code is 1 if no run breaks them, and 3 if %d candidates
were not enough: then the result breaks the laws, but a smaller one may exist.`, shrink.MaxCandidates),
		Example: `  dlock shrink scenarios/pause.dlk --keep stale-write
  dlock shrink scenarios/pause.dlk --keep stale-write,double-belief -o small.dlk
  dlock shrink scenarios/pause.dlk --keep stale-write --bare`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if strings.TrimSpace(keep) == "" {
				return errors.New("--keep needs the law that must stay broken, as in --keep stale-write")
			}
			laws, err := parseLaws(strings.Split(keep, ",")...)
			if err != nil {
				return err
			}
			if err := checkOutput(out, args, force); err != nil {
				return err
			}
			s, err := a.oneScript(args[0])
			if err != nil || s == nil {
				return err
			}
			return a.shrink(cmd.Context(), s, shrink.Options{Keep: laws, Run: run, Over: over.list, Bare: bare}, out)
		},
	}
	over.register(cmd)
	cmd.Flags().StringVar(&keep, "keep", "", "the law that must stay broken, or several, separated by commas")
	cmd.Flags().BoolVar(&bare, "bare", false, "allow a write without an acquire before it, and a ttl of 0")
	addRun(cmd, &run, "shrink the run of this name, or with --set one cell of the sweep")
	cmd.Flags().StringVarP(&out, "output", "o", "", "write the result to this file, not to standard output")
	addForce(cmd, &force)
	complete(cmd, "keep", dsl.LawWords()...)
	return cmd
}

func (a *app) shrink(ctx context.Context, s *source, o shrink.Options, out string) error {
	if err := cmp.Or(selection.CheckSingle(s.script, s.text, o.Over, o.Run), refuseOpen(s, o.Over, o.Run)); err != nil {
		return err
	}
	bar := a.progress("candidates at most")
	defer bar.stop()
	o.Progress = a.searching(bar)
	r, err := shrink.Shrink(ctx, s.name, s.text, o)
	bar.stop()
	var unbroken *shrink.UnbrokenError
	var limit *shrink.LimitError
	var bad *study.ScriptError
	switch {
	case errors.As(err, &unbroken):
		return failf(refuted, "%s", notBroken(s.name, o.Keep, unbroken))
	case errors.As(err, &limit):
		return failf(inconclusive, "%s: the run reached a limit, so it is not known what it breaks", display.Block(s.name, limit.Run))
	case errors.As(err, &bad):
		a.diagnose(s, bad.Diagnostics)
		return nil
	case err != nil:
		return err
	}
	if err := a.output(out, r.Text); err != nil {
		return err
	}
	a.eprintf("%s: %d of %d statements kept, %d candidates tried\n%s\n", display.Block(s.name, r.Run), r.After, r.Before, r.Tried, kept(r.Rule, o.Bare))
	if ctx.Err() != nil || r.Short {
		return failf(inconclusive, "%s: %s; this breaks %s, but a smaller schedule may exist", display.Block(s.name, r.Run), stopReason(ctx), lawNames(o.Keep))
	}
	return nil
}

// kept says which rule the result keeps.
func kept(r shrink.Rule, bare bool) string {
	rules := []string{"the same clients break the law"}
	if r.Writes() {
		rules = append(rules, "a write keeps its client's grant or acquire before it")
	}
	if r.Leases() {
		rules = append(rules, "every ttl is at least 1")
	}
	if bare {
		return "rule: none (--bare): others may break the law, a write may lose its acquire, and a ttl may be 0"
	}
	return "rule: " + words.List(rules, "and") + "; --bare drops this rule"
}

// notBroken says that there is nothing to shrink.
func notBroken(name string, keep []audit.Law, e *shrink.UnbrokenError) string {
	if len(e.Runs) == 1 {
		return fmt.Sprintf("%s does not break %s, so there is nothing to shrink", display.Block(name, e.Runs[0]), lawNames(e.Missed))
	}
	both := ""
	if len(keep) > 1 {
		both = " all of"
	}
	return fmt.Sprintf("%s: none of its %d runs breaks%s %s, so there is nothing to shrink", display.Path(name), len(e.Runs), both, lawNames(keep))
}

func lawNames(laws []audit.Law) string { return strings.Join(words.LawNames(laws), ", ") }
