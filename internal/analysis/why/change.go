package why

import (
	"slices"
	"strings"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/study"
)

// ChangeKind says which rule of the world a change is about: a setting by its name, a guard by its words, or one of these.
type ChangeKind string

// The kinds that are neither.
const (
	KeepState ChangeKind = "restart" // servers that restart keep their state
	KeepFence ChangeKind = "forget"  // the resource does not forget
	IfValid   ChangeKind = "if valid"
)

// Change is one rule that differs in a rerun.
type Change struct {
	Kind     ChangeKind
	Lock     int32           // settings: the lock of several whose own setting it is; None for that of all
	Settings engine.Settings // as the rerun has them, for that lock
	Fenced   bool            // fence-at: fencing was turned on with it
	Line     int32           // guards and conditions: the write's line; 0 for every write
	Guard    engine.Guard
	Before   engine.Tick // guard before: the tick at which the promise to its client ended
	Ticks    engine.Tick // the ttl, period or delay that it sets
	Sampled  bool        // lock-delay: not every shorter one was tried
	Verb     engine.Verb // Drop: of the line
	Gated    bool        // work at fixed ticks is made to depend on its grant as well

	step, other int32          // the step on Line, and the one that the change relates it to
	ttl         engine.Tick    // of the leases that are changed
	outcome     engine.Outcome // AddRelease: of the acquire
}

// Setting gives the setting that the change is about, as the rerun has it; false if it is about none.
func (c *Change) Setting() (study.Value, bool) {
	if dsl.RuleOfSetting(string(c.Kind)) == nil {
		return study.Value{}, false
	}
	for _, v := range compile.SettingsOf(&c.Settings) {
		if v.Name == string(c.Kind) {
			return v, true
		}
	}
	return study.Value{}, false
}

// rare reports whether the change sets something that few systems have.
func (c *Change) rare() bool {
	v, ok := c.Setting()
	return ok && (dsl.RuleOfSetting(v.Name).Rare && v.Name != "queue-grace" || v.Word == "counted" || v.Word == "everywhere")
}

// same tells whether two changes set a setting to the same value, wherever they set it.
func (c *Change) same(o *Change) bool {
	v, ok := c.Setting()
	w, _ := o.Setting()
	return ok && v == w
}

// put sets a setting. A fence that learns at another moment is turned on with it, since fence-at has no effect without one.
func put(s *engine.Settings, v study.Value) {
	before := s.FenceAt
	if compile.Set(s, v); s.FenceAt != before {
		s.Fencing = max(s.Fencing, engine.FencingOn)
	}
}

// apply gives the program with the change made; the original stays as it is.
func (c *Change) apply(p *engine.Program) *engine.Program {
	q := *p
	if v, ok := c.Setting(); ok {
		q.Settings, q.Locks = c.Settings, slices.Clone(p.Locks)
		if c.Lock != engine.None {
			q.Settings = p.Settings
		}
		for i := range q.Locks {
			s := &q.Locks[i].Settings
			if c.Lock == engine.None || c.Lock == int32(i) {
				put(s, v)
			}
			s.Servers, s.Quorum = q.Settings.Servers, q.Settings.Quorum
		}
		return &q
	}
	q.Steps = slices.Clone(p.Steps)
	for i := range q.Steps {
		if s := &q.Steps[i]; c.Guard != 0 && (int32(i) == c.step || c.Line == 0 && guardable(s, c.Guard)) {
			s.Guards |= c.Guard
		}
	}
	if c.Guard == engine.GuardBefore {
		q.Steps[c.step].Before, q.Steps[c.step].BeforePlus = c.Before, false
	}
	switch c.Kind {
	case KeepState:
		for i := range q.Steps {
			q.Steps[i].Restart = engine.RestartKept
		}
	case KeepFence:
		q.Roots = slices.DeleteFunc(slices.Clone(p.Roots), func(i int32) bool { return p.Steps[i].Verb == engine.ResourceForget })
	case RightClock:
		c.setClocks(q.Steps)
	case IfValid:
		q.Steps[c.step].If = engine.CondValid
	default:
		c.without(q.Steps)
	}
	return &q
}

// changes lists what is tried: every setting's other values, one at a time, then what a schedule can do besides. Of several locks, those
// that the finding is about are tried alone too.
func changes(run *study.Run, f *audit.Finding, chain []Link) []Change {
	p := run.Record.Program
	var out []Change
	for _, lock := range append(locksOf(run, f), engine.None) {
		out = settings(p, lock, out)
	}
	always := func(k ChangeKind) {
		out = append(out, Change{Kind: k, Lock: engine.None, Settings: p.Settings})
	}
	if slices.ContainsFunc(p.Steps, func(s engine.Step) bool { return s.Verb == engine.ServerRestart && s.Restart != engine.RestartKept }) {
		always(KeepState)
	}
	if slices.ContainsFunc(p.Steps, func(s engine.Step) bool { return s.Verb == engine.ResourceForget }) {
		always(KeepFence)
	}
	out = clockLines(run.Record, chain, acquires(run.Record, chain, out))
	if f.Law.Kind() != audit.Safety {
		return out
	}
	at := placeOf(run, f)
	return append(out, guards(at.run, at.finding, p)...)
}

// settings adds the other values of every setting, for one lock or for all.
func settings(p *engine.Program, lock int32, out []Change) []Change {
	now := p.Settings
	if lock != engine.None || len(p.Locks) == 1 {
		now = *p.SettingsOf(max(lock, 0))
	}
	try := func(k ChangeKind, set func(s *engine.Settings)) {
		c := Change{Kind: k, Lock: lock, Settings: now}
		set(&c.Settings)
		q, differs, legal := c.apply(p), false, true
		for l := range int32(p.LockCount()) {
			a, b := p.SettingsOf(l), q.SettingsOf(l)
			differs = differs || *a != *b
			legal = legal && (b.Waiting == engine.ByPoll || b.OrdersQueue() && b.JudgesQueue())
			c.Fenced = c.Fenced || a.Fencing != b.Fencing && k != "fencing"
		}
		if differs && legal && (lock == engine.None || !c.rare()) {
			out = append(out, c)
		}
	}
	for _, v := range compile.SettingsOf(&now) {
		rule := dsl.RuleOfSetting(v.Name)
		judged := v.Name == "judge" && len(p.Sessions) > 0 // the servers alone know when a session is over
		if v.Name == "profile" || v.Name == "initial" || v.Name == "horizon" || v.Name == "waiting" || rule.UpTo > 0 || judged {
			continue
		}
		for i, w := range rule.Words {
			if v.Word == "" && i > 0 && !rule.Rare || w == "number" && i > 0 {
				continue // of the numbers only the default is tried, and from a number only the way back to it
			}
			if w == "everywhere" && now.Handback != engine.HandbackAll {
				continue // `all` is the smaller step
			}
			if w == "dropped" {
				continue // losing state is a fault
			}
			if w == "observed" {
				continue // no remedy, but a lock of another kind: nobody gets it at first sight
			}
			try(ChangeKind(v.Name), func(s *engine.Settings) {
				put(s, study.Value{Name: v.Name, Word: strings.TrimSuffix(w, "number"), N: rule.Default})
			})
		}
	}
	if lock != engine.None { // the servers are those of all locks
		return out
	}
	for _, n := range [...]int{now.Servers/2 + 1, now.Servers} {
		try("quorum", func(s *engine.Settings) { s.Quorum = n })
	}
	for _, n := range [...]int{1, 3, 5, 7} {
		try("servers", func(s *engine.Settings) {
			if n > highestNamed(p) && (n < now.Servers || !namesAll(p)) {
				s.Servers, s.Quorum = n, n/2+1
			}
		})
	}
	return out
}

// namesAll tells whether a step names every server, as in "cut A from s1..s5". It means all of them, so servers that are added would
// be left out of it by a mere accident of spelling.
func namesAll(p *engine.Program) bool {
	return slices.ContainsFunc(p.Steps, func(s engine.Step) bool {
		ids := slices.Clone(p.ServerIDs[s.Servers.Lo:s.Servers.Hi])
		slices.Sort(ids)
		return len(slices.Compact(ids)) == p.Settings.Servers
	})
}

// highestNamed gives the number of the last server that the file names; a world with fewer would be another schedule.
func highestNamed(p *engine.Program) int {
	n := 0
	for _, s := range p.ServerIDs {
		n = max(n, int(s))
	}
	return n
}

// guards lists what can be asked of the write that did the harm; none if the finding is about no write. The run and the finding are those
// of a place in the program.
func guards(run *study.Run, f *audit.Finding, p *engine.Program) []Change {
	rec := run.Record
	i := engine.None
	switch f.Law {
	case audit.StaleWrite, audit.UnlockedWrite, audit.DoneTwice:
		i = f.Index
	case audit.LostUpdate:
		i = f.By
	}
	if i == engine.None {
		return nil
	}
	e := eventOf(rec, i, writes...)
	if e == engine.None {
		return nil
	}
	step := rec.Events[e].Step
	s, w := &rec.Program.Steps[step], &rec.Writes[i]
	var out []Change
	add := func(c Change) {
		c.Lock, c.Settings, c.Line, c.step = engine.None, p.Settings, w.Line, step
		out = append(out, c)
	}
	for _, g := range [...]engine.Guard{engine.GuardVersion, engine.GuardLock, engine.GuardBefore, engine.GuardOnce} { // others are no advice
		if !dsl.Verb(s.Verb.String()).Guards(g.String()) {
			continue
		}
		c := Change{Kind: ChangeKind("guard " + g.String()), Guard: g}
		if g == engine.GuardBefore {
			h := lastHold(run, w.Client, w.Applied)
			if h == engine.None {
				continue
			}
			end, known := deadline(run, w.Client, run.Audit.Holders[h].End)
			if !known || end > w.Applied.Tick {
				continue
			}
			c.Before = end
		}
		if (g == engine.GuardVersion || g == engine.GuardOnce) && slices.ContainsFunc(p.Steps, func(o engine.Step) bool { return o.Line != s.Line && guardable(&o, g) }) {
			out = append(out, Change{Kind: c.Kind, Guard: g, Lock: engine.None, Settings: p.Settings, step: engine.None})
		}
		if s.Guards&g == 0 {
			add(c)
		}
	}
	if s.If == engine.CondNone {
		add(Change{Kind: IfValid})
	}
	return out
}

// guardable reports whether a step lacks a guard that it could have.
func guardable(s *engine.Step, g engine.Guard) bool {
	return s.Verb.Writes() && s.Guards&g == 0 && dsl.Verb(s.Verb.String()).Guards(g.String())
}

// deadline gives the tick that a client can put on a write as its deadline: the end of what it was promised, by its ttl, its renewals
// or its release. The end of its hold is that tick, unless a crash, a clock or a forced unlock ended the hold; nobody knows of those
// beforehand, so then it is the latest end of the promises that the hold was made of.
func deadline(run *study.Run, client int32, holdEnd engine.Tick) (end engine.Tick, known bool) {
	for i := range run.Record.Promises {
		p := &run.Record.Promises[i]
		if p.Client != client || p.Ended == engine.ByHandback || p.Start.Tick > holdEnd {
			continue
		}
		if p.End.Tick == holdEnd {
			return holdEnd, true
		}
		end, known = max(end, p.End.Tick), true
	}
	return end, known
}
