package cli

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/internal/replay/judge"
	"dlock/internal/report"
	"dlock/internal/scripttest"
	"dlock/internal/source/display"
	"dlock/internal/study"
)

// testOn is dlock test on a real lock.
func (a *app) testOn(ctx context.Context, args []string, f testFlags, all *tests) error {
	filter, err := a.testUsage(args, f)
	if err != nil {
		return err
	}
	found, err := a.someInputs(args)
	if len(found) == 0 {
		return err
	}
	f.on.Jobs = f.jobs
	j, err := a.openLock(ctx, f.on.dirs[0], f.on.Options)
	if err != nil {
		return err
	}
	err = a.replayTests(ctx, j, f.part(found), filter, true, func(v *scripttest.Result) bool {
		all.Scripts = append(all.Scripts, v)
		a.end(statusOf(v))
		a.printReplayed(v)
		return !f.failFast || v.Outcome == scripttest.Holds
	})
	if err != nil {
		return err
	}
	all.done = true
	t := all.Totals()
	if t.Claims > 0 || a.worst != ok {
		a.summaryOn(j, all)
		return nil
	}
	for _, v := range all.Scripts { // the reports must fail too
		v.Skipped = false
		v.Refuse(scripttest.Fails, nothingJudged)
	}
	return failf(refuted, "%s on %s, so the test does not pass", nothingJudged, j.Library)
}

const nothingJudged = "no claim was judged"

// replayTests judges files on a lock and hands the results to each in order, until it returns false. With named, a file that was
// named itself must not be skipped.
func (a *app) replayTests(ctx context.Context, j *judge.Judge, found []input, filter *regexp.Regexp, named bool, each func(*scripttest.Result) bool) error {
	var results []*scripttest.Result
	var plans []*judge.Plan
	var inputs []input
	for _, in := range found {
		v := scripttest.Start(in.name, "")
		if plan := a.planTest(j, v, filter); !v.Excluded {
			inputs, results, plans = append(inputs, in), append(results, v), append(plans, plan)
			if named {
				a.reportRefusals(j, in, plan, false)
			}
		}
	}
	return a.replay(ctx, j, plans, func(i int, file *study.File, err error) bool {
		v := results[i]
		var fault *study.FaultError
		switch {
		case errors.As(err, &fault):
			v.Refuse(scripttest.Broken, err.Error())
		case err != nil:
			v.Refuse(scripttest.Unreadable, display.Text(err.Error()))
		case v.Outcome == scripttest.Holds:
			v.Replayed(file)
		}
		if named && inputs[i].root == "" {
			if n := len(plans[i].Refused()); n > 0 {
				v.Refuse(scripttest.Unreadable, count(n, "run")+" cannot be replayed")
			} else if v.Skipped {
				v.Refuse(scripttest.Fails, nothingJudged)
			}
			v.Skipped = false
		}
		return each(v)
	})
}

// planTest returns the plan of a file. If the file has errors, they are in v and the plan is empty.
func (a *app) planTest(j *judge.Judge, v *scripttest.Result, filter *regexp.Regexp) *judge.Plan {
	script, ds, text := a.parseTest(v, filter)
	if !v.Pending() {
		return &judge.Plan{}
	}
	var plan *judge.Plan
	if !ds.HasErrors() {
		var more dsl.Diagnostics
		plan, more = j.Plan(script, nil, func(run string) bool { return filter == nil || filter.MatchString(v.File) || filter.MatchString(run) })
		ds = slices.Concat(ds, more).Sort()
	}
	if v.Diagnostics = report.FaultsOf(ds); plan == nil {
		v.Invalid(ds, text)
		return &judge.Plan{}
	}
	return plan
}

// printReplayed prints every file as it ends, since replays take real time.
func (a *app) printReplayed(v *scripttest.Result) {
	word := statusOf(v).word()
	if v.Skipped {
		word = "skip"
	}
	a.printf("%-4s  %s\n", word, display.Path(v.File))
	if text := strings.TrimSpace(v.Says + strings.Join(v.Notes, "\n")); text != "" {
		a.printf("%s", display.Indent(display.Text(text+"\n")))
	}
}

func (a *app) summaryOn(j *judge.Judge, all *tests) {
	t, open := all.Totals(), 0
	for _, v := range all.Scripts {
		if v.Outcome == scripttest.Unknown {
			open++
		}
	}
	a.printf("%-4s  on %s: %s passed%s; %s judged%s\n", a.worst.word(), display.Text(j.Library), count(t.Scripts-t.Failed-t.Skipped, "script"),
		some(t.Failed-open, "failed")+some(open, "inconclusive")+some(t.Skipped, "skipped"), count(t.Claims, "claim"), some(t.NotJudged, "not judged"))
}

// word labels the result of a replay.
func (s status) word() string {
	return cmp.Or(map[status]string{ok: "ok", inconclusive: "?"}[s], "FAIL")
}
