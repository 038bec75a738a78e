// Package facts finds out what a record and its audit say about one run: who held the lock, who believed so, what became of each
// write. Its answers are values: it words nothing, and it runs nothing.
package facts

import (
	"slices"

	"dlock/audit"
	"dlock/engine"
)

// Trace answers questions about one run: what happened, by its record, and what it means, by its audit.
type Trace struct {
	Record  *engine.Record
	Audit   *audit.Report
	Votes   [][]int32 // by attempt, into rec.Votes
	Replies [][]int32 // by ask, into rec.Replies
	Writers map[int32]breach
	flying  map[int32]bool // writes that were under way when a limit stopped the run

	// By client, in order of time: into aud.Holders, rec.Beliefs, rec.Pauses and rec.Writes. Every line asks these, and a
	// run can have a million.
	Holds, Beliefs, Pauses, Sent [][]int32
	sights                       map[[2]int32][]int32      // by client and server, into rec.Sights
	Tried                        [][]int32                 // by client, into rec.Trials
	onPlace                      [][]int32                 // by server*places+place, into rec.Leases; there they follow one another in time
	places                       int32                     // of a server, for leases of the lock
	LeasesBy                     [][]int32                 // by client, into rec.Leases, in the order of their starts
	Queued                       [][]int32                 // by client, into rec.Places
	place                        map[int32]int32           // by attempt, into rec.Places
	number                       []int32                   // by place: as which number it was taken
	accepted                     map[int64][]engine.Moment // by token, when its writes were applied, ascending
}

// breach says which laws a write broke.
type breach struct {
	Stale, Unlocked, Refused *audit.Finding
	Again                    *audit.Finding   // it was an effect that had been carried out before
	Lost                     []*audit.Finding // writes that it made vanish
	Vanished                 bool             // a later write made it vanish
}

// New gets the facts of a run ready to be asked for.
func New(rec *engine.Record, aud *audit.Report) *Trace {
	t := &Trace{Record: rec, Audit: aud, Writers: map[int32]breach{}}
	t.Votes = placesBy(len(rec.Attempts), len(rec.Votes), func(i int) int32 { return rec.Votes[i].Attempt })
	t.flying = flying(rec)
	t.Replies = placesBy(len(rec.Asks), len(rec.Replies), func(i int) int32 { return rec.Replies[i].Ask })
	t.places = 1
	for i := range rec.Leases {
		t.places = max(t.places, rec.Leases[i].Place+1)
	}
	clients := len(t.Record.Program.Clients)
	t.sights = map[[2]int32][]int32{}
	for i := range t.Record.Sights {
		of := [2]int32{t.Record.Sights[i].Client, t.Record.Sights[i].Server}
		t.sights[of] = append(t.sights[of], int32(i))
	}
	t.onPlace = placesBy(t.Settings().Servers*int(t.places), len(t.Record.Leases), func(i int) int32 {
		return t.Record.Leases[i].Server*t.places + t.Record.Leases[i].Place
	})
	t.LeasesBy = placesBy(clients, len(t.Record.Leases), func(i int) int32 { return t.Record.Leases[i].Client })
	t.Holds = placesBy(clients, len(t.Audit.Holders), func(i int) int32 { return t.Audit.Holders[i].Client })
	t.Beliefs = placesBy(clients, len(t.Record.Beliefs), func(i int) int32 { return t.Record.Beliefs[i].Client })
	t.Pauses = placesBy(clients, len(t.Record.Pauses), func(i int) int32 { return t.Record.Pauses[i].Client })
	t.Sent = placesBy(clients, len(t.Record.Writes), func(i int) int32 { return t.Record.Writes[i].Client })
	t.Tried = placesBy(clients, len(t.Record.Trials), func(i int) int32 { return t.Record.Trials[i].Client })
	t.orderPlaces()
	t.accepted = map[int64][]engine.Moment{}
	for i := range t.Record.Writes {
		if w := &t.Record.Writes[i]; w.Accepted {
			t.accepted[w.Token] = append(t.accepted[w.Token], w.Applied)
		}
	}
	for _, applied := range t.accepted { // each list by itself: the order of the map does not matter
		slices.SortFunc(applied, Order)
	}
	for i := range t.Audit.Findings {
		f := &t.Audit.Findings[i]
		at := f.Index
		if f.Law == audit.LostUpdate {
			at = f.By
		}
		b := t.Writers[at]
		switch f.Law {
		case audit.StaleWrite:
			b.Stale = f
		case audit.UnlockedWrite:
			b.Unlocked = f
		case audit.RefusedHolder:
			b.Refused = f
		case audit.DoneTwice:
			b.Again = f
		case audit.LostUpdate:
			b.Lost = append(b.Lost, f)
		default:
			continue
		}
		t.Writers[at] = b
		if f.Law == audit.LostUpdate {
			b := t.Writers[f.Index]
			b.Vanished = true
			t.Writers[f.Index] = b
		}
	}
	return t
}

// Client names a client.
func (t *Trace) Client(i int32) string {
	if i < 0 || int(i) >= len(t.Record.Program.Clients) {
		return "nobody"
	}
	return t.Record.Program.Clients[i]
}

// Step gives a line of the schedule, or one that does nothing if there is none.
func (t *Trace) Step(i int32) *engine.Step {
	if i < 0 || int(i) >= len(t.Record.Program.Steps) {
		return &engine.Step{Client: engine.None}
	}
	return &t.Record.Program.Steps[i]
}

// Settings of the run's world.
func (t *Trace) Settings() *engine.Settings { return &t.Record.Program.Settings }

// First gives the first finding of a law.
func (t *Trace) First(l audit.Law) *audit.Finding {
	return Find(t.Audit.Findings, func(f *audit.Finding) bool { return f.Law == l })
}

// placesBy gives the places of a list by the client or the server that each is about.
func placesBy(into, n int, of func(i int) int32) [][]int32 {
	out := make([][]int32, into)
	for i := range n {
		if c := of(i); c >= 0 && int(c) < into {
			out[c] = append(out[c], int32(i))
		}
	}
	return out
}

// Places gives what placesBy has for a client or a server.
func Places(lists [][]int32, of int32) []int32 {
	if l := At(lists, of); l != nil {
		return *l
	}
	return nil
}

// Cover gives the first of a client's stretches, which do not overlap, that ends after a tick.
func Cover(places []int32, at engine.Tick, end func(i int32) engine.Tick) (int32, bool) {
	n := before(places, func(i int32) bool { return end(i) <= at })
	if n == len(places) {
		return 0, false
	}
	return places[n], true
}

// At gives an element of a list of the record, or nil if there is none.
func At[T any](list []T, i int32) *T {
	if i < 0 || int(i) >= len(list) {
		return nil
	}
	return &list[i]
}
