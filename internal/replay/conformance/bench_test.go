package conformance

import (
	"testing"
	"time"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/replay/judge"
	"dlock/internal/study"
)

// BenchmarkReplay has a goal of 1.5 for time/story.
func BenchmarkReplay(b *testing.B) { measure(b, "unfenced", root+"scenarios/pause.dlk") }

// BenchmarkSuite has a goal of 0.5 for time/story.
func BenchmarkSuite(b *testing.B) { measure(b, "", schedules(b)...) }

// measure replays one run of each file on redsync. The time includes starting and stopping servers and clients, but not the build.
func measure(b *testing.B, run string, files ...string) {
	b.Helper()
	build(b, redsync)
	var options judge.Options
	options.Replay.Tick = 100 * time.Millisecond // the default; a repeat with a longer tick must not lengthen the story
	j, err := judge.Open(b.Context(), redsync, options)
	must(b, err)
	var stories time.Duration
	for b.Loop() {
		var plans []*judge.Plan
		for _, file := range files {
			script, ds := dsl.Parse(file, []byte(read(b, file)))
			if ds.HasErrors() {
				b.Fatal(ds)
			}
			plan, ds := j.Plan(script, nil, func(name string) bool { return name == run })
			if ds.HasErrors() {
				b.Fatal(ds)
			}
			plans = append(plans, plan)
		}
		must(b, j.Replay(b.Context(), plans, func(i int, f *study.File, err error) bool {
			must(b, err)
			for _, r := range f.Items {
				switch {
				case r.Run != nil && !r.Run.Failed():
					stories += time.Duration(story(r.Run.Record)) * options.Replay.Tick
				case r.Run != nil || r.NotRun.Inconclusive:
					b.Errorf("%s did not pass", files[i])
				}
			}
			return true
		}))
	}
	b.ReportMetric(stories.Seconds()/float64(b.N), "story-s")
	b.ReportMetric(b.Elapsed().Seconds()/stories.Seconds(), "time/story")
}

// story returns the tick of the last event. The simulation bounds it, so that a replay gains nothing by lingering.
func story(replayed *engine.Record) engine.Tick {
	last := func(r *engine.Record) engine.Tick { return r.Events[len(r.Events)-1].At.Tick }
	return min(last(replayed), last(engine.Run(replayed.Program)))
}
