package dsl

import (
	"cmp"
	"fmt"
	"math"
	"slices"
)

// oldCopies suspects appends of a client that never read since its grant. An append writes the client's copy and a text
// after it, so one that is made from a copy older than the grant silently replaces what others wrote meanwhile. A scope that
// claims the damage knows about it. What a line does is asked in every scope that runs it, and one that knows is enough.
func (c *checker) oldCopies() {
	known := map[*Step]bool{}
	var found []*oldCopy
	for _, sc := range c.lintedScopes() {
		w := &copyWalk{guess: guess{c: c, scope: sc, lets: map[string]int64{}}, clients: map[string]*copyClient{}}
		for _, s := range c.roots(sc) {
			w.root(s)
		}
		suspects := w.suspects()
		if c.claimsDamage(sc) {
			for _, x := range suspects {
				known[x.step] = true
			}
			continue
		}
		found = append(found, suspects...)
	}
	for _, x := range found {
		if known[x.step] {
			continue
		}
		known[x.step] = true // say it once
		who := x.step.Actor.Client
		hint := "put `+0 read` before it"
		if x.step.When.Kind == At {
			hint = "put `at T " + who + " read` between the acquire and this line"
		}
		c.fault(CodeOldCopy, x.step.Span, quote(who)+" appends without a read since its grant",
			fmt.Sprintf("An append writes the client's copy with the text after it. This copy is older than the grant, so the line can write over what %s writes (line %d).", x.by.client, x.by.line), hint)
	}
}

// claimsDamage tells whether a scope claims that something is overwritten, or that a law of writes is broken.
func (c *checker) claimsDamage(sc *scope) bool {
	return c.claims(sc, func(e *Expect) bool {
		return e.Kind == ClaimLaw && !e.None && e.Quant != NeverIn && (e.Law == "lost-update" || e.Law == "stale-write")
	})
}

// claims tells whether a scope has a claim of some kind, of its own or from the top level.
func (c *checker) claims(sc *scope, is func(*Expect) bool) bool {
	return slices.ContainsFunc(c.script.Expects, is) || sc.block != nil && slices.ContainsFunc(sc.body.Expects, is)
}

// oldCopy is an append whose copy is older than its grant, and another client's write that it would replace.
type oldCopy struct {
	step *Step
	by   *copyWrite
}

// copyWrite is a write of the schedule: t is the earliest tick at which it can be made.
type copyWrite struct {
	client string
	t      int64
	line   int
	row    int
	open   bool // it may also be made later
}

// copyClient is what one client does at ticks that are known.
type copyClient struct {
	steps   []timed // at absolute ticks, in file order
	fresh   []int64 // ticks at which its copy is surely renewed
	nested  []int64 // the earliest ticks of its reads in blocks
	read    int64   // the last tick of its reads at absolute ticks
	unknown bool    // an acquire or a read comes at a tick that is not known
	reads   bool    // and it is a read, or one that is made again and again
}

// readsInBlock reports whether some block of the client may read between two ticks, both included.
func (cl *copyClient) readsInBlock(from, to int64) bool {
	i, _ := slices.BinarySearch(cl.nested, from)
	return i < len(cl.nested) && cl.nested[i] <= to
}

// copyWalk goes through the steps of one scope.
type copyWalk struct {
	guess
	clients map[string]*copyClient
	order   []string
	roots   []timed // acquires at the top of the schedule, with the earliest tick
	fixed   []copyWrite
	open    []copyWrite
	other   []int // for each of fixed: the next one of another client
}

func (w *copyWalk) client(name string) *copyClient {
	cl := w.clients[name]
	if cl == nil {
		cl = &copyClient{read: math.MinInt64}
		w.clients[name] = cl
		w.order = append(w.order, name)
	}
	return cl
}

// root notes a line of the schedule with all of its blocks.
func (w *copyWalk) root(s *Step) {
	if s.Actor.Client == "" || s.Verb == Cut || s.Verb == Heal {
		return
	}
	t, repeated := w.earliest(s), s.When.Kind == Every
	cl := w.client(s.Actor.Client)
	switch {
	case t == unknown || repeated:
		cl.unknown = cl.unknown || s.Verb == Acquire || s.Verb == Read
		cl.reads = cl.reads || s.Verb == Read
	default:
		cl.steps = append(cl.steps, timed{t, s})
		if s.Verb == Read {
			cl.read = max(cl.read, t)
		}
	}
	if s.Verb == Acquire && t != unknown {
		w.roots = append(w.roots, timed{t, s})
	}
	w.note(s, t, repeated)
}

// note collects the writes and the fresh copies of a step and its blocks; t is the earliest tick of the step.
func (w *copyWalk) note(s *Step, t int64, open bool) {
	if t != unknown {
		x := copyWrite{client: s.Actor.Client, t: t, line: s.Span.Start.Line, row: s.Row, open: open}
		switch {
		case s.Verb != Append && s.Verb != Write:
		case open:
			w.open = append(w.open, x)
		default:
			w.fixed = append(w.fixed, x)
		}
		if s.Verb == Read && s.When.Kind == After {
			cl := w.client(s.Actor.Client)
			cl.nested = append(cl.nested, t)
		}
		if !open && (s.Verb == Read || s.Verb == Append || s.Verb == Write) {
			cl := w.client(s.Actor.Client)
			cl.fresh = append(cl.fresh, t)
		}
	}
	open = open || s.Persists() || len(s.Messages) > 0
	for _, o := range s.Outcomes {
		for _, b := range o.Steps {
			w.note(b, w.after(t, b), open || b.When.K != nil)
		}
	}
}

// after is the earliest tick of a line in a block whose step is taken at t.
func (w *copyWalk) after(t int64, b *Step) int64 {
	n := w.value(b.When.At)
	if t == unknown || n == unknown {
		return unknown
	}
	return t + n
}

// suspects finds the appends that would be made from an old copy, in the order of the file's clients.
func (w *copyWalk) suspects() []*oldCopy {
	byTime := func(a, b copyWrite) int { return cmp.Or(cmp.Compare(a.t, b.t), cmp.Compare(a.line, b.line)) }
	slices.SortStableFunc(w.fixed, byTime)
	slices.SortStableFunc(w.open, byTime)
	if len(w.open) > 0 { // the first one and the first of another client answer every question
		first := w.open[0]
		i := slices.IndexFunc(w.open, func(x copyWrite) bool { return x.client != first.client })
		w.open = w.open[:1]
		if i > 0 {
			w.open = append(w.open, w.open[:i+1][i])
		}
	}
	w.other = make([]int, len(w.fixed))
	for i := len(w.fixed) - 1; i >= 0; i-- {
		w.other[i] = len(w.fixed)
		if i+1 < len(w.fixed) {
			if w.other[i] = i + 1; w.fixed[i+1].client == w.fixed[i].client {
				w.other[i] = w.other[i+1]
			}
		}
	}
	for _, cl := range w.clients {
		slices.Sort(cl.fresh)
		slices.Sort(cl.nested)
		slices.SortStableFunc(cl.steps, func(a, b timed) int { return cmp.Compare(a.t, b.t) })
	}
	var out []*oldCopy
	first := slices.MinFunc(append(w.roots, timed{math.MaxInt64, nil}), func(a, b timed) int { return cmp.Compare(a.t, b.t) })
	for _, x := range w.roots {
		out = append(out, w.inBlock(x, x.step == first.step)...)
	}
	for _, name := range w.order {
		denied := w.c.claims(w.scope, func(e *Expect) bool { return e.Client == name && e.deniesGrant() })
		if !denied {
			out = append(out, w.atTicks(w.clients[name])...)
		}
	}
	return out
}

// inBlock looks at the blocks of an acquire at the top of the schedule. The first acquire of all meets a free lock, so with
// retries its blocks run when they run without.
func (w *copyWalk) inBlock(x timed, first bool) []*oldCopy {
	cl := w.clients[x.step.Actor.Client]
	if cl.reads || cl.read >= x.t {
		return nil // it reads outside of the block, perhaps after the grant
	}
	open := x.step.When.Kind == Every || x.step.Persists() && !first || len(x.step.Messages) > 0
	b := &copyBlock{copyWalk: w, since: w.freshBefore(cl, x.t)}
	b.grant(x.step, x.t, open)
	return b.out
}

// freshBefore is the last tick before t at which a client's copy is surely renewed.
func (w *copyWalk) freshBefore(cl *copyClient, t int64) int64 {
	i, _ := slices.BinarySearch(cl.fresh, t)
	if i == 0 {
		return math.MinInt64
	}
	return cl.fresh[i-1]
}

// copyBlock looks for the first append from an old copy below one acquire.
type copyBlock struct {
	*copyWalk
	granted int64 // the earliest tick of the innermost grant
	since   int64 // when the copy was renewed last before the acquire
	out     []*oldCopy
}

// grant looks at the blocks of an acquire; t is the earliest tick of the grant, open tells whether it may come later.
func (b *copyBlock) grant(acquire *Step, t int64, open bool) {
	defer func(outer int64) { b.granted = outer }(b.granted)
	b.granted = t
	for _, o := range acquire.Outcomes {
		b.lines(o.Steps, t, open, !slices.Contains(o.Words, "granted"))
	}
}

// lines goes through the lines of a block in the order in which they are taken. fresh tells whether the client has read
// since the grant; the answer is whether it has at the end.
func (b *copyBlock) lines(list []*Step, t int64, open, fresh bool) bool {
	steps := make([]timed, len(list))
	for i, s := range list {
		steps[i] = timed{b.value(s.When.At), s}
	}
	if !slices.ContainsFunc(steps, func(x timed) bool { return x.t == unknown }) {
		slices.SortStableFunc(steps, func(x, y timed) int { return cmp.Compare(x.t, y.t) })
	}
	for _, x := range steps {
		s, at := x.step, b.after(t, x.step)
		late := open || len(s.Messages) > 0
		switch s.Verb {
		case Acquire:
			b.grant(s, at, late || s.Persists())
			continue
		case Append:
			if !fresh && !b.clients[s.Actor.Client].readsInBlock(b.granted, at) && !slices.Contains(s.Guards, "version") {
				if by := b.written(s, at, late, b.since); by != nil {
					b.out = append(b.out, &oldCopy{s, by})
				}
			}
			fresh = true // an accepted write renews the copy
		case Read, Write:
			fresh = true
		}
		for _, o := range s.Outcomes {
			fresh = b.lines(o.Steps, at, late, fresh) || fresh
		}
	}
	return fresh
}

// atTicks looks at the appends of a client at absolute ticks.
func (w *copyWalk) atTicks(cl *copyClient) []*oldCopy {
	if cl.unknown {
		return nil
	}
	var out []*oldCopy
	granted, fresh, since := int64(unknown), false, int64(math.MinInt64)
	for _, x := range cl.steps {
		switch x.step.Verb {
		case Acquire:
			granted, fresh, since = x.t, anyRead(x.step), w.freshBefore(cl, x.t)
		case Read, Write:
			fresh = true
		case Append:
			if granted != unknown && !fresh && !cl.readsInBlock(granted, x.t) && !slices.Contains(x.step.Guards, "version") {
				if by := w.written(x.step, x.t, len(x.step.Messages) > 0, since); by != nil {
					out = append(out, &oldCopy{x.step, by})
				}
			}
			fresh = true
		}
	}
	return out
}

// anyRead tells whether a read or a write stands in the blocks of a step.
func anyRead(s *Step) bool {
	return anyNested(s, func(b *Step) bool { return b.Verb == Read || b.Verb == Append || b.Verb == Write })
}

// written gives a write of another client that may come after the tick since and before an append; t is the earliest tick
// of the append, open tells whether it may come later.
func (w *copyWalk) written(s *Step, t int64, open bool, since int64) *copyWrite {
	if t == unknown {
		return nil
	}
	before := func(x *copyWrite) bool { return open || x.t < t || x.t == t && x.row < s.Row }
	i, _ := slices.BinarySearchFunc(w.fixed, since+1, func(x copyWrite, t int64) int { return cmp.Compare(x.t, t) })
	if i < len(w.fixed) && w.fixed[i].client == s.Actor.Client {
		i = w.other[i]
	}
	if i < len(w.fixed) && before(&w.fixed[i]) {
		return &w.fixed[i]
	}
	for i := range w.open {
		if x := &w.open[i]; x.client != s.Actor.Client {
			if before(x) {
				return x
			}
			return nil
		}
	}
	return nil
}
