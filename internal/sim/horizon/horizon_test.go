package horizon_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/sim/horizon"
	"dlock/internal/sim/rerun"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
	"dlock/internal/testutil/randtext"
)

func random(seed uint64) *engine.Program {
	features := []randprog.Features{
		randprog.Renewals, randprog.All, randprog.All | randprog.Queues, randprog.All | randprog.Sessions | randprog.Queues,
		randprog.All | randprog.Locks, randprog.All | randprog.Walked | randprog.Shares | randprog.Effects,
	}
	f := features[seed%uint64(len(features))]
	if seed%5 == 0 {
		f |= randprog.Policies
	}
	return randprog.New(seed, f)
}

// scale multiplies every time in v. Reflection keeps it complete when a step gains a field.
func scale(v reflect.Value, by int64) {
	switch {
	case v.Type() == reflect.TypeFor[engine.Tick]():
		if v.Int() != int64(engine.Forever) {
			v.SetInt(v.Int() * by)
		}
	case v.Kind() == reflect.Slice:
		for i := range v.Len() {
			scale(v.Index(i), by)
		}
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			if name := v.Type().Field(i).Name; name != "Quorum" && (name != "PauseFor" || v.Field(i).Int() >= 0) {
				scale(v.Field(i), by)
			}
		}
	}
}

func scaled(seed uint64, by int64) *engine.Program {
	p := random(seed)
	scale(reflect.ValueOf(p).Elem(), by)
	return p
}

// rounds reports whether a clock runs at another rate, or a setting takes a share of a ttl. Both are rounded to ticks, so they do not scale.
func rounds(p *engine.Program) bool {
	if s := &p.Settings; s.DriftPercent > 0 || s.TimeoutPercent > 0 || s.Deadline == engine.DeadlineEarly || s.Deadline == engine.DeadlineLate {
		return true
	}
	return slices.ContainsFunc(p.Steps, func(s engine.Step) bool { return s.ClockRate.Ticks != 0 })
}

// actsAtHorizon reports whether a `when denied` block ran because the horizon ended a retry. Such a block moves with the horizon,
// and so do a late grant and a livelock, which the verdict names.
func actsAtHorizon(rec *engine.Record) bool {
	return rerun.Unsettled(rec) != nil || slices.ContainsFunc(rec.Trials, func(t engine.Trial) bool {
		s := rec.Program.Steps[t.Step]
		return t.End == engine.TrialHorizon &&
			slices.ContainsFunc(rec.Program.Blocks[s.Blocks.Lo:s.Blocks.Hi], func(b engine.Block) bool { return b.On&(1<<engine.Denied) != 0 })
	})
}

func result(rec *engine.Record) string {
	var broken []audit.Law
	for l, n := range audit.Judge(rec).Counts {
		if n > 0 {
			broken = append(broken, audit.Law(l))
		}
	}
	return fmt.Sprintf("%q %v", rec.FinalText(), broken)
}

func byDefault(t *testing.T, p *engine.Program) *engine.Record {
	t.Helper()
	h, covered := horizon.Default(p, 0)
	if !covered {
		t.Fatalf("the story does not end:\n%s", randtext.Write(p, false))
	}
	return engine.Run(horizon.With(p, h))
}

// seeds starts with rare programs: livelocks, slow requests that cross the horizon, and retries that drift against each other.
func seeds() []uint64 {
	all := []uint64{2504, 3639, 4597, 6269, 6274, 9884, 10602, 11473}
	for seed := range uint64(effort.Of(12_000)) {
		all = append(all, seed)
	}
	return all
}

func TestAGrantAfterManyLostRoundsIsCovered(t *testing.T) {
	for _, by := range []int64{1, 37, 1000} {
		if got := byDefault(t, scaled(10602, by)).FinalText(); got != "CBB" {
			t.Errorf("times %d: final value %q, want CBB", by, got)
		}
	}
}

func TestResultsDoNotDependOnTheTimeScale(t *testing.T) {
	for _, seed := range seeds() {
		p := random(seed)
		if rounds(p) {
			continue
		}
		rec := byDefault(t, p)
		for _, by := range []int64{1000, 37} {
			if by != 1000 && actsAtHorizon(rec) {
				continue
			}
			if got, want := result(byDefault(t, scaled(seed, by))), result(rec); got != want {
				t.Errorf("seed %d times %d: %s, want %s\n%s", seed, by, got, want, randtext.Write(rec.Program, false))
			}
		}
	}
}

func TestALongerHorizonChangesNothing(t *testing.T) {
	for _, seed := range seeds() {
		p := scaled(seed, 23)
		rec := byDefault(t, p)
		if actsAtHorizon(rec) {
			continue
		}
		for _, h := range []engine.Tick{5 * rec.Program.Settings.Horizon, horizon.ForFamily(p, 0)} {
			longer := engine.Run(horizon.With(p, h))
			if got, want := result(rec), result(longer); got != want && rerun.Unsettled(longer) == nil {
				t.Errorf("seed %d: %s, but %s with horizon %d\n%s", seed, got, want, h, randtext.Write(rec.Program, false))
			}
		}
	}
}

// The random programs set short horizons of their own.
func TestCheckNoticesAHorizonThatDecides(t *testing.T) {
	decided := 0
	for seed := range uint64(effort.Of(12_000)) {
		p := random(seed)
		cut, whole := engine.Run(p), byDefault(t, p)
		if !horizon.Reached(cut) && len(cut.Events) != len(whole.Events) {
			t.Errorf("seed %d: the horizon is not reached, but stops events", seed)
		}
		if result(cut) == result(whole) || actsAtHorizon(whole) {
			continue
		}
		decided++
		if rerun.CheckHorizon(cut, audit.Judge(cut), 0) == nil {
			t.Errorf("seed %d: %s in place of %s goes unreported\n%s", seed, result(cut), result(whole), randtext.Write(p, false))
		}
	}
	if decided == 0 {
		t.Error("no horizon decided a result")
	}
}
