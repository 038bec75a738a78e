// Package reporttest has runs, sweeps and files for the tests of what dlock prints, and reads what was printed. Nothing but tests
// uses it.
package reporttest

import (
	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/study"
)

// World builds programs directly, so that these tests need neither a parser nor a compiler.
type World struct{ P engine.Program }

// NewWorld gives a world of five servers in which nothing happens yet.
func NewWorld(clients ...string) *World {
	return &World{engine.Program{
		Settings: engine.Settings{Servers: 5, Quorum: 3, Leases: true, OwnerCheck: true, Permits: 1, Horizon: 217},
		Clients:  clients,
		Owners:   clients,
	}}
}

// Text adds a text that a step can write.
func (w *World) Text(s string) int32 {
	w.P.Texts = append(w.P.Texts, s)
	return int32(len(w.P.Texts) - 1)
}

func (w *World) who(name string) int32 {
	for i, c := range w.P.Clients {
		if c == name {
			return int32(i)
		}
	}
	return engine.None
}

// At adds a line of the schedule; edit fills in what the verb needs.
func (w *World) At(tick engine.Tick, client string, verb engine.Verb, edit func(*engine.Step)) *World {
	s := engine.Step{Line: int32(len(w.P.Steps) + 1), Verb: verb, Client: w.who(client), At: tick, RetryUntil: engine.Forever,
		Owner: w.who(client), PauseFor: engine.Tick(engine.None)}
	if edit != nil {
		edit(&s)
	}
	w.P.Steps = append(w.P.Steps, s)
	w.P.Roots = append(w.P.Roots, int32(len(w.P.Steps)-1))
	return w
}

// Acquire adds an acquire; retry 0 means that it asks once.
func (w *World) Acquire(tick engine.Tick, client string, ttl, retry engine.Tick) *World {
	return w.At(tick, client, engine.Acquire, func(s *engine.Step) { s.TTL, s.Retry = ttl, retry })
}

// Appends adds an append.
func (w *World) Appends(tick engine.Tick, client, text string) *World {
	return w.At(tick, client, engine.Append, func(s *engine.Step) { s.Text = w.Text(text) })
}

// Pause adds a pause of n ticks.
func (w *World) Pause(tick engine.Tick, client string, n engine.Tick) *World {
	return w.At(tick, client, engine.Pause, func(s *engine.Step) { s.PauseFor = n })
}

// Run plays the world and judges it.
func (w *World) Run(name string, lets ...study.Value) *study.Run {
	rec := engine.Run(&w.P)
	return &study.Run{
		Name:     name,
		Line:     1,
		Settings: compile.SettingsOf(&w.P.Settings),
		Lets:     lets,
		Record:   rec,
		Audit:    audit.Judge(rec),
	}
}

// PauseWorld is the schedule of docs/language.md.
func PauseWorld(fencing engine.Fencing) *World {
	w := NewWorld("A", "B")
	w.P.Settings.Fencing = fencing
	w.Acquire(0, "A", 10, 0).At(1, "A", engine.Read, nil).Pause(2, "A", 14).Appends(16, "A", "A").At(17, "A", engine.Release, nil)
	return w.Acquire(12, "B", 10, 1).At(13, "B", engine.Read, nil).Appends(14, "B", "B").At(15, "B", engine.Release, nil)
}

// PauseRun is the run of PauseWorld, with claims.
func PauseRun(name string, fencing engine.Fencing) *study.Run {
	r := PauseWorld(fencing).Run(name, study.Value{Name: "lease", N: 10}, study.Value{Name: "stall", N: 14}, study.Value{Name: "arrival", N: 12})
	r.Claims = []study.Claim{
		{Expect: &dsl.Expect{Source: "expect no overlap"}, OK: true},
		{Expect: &dsl.Expect{Source: `expect final "A"`, Span: dsl.Span{Start: dsl.Pos{Line: 28}}}, OK: fencing == engine.FencingOff, Got: map[bool]string{true: `"B"`}[fencing != engine.FencingOff]},
	}
	return r
}

// PauseFile holds PauseRun without and with a fence.
func PauseFile() *study.File {
	return &study.File{
		Script: &dsl.Script{
			File: "scenarios/pause.dlk", Title: "a paused client overwrites finished work", Clients: []string{"A", "B"},
			About: "A pause that outlives the lease.\n\nA takes the lock, reads, and is stopped for 14 ticks. Its lease ends meanwhile, B does a complete\nand correctly locked critical section, and A wakes up and writes.",
		},
		Items: []study.Item{{Run: PauseRun("unfenced", engine.FencingOff)}, {Run: PauseRun("fenced", engine.FencingOn)}},
	}
}

// FileOf makes a file of runs.
func FileOf(runs ...*study.Run) *study.File {
	f := &study.File{Script: &dsl.Script{File: "x.dlk"}}
	for _, r := range runs {
		f.Items = append(f.Items, study.Item{Run: r})
	}
	return f
}

// SweepOf makes a sweep over n values of each axis; counts says which laws are broken in a cell.
func SweepOf(axes []string, n int, counts func(at []int64) map[audit.Law]int64) *study.Sweep {
	s := &study.Sweep{Name: "a sweep", Clients: []string{"A", "B"}, Cells: 1, Beside: audit.Beside(&engine.Program{})}
	for _, a := range axes {
		axis := study.Axis{Name: a}
		for v := range n {
			axis.Values = append(axis.Values, study.Value{Name: a, N: int64(v)})
		}
		axis.Broken = make([][audit.NumLaws]int64, n)
		s.Axes = append(s.Axes, axis)
		s.Cells *= int64(n)
	}
	for i := range s.Cells {
		at := make([]int64, len(axes))
		for a, rest := len(axes)-1, i; a >= 0; a-- {
			at[a] = rest % int64(n)
			rest /= int64(n)
		}
		c := study.Cell{Final: "A", OK: true, Blocked: []int64{0, at[0] - 1}}
		for a, v := range at {
			c.At = append(c.At, s.Axes[a].Values[v])
		}
		for l, k := range counts(at) {
			c.Counts[l] = k
			s.Broken[l] += min(k, 1)
			for a, v := range at {
				s.Axes[a].Broken[v][l] += min(k, 1)
			}
		}
		if c.Counts == [audit.NumLaws]int64{} {
			s.Unbroken++
		}
		s.Kept = append(s.Kept, c)
	}
	return s
}

// SweepFile makes a file of sweeps.
func SweepFile(sweeps ...*study.Sweep) *study.File {
	f := &study.File{Script: &dsl.Script{File: "sweep.dlk", Title: "sweeps", Clients: []string{"A", "B"}}}
	for _, s := range sweeps {
		f.Items = append(f.Items, study.Item{Sweep: s})
	}
	return f
}

// NoLaw breaks no law in any cell.
func NoLaw([]int64) map[audit.Law]int64 { return nil }
