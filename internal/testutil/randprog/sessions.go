package randprog

import (
	"slices"

	"dlock/engine"
)

// inSession lets half of the acquires ask in a session.
func (g *gen) inSession(n *node) {
	if !g.has(Sessions) || !g.one(2) {
		return
	}
	s := &n.step
	s.InSession, s.TTL, s.Watchdog, s.Owner = true, engine.Forever, 0, s.Client
	n.blocks = nil // what follows a loss
	g.named(s)
}

// named lets a step say under which owner id it speaks, of a client or of all.
func (g *gen) named(s *engine.Step) {
	if g.one(4) {
		s.As, s.Owner = true, int32(g.n(len(g.p.Clients)))
	}
}

// sessionNoise adds steps about sessions at ticks of their own.
func (g *gen) sessionNoise(c int32) {
	if !g.has(Sessions) {
		return
	}
	for range g.n(4) {
		n := g.simple(c, []engine.Verb{engine.Keepalive, engine.Keepalive, engine.KeepaliveStop, engine.Disconnect, engine.Connect,
			engine.Release, engine.Check}[g.n(7)])
		if n.step.Verb == engine.Connect {
			n = g.connect(c)
		} else {
			g.named(&n.step)
		}
		n.step.At = g.t(lastTick)
		g.messages(n)
		g.add(n)
	}
}

func (g *gen) connect(c int32) *node {
	n := g.simple(c, engine.Connect)
	n.step.TTL = g.ttl()
	if !g.one(3) {
		n.step.Watchdog = 1 + g.t(5)
	}
	if g.one(6) {
		n.step.Owner = int32(g.n(len(g.p.Clients)))
	}
	return n
}

// afterConnects leaves tick 0 to the lines that open the sessions.
func (g *gen) afterConnects() {
	if !g.has(Sessions) {
		return
	}
	for _, n := range g.roots {
		if n.step.Client == engine.None || n.step.At > 0 {
			continue
		}
		n.step.At = 1
		n.step.Last = max(n.step.Last, 1)
		if n.step.Verb == engine.Pause && n.step.PauseFor < 0 && !n.step.UntilPlus {
			n.step.PauseUntil = max(n.step.PauseUntil, 1)
		}
		for i := range n.messages {
			if m := &n.messages[i]; !m.Plus && !m.Lost {
				m.At++
			}
		}
	}
}

// connects opens a session for each client at tick 0.
func (g *gen) connects() {
	if !g.has(Sessions) {
		return
	}
	for c := range int32(len(g.p.Clients)) {
		n := g.connect(c)
		n.step.Owner = c
		if g.one(4) {
			g.messages(n)
		}
		g.add(n)
	}
}

// listSessions notes the owner ids that are sessions.
func (g *gen) listSessions() {
	var see func(list []*node)
	see = func(list []*node) {
		for _, n := range list {
			if n.step.Verb == engine.Connect && !slices.Contains(g.p.Sessions, n.step.Owner) {
				g.p.Sessions = append(g.p.Sessions, n.step.Owner)
			}
			for _, b := range n.blocks {
				see(b.steps)
			}
		}
	}
	see(g.roots)
	slices.Sort(g.p.Sessions)
}
