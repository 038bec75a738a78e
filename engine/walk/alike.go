package walk

import (
	"cmp"
	"slices"

	"dlock/engine"
)

// Clients whose lines differ only in names, texts and places in the file are alike: if two of them change places, what can
// come of a state is the same, but for their texts. A canonical snapshot calls them by their places in an order that the
// state itself gives, so that such states are equal. That holds only while ties are open: otherwise the order of the lines
// tells actors apart.
type alike struct {
	groups  [][]int32        // of two or more clients, ascending
	grouped []bool           // by client
	odd     []bool           // by client: it is like nobody
	steps   [][]int32        // by client: its steps, each before those of its blocks
	place   []int32          // by step: where it is in its client's list
	lines   map[int32]int32  // by source line: the first step there
	holes   [][]int32        // by client: the holes that only its steps wait for, as they come
	holeOf  []int32          // by hole: the client, None for one that not one client alone waits for
	writes  []int32          // the steps with texts
	texts   map[string]int32 // the first step that writes a text

	moved    bool     // some client has another one's place
	to, from []int32  // by client: whose place it has, and who has its place
	sig      []uint64 // by client: what tells it from those that it is like
}

// findAlike groups a program's clients.
func (w *Walk) findAlike() {
	a, p := &w.alike, w.p
	a.moved, a.groups = false, a.groups[:0]
	if !p.Ties || len(p.Clients) < 2 {
		return
	}
	a.list(p)
	if w.uses.restarts {
		a.keepInitials(p)
	}
	for c := range a.odd {
		if a.odd[c] || a.grouped[c] {
			continue
		}
		group := []int32{int32(c)}
		for d := c + 1; d < len(a.odd); d++ {
			if !a.odd[d] && !a.grouped[d] && a.same(p, int32(c), int32(d)) && a.sameTexts(p, int32(c), int32(d)) {
				group = append(group, int32(d))
			}
		}
		if len(group) > 1 {
			a.groups = append(a.groups, group)
			for _, d := range group {
				a.grouped[d] = true
			}
		}
	}
}

// list lists steps and holes by client. Odd is a client that other clients' lines name, that does not act by itself alone,
// or that shares a line of the file.
func (a *alike) list(p *engine.Program) {
	n := len(p.Clients)
	if a.lines == nil {
		a.lines, a.texts = map[int32]int32{}, map[string]int32{}
	}
	clear(a.lines)
	clear(a.texts)
	a.writes = a.writes[:0]
	a.grouped, a.odd = resize(a.grouped, n), resize(a.odd, n)
	clear(a.grouped)
	clear(a.odd)
	a.steps, a.holes = resize(a.steps, n), resize(a.holes, n)
	for c := range n {
		a.steps[c], a.holes[c] = a.steps[c][:0], a.holes[c][:0]
	}
	a.to, a.from, a.sig = resize(a.to, n), resize(a.from, n), resize(a.sig, n)
	a.place, a.holeOf = resize(a.place, len(p.Steps)), resize(a.holeOf, len(p.Holes))
	for h := range a.holeOf {
		a.holeOf[h] = unseen
	}
	for _, r := range p.Roots {
		a.add(p, r, p.Steps[r].Client)
	}
	for c := range a.holes {
		a.holes[c] = slices.DeleteFunc(a.holes[c], func(h int32) bool { return a.holeOf[h] == engine.None })
	}
}

// keepInitials singles out the clients that write an initial value. A restart brings that value back, and it must not be renamed
// with their texts.
func (a *alike) keepInitials(p *engine.Program) {
	for _, i := range a.writes {
		for lock := range int32(p.LockCount()) {
			if s := &p.Steps[i]; p.Texts[s.Text] == p.SettingsOf(lock).Initial {
				a.single(s.Client)
			}
		}
	}
}

// unseen is a hole that no step was seen to wait for.
const unseen = engine.None - 1

// add lists a step and those of its blocks.
func (a *alike) add(p *engine.Program, i, root int32) {
	s := &p.Steps[i]
	c := s.Client
	if c != root || s.Verb == engine.Cut || s.Verb == engine.Heal || s.Verb == engine.ClientClock {
		a.single(c)
		a.single(root)
	}
	if c != engine.None {
		a.place[i] = int32(len(a.steps[c]))
		a.steps[c] = append(a.steps[c], i)
	}
	if s.Verb == engine.Append || s.Verb == engine.Write {
		a.writes = append(a.writes, i)
		if _, known := a.texts[p.Texts[s.Text]]; !known {
			a.texts[p.Texts[s.Text]] = i
		}
	}
	if namesOwner(s) && s.Owner != c && int(s.Owner) < len(p.Clients) {
		a.single(s.Owner)
	}
	if first, taken := a.lines[s.Line]; !taken {
		a.lines[s.Line] = i
	} else if d := p.Steps[first].Client; d != c {
		a.single(c)
		a.single(d)
	}
	if h := s.Hole - 1; h >= 0 && a.holeOf[h] == unseen && c != engine.None {
		a.holeOf[h] = c
		a.holes[c] = append(a.holes[c], h)
	} else if h >= 0 && a.holeOf[h] != c {
		a.holeOf[h] = engine.None
	}
	for b := s.Blocks.Lo; b < s.Blocks.Hi; b++ {
		for k := p.Blocks[b].Steps.Lo; k < p.Blocks[b].Steps.Hi; k++ {
			a.add(p, k, root)
		}
	}
}

func namesOwner(s *engine.Step) bool {
	return s.Verb == engine.Acquire || s.Verb == engine.Connect || s.As
}

func (a *alike) single(c int32) {
	if c != engine.None {
		a.odd[c] = true
	}
}

// same tells whether two clients' lists are the same but for names, texts and places.
func (a *alike) same(p *engine.Program, c, d int32) bool {
	if len(a.steps[c]) != len(a.steps[d]) || len(a.holes[c]) != len(a.holes[d]) {
		return false
	}
	line := func(c int32, k int) int32 { return p.Steps[a.steps[c][k]].Line }
	for k, i := range a.steps[c] {
		if !a.sameStep(p, i, a.steps[d][k]) {
			return false
		}
		for l := range k {
			if cmp.Compare(line(c, k), line(c, l)) != cmp.Compare(line(d, k), line(d, l)) {
				return false
			}
		}
	}
	return slices.EqualFunc(a.holes[c], a.holes[d], func(g, h int32) bool { return p.Holes[g] == p.Holes[h] })
}

func (a *alike) sameStep(p *engine.Program, i, j int32) bool {
	s, t := p.Steps[i], p.Steps[j]
	same := func(u, v engine.Span) bool { return slices.Equal(p.ServerIDs[u.Lo:u.Hi], p.ServerIDs[v.Lo:v.Hi]) }
	if !same(s.Servers, t.Servers) || !slices.Equal(p.LockIDs[s.Also.Lo:s.Also.Hi], p.LockIDs[t.Also.Lo:t.Also.Hi]) ||
		!slices.EqualFunc(p.Messages[s.Messages.Lo:s.Messages.Hi], p.Messages[t.Messages.Lo:t.Messages.Hi], func(m, n engine.Message) bool {
			servers := m.Servers
			m.Servers = n.Servers
			return m == n && same(servers, n.Servers)
		}) ||
		!slices.EqualFunc(p.Blocks[s.Blocks.Lo:s.Blocks.Hi], p.Blocks[t.Blocks.Lo:t.Blocks.Hi], func(b, c engine.Block) bool {
			return b.On == c.On && b.Steps.Len() == c.Steps.Len()
		}) {
		return false
	}
	if g, h := s.Hole-1, t.Hole-1; g != h && (g < 0 || h < 0 || a.holeOf[g] != s.Client || a.holeOf[h] != t.Client ||
		slices.Index(a.holes[s.Client], g) != slices.Index(a.holes[t.Client], h)) {
		return false
	}
	if s.Owner == s.Client && t.Owner == t.Client {
		t.Owner = s.Owner
	}
	if t.Line, t.Client, t.Hole = s.Line, s.Client, s.Hole; s.Verb != engine.Do { // the names of effects are compared
		t.Text = s.Text
	}
	t.Servers, t.Also, t.Messages, t.Blocks = s.Servers, s.Also, s.Messages, s.Blocks
	return s == t
}

// sameTexts tells whether the texts can change places with the two clients: wherever else a text is written, the one that
// takes its place is the same.
func (a *alike) sameTexts(p *engine.Program, c, d int32) bool {
	other := func(i int32) string {
		switch p.Steps[i].Client {
		case c:
			i = a.steps[d][a.place[i]]
		case d:
			i = a.steps[c][a.place[i]]
		}
		return p.Texts[p.Steps[i].Text]
	}
	for _, i := range a.writes {
		if other(i) != other(a.texts[p.Texts[p.Steps[i].Text]]) {
			return false
		}
	}
	return true
}
