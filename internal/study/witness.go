package study

import (
	"context"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"time" //nolint:depguard // only after an interrupt, whose moment is not deterministic either

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/study/search"
)

// Witness is one member of a family.
type Witness struct {
	Law     audit.Law // which it breaks, in Explore.Smallest; else audit.NumLaws
	Choices []Value   // by hole; those that are not chosen are left out
	Away    int32     // choices that are not the first value of their hole
	Harm    engine.Tick
	Run     *Run // what happens in it
	// Source is, in Explore.Smallest, the member as a file of its own, which runs to the same end; InPlace tells that it is the explored file with
	// its holes filled in, rather than a flat schedule in the order in which things were done.
	Source  string
	InPlace bool
}

// witnesses finds members again, from the slice that they lie in.
type witnesses struct {
	st   *Study
	plan *compile.Plan
	ex   *explorer
	held []*big.Int      // by claim, where members were walked
	free context.Context //nolint:containedctx // it lives as long as one answer is put together

	brief bool // see Options.Brief
	cut   bool // an interrupt left a witness or a claim unfinished

	slice   int64
	counted *slicer        // of the slice that was counted again
	cells   *search.Search // of one cell of the border after the other
}

var errFound = errors.New("found")

// gracePeriod is how long each of the two stages after an interrupted search may take: locating witnesses, and replaying them.
const gracePeriod = 300 * time.Millisecond

// withGrace returns a context that is cancelled one gracePeriod after ctx.
func withGrace(ctx context.Context) (context.Context, context.CancelFunc) {
	grace, cancel := context.WithCancel(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() { time.AfterFunc(gracePeriod, cancel) })
	return grace, func() { stop(); cancel() }
}

// interrupted reports whether err is the end of the grace period, and records that the answer is incomplete.
func (w *witnesses) interrupted(err error) bool {
	is := errors.Is(err, context.Canceled)
	w.cut = w.cut || is
	return is
}

// find gives the smallest member of a slice: the one that was found with it, or else it is looked for again, by counting or
// walking the slice. With a law, what it breaks, it is written down too. It is nil if the slice was stopped, and the member cannot
// be found in what is known of it.
func (w *witnesses) find(b best, law audit.Law, down func(*search.Search) (search.Member, error),
	fits func(rep *audit.Report, final string) bool, costs func(rep *audit.Report, horizon engine.Tick) bool,
) (*Witness, error) {
	s := newSlicer(w.plan, nil, false, anyNumber) // it was within the limit when it was counted
	at, err := b.At, w.free.Err()
	switch {
	case err != nil:
	case at != nil && !s.has(b.Slice, at):
		err = fmt.Errorf("%w: a smallest member is not in its slice", ErrPart)
	case at == nil && w.ex.stopped(b.Slice):
		return nil, nil //nolint:nilnil // as it says
	case at == nil:
		at, err = w.again(s, b, down, fits, costs)
	}
	if w.interrupted(err) {
		return nil, nil //nolint:nilnil // the counts are shown without it
	}
	if err != nil {
		return nil, err
	}
	wit, err := w.member(at, b.Cost, law)
	if errors.Is(err, search.ErrOrder) {
		err = fmt.Errorf("%w: %w", ErrPart, err)
	}
	if err != nil {
		return nil, err
	}
	rec := wit.Run.Record
	if s.away(at.Choice) != b.Cost.Away || int32(len(rec.Events)) != b.Cost.Events || !fits(wit.Run.Audit, rec.FinalText()) ||
		!costs(wit.Run.Audit, rec.Program.Settings.Horizon) {
		return nil, fmt.Errorf("%w: a smallest member does not do what it is said to do", ErrPart)
	}
	return wit, nil
}

// again looks for a smallest member that another process knew of: by going down the search of its slice, or by walking up to the
// first that fits and costs no more.
func (w *witnesses) again(s *slicer, b best, down func(*search.Search) (search.Member, error),
	fits func(rep *audit.Report, final string) bool, costs func(rep *audit.Report, horizon engine.Tick) bool,
) (at *place, err error) {
	err = errWalk
	if !w.ex.walk {
		err = w.count(b.Slice)
	}
	if err == nil {
		w.counted.search.CancelWitnesses(w.free)
		m, err := down(w.counted.search)
		if err != nil {
			return nil, fmt.Errorf("%w: %w", ErrPart, err)
		}
		return w.counted.placeOf(m), nil
	}
	if !errors.Is(err, errWalk) {
		return nil, err
	}
	err = s.each(w.free, b.Slice, func(c []int64, rec *engine.Record, order []int32) error {
		rep := audit.Judge(rec)
		if s.away(c) == b.Cost.Away && int32(len(rec.Events)) == b.Cost.Events && fits(rep, rec.FinalText()) &&
			costs(rep, rec.Program.Settings.Horizon) {
			at = &place{slices.Clone(c), slices.Clone(order)}
			return errFound
		}
		return nil
	})
	switch {
	case errors.Is(err, errFound):
		return at, nil
	case err == nil:
		err = fmt.Errorf("%w: a smallest member is not in its slice", ErrPart)
	}
	return nil, err
}

// count counts a slice again, unless it was the last one that was.
func (w *witnesses) count(slice int64) error {
	if w.counted != nil && w.slice == slice {
		return nil
	}
	if w.counted == nil {
		w.counted = newSlicer(w.plan, nil, false, anyNumber)
		w.counted.known = func(func(*familyTally) best) best { return best{Found: true} } // nothing costs less than nothing
	}
	w.slice = slice
	_, err := w.counted.count(w.free, slice)
	if err != nil {
		w.slice = -1
	}
	return err
}

// member runs one member, and writes it down if it is to show how a law is broken.
func (w *witnesses) member(at *place, cost search.Cost, law audit.Law) (*Witness, error) {
	b := w.plan.Binder()
	prog, ds := b.BindMember(at.Choice)
	if prog == nil {
		return nil, &ScriptError{ds}
	}
	rec, err := search.Replay(prog, at.Lines)
	if err != nil {
		return nil, err
	}
	r := &Run{Name: w.plan.Name, Line: w.plan.Line, Settings: b.Settings(), Lets: b.Lets(), Record: rec, Audit: audit.Judge(rec)}
	r.familySetsHorizon = b.SetsHorizon()
	wit := &Witness{Law: law, Choices: w.chosen(at.Choice), Away: cost.Away, Harm: cost.Harm, Run: r}
	if law < audit.NumLaws && !w.brief {
		w.write(wit, at.Choice)
	}
	return wit, nil
}

// chosen names a member's choices.
func (w *witnesses) chosen(choice []int64) []Value {
	var all []Value
	for h, hole := range w.plan.Family().Holes() {
		if choice[h] < 0 {
			continue
		}
		v := Value{Name: hole.Name, N: hole.Values[choice[h]], Millis: hole.Millis}
		if hole.Kind == dsl.ServerHole {
			v.Word = fmt.Sprintf("s%d", v.N)
		}
		all = append(all, v)
	}
	return all
}
