package engine

import "slices"

// Part is a record as one resource and its lock see it: like that of a program with one lock and one resource. Servers have their own
// numbers in it. What is about no lock, such as a pause or a crash, is in every part.
type Part struct {
	Record
	Lock     int32
	Resource int32
	From     Origins
	program  Program
	places   []int32
}

// Origins says, by list, where the entries of a part's lists stand in those of the whole record.
type Origins struct {
	Events, Attempts, Trials, Votes, Leases, Promises, Grants, Reads, Writes, Faults, Asks, Pauses, Editions []int32
}

// Part fills in the part of a resource, in the memory that the part has.
func (r *Record) Part(resource int32, part *Part) {
	p, lock := r.Program, r.Program.GuardOf(resource)
	servers := int32(p.Settings.Servers)
	part.Lock, part.Resource, part.program = lock, resource, *p
	part.program.Whole = p
	part.program.Settings, part.program.Locks, part.program.Resources = *p.SettingsOf(lock), nil, nil
	if len(p.Locks) > 0 {
		part.program.Fairness = p.Locks[lock].Fairness
	}
	part.Record.reset(&part.program)
	part.Values, part.Final, part.Last, part.Limit = r.Values, r.ValueOf(resource), r.Last, r.Limit
	clients := len(p.Clients)
	part.Tokens = append(part.Tokens, r.Tokens[int(lock)*clients:int(lock+1)*clients]...)

	from := &part.From
	part.Trials, from.Trials = sift(part.Trials, from.Trials, r.Trials, func(t *Trial) bool {
		for l := range p.LocksOf(&p.Steps[t.Step]) {
			if l == lock {
				return true
			}
		}
		return false
	})
	part.Attempts, from.Attempts = sift(part.Attempts, from.Attempts, r.Attempts, func(a *Attempt) bool { return a.Lock == lock })
	part.Promises, from.Promises = sift(part.Promises, from.Promises, r.Promises, func(pr *Promise) bool { return pr.Server/servers == lock })
	part.Leases, from.Leases = sift(part.Leases, from.Leases, r.Leases, func(l *Lease) bool { return l.Server/servers == lock })
	part.Grants, from.Grants = sift(part.Grants, from.Grants, r.Grants, func(g *Grant) bool { return r.Attempts[g.Attempt].Lock == lock })
	part.Reads, from.Reads = sift(part.Reads, from.Reads, r.Reads, func(o *ReadOp) bool { return o.Of == resource })
	part.Writes, from.Writes = sift(part.Writes, from.Writes, r.Writes, func(o *WriteOp) bool { return o.Of == resource })
	part.Asks, from.Asks = sift(part.Asks, from.Asks, r.Asks, func(a *Ask) bool { return a.Lock == lock || a.Lock == None })
	part.Pauses, from.Pauses = sift(part.Pauses, from.Pauses, r.Pauses, func(*PauseOp) bool { return true })
	part.Faults, from.Faults = sift(part.Faults, from.Faults, r.Faults, func(f *Fault) bool {
		return (f.Kind != FaultRevoke || f.Server/servers == lock) && (f.Kind != FaultForget || f.Of == resource)
	})
	part.Editions, from.Editions = sift(part.Editions, from.Editions, r.Editions, func(e *Edition) bool { return e.Server/servers == lock })
	for i := range r.Sights {
		if r.Sights[i].Server/servers == lock {
			part.Sights = append(part.Sights, r.Sights[i])
		}
	}
	part.Votes, from.Votes = sift(part.Votes, from.Votes, r.Votes, func(v *Vote) bool { return v.Server/servers == lock })
	for i := range r.Places {
		if r.Places[i].Lock == lock {
			part.Places = append(part.Places, r.Places[i])
		}
	}
	for i := range r.Beliefs {
		if r.Beliefs[i].Lock == lock {
			part.Beliefs = append(part.Beliefs, r.Beliefs[i])
		}
	}
	for i := range r.Replies {
		if about := r.Asks[r.Replies[i].Ask].Lock; about == lock || about == None {
			part.Replies = append(part.Replies, r.Replies[i])
		}
	}
	part.Sessions = append(part.Sessions, r.Sessions...)
	part.renumber(r, lock*servers)
	part.events(r)
}

// sift appends the entries that are to be kept to an empty list, and says where they stood.
func sift[T any](kept []T, from []int32, all []T, keep func(*T) bool) ([]T, []int32) {
	from = from[:0]
	for i := range all {
		if keep(&all[i]) {
			kept, from = append(kept, all[i]), append(from, int32(i))
		}
	}
	return kept, from
}

// renumber lets the entries name each other, and servers, by their numbers in the part.
func (part *Part) renumber(r *Record, first int32) {
	from := &part.From
	part.place(len(r.Trials), from.Trials)
	for i := range part.Attempts {
		part.put(&part.Attempts[i].Trial)
	}
	part.place(len(r.Promises), from.Promises)
	for i := range part.Promises {
		part.Promises[i].Server -= first
	}
	for i := range part.Leases {
		part.Leases[i].Server -= first
		part.put(&part.Leases[i].Promise)
	}
	part.place(len(r.Attempts), from.Attempts)
	for i := range part.Leases {
		part.put(&part.Leases[i].Attempt)
	}
	for i := range part.Grants {
		part.put(&part.Grants[i].Attempt)
	}
	for i := range part.Places {
		part.put(&part.Places[i].Attempt)
	}
	for i := range part.Votes {
		part.Votes[i].Server -= first
		part.put(&part.Votes[i].Attempt)
	}
	part.place(len(r.Votes), from.Votes)
	for i := range part.Votes {
		part.put(&part.Votes[i].Before)
	}
	part.place(len(r.Leases), from.Leases)
	for i := range part.Votes {
		part.put(&part.Votes[i].Lease)
	}
	for i := range part.Editions {
		part.Editions[i].Server -= first
		part.put(&part.Editions[i].Lease)
	}
	part.place(len(r.Editions), from.Editions)
	for i := range part.Sights {
		part.Sights[i].Server -= first
		part.put(&part.Sights[i].Edition)
	}
	part.place(len(r.Asks), from.Asks)
	for i := range part.Replies {
		if r.Asks[part.Replies[i].Ask].Lock != None {
			part.Replies[i].Server -= first
		}
		part.put(&part.Replies[i].Ask)
	}
	for i := range part.Faults {
		if f := &part.Faults[i]; f.Kind == FaultRevoke {
			f.Server -= first
		}
	}
}

// place notes where the entries of a whole list of length n stand in the part's.
func (part *Part) place(n int, from []int32) {
	part.places = slices.Grow(part.places[:0], n)[:n]
	for i := range part.places {
		part.places[i] = None
	}
	for i, whole := range from {
		part.places[whole] = int32(i)
	}
}

// put turns an entry's number in the whole list into that in the part's.
func (part *Part) put(i *int32) {
	if *i != None {
		*i = part.places[*i]
	}
}

// events takes over the events that are about the part's lock or resource, and those that are about none.
func (part *Part) events(r *Record) {
	from := &part.From
	from.Events = from.Events[:0]
	lists := [...][]int32{from.Attempts, from.Reads, from.Writes, from.Pauses, from.Faults, from.Asks}
	for i := range r.Events {
		e := r.Events[i]
		lock, resource := r.About(&e)
		if lock != None && lock != part.Lock || resource != None && resource != part.Resource {
			continue
		}
		if e.Index != None {
			at, _ := slices.BinarySearch(lists[e.list()], e.Index)
			e.Index = int32(at)
		}
		part.Events, from.Events = append(part.Events, e), append(from.Events, int32(i))
	}
}

// list is the place, among those that events names, of the list that an event's index belongs to.
func (e *Event) list() int {
	switch e.Verb {
	case Acquire:
		return 0
	case Read:
		return 1
	case Append, Write, Do:
		return 2
	case Pause:
		return 3
	case Renew, Release, Check, Connect, Keepalive, Disconnect:
		return 5
	}
	return 4
}

// About gives the lock and the resource that an event is about, each None if it is about none.
func (r *Record) About(e *Event) (lock, resource int32) {
	if e.Cause != Open {
		return int32(e.lock), None
	}
	s := &r.Program.Steps[e.Step]
	switch e.Verb {
	case Acquire:
		if e.Index != None {
			return r.Attempts[e.Index].Lock, None
		}
	case Renew, Release, Check:
		return r.Asks[e.Index].Lock, None
	case Notice, Assume, WatchdogStop, ServerRevoke:
	case Read, Append, Write, Do, ResourceForget:
		return s.Lock, s.Of
	default:
		return None, None
	}
	return s.Lock, None
}

// NameOf gives the name of the resource, or else the lock, that an event is about; "" if it is about none or they have no names.
func (r *Record) NameOf(e *Event) string {
	lock, resource := r.About(e)
	p := r.Program
	if p.Whole != nil {
		p = p.Whole
	}
	switch {
	case len(p.Locks) == 0 || lock == None:
		return ""
	case resource != None:
		return p.Resources[resource].Name
	}
	return p.Locks[lock].Name
}

// AskedLast gives the lock that a trial asked for last: of several that it takes, the one that it had to wait for.
func (r *Record) AskedLast(trial int32) int32 {
	for i := len(r.Attempts) - 1; i >= 0; i-- {
		if a := &r.Attempts[i]; a.Trial == trial {
			return a.Lock
		}
	}
	return None
}
