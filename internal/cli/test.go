package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"dlock/internal/disk"
	"dlock/internal/report"
	"dlock/internal/scripttest"
	"dlock/internal/scripttest/golden"
	"dlock/internal/source/display"
)

// testFlags are those of dlock test.
type testFlags struct {
	update, prune, force, failFast bool
	claimsOnly                     bool
	run, format, shard             string
	jobs                           int
	dir                            string
	on                             realFlags
	reportFlags
}

func (f *testFlags) mode() scripttest.Mode {
	switch {
	case f.claimsOnly:
		return scripttest.ClaimsOnly
	case f.update:
		return scripttest.Record
	}
	return scripttest.Compare
}

func (a *app) testCommand() *cobra.Command {
	var f testFlags
	cmd := &cobra.Command{
		Use:   "test [FILE…]",
		Short: "Check the claims of scripts, and compare their transcripts with goldens",
		Long: `A golden is a coloured transcript that --update recorded. Without a file, the command tests the folder scenarios, or
this folder if there is no such folder.

The golden of scenarios/x.dlk is golden/x.txt, beside the folder scenarios. The golden of any other DIR/x.dlk is
DIR/golden/x.txt. With --golden G, it is G/x.txt. Beside it, x.trace has the same results as data: commit both.
A golden with the wording of an older dlock passes if the results agree.

A Markdown file is a document whose examples are tested: a block marked "dlk NAME" is a file, and a block marked "console" shows
commands with what they print.

With --on DIR, the claims are checked on a real lock through the adapter in DIR, and goldens are left alone.

Exit code 1 if a claim fails or cannot fail, if a golden differs or is missing, if a golden has no script, or if there is
nothing to test.`,
		Example: `  dlock test
  dlock test --run pause
  dlock test --update scenarios
  dlock test docs/tutorial.md`,
		RunE: func(cmd *cobra.Command, args []string) error {
			args, documents := splitDocuments(args)
			beside := ""
			if len(args) == 0 && len(documents) == 0 {
				args, beside = defaultDir(), passedOver("test", "tested")
			}
			if f.format == "json" {
				f.reports = append(f.reports, "json="+stdinName)
			}
			reports, err := f.check(slices.Concat(args, documents))
			if err != nil {
				return err
			}
			toStdout := slices.ContainsFunc(reports, func(r testReport) bool { return r.path == stdinName })
			if toStdout {
				a.buffered.Reset(io.Discard) // what is said on the way is for people
			}
			var all tests
			err = a.testEverything(cmd.Context(), args, documents, f, &all)
			if all.done {
				a.printf("%s", beside)
			}
			if toStdout {
				a.buffered.Reset(a.out)
			}
			if !all.done {
				return err
			}
			return errors.Join(err, a.tell(&all, reports, &f.reportFlags))
		},
	}
	flags := cmd.Flags()
	flags.BoolVar(&f.update, "update", false, "record the transcripts as they are now: all of them, or none")
	flags.BoolVar(&f.prune, "prune", false, "remove goldens that have no script any more")
	flags.BoolVar(&f.force, "force", false, "update even if claims fail, if two runs print different text, or in CI")
	flags.BoolVar(&f.claimsOnly, "claims-only", false, "check the claims and ignore goldens")
	flags.BoolVar(&f.failFast, "fail-fast", false, "stop at the first script that fails")
	flags.StringVar(&f.run, "run", "", "only scripts with a file name or a run that matches this `REGEXP`")
	flags.IntVar(&f.jobs, "jobs", 0, "how many scripts run at once; 0 means one for each core, or two replays with --on")
	flags.StringVar(&f.dir, "golden", "", "the goldens are in the folder `DIR`")
	flags.StringVar(&f.shard, "shard", "", "test only part I of N, as in 2/5, kubernetes/5 or slurm/5: `I/N`")
	f.register(cmd)
	addFormat(cmd, &f.format, "text", "json")
	f.on.register(cmd, "update", "prune", "force", "golden", "site")
	a.addWatch(cmd)
	return cmd
}

// tests is everything that a test has looked at.
type tests struct {
	scripttest.Suite
	done bool
}

// testEverything tests scripts, and then the documents, whose commands run one after the other.
func (a *app) testEverything(ctx context.Context, scripts, documents []string, f testFlags, all *tests) error {
	if len(documents) > 0 {
		if err := a.documentUsage(f); err != nil {
			return err
		}
	}
	var err error
	if f.shard, err = a.resolveShard(f.shard); err != nil {
		return err
	}
	if f.on.given() {
		return a.testOn(ctx, scripts, f, all)
	}
	if len(scripts) > 0 {
		if err := a.test(ctx, scripts, f, all); err != nil || len(documents) == 0 {
			return err
		}
	}
	return a.testDocuments(ctx, documents, f, all)
}

func (a *app) test(ctx context.Context, args []string, f testFlags, all *tests) error {
	filter, err := a.testUsage(args, f)
	if err != nil {
		return err
	}
	found := a.inputs(args)
	layout := golden.Layout{Dir: f.dir}
	goldens, err := goldensOf(found, layout)
	if err != nil && !f.claimsOnly {
		return err
	}
	scripts := len(found)
	if found = f.part(found); len(found) == 0 && scripts > 0 {
		all.done = true
		a.printf("ok    nothing to test in part %s of %s\n", f.shard, count(scripts, "script"))
		return nil
	}
	if f.update {
		if err := a.recordable(found, layout, filter); err != nil {
			return err
		}
	}
	results, stopped := a.testAll(ctx, found, layout, filter, f)
	a.printFailures(results)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	var orphans []string
	if filter == nil && !stopped && !f.claimsOnly && f.first() {
		if orphans, err = layout.AllOrphans(args, goldens); err != nil {
			return err
		}
	}
	if !f.prune {
		orphans = a.withoutLoneTraces(orphans)
	}
	tested := slices.DeleteFunc(results, func(v *scripttest.Result) bool { return v.Excluded })
	*all = tests{Suite: scripttest.Suite{Scripts: tested, Orphans: orphans}, done: true}
	if len(tested) == 0 && len(orphans) == 0 && a.worst == ok {
		if filter != nil && len(found) > 0 {
			return failf(refuted, "nothing to test: no script or run matches %q", f.run)
		}
		return failf(refuted, "nothing to test: there is no %s file below %s%s", golden.ScriptExt, display.Path(strings.Join(args, " ")), newHint())
	}
	if len(found) == 0 && len(orphans) == 0 {
		return nil // what cannot be read has been told
	}
	if f.update || f.prune {
		return a.update(tested, orphans, f)
	}
	for _, o := range orphans {
		a.end(refuted)
		a.printf("FAIL  %s: its script is gone; `dlock test --prune` removes it\n", display.Path(o))
	}
	a.printNotes(tested)
	a.summary(all.Totals(), len(orphans))
	return nil
}

// goldensOf maps each golden to its script. Two scripts cannot share one.
func goldensOf(found []input, layout golden.Layout) (map[string]string, error) {
	goldens := map[string]string{}
	for _, in := range found {
		g := layout.Path(in.name, in.root)
		if other, twice := goldens[g]; twice {
			return nil, fmt.Errorf("%s and %s have the same golden, %s", display.Path(other), display.Path(in.name), display.Path(g))
		}
		goldens[g] = in.name
		if owners := layout.Owners(g); len(owners) > 0 && !disk.SameFile(owners[0], in.name) {
			return nil, fmt.Errorf("%s has no golden of its own, since %s is that of %s; rename it, or name a folder for goldens with --golden",
				display.Path(in.name), display.Path(g), display.Path(owners[0]))
		}
	}
	return goldens, nil
}

// testUsage finds what is wrong with the flags before anything runs.
func (a *app) testUsage(args []string, f testFlags) (*regexp.Regexp, error) {
	if f.shard != "" {
		if _, _, err := shardOf(f.shard); err != nil {
			return nil, err
		}
	}
	switch {
	case slices.Contains(args, stdinName):
		return nil, errors.New("dlock test needs files: standard input has no golden")
	case f.claimsOnly && (f.update || f.prune):
		return nil, errors.New("--claims-only ignores goldens: leave out --update and --prune")
	case (f.update || f.prune) && enabled(a.env, "CI") && !f.force:
		return nil, errors.New("goldens are not changed in CI: look at the difference where you work, or use --force")
	case (f.update || f.prune) && f.shard != "":
		return nil, errors.New("--update and --prune look at all goldens: leave out --shard")
	case f.prune && f.run != "":
		return nil, errors.New("--prune looks at whole folders: leave out --run")
	case f.run == "":
		return nil, nil
	}
	filter, err := regexp.Compile(f.run)
	if err != nil {
		return nil, fmt.Errorf("--run %w", err)
	}
	return filter, nil
}

// part gives the scripts of a shard: every N-th, so that neighbours, which are often alike, are shared out.
func (f *testFlags) part(found []input) []input {
	if f.shard == "" {
		return found
	}
	shard, shards, _ := shardOf(f.shard) // testUsage has read it
	var own []input
	for i := shard; i < len(found); i += shards {
		own = append(own, found[i])
	}
	return own
}

// first tells whether this part is the one that looks for goldens without scripts.
func (f *testFlags) first() bool { return f.shard == "" || strings.HasPrefix(f.shard, "1/") }

// withoutLoneTraces prints a note for traces that have neither script nor golden. They do not fail the test, because removing a script
// with its golden has always been enough.
func (a *app) withoutLoneTraces(orphans []string) (goldens []string) {
	for _, o := range orphans {
		if filepath.Ext(o) == golden.Ext {
			goldens = append(goldens, o)
		} else {
			a.printf("note  %s: its script is gone; `dlock test --prune` removes it\n", display.Path(o))
		}
	}
	return goldens
}

// testAll runs the scripts, several at once, and returns their results in order.
func (a *app) testAll(ctx context.Context, found []input, layout golden.Layout, filter *regexp.Regexp, f testFlags) (results []*scripttest.Result, stopped bool) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	done := make([]chan *scripttest.Result, len(found))
	slots := make(chan struct{}, workers(f.jobs))
	for i, in := range found {
		done[i] = make(chan *scripttest.Result, 1)
		go func() {
			slots <- struct{}{}
			defer func() { <-slots }()
			v := scripttest.Start(in.name, layout.Path(in.name, in.root))
			defer func() { done[i] <- v }()
			if ctx.Err() == nil {
				a.testOne(ctx, v, filter, f.mode())
			}
		}()
	}
	progress := a.progress("scripts")
	defer progress.stop()
	for i, c := range done {
		progress.at(int64(i), int64(len(done)))
		v := <-c
		if ctx.Err() != nil {
			break
		}
		results = append(results, v)
		if v.Excluded {
			continue
		}
		a.end(statusOf(v))
		if f.failFast && v.Outcome != scripttest.Holds {
			return results, true
		}
	}
	return results, false
}

// summary counts what was tested: scripts that are as they should be first, then those that are not.
func (a *app) summary(t report.TestTotals, orphans int) {
	about := fmt.Sprintf("%s and %s in all", count(t.Runs, "run"), count(t.Claims, "claim"))
	if a.worst == ok {
		a.printf("ok    %s, %s, %s\n", count(t.Scripts, "script"), count(t.Runs, "run"), count(t.Claims, "claim"))
		return
	}
	line := fmt.Sprintf("%d of %s failed", t.Failed, count(t.Scripts, "script"))
	if orphans > 0 {
		line += fmt.Sprintf(", %s without a script", count(orphans, "golden"))
	}
	a.printf("FAIL  %s; %s\n", line, about)
}
