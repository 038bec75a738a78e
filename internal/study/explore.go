package study

import (
	"context"
	"math/big"
	"slices"

	"dlock/audit"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/study/search"
)

// Explore is an explore block after its family was searched. Its numbers are exact, for the slices that are done: all of
// them unless Stopped says otherwise. A slice is one choice of the holes that are enumerated.
type Explore struct {
	Name     string
	Line     int
	Millis   bool // its file has units
	Holes    []Hole
	Ties     bool    // who goes first within a tick is part of a member
	Settings []Value // those that are the same in all members
	Members  *big.Int
	Clean    *big.Int    // members in which no law of safety is broken
	Beside   []audit.Law // the laws that it has nothing to do with
	Broken   [audit.NumLaws]*big.Int
	Classes  []Class   // by laws, then final value
	Smallest []Witness // for each broken law, in the order of the laws
	Claims   []Claim
	Border   *Border // of one or two open numbers, where it is small enough to draw
	Walked   bool    // some members were walked one by one
	Counted  bool    // some were counted
	Slices   int64
	Done     int64
	Stopped  string // why not all slices are done; "" if they are
	Partial  bool   // of slices that are not done some members were decided, and are among the numbers
	Halted   bool   // the limit or an interrupt stopped it; otherwise nobody asked for the slices that are missing
	Part     *Part  // what another process can go on from
	States   int64  // kept while counting
	Branches int64

	ShortHorizon *ShortHorizon
}

// Failed tells whether a claim of the block failed or is vacuous.
func (e *Explore) Failed() bool { return anyFailed(e.Claims) }

// Inconclusive tells whether the search did not come to its end.
func (e *Explore) Inconclusive() bool { return e.Stopped != "" }

// Class is the members that end with one value and one set of broken laws.
type Class struct {
	Final   string
	Broken  search.Laws
	Members *big.Int
	Witness *Witness // the smallest of them; nil if the search was stopped
}

// anyNumber is no limit: of states, for what is known to be within the limit that it was counted with.
const anyNumber = 1 << 31

// Explore searches an explore block.
func (st *Study) explore(ctx context.Context, p *compile.Plan, o Options) (*Explore, error) {
	fam := p.Family()
	claims := statements(p)
	walk := o.Brute
	for i := range claims {
		walk = walk || !countable(&claims[i])
	}
	ex := &explorer{
		st: st, plan: p, claims: claims, walk: walk, limit: o.Limit, most: o.Limit, kept: o.Checkpoint, progress: o.Progressing, states: o.Checkpoint != nil || o.PartOnly, until: o.Until,
		total: &familyTally{done: make([]bool, fam.Slices())}, claimed: make([]bool, fam.Slices()), held: zeros(len(claims)),
	}
	if ex.limit <= 0 {
		ex.limit, ex.most = search.DefaultLimit, MaxWalked
	}
	if ex.progress == nil {
		ex.progress = &Progress{}
	}
	if ex.notice = o.Notice; ex.notice == nil {
		ex.notice = func(string) {}
	}
	if err := ex.resumeAll(o.Parts); err != nil {
		return nil, err
	}
	ex.progress.start(ex.total, fam.Slices())
	for l := range audit.NumLaws {
		if o.Until.Has(l) && ex.total.smallest[l].Found {
			ex.err = search.ErrFound
		}
	}
	for i := range fam.Slices() {
		if !ex.total.done[i] && (!o.MergeOnly || ex.claimed[i] || ex.resliced) && (o.Shards <= 1 || i%int64(o.Shards) == int64(o.Shard)) {
			ex.mine = append(ex.mine, i)
		}
	}
	if ex.err == nil {
		if o.Notice != nil && !o.Brute && len(ex.mine) > 0 {
			ex.previewEnumeration()
		}
		ex.run(ctx, o.Jobs)
	}
	if _, expected := stops(ex.err); !expected {
		return nil, ex.err
	}
	if o.PartOnly {
		return st.sums(p, ex, true), nil
	}
	return st.answer(ctx, p, ex, o.Bare, o.Brief)
}

// sums puts into an Explore what adding up the slices gives; with partOnly, only those that a part can tell of.
func (st *Study) sums(p *compile.Plan, ex *explorer, partOnly bool) *Explore {
	t, fam := ex.total, p.Family()
	if !partOnly {
		t, _ = ex.known()
	}
	e := &Explore{
		Beside: audit.Beside(p.Outline()), Millis: p.Outline().Millis,
		Name: p.Name, Line: p.Line, Holes: fam.Holes(), Ties: fam.Ties(), Members: new(big.Int), Clean: new(big.Int),
		Walked: t.walked, Counted: t.counted, Slices: fam.Slices(), Done: t.nDone, States: t.states, Branches: t.branches, Partial: len(ex.partial) > 0 && !partOnly,
	}
	switch e.Part = ex.part(); {
	case ex.states && ex.only != nil && !t.done[ex.mine[0]]:
		e.Part = ex.partWith(ex.only)
	case ex.begun != nil && !t.done[ex.begun.Slice]:
		e.Part.Begun = ex.begun // it was stopped before it went on from there
	}
	for l := range e.Broken {
		e.Broken[l] = new(big.Int)
	}
	if e.Done < e.Slices {
		e.Stopped, _ = stops(ex.err)
		if e.Halted = e.Stopped != ""; !e.Halted {
			e.Stopped = "parts are missing or unfinished"
		}
	}
	for _, c := range t.classes {
		e.Members.Add(e.Members, c.Members)
		if cleanLaws(c.Broken) {
			e.Clean.Add(e.Clean, c.Members)
		}
		for l := range audit.NumLaws {
			if c.Broken.Has(l) {
				e.Broken[l].Add(e.Broken[l], c.Members)
			}
		}
		e.Classes = append(e.Classes, Class{Final: c.Final, Broken: c.Broken, Members: c.Members})
	}
	return e
}

// answer puts what the slices gave into an Explore: sums, witnesses, claims, the border.
func (st *Study) answer(ctx context.Context, p *compile.Plan, ex *explorer, bare, brief bool) (*Explore, error) {
	t, held := ex.known()
	e := st.sums(p, ex, false)
	e.ShortHorizon = shortHorizon(p)
	ex.progress.witnesses.Store(true)
	grace, cancel := withGrace(ctx)
	defer cancel()
	w := witnesses{st: st, plan: p, ex: ex, held: held, free: grace, brief: brief}
	for l := range audit.NumLaws {
		if b := t.smallest[l]; b.Found && !bare {
			wit, err := w.find(b, l,
				func(s *search.Search) (search.Member, error) { return s.Smallest(l) },
				func(rep *audit.Report, _ string) bool { return rep.Counts[l] > 0 },
				func(rep *audit.Report, h engine.Tick) bool { return firstHarm(rep, l, h) == b.Cost.Harm })
			if err != nil {
				return nil, err
			}
			if wit != nil {
				e.Smallest = append(e.Smallest, *wit)
			}
		}
	}
	for i := range e.Classes {
		c := &t.classes[i]
		wit, err := w.find(c.Best, audit.NumLaws,
			func(s *search.Search) (search.Member, error) {
				return s.Class(search.Class{Broken: c.Broken, Final: c.Final})
			},
			func(rep *audit.Report, final string) bool { return lawsOf(rep) == c.Broken && final == c.Final },
			func(*audit.Report, engine.Tick) bool { return true })
		if err != nil {
			return nil, err
		}
		e.Classes[i].Witness = wit
		if e.Settings == nil && wit != nil {
			e.Settings = slices.DeleteFunc(slices.Clone(wit.Run.Settings), func(v Value) bool { return p.Varies(v.Name) })
		}
	}
	if err := e.judge(&w, bare); err != nil {
		return nil, err
	}
	if w.cut && e.Stopped == "" {
		e.Stopped, e.Halted = "interrupted", true
	}
	if e.Stopped == "" && !bare {
		border, err := w.border(ctx)
		if err != nil && ctx.Err() == nil {
			return nil, err
		}
		e.Border = border
	}
	return e, nil
}

// Safety is the laws of safety.
var Safety = func() (set search.Laws) {
	for l := range audit.NumLaws {
		if l.Kind() == audit.Safety {
			set |= 1 << l
		}
	}
	return set
}()

func cleanLaws(s search.Laws) bool { return s&Safety == 0 }
