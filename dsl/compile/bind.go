package compile

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/source/duration"
	"dlock/internal/source/stepfield"
)

// bounds returns the smallest and the largest value of a number.
func bounds(k stepfield.Kind) (lo, hi engine.Tick) {
	row := k.Field()
	if hi = cmp.Or(row.Max, MaxTick); row.Signed {
		return -hi, hi
	}
	return row.Min, hi
}

// field is one number of the program that is computed from an expression.
type field struct {
	kind  stepfield.Kind
	index int32 // of the step, or of the message
	step  int32
	code  code
	expr  dsl.Expr
	at    dsl.Span
	late  int32 // 1 plus the number of the late hole that it is the value of, plus a constant; 0 for none
}

// ClaimValues is the numbers of a claim in one cell. What the claim does not have is zero.
type ClaimValues struct {
	At  engine.Tick
	N   int64
	Iff bool
	In  int64 // the number of members that it is about
}

// Binder computes the cells of a plan, one after the other, into a program that it reuses. Use it from one goroutine.
type Binder struct {
	evaluator
	plan     *Plan
	prog     engine.Program
	bad      []bool // steps with a number that is wrong: no further complaints about them
	gone     []bool // steps of lines that are not there
	claims   []ClaimValues
	asks     []engine.Tick
	cell     []int64 // of a family: the holes' values
	choice   []int64
	late     []engine.Hole
	last     engine.Tick // the last scheduled one
	windows  []window
	series   []window
	moving   []window // whose start waits for a late hole
	revivals []revival
	filling  int32 // the step whose numbers are being computed, or engine.None
}

// Binder makes a binder for one worker.
func (p *Plan) Binder() *Binder {
	b := &Binder{evaluator: p.proto.fork(), plan: p, prog: p.proto.prog, bad: slices.Clone(p.proto.bad), gone: p.proto.gone, claims: slices.Clone(p.proto.claims), filling: engine.None}
	b.prog.Steps = slices.Clone(b.prog.Steps)
	b.prog.Messages = slices.Clone(b.prog.Messages)
	b.prog.Locks = slices.Clone(b.prog.Locks)
	if p.family != nil {
		b.gone = make([]bool, len(p.proto.gone))
		b.prog.Roots = slices.Clone(b.prog.Roots)
		b.prog.ServerIDs = slices.Clone(b.prog.ServerIDs)
		b.evaluator.exclude = func(legal dsl.Expr) advice { return b.exclude("", b.here(), legal) }
	}
	b.faults.where = b.where
	return b
}

func (b *Binder) where() (string, bool) {
	w, _ := b.plan.where()
	if b.plan.family != nil {
		text := b.choiceText()
		if text == "" {
			return w, false
		}
		return strings.TrimRight("with "+text+" "+w, " "), true
	}
	if len(b.cell) == 0 {
		return w, false
	}
	cell := "in the cell " + cellText(b.plan.At(b.cell))
	if w != "" {
		cell += " of" + strings.TrimPrefix(w, "in")
	}
	return cell, true
}

// Bind computes the program of a cell; nil is the only cell of a run, and of a family the member of all first values. The program is valid until the next call. It is nil
// if the cell has faults, which no cell has that Compile let pass. Where the story may outlast the least default horizon, it
// simulates the program to find its end; otherwise it allocates nothing.
func (b *Binder) Bind(cell []int64) (*engine.Program, dsl.Diagnostics) {
	prog, ds := b.BindShort(cell)
	if prog != nil {
		b.ExtendHorizon()
	}
	return prog, ds
}

func (b *Binder) bind(cell []int64) (*engine.Program, bool) {
	b.restart()
	b.cell = cell
	b.settle(b.sc.moving, cell)
	b.fill(b.plan.fields)
	b.checkSettings()
	b.last = b.checkSchedule()
	if b.sc.nodes[setHorizon].from == byDefault {
		b.slots[setHorizon], b.good[setHorizon] = int64(b.last+HorizonSlack), true
	}
	b.fillClaims()
	b.fillAsks()
	b.checkQueues()
	if b.faults.n > 0 || b.plan.faulty {
		return nil, false
	}
	b.fillSettings()
	return &b.prog, true
}

// restart forgets what was wrong with the cell before.
func (b *Binder) restart() {
	if b.faults.n > 0 {
		copy(b.bad, b.plan.proto.bad)
		b.faults.reset()
		b.outside = b.outside[:0]
	}
}

// Claim gives the numbers of the i-th claim in the cell, slice or member that was bound last.
func (b *Binder) Claim(i int) ClaimValues { return b.claims[i] }

// Ask gives the tick of the plan's i-th question in the run that was bound last.
func (b *Binder) Ask(i int) engine.Tick { return b.asks[i] }

// SetsHorizon tells whether a line or the command line sets the horizon, so that it does not follow from the schedule.
func (b *Binder) SetsHorizon() bool { return b.sc.nodes[setHorizon].from != byDefault }

// Settings gives every setting in the cell that was bound last, in the language's order.
func (b *Binder) Settings() []Value {
	out := make([]Value, 0, numSettings)
	for i := range numSettings {
		name := b.sc.nodes[i].name
		if i == setInitial {
			out = append(out, Value{Name: name, Word: b.sc.initial, Str: true})
			continue
		}
		out = append(out, decode(name, b.slots[i]).InUnits(b.prog.Millis))
	}
	return out
}

// Lets gives every let in the cell, slice or member that was bound last, in file order; in a slice the late holes have
// their first values. A let that is left open, which nothing depends on, is missing.
func (b *Binder) Lets() []Value {
	out := make([]Value, 0, b.sc.named-int(numSettings))
	for i := int(numSettings); i < b.sc.named; i++ {
		if !b.good[i] {
			continue
		}
		out = append(out, Value{Name: b.sc.nodes[i].name, N: b.slots[i], Millis: b.sc.script.IsTime(b.sc.nodes[i].name)})
	}
	return out
}

// fill computes fields into the program.
func (b *Binder) fill(fields []field) {
	for i := range fields {
		f := &fields[i]
		if b.gone[f.step] {
			continue
		}
		b.filling = f.step
		n, ok := b.eval(f.code)
		if lo, hi := bounds(f.kind); ok && (n < int64(lo) || n > int64(hi)) {
			ok = false
			b.outOfRange(f, n)
		}
		hole := int32(0)
		if b.prog.Holes != nil {
			hole = f.late
		}
		if n := n + int64(b.reach(hole)); ok && n > int64(MaxTick) {
			ok = false
			b.pickLate(hole, int64(b.prog.Holes[hole-1].N)-1)
			b.outOfRange(f, n)
			b.pickLate(hole, -1)
		}
		if !ok {
			b.bad[f.step] = true
			continue
		}
		v := engine.Tick(n)
		s := &b.prog.Steps[f.step]
		switch f.kind {
		case stepfield.Tick, stepfield.Offset, stepfield.From:
			s.At, s.Hole = v, hole
		case stepfield.TTL:
			s.TTL = v
			if v == 0 && len(b.plan.Axes) == 0 && !b.varies(f.code) {
				b.faults.warn(dsl.CodeZeroTTL, f.at, "a lease with ttl 0 holds for no tick", "A lease taken at t covers [t, t+ttl), which is empty here: the grant is over before anything can be done under it.", "")
			}
		case stepfield.Arrives, stepfield.Reply:
			b.prog.Messages[f.index].At = v
		default:
			f.kind.Set(s, v)
		}
	}
	b.filling = engine.None
}

// reach is how far the tick of a line that waits for a late hole, by 1 plus its number, can be from the first one.
func (b *Binder) reach(hole int32) engine.Tick {
	if hole == 0 || b.prog.Holes == nil {
		return 0
	}
	h := &b.prog.Holes[hole-1]
	return engine.Tick(h.N-1) * h.By
}

// pickLate lets a fault name the value of a late hole that it is about.
func (b *Binder) pickLate(hole int32, value int64) {
	if hole > 0 {
		b.choice[b.plan.family.late[hole-1]] = value
	}
}

func (b *Binder) outOfRange(f *field, n int64) {
	row := f.kind.Field()
	code, name, hint := dsl.CodeStepNumber, cmp.Or(row.Noun, Quote(row.Words)), row.Hint
	if f.kind == stepfield.Rate && n < 0 {
		hint = fmt.Sprintf("no clock runs backwards; `clock %s` sets it back", b.time(engine.Tick(n)))
	}
	lo, hi := bounds(f.kind)
	if lo == 1 && hi == MaxTick {
		code = dsl.CodeEmptyEvery
	}
	millis := b.prog.Millis && f.kind.IsTime()
	if millis {
		name = strings.Replace(name, "tick", "time", 1)
		hint = strings.NewReplacer("write 1 to do it at every tick", "write a period such as 100ms", "one tick", "1ms", "tick 0", "0s", "ticks", "times").Replace(hint)
	}
	got := duration.Format(n, millis)
	if n > int64(hi) {
		b.faults.advise(code, f.at, fmt.Sprintf("%s is %s, but may be at most %s", name, got, duration.Format(hi, millis)), "", b.bound("", f, "<=", hi))
		return
	}
	b.faults.advise(code, f.at, fmt.Sprintf("%s is %s, but must be %s or more", name, got, duration.Format(lo, millis)), "", b.bound(hint, f, ">=", lo))
}

// bound is the hint for a number of a step that violates a bound. If the number is the same in all members, no "where"
// helps.
func (b *Binder) bound(otherwise string, f *field, o string, n engine.Tick) advice {
	if !b.varies(f.code) {
		return advice{hint: otherwise}
	}
	return b.exclude(otherwise, []int32{f.step}, compare(f.expr, o, quantity(int64(n), b.prog.Millis && f.kind.IsTime())))
}

func (b *Binder) fillClaims() {
	for i := range b.plan.claims {
		c, v := &b.plan.claims[i], &b.claims[i]
		e := b.plan.Claims[i]
		if !c.at.missing() {
			v.At = engine.Tick(b.claimed(c.at, e.At, int64(MaxTick), b.prog.Millis))
		}
		if !c.n.missing() {
			v.N = b.claimed(c.n, e.N, 1<<62, b.prog.Millis && (e.Kind == dsl.ClaimBlocked || e.Kind == dsl.ClaimIdle))
		}
		if !c.in.missing() {
			v.In = b.claimed(c.in, e.In, math.MaxInt64, false)
		}
		if !c.iff.missing() {
			n, _ := b.eval(c.iff)
			v.Iff = n != 0
		}
	}
}

func (b *Binder) fillAsks() {
	b.asks = b.asks[:0]
	for _, at := range b.plan.asks {
		t, _ := b.eval(at) // a tick that no run has is a question without an answer, which a report names
		b.asks = append(b.asks, engine.Tick(t))
	}
}

func (b *Binder) claimed(c code, e dsl.Expr, hi int64, millis bool) int64 {
	n, ok := b.eval(c)
	if ok && (n < 0 || n > hi) {
		legal := compare(e, ">=", num(0))
		if n > hi {
			legal = compare(e, "<=", quantity(hi, millis))
		}
		b.faults.advise(dsl.CodeStepNumber, e.Span(), fmt.Sprintf("the claim's number is %s, but must be from 0 to %s", duration.Format(n, millis), duration.Format(hi, millis)), "", b.exclude("", nil, legal))
	}
	return n
}
