package walk_test

import (
	"bytes"
	"testing"

	"dlock/engine"
	"dlock/engine/walk"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

// A walk that is restored from its own snapshot before every piece of work comes to the same end as one that runs
// through, and its next snapshot is the one that it was restored from.
func TestRestoredWalkComesToTheSameEnd(t *testing.T) {
	w, rec := walk.New(), &engine.Record{}
	for seed := range uint64(effort.Of(3000)) {
		p := randprog.New(seed, randprog.Mixed(seed))
		if !walk.Mergeable(p) {
			continue
		}
		want := engine.Run(p)
		w.Begin(p, rec)
		writes, accepted := 0, 0
		slots := [][]int32{}
		for {
			f := w.Look()
			if f.Kind == walk.ForkDone {
				break
			}
			snap := w.Snapshot(nil, f.Tick, true)
			slots = append(slots, w.Slots(nil))
			if rest := w.Restore(snap, f.Tick, true); len(rest) != 0 {
				t.Fatalf("seed %d: %d bytes of a snapshot are left over", seed, len(rest))
			}
			f = w.Look()
			if again := w.Snapshot(nil, f.Tick, true); !bytes.Equal(snap, again) {
				t.Fatalf("seed %d, tick %d: the snapshot of a restored walk differs\n%x\n%x", seed, f.Tick, snap, again)
			}
			before := len(rec.Events)
			w.Take(f, 0)
			for _, e := range rec.Events[before:] {
				switch e.Outcome {
				case engine.Accepted, engine.Performed, engine.Rejected:
					if writes++; e.Reason == engine.ReasonNone {
						accepted++
					}
				}
			}
		}
		final := w.Final(0)
		for i := len(slots) - 1; i >= 0; i-- {
			final = w.Rebase(final, slots[i], nil)
		}
		wantWrites, wantAccepted := 0, 0
		for i := range want.Writes {
			if wr := &want.Writes[i]; wr.Applied != engine.Never() {
				wantWrites++
				if wr.Accepted {
					wantAccepted++
				}
			}
		}
		if got := rec.Value(final); got != want.Value(want.Final) || writes != wantWrites || accepted != wantAccepted {
			t.Fatalf("seed %d: ends in %q with %d of %d writes accepted, want %q with %d of %d", seed, got, accepted, writes,
				want.Value(want.Final), wantAccepted, wantWrites)
		}
	}
}

// mergeable returns a random program with the combination of features that the seed selects.
func mergeable(seed uint64) *engine.Program {
	features := randprog.All
	for i, f := range []randprog.Features{randprog.Sessions, randprog.Queues, randprog.Shares, randprog.Policies, randprog.Walked, randprog.Locks,
		randprog.Effects} {
		features |= f * randprog.Features(seed>>i&1)
	}
	p := randprog.New(seed, features)
	for i := range p.Steps {
		p.Steps[i].Quorum = 0
	}
	return p
}

// advance returns the next fork of a walk, with all that is settled by then.
func advance(w *walk.Walk) walk.Fork {
	w.Settled()
	f := w.Look()
	w.Settled()
	return f
}

// What a snapshot leaves out has no effect on any later state.
func TestRestoredWalkPassesThroughTheSameStates(t *testing.T) {
	straight, restored := walk.New(), walk.New()
	for seed := range uint64(effort.Of(16_000)) {
		p := mergeable(seed)
		straight.Begin(p, &engine.Record{})
		restored.Begin(p, &engine.Record{})
		for f, g := advance(straight), advance(restored); f.Kind != walk.ForkDone || g != f; f, g = advance(straight), advance(restored) {
			want, got := straight.Snapshot(nil, f.Tick, true), restored.Snapshot(nil, g.Tick, true)
			if f != g || !bytes.Equal(got, want) {
				t.Errorf("seed %d, tick %d: the states differ\n%x\n%x", seed, f.Tick, got, want)
				break
			}
			restored.Restore(got, g.Tick, true)
			restored.Take(restored.Look(), 0)
			straight.Adopt()
			straight.Take(f, 0)
		}
	}
}
