package run

import (
	"cmp"
	"fmt"
	"strings"

	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/picture"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// sketches gives what the pictures of a run have in common, for each lock.
func (t *Teller) sketches() []*sketch {
	if len(t.parts) == 0 {
		s := newSketch(t)
		s.resource(t)
		return []*sketch{s}
	}
	var out []*sketch
	for _, p := range t.parts {
		if !p.part.speaks {
			continue
		}
		s := newSketch(p)
		s.title = "lock " + p.part.lock
		for _, q := range t.parts {
			if q.part.lock == p.part.lock {
				s.resource(q)
			}
		}
		out = append(out, s)
	}
	return out
}

// Lanes that a picture has room for; the tables of a transcript have all.
const (
	maxLaneClients = 10
	maxLaneServers = 4
)

// sketch has the lanes of a lock with all of their bars, and a scene that is being filled from them.
type sketch struct {
	*picture.Scene
	title     string
	t         *Teller
	lanes     []picture.Lane
	left      int           // clients without a lane
	from      engine.Tick   // of the scene
	clients   map[int32]int // their lanes
	servers   map[int32]int
	resources []sketched
}

// sketched is a resource that has a lane.
type sketched struct {
	*Teller
	lane int
}

func newSketch(t *Teller) *sketch {
	s := &sketch{t: t, clients: map[int32]int{}, servers: map[int32]int{}}
	for c := range int32(len(t.Record.Program.Clients)) {
		switch lane := t.clientLane(c); {
		case len(lane.Bars) == 0:
		case len(s.lanes) == maxLaneClients:
			s.left++
		default:
			s.clients[c] = len(s.lanes)
			s.lanes = append(s.lanes, lane)
		}
	}
	s.serverLanes()
	return s
}

// clientLane has when a client holds the lock and believes so, when it asks in vain and when it is paused.
func (t *Teller) clientLane(client int32) picture.Lane {
	lane := picture.Lane{Name: t.Client(client), HoldsUnknown: t.Real != nil}
	add := func(kind picture.Kind, from, to engine.Tick, text string) {
		if to = t.Known(to); to > from {
			lane.Bars = append(lane.Bars, picture.Bar{Kind: kind, From: int64(from), To: int64(to), Text: text})
		}
	}
	for _, i := range t.Holds[client] {
		h := &t.Audit.Holders[i]
		add(picture.Holds, h.Start, h.End, "holds "+t.Interval(h.Start, t.Known(h.End)))
	}
	for _, i := range t.Beliefs[client] {
		b := &t.Record.Beliefs[i]
		add(picture.Believes, b.Start.Tick, b.End.Tick, "believes that it holds the lock")
	}
	for _, i := range t.Tried[client] {
		if tr := &t.Record.Trials[i]; t.Real != nil { // the library's own tries and its queue cannot be seen
			end := min(tr.Ended.Tick, t.Record.Last+1)
			if tr.End != engine.TrialGranted {
				end = max(end, tr.Last+1)
			}
			add(picture.Asks, tr.First, end, "asks for the lock")
		} else if !t.Step(tr.Step).Wait && (tr.End != engine.TrialGranted || tr.Polls > 1) {
			add(picture.Asks, tr.First, tr.Last+1, "asks in vain")
		}
	}
	for _, i := range facts.Places(t.Queued, client) {
		p := &t.Record.Places[i]
		add(picture.Waits, p.Joined.Tick, p.End.Tick, "waits in the queue")
	}
	for _, i := range t.Pauses[client] {
		p := &t.Record.Pauses[i]
		add(picture.Sleeps, p.Start.Tick, p.End, "is paused")
	}
	return lane
}

// serverLanes has the servers' leases. Servers that are alike share a lane.
func (s *sketch) serverLanes() {
	t := s.t
	stories, leases := make([]strings.Builder, t.Settings().Servers), make([][]*engine.Lease, t.Settings().Servers)
	for i := range t.Record.Leases {
		l := &t.Record.Leases[i]
		leases[l.Server] = append(leases[l.Server], l)
		fmt.Fprintln(&stories[l.Server], l.Client, l.Token, l.Start.Tick, l.End.Tick)
	}
	for i := range t.Record.Events {
		if e := &t.Record.Events[i]; e.Client == engine.None {
			for _, server := range t.Servers(t.Step(e.Step)) {
				fmt.Fprintln(&stories[server], e.Verb, e.At.Tick)
			}
		}
	}
	var same [][]int32
	places := map[string]int{}
	for server := range stories {
		story := stories[server].String()
		if story == "" && t.Real != nil {
			continue // an empty lane would suggest that the server had no lease
		}
		at, told := places[story]
		if !told {
			at = len(same)
			places[story], same = at, append(same, nil)
		}
		same[at] = append(same[at], int32(server))
	}
	for _, alike := range same[:min(len(same), maxLaneServers)] {
		lane := picture.Lane{Name: words.ServerList(alike)}
		for _, l := range leases[alike[0]] {
			if end := t.Known(l.End.Tick); end > l.Start.Tick {
				lane.Bars = append(lane.Bars, picture.Bar{Kind: picture.Lease, From: int64(l.Start.Tick), To: int64(end), Text: t.Lease(l)})
			}
		}
		for _, server := range alike {
			s.servers[server] = len(s.lanes)
		}
		s.lanes = append(s.lanes, lane)
	}
}

// Lease names a lease by who has it.
func (t *Teller) Lease(l *engine.Lease) string {
	return t.Client(l.Client) + ", token " + words.Number(l.Token)
}

// resource adds a lane with the values of a resource.
func (s *sketch) resource(t *Teller) {
	lane := picture.Lane{Name: cmp.Or(t.Resource(), "resource")}
	initial := t.Settings().Initial
	value := picture.Bar{Kind: picture.Value, To: picture.Never, Text: words.Value(initial)}
	for i := range t.Record.Writes {
		w := &t.Record.Writes[i]
		if !w.Accepted || w.Verb == engine.Do {
			continue
		}
		value.To = int64(w.Applied.Tick)
		if value.To > value.From {
			lane.Bars = append(lane.Bars, value)
		}
		value = picture.Bar{Kind: picture.Value, From: value.To, To: picture.Never, Text: words.Value(page.Shorten(t.Record.Value(w.Value), 24))}
	}
	if t.Record.Program.OnlyEffects() {
		value.Text = ""
	}
	lane.Bars = append(lane.Bars, value)
	s.resources = append(s.resources, sketched{t, len(s.lanes)})
	s.lanes = append(s.lanes, lane)
}
