package engine_test

import (
	"reflect"
	"slices"
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

// The record explains the state: what the engine reported of values, versions, tokens, votes and the resource's decisions
// follows from the lists of the record alone, by rules that are written down here a second time.

var replayed = effort.Of(10_000)

func TestSameProgramSameRecord(t *testing.T) {
	m, again := engine.NewMachine(), &engine.Record{}
	for seed := range uint64(replayed) {
		once := engine.Run(randprog.New(seed, randprog.All))
		m.Run(randprog.New(seed, randprog.All), again)            // a machine that has run others before
		once.Program, again.Program, once.Replies = nil, nil, nil // which only the first keeps
		if !same(reflect.ValueOf(*once), reflect.ValueOf(*again)) {
			t.Fatalf("seed %d: two runs of one program differ", seed)
		}
	}
}

// same compares two records list by list; one that was kept and emptied is as good as one that was never made.
func same(a, b reflect.Value) bool {
	for i := range a.NumField() {
		x, y := a.Field(i), b.Field(i)
		if x.Kind() == reflect.Slice && x.Len() == 0 && y.Len() == 0 {
			continue
		}
		if !reflect.DeepEqual(x.Interface(), y.Interface()) {
			return false
		}
	}
	return true
}

// A reply says what its server did: a release frees a lease at the moment at which it lands, and nobody hears of what never landed.
func TestRepliesSayWhatServersDid(t *testing.T) {
	released := 0
	for seed := range uint64(replayed) {
		rec := engine.Run(randprog.New(seed, randprog.All))
		gone := map[engine.Moment]int{}
		for i := range rec.Leases {
			gone[rec.Leases[i].Gone]++
		}
		for i := range rec.Replies {
			r := &rec.Replies[i]
			switch {
			case r.Heard < r.Applied.Tick, r.Outcome == engine.Done && r.Heard != engine.Forever:
				t.Fatalf("seed %d: heard too early: %+v", seed, *r)
			case r.Outcome == engine.Released:
				released++
				if gone[r.Applied]--; gone[r.Applied] < 0 {
					t.Fatalf("seed %d: no lease ends by %+v", seed, *r)
				}
			}
		}
	}
	if released == 0 {
		t.Error("nothing was released")
	}
}

func TestTheRecordExplainsTheState(t *testing.T) {
	seen := map[string]int{}
	for seed := range uint64(replayed) {
		which := randprog.All
		switch seed % 4 {
		case 1:
			which |= []randprog.Features{randprog.Shares, randprog.Queues, randprog.Shares | randprog.Queues}[seed/4%3]
		case 2:
			which |= randprog.Walked
		case 3:
			which = randprog.All&^randprog.Settings | randprog.Effects
		}
		r := replay{t: t, seed: seed, rec: engine.Run(randprog.New(seed, which)), seen: seen}
		r.all()
		if seed%4 == 1 {
			r.rec = engine.Run(randprog.New(seed, which|randprog.Locks))
			r.handbacks()
			r.parts()
		}
		if t.Failed() {
			return
		}
	}
	// A rule that hardly ever had anything to say has not been tested.
	for _, what := range []string{"append", "read", "stale", "version", "lock", "late", "once", "grant", "anew", "told", "untold", "counter", "no", "yes", "again", "unclaimed", "outwaited", "unwaited", "number", "back", "beside", "full"} {
		if seen[what] < replayed/200 {
			t.Errorf("only %d cases of %q in %d programs", seen[what], what, replayed)
		}
	}
}

// all holds a record of one lock and one resource to every rule.
func (r *replay) all() {
	r.values()
	r.fence()
	r.tokens()
	r.told()
	r.counters()
	r.numbers()
	r.votes()
	r.observed()
}

// parts holds what each lock and resource of several sees to the rules.
func (r *replay) parts() {
	r.whole = r.rec
	for i := range r.whole.Program.ResourceCount() {
		r.part = &engine.Part{}
		r.whole.Part(int32(i), r.part)
		r.rec = &r.part.Record
		r.all()
	}
}

type replay struct {
	t    *testing.T
	seed uint64
	rec  *engine.Record
	seen map[string]int

	whole *engine.Record // of several locks and resources, of which rec is the part
	part  *engine.Part
}

func (r *replay) check(ok bool, what, format string, args ...any) {
	r.t.Helper()
	r.seen[what]++
	if !ok {
		r.t.Errorf("seed %d: "+format, append([]any{r.seed}, args...)...)
	}
}

// landed gives the writes that reached the resource, in the order in which they did.
func (r *replay) landed() []*engine.WriteOp {
	var out []*engine.WriteOp
	for i := range r.rec.Writes {
		if w := &r.rec.Writes[i]; w.Applied.Tick != engine.Forever {
			out = append(out, w)
		}
	}
	slices.SortStableFunc(out, func(a, b *engine.WriteOp) int {
		if a.Applied.Before(b.Applied) {
			return -1
		}
		return 1
	})
	return out
}

// values: versions count the accepted writes; a read gives the value of its moment; an append is what its base was, and its
// text; the last accepted write is what is left.
func (r *replay) values() {
	rec := r.rec
	values := []string{rec.Program.Settings.Initial}
	history := r.landed()
	for _, w := range history {
		if w.Verb == engine.Do {
			continue
		}
		r.check(w.Base >= 0 && w.Base < int64(len(values)), "base", "a write is based on version %d of %d", w.Base, len(values)-1)
		if r.t.Failed() {
			return
		}
		if w.Verb == engine.Append {
			prev := rec.Values[w.Value].Prev
			r.check(rec.Value(prev) == values[w.Base], "append", "an append to version %d, %q, writes %q", w.Base, values[w.Base], rec.Value(w.Value))
		}
		if w.Accepted {
			r.check(w.Version == int64(len(values)), "accepted", "the write after version %d makes version %d", len(values)-1, w.Version)
			values = append(values, rec.Value(w.Value))
		}
	}
	r.check(rec.Value(rec.Final) == values[len(values)-1], "final", "%q is left, but %q was written last", rec.Value(rec.Final), values[len(values)-1])
	for i := range rec.Reads {
		rd := &rec.Reads[i]
		if rd.Applied.Tick == engine.Forever {
			continue
		}
		version := int64(0)
		for _, w := range history {
			if w.Accepted && w.Verb != engine.Do && w.Applied.Before(rd.Applied) {
				version = w.Version
			}
		}
		r.check(rd.Version == version && rec.Value(rd.Value) == values[version], "read", "a read at %d gives version %d", rd.Applied.Tick, rd.Version)
	}
}

// fence: why each write was refused, or not.
func (r *replay) fence() {
	rec := r.rec
	set := &rec.Program.Settings
	version := int64(0)
	for _, w := range r.landed() {
		step := r.stepOf(w)
		low, high, used := r.known(w.Applied)
		r.check(low <= w.Highest && w.Highest <= high, "highest", "the resource knows token %d at %d, not %d..%d", w.Highest, w.Applied.Tick, low, high)
		before := step.Before
		if step.BeforePlus {
			before += w.Sent.Tick
		}
		want, kind := engine.ReasonNone, "accepted"
		switch {
		case set.Fencing != engine.FencingOff && w.Token < w.Highest:
			want, kind = engine.ReasonStale, "stale"
		case set.Fencing == engine.FencingStrict && w.Token <= used:
			want = engine.ReasonStrict
		case step.Guards&engine.GuardVersion != 0 && w.Base != version:
			want, kind = engine.ReasonVersion, "version"
		case step.Guards&engine.GuardLock != 0 && !r.holds(r.ownerAt(w.Client, w.Sent), w.Applied):
			want, kind = engine.ReasonLock, "lock"
		case step.Guards&engine.GuardBefore != 0 && w.Applied.Tick >= before:
			want, kind = engine.ReasonBefore, "late"
		case step.Guards&engine.GuardOnce != 0 && r.knownEffect(w):
			want, kind = engine.ReasonOnce, "once"
		}
		r.check(w.Reason == want && w.Accepted == (want == engine.ReasonNone), kind, "the write at %d (line %d) is decided with %q, want %q",
			w.Applied.Tick, w.Line, w.Reason, want)
		if w.Accepted && w.Verb != engine.Do {
			version = w.Version
		}
	}
}

// knownEffect tells whether the resource carried an effect out before it is asked for, and has forgotten nothing since.
func (r *replay) knownEffect(w *engine.WriteOp) bool {
	return slices.ContainsFunc(r.landed(), func(o *engine.WriteOp) bool {
		return o.Verb == engine.Do && o.Accepted && o.Effect == w.Effect && o.Applied.Before(w.Applied) &&
			!slices.ContainsFunc(r.rec.Faults, func(f engine.Fault) bool {
				return f.Kind == engine.FaultForget && o.Applied.Before(f.Start) && f.Start.Before(w.Applied)
			})
	})
}

func (r *replay) stepOf(w *engine.WriteOp) *engine.Step {
	for i := range r.rec.Events {
		if e := &r.rec.Events[i]; e.Verb.Writes() && e.Index >= 0 && &r.rec.Writes[e.Index] == w {
			return &r.rec.Program.Steps[e.Step]
		}
	}
	r.t.Fatalf("seed %d: a write has no event", r.seed)
	return nil
}

// known bounds the highest token that the resource knows at a moment, and gives the highest of accepted writes. The bounds
// differ only with fence-at grant: the record does not say at which moment of its tick a late vote is heard, nor when the quorum
// of a renewal that takes the lock again is cast.
func (r *replay) known(m engine.Moment) (low, high, used int64) {
	rec := r.rec
	used = -1
	forgot := engine.Moment{Tick: -1}
	for i := range rec.Faults {
		if f := &rec.Faults[i]; f.Kind == engine.FaultForget && f.Start.Before(m) {
			forgot = f.Start
		}
	}
	within := func(at engine.Moment) bool { return forgot.Before(at) && at.Before(m) }
	for i := range rec.Writes {
		if w := &rec.Writes[i]; w.Accepted && within(w.Applied) {
			low, used = max(low, w.Token), max(used, w.Token)
		}
	}
	if rec.Program.Settings.FenceAt >= engine.FenceAtRead {
		for i := range rec.Reads {
			if rd := &rec.Reads[i]; within(rd.Applied) {
				low = max(low, rd.Token)
			}
		}
	}
	high = low
	if rec.Program.Settings.FenceAt == engine.FenceAtGrant {
		for i := range rec.Votes {
			// It learns from the votes of the tick in which the quorum is cast, whether or not a grant is heard.
			v := &rec.Votes[i]
			cast := rec.Attempts[v.Attempt].Cast
			learned := cast
			if cast.Before(v.Applied) {
				learned = v.Applied
			}
			if learned.Tick == cast.Tick && within(learned) {
				low = max(low, v.Token)
			}
		}
		for i := range rec.Grants {
			// Its token may have been raised by a vote that was heard later in the tick, so only an earlier tick is certain.
			if g := &rec.Grants[i]; within(g.Heard) {
				high = max(high, g.Token)
				if g.Heard.Tick < m.Tick {
					low = max(low, g.Token)
				}
			}
		}
		for i := range rec.Asks {
			if a := &rec.Asks[i]; within(a.Decided) {
				low = max(low, a.Token)
			}
		}
		// A renewal that takes the lock again can teach the token of any lease that it renews, before its client hears of it.
		if slices.ContainsFunc(rec.Leases, func(l engine.Lease) bool { return l.Attempt == engine.None && l.Start.Tick <= m.Tick }) {
			for i := range rec.Leases {
				if l := &rec.Leases[i]; l.Start.Tick <= m.Tick {
					high = max(high, l.Token)
				}
			}
		}
		high = max(high, low)
	}
	return low, high, used
}
