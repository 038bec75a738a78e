package run

import (
	"cmp"
	"slices"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/trace/facts"
)

// part is what a teller has who tells of one resource and its lock only.
type part struct {
	*engine.Part
	resource string
	lock     string
	speaks   bool // it tells of the lock; another part with the same lock does not
	blames   bool // it tells that the lock is at fault: of its resource, which was harmed, or for all resources of the lock if none was
	circle   bool // who waits for the lock for ever does so in a circle that is told for all locks
	first    bool // it tells what belongs to no lock
	whole    *engine.Record
}

// tellParts gives a teller for each resource, where there are several.
func tellParts(r *study.Run) []*Teller {
	var out []*Teller
	for i, p := range r.Audit.Parts {
		program, lock := r.Record.Program, p.Record.Lock
		sameLock := func(q *audit.Part) bool { return q.Record.Lock == lock }
		written := func(q *audit.Part) bool { return sameLock(q) && len(q.Record.Writes) > 0 }
		harmed := func(q *audit.Part) bool {
			n := &q.Report.Counts
			return sameLock(q) && n[audit.StaleWrite]+n[audit.LostUpdate]+n[audit.DoneTwice] > 0
		}
		blames := slices.IndexFunc(r.Audit.Parts, written) // the part that tells it for all
		if blames < 0 {
			blames = slices.IndexFunc(r.Audit.Parts, sameLock)
		}
		speaks := !slices.ContainsFunc(r.Audit.Parts[:i], sameLock)
		out = append(out, &Teller{Trace: facts.New(&p.Record.Record, &p.Report), Unit: words.UnitOf(r.Record.Program), Real: r.Real, part: &part{
			Part: &p.Record, resource: program.Resources[i].Name, lock: program.Locks[lock].Name, whole: r.Record,
			speaks: speaks, blames: harmed(p) || blames == i && !slices.ContainsFunc(r.Audit.Parts, harmed),
			circle: slices.ContainsFunc(r.Audit.Circle, func(w audit.Wait) bool { return w.Lock == lock }), first: i == 0,
		}})
	}
	return out
}

// leaves tells whether another part tells an event.
func (t *Teller) leaves(e *engine.Event) bool {
	if t.part == nil {
		return false
	}
	lock, resource := t.Record.About(e)
	return lock == engine.None && !t.part.first || lock != engine.None && resource == engine.None && !t.part.speaks
}

// lockName returns the name of the lock, or "" if it has none.
func (t *Teller) lockName() string {
	switch {
	case t.part != nil:
		return t.part.lock
	case len(t.Record.Program.Locks) == 1:
		return t.Record.Program.Locks[0].Name
	}
	return ""
}

// ofLock puts the name of the lock, if it has one, before a noun.
func (t *Teller) ofLock(noun string) string { return words.Join([]string{t.lockName(), noun}, " ") }

// together puts the stories of the parts into one order.
func (t *Teller) together(most int) (lines []Happening, left int) {
	for _, p := range t.parts {
		told, more := p.Story(most)
		lines, left = append(lines, told...), left+more
	}
	for _, e := range t.sessionEnds() {
		lines = append(lines, e.line)
	}
	slices.SortStableFunc(lines, func(x, y Happening) int {
		return cmp.Or(facts.Order(x.At, y.At), cmp.Compare(x.place, y.place))
	})
	return lines, left
}

// Teller gives who tells an event of the whole run, and the event as that part has it.
func (t *Teller) Teller(index int32) (*Teller, *engine.Event) {
	for _, p := range t.parts {
		if at, found := slices.BinarySearch(p.part.From.Events, index); found && !p.leaves(&p.Record.Events[at]) {
			return p, &p.Record.Events[at]
		}
	}
	return t, &t.Record.Events[index]
}

// inTheWay gives the name of the lock for which a client waits that wants this one with it; "" if it waits for this one.
func (t *Teller) inTheWay(trial int32) string {
	if t.part == nil {
		return ""
	}
	if lock := t.part.whole.AskedLast(t.part.From.Trials[trial]); lock != t.part.Lock {
		return t.part.whole.Program.Locks[lock].Name
	}
	return ""
}

// Part gives who tells of a part of the run; the teller itself where there is one lock and one resource.
func (t *Teller) Part(resource int32) *Teller {
	if len(t.parts) == 0 {
		return t
	}
	return t.parts[resource]
}

// Lock gives the words for the lock: of several it is the name.
func (t *Teller) Lock() string {
	if t.part == nil {
		return "the lock"
	}
	return t.part.lock
}

// Resource gives the name of the resource, where there are several.
func (t *Teller) Resource() string {
	if t.part == nil {
		return ""
	}
	return t.part.resource
}

// verdicts returns a paragraph for each resource with something to report, gravest first. A circular wait comes before them all.
func (t *Teller) verdicts() []string {
	told := map[*Teller]passage{}
	for _, p := range t.parts {
		told[p] = p.verdict()
	}
	var names, said []string
	for _, p := range slices.SortedStableFunc(slices.Values(t.parts), func(a, b *Teller) int { return cmp.Compare(told[a].rank, told[b].rank) }) {
		v := told[p].text
		if v == "" {
			continue
		}
		if i := slices.Index(said, v); i >= 0 { // the same is said once
			names[i] += ", " + p.part.resource
			continue
		}
		names, said = append(names, p.part.resource), append(said, v)
	}
	for i := range said {
		said[i] = names[i] + ": " + said[i]
	}
	if round := t.circle(); round != "" {
		said = slices.Insert(said, 0, "Deadlock: "+round+". They take the locks in different orders.")
	}
	if t.cutoff != "" {
		said = append(said, t.cutoff)
	}
	return said
}

// circle says who waits for whom in a circle.
func (t *Teller) circle() string {
	var waits []string
	for _, w := range t.Audit.Circle {
		waits = append(waits, t.Client(w.Client)+" waits for "+t.Record.Program.Locks[w.Lock].Name+", which "+t.Client(w.Holder)+" has")
	}
	return words.Join(waits, "; ")
}

// partOf gives the teller of a finding of the whole run, and the finding as that part has it.
func (t *Teller) partOf(f *audit.Finding) (*Teller, *audit.Finding) {
	if p, g := t.Audit.PartOf(f); p != nil {
		return t.parts[p.Record.Resource], g
	}
	return nil, nil
}

// finding tells a finding of the whole run with its cause and its lines.
func (t *Teller) finding(f *audit.Finding) string { return t.inPart(f, (*Teller).whole) }

// Broken tells a finding of the whole run.
func (t *Teller) Broken(f *audit.Finding) string { return t.inPart(f, (*Teller).Finding) }

// inPart tells a finding of the whole run, with the name of its lock or resource where there are several.
func (t *Teller) inPart(f *audit.Finding, say func(*Teller, *audit.Finding) string) string {
	if f.Law == audit.Deadlock && len(t.Audit.Circle) > 0 {
		return t.circle()
	}
	if len(t.parts) == 0 {
		return say(t, f)
	}
	p, g := t.partOf(f)
	if p == nil {
		return words.Meaning(f.Law)
	}
	name := p.part.lock
	if f.Lock != f.Of && p.part.resource != p.part.lock {
		name = p.part.resource
	}
	return name + ": " + say(p, g)
}

// drawParts draws a chart for each lock.
func (t *Teller) drawParts(p *page.Page, o words.Options) {
	for _, part := range t.parts {
		if part.part.speaks {
			part.draw(p, o)
		}
		if o.Full {
			part.leases(p)
			part.writes(p)
		}
	}
}

// jsonPart is what JSON has of one resource and its lock.
type jsonPart struct {
	Resource string `json:"resource"`
	Lock     string `json:"lock"`
	jsonRun
}

// partsJSON gives the parts as JSON has them. What belongs to no lock, such as a pause, is in each.
func (t *Teller) partsJSON() []jsonPart {
	out := make([]jsonPart, len(t.parts))
	for i, p := range t.parts {
		out[i] = jsonPart{p.part.resource, p.part.lock, p.object()}
		out[i].Kind = "part"
	}
	return out
}

// sum leaves the lists about locks and resources to the parts, and tells events and findings of all of them.
func (t *Teller) sum(out jsonRun) jsonRun {
	out.Votes, out.Replies, out.Leases, out.Holders, out.Beliefs = []jsonVote{}, []jsonReply{}, []jsonLease{}, []jsonHold{}, []jsonBelief{}
	out.Reads, out.Writes, out.Clients, out.Findings = []jsonRead{}, []jsonWrite{}, []jsonClient{}, []Finding{}
	_, _, _, out.Pauses = t.parts[0].stretchesJSON()
	out.Faults, out.Events = t.parts[0].faultsJSON(), t.eventsJSON()
	for i := range t.Audit.Findings {
		f := &t.Audit.Findings[i]
		if p, g := t.partOf(f); p != nil {
			said := p.FindingJSON(g)
			said.Says = t.finding(f)
			out.Findings = append(out.Findings, said)
		}
	}
	return out
}
