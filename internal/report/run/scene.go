package run

import (
	"cmp"
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/picture"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/trace/facts"
)

// Scenes gives what a picture of a run shows: one scene, or one for each of several locks.
func Scenes(r *study.Run) []*picture.Scene {
	t := Tell(r)
	title := words.Headline(r)
	if r.Name != "" {
		title = r.Name + ": " + title
	}
	var out []*picture.Scene
	for _, s := range t.sketches() {
		out = append(out, s.scene(0))
	}
	if len(t.parts) == 0 {
		out[0].Title, out[0].Says = title, []string{t.Verdict()}
		return out
	}
	out[0].Title, out[0].Says = title+"; "+out[0].Title, t.verdicts()
	return out
}

// maxWindows is how many pictures a run has, one after the other.
const maxWindows = 500

// Windows gives pictures of a run that follow one another, each with as much as a picture has room for. Its flags have the numbers of
// the broken laws, the gravest being 1.
func (t *Teller) Windows() [][]*picture.Scene {
	broken, _ := t.Laws()
	sketches := t.sketches()
	var out [][]*picture.Scene
	for from, more := engine.Tick(0), true; more && len(out) < maxWindows; {
		scenes, end := make([]*picture.Scene, len(sketches)), int64(picture.Never)
		for i, s := range sketches {
			if scenes[i] = s.scene(from); scenes[i].More {
				end = min(end, scenes[i].Hi)
			}
		}
		more = end != picture.Never
		for _, s := range scenes {
			if s.More = false; more {
				s.Hi, s.Tail = min(s.Hi, end), 0
				s.Clip()
			} else if s.Hi == int64(t.Record.Last) { // what only ends there happens there, too
				s.Hi++
			}
			for i := range s.Flags {
				f := &s.Flags[i]
				f.Number = 1 + slices.IndexFunc(broken, func(l audit.Law) bool { return l.String() == f.Name })
				f.Away = f.At < int64(from) || more && f.At >= end
			}
		}
		out, from = append(out, scenes), engine.Tick(end)
	}
	return out
}

// scene shows what happens from a tick on.
func (s *sketch) scene(from engine.Tick) *picture.Scene {
	s.Scene, s.from = &picture.Scene{Title: s.title, Left: s.left, Millis: s.t.Millis, Lanes: make([]picture.Lane, len(s.lanes))}, from
	for i, l := range s.lanes {
		s.Lanes[i].Name, s.Lanes[i].HoldsUnknown = l.Name, l.HoldsUnknown
		for _, b := range l.Bars {
			if b.To > int64(from) {
				b.From = max(b.From, int64(from))
				s.Lanes[i].Bars = append(s.Lanes[i].Bars, b)
			}
		}
	}
	for i := range s.t.Record.Events {
		if e := &s.t.Record.Events[i]; !e.Verb.AtResource() {
			s.mark(s.t, e)
		}
	}
	broken := map[audit.Law]bool{} // has its flag
	for _, r := range s.resources {
		s.happens(r)
		for _, l := range words.Gravest(audit.Beside(r.Record.Program)...) {
			if f := r.First(l); f != nil && !broken[l] {
				broken[l] = true
				s.Flags = append(s.Flags, picture.Flag{At: int64(f.T), Lane: s.where(f, r.lane), Name: l.String(), Says: r.finding(f), Means: words.Meaning(l), Calm: l.Kind() == audit.BeliefKind})
			}
		}
	}
	return s.finish()
}

// happens marks what clients do at a resource.
func (s *sketch) happens(at sketched) {
	marked := map[int32]bool{} // writes
	for i := range at.Record.Events {
		e := &at.Record.Events[i]
		if !e.Verb.AtResource() || e.Verb.Writes() && marked[e.Index] {
			continue // what is unheard is told twice: as it lands, and as its client gives up the answer
		}
		if s.mark(at.Teller, e) && e.Verb.Writes() && e.Index >= 0 {
			marked[e.Index] = true
			s.flow(&at.Record.Writes[e.Index], at.lane)
		}
	}
}

// flow leads a write from its mark, the last one of its client, to the resource.
func (s *sketch) flow(w *engine.WriteOp, resource int) {
	l := &s.Lanes[s.clients[w.Client]]
	f := picture.Flow{Mark: len(l.Marks) - 1, To: int64(w.Applied.Tick), Lane: resource, Bad: !w.Accepted && w.Reason != engine.ReasonOnce}
	if w.Applied.Tick == engine.Forever {
		f.To, f.Lost = int64(w.Sent.Tick)+1, true
	}
	l.Flows = append(l.Flows, f)
}

// where gives the lane in which a law breaks.
func (s *sketch) where(f *audit.Finding, resource int) int {
	lane, shown := s.clients[f.Client]
	switch f.Law {
	case audit.StaleWrite, audit.LostUpdate, audit.UnlockedWrite, audit.DoneTwice, audit.RefusedHolder:
		return resource
	case audit.Overlap:
		lane, shown = s.servers[f.Server]
	}
	if !shown {
		return resource
	}
	return lane
}

// signs are the letters for what clients do and for what befalls clients and servers.
var signs = map[engine.Verb]struct{ sign, word string }{
	engine.Read: {"R", "reads"}, engine.Append: {"W", "writes"}, engine.Write: {"W", "writes"}, engine.Do: {"D", "has something done"},
	engine.Check: {"C", "checks"}, engine.Notice: {"N", "learns of its loss"}, engine.Assume: {"A", "assumes that it has the lock"},
	engine.Crash: {"X", "crashes"}, engine.ClientRestart: {"U", "is up again"}, engine.ClientClock: {"T", "its clock changes"},
	engine.ServerCrash: {"X", "crashes"}, engine.ServerRestart: {"U", "is up again"}, engine.ServerClock: {"T", "its clock changes"},
	engine.ServerRevoke: {"F", "is unlocked by force"}, engine.Cut: {"I", "is cut off"}, engine.Heal: {"U", "is connected again"},
}

// mark puts an event into its lane, if that is shown and has room.
func (s *sketch) mark(t *Teller, e *engine.Event) bool {
	sign, ok := signs[e.Verb]
	if !ok || e.Outcome == engine.Sent || e.Sent < s.from {
		return false
	}
	lane, shown := s.clients[e.Client]
	if e.Client == engine.None {
		servers := t.Servers(t.Step(e.Step))
		if len(servers) == 0 {
			return false
		}
		lane, shown = s.servers[servers[0]]
	}
	if !shown || len(s.Lanes[lane].Marks) > mostInLane {
		return false
	}
	h := t.Happened(e)
	m := picture.Mark{At: int64(e.Sent), Sign: sign.sign, Word: sign.word, Says: words.Join([]string{h.Who, h.What, h.Outcome, h.Why}, " ")}
	switch {
	case e.Verb.Writes() && e.Outcome == engine.Skipped:
		m.Sign, m.Word = "S", "does not send its write"
	case e.Verb.Writes() && facts.At(t.Record.Writes, e.Index) != nil && t.WriteTone(e.Index) == page.Bad:
		m.Tone = picture.Bad
	case e.Verb == engine.Crash || e.Verb > engine.Assume:
		m.Tone = picture.Fault
	}
	s.Lanes[lane].Marks = append(s.Lanes[lane].Marks, m)
	return true
}

// finish sets the window: from the first thing that happens to where everything only repeats, waits or runs out.
func (s *sketch) finish() *picture.Scene {
	for i := range s.Lanes { // what a client does to the resource was put in last
		s.order(&s.Lanes[i])
	}
	lo, hi := int64(picture.Never), int64(0)
	see := func(at int64) {
		if at != picture.Never {
			lo, hi = min(lo, at), max(hi, at)
		}
	}
	for _, l := range s.Lanes {
		for _, b := range l.Bars {
			if b.Kind != picture.Value {
				see(b.From)
				see(b.To)
			}
		}
		for _, m := range l.Marks {
			see(m.At)
			see(m.At + 1)
		}
		for _, f := range l.Flows {
			see(f.To + 1)
		}
	}
	lo = min(lo, hi)
	if lo < hi/2 {
		lo = 0
	}
	lo = max(lo, int64(s.from))
	s.Lo, s.Hi = lo, max(hi, lo+1)
	if end := int64(s.t.chartEnd()); hi > end+end/2 {
		s.Hi, s.Tail = end, hi
	} else if s.Millis { // the last value needs more room than a millisecond
		s.Hi = lo + int64(roundedUp(engine.Tick(s.Hi-lo)))
	}
	for i := range s.Lanes {
		s.shorten(&s.Lanes[i])
	}
	return s.Scene
}

// order puts the marks of a lane into the order of time, and lets its flows follow them.
func (s *sketch) order(l *picture.Lane) {
	order := make([]int, len(l.Marks))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(l.Marks[a].At, l.Marks[b].At) })
	marks, place := make([]picture.Mark, len(order)), make([]int, len(order))
	for to, from := range order {
		marks[to], place[from] = l.Marks[from], to
	}
	l.Marks = marks
	for i := range l.Flows {
		l.Flows[i].Mark = place[l.Flows[i].Mark]
	}
}

// mostInLane is how much of one kind a lane shows. A picture with more of it is a grey wall.
const mostInLane = 35

// shorten ends the picture where a lane has no more room. What a lane has is in the order of time.
func (s *sketch) shorten(l *picture.Lane) {
	end := s.Hi
	if len(l.Marks) > mostInLane {
		end = min(end, l.Marks[mostInLane].At)
	}
	if most := 3 * mostInLane; len(l.Bars) > most {
		starts := make([]int64, len(l.Bars))
		for i, b := range l.Bars {
			starts[i] = b.From
		}
		slices.Sort(starts)
		end = min(end, starts[most])
	}
	if end < s.Hi {
		s.Hi, s.Tail, s.More = max(end, s.Lo+1), 0, true
	}
}
