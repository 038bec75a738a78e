// Package report says what led to the broken laws of a run, and which changes help, as text and as JSON. It searches for no cause and
// runs nothing again.
package report

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/analysis/why"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// Print writes, for each run, which laws it breaks, the chain of events that led to it, and which changes reruns have shown to
// help. It returns the first error of w.
func Print(w io.Writer, s *dsl.Script, runs []Explained, o words.Options) error {
	return whyPage(s, runs, o.Full).Print(w, o.Terminal)
}

// Markdown writes what Why writes, as Markdown. It returns the first error of w.
func Markdown(w io.Writer, s *dsl.Script, runs []Explained, o words.Options) error {
	return whyPage(s, runs, o.Full).Markdown(w)
}

// explainer tells of one run what led to its broken laws.
type explainer struct {
	*run.Teller
	explained *Explained // nil in one that only words events
	opens     bool       // its clauses start a sentence
}

func newExplainer(e *Explained) *explainer { return &explainer{Teller: run.Tell(e.Run), explained: e} }

// event gives an event of the run, and who explains it: of several locks and resources the one that it is about.
func (t *explainer) event(index int32) (*explainer, *engine.Event) {
	if facts.At(t.Record.Events, index) == nil {
		return t, nil
	}
	of, e := t.Teller.Teller(index)
	return &explainer{Teller: of}, e
}

func whyPage(s *dsl.Script, runs []Explained, full bool) *page.Page {
	p := &page.Page{}
	p.Title(page.Bold.Say(words.ScriptTitle(s)))
	for i := range runs {
		e := &runs[i]
		p.Heading(page.Bold.Say(words.RunName(e.Run)), page.Say("  "+words.Headline(e.Run)))
		t := newExplainer(e)
		switch {
		case e.Run.Inconclusive():
			t.verdicts(p)
		case len(e.Answers) == 0 && e.At != why.Anywhen && len(e.ticks()) > 0:
			p.Para(page.Say("No law is broken at " + t.Tick(e.At) + ", but at " + words.List(e.ticks(), "and") + "."))
		case len(e.Answers) == 0 && len(e.Only) > 0:
			p.Para(page.Good.Say("ok"), page.Say("  "+words.List(words.LawNames(e.Only), "and")+" "+words.Are(len(e.Only))+" not broken."))
		case len(e.Answers) == 0 && e.Run.Failed():
			p.Para(page.Say("No law is broken, but not all claims hold."))
			t.verdicts(p)
			run.Claims(p, e.Run.Claims, words.Options{})
		case len(e.Answers) == 0:
			p.Para(page.Good.Say("ok"), page.Say("  No law is broken."))
		default:
			t.verdicts(p)
			if e.Run.Failed() && e.Run.Audit.Clean() {
				run.Claims(p, e.Run.Claims, words.Options{})
			}
			t.answers(p, e.byGravity(), full)
		}
	}
	return p
}

// ticks gives the first ticks at which the laws that were asked about are broken.
func (e *Explained) ticks() []string {
	var at []engine.Tick
	for i := range e.Run.Audit.Findings {
		if f := &e.Run.Audit.Findings[i]; len(e.Only) == 0 || slices.Contains(e.Only, f.Law) {
			at = append(at, f.T)
		}
	}
	slices.Sort(at)
	at = slices.Compact(at)
	var out []string
	for _, t := range at[:min(len(at), 10)] {
		out = append(out, words.UnitOf(e.Run.Record.Program).Tick(t))
	}
	return out
}

func (t *explainer) verdicts(p *page.Page) {
	for _, said := range t.Verdicts() {
		p.Para(page.Say(said))
	}
}

// byGravity gives the answers, that about the gravest law first.
func (e *Explained) byGravity() []why.Answer {
	rank := func(h why.Harm) int {
		if law, ok := h.Law(); ok {
			return law.Rank()
		}
		return int(h) + 1
	}
	answers := slices.Clone(e.Answers)
	slices.SortStableFunc(answers, func(a, b why.Answer) int { return cmp.Compare(rank(a.Harm), rank(b.Harm)) })
	return answers
}

// answers tells what is broken, what led to it, and what helps.
func (t *explainer) answers(p *page.Page, answers []why.Answer, full bool) {
	w := why.Together(answers)
	var asked []why.Harm
	title := "Laws"
	if _, ok := answers[0].Harm.Law(); !ok {
		title = "What went wrong"
	}
	p.Section(page.Bold.Say(title))
	g := p.Table("", "", "", "")
	for i := range answers {
		a := &answers[i]
		asked = append(asked, a.Harm)
		law, ok := a.Harm.Law()
		if !ok {
			g.Row(page.Say(a.Harm.Sign()), page.Say("noted"), page.Say(a.Harm.String()), page.Say(t.symptom(a)))
			continue
		}
		s := t.Broken(&a.Finding)
		if a.Count > 1 {
			which := "one"
			if a.First {
				which = "the first"
			}
			s += ". This is " + which + " of " + words.Number(a.Count) + "."
			if a.Next != engine.Forever {
				s += " `--at " + t.Tick(a.Next) + "` explains the next one."
			}
		}
		g.Row(page.Say(law.Sign()), words.BrokenWord(law, ""), page.Say(law.String()), page.Say(s))
	}
	p.Section(page.Bold.Say("What led to it"))
	head := []string{">" + t.TimeWord(), ">line", "breaks", "event"}
	if full {
		head = []string{">" + t.TimeWord(), ">line", "leads to", "breaks", "event"}
	}
	chain := p.Table(head...)
	for i := 0; i < len(w.Chain); i++ {
		c, from, said := &w.Chain[i], w.Chain[i].At.Tick, t.link(&w.Chain[i].Link)
		for i+1 < len(w.Chain) && t.repeats(c, &w.Chain[i+1]) && t.link(&w.Chain[i+1].Link) == said {
			i++
			c = &w.Chain[i]
		}
		row := []page.Span{page.Say(t.Stretch(from, c.At.Tick)), page.Say(words.PlaceOf(t.Record.Program, c.Line).String()), page.Bad.Say(signs(c.Breaks)), page.Say(said)}
		if full {
			row = slices.Insert(row, 2, page.Say(signs(c.Leads)))
		}
		chain.Row(row...)
	}
	t.remedies(p, &w, asked, full)
}

// repeats tells whether two events of a chain are repetitions of one every line that lead to the same.
func (t *explainer) repeats(a, b *why.Cause) bool {
	if a.Kind != why.LinkEvent || b.Kind != why.LinkEvent || len(a.Breaks)+len(b.Breaks) > 0 || !slices.Equal(a.Leads, b.Leads) {
		return false
	}
	of, x := t.event(a.Index)
	_, y := t.event(b.Index)
	return x != nil && y != nil && x.Step == y.Step && x.Client == y.Client && of.Regular(x) && of.Regular(y)
}

// link words one event of a chain as a sentence.
func (t *explainer) link(l *why.Link) string {
	of := &explainer{Teller: t.Part(l.Of)}
	switch l.Kind {
	case why.LinkHold:
		h := facts.At(of.Audit.Holders, l.Index)
		if h == nil {
			return ""
		}
		return t.Client(h.Client) + "'s leases end: it held " + of.Lock() + " " + t.During(h.Start, h.End) + "." + words.Prefixed(" It ", of.stillBelieves(h.Client, h.End))
	case why.LinkLease:
		l := facts.At(of.Record.Leases, l.Index)
		if l == nil {
			return ""
		}
		how := " ends"
		switch l.Ended {
		case engine.RanOut:
			how = " runs out"
		case engine.BySteal:
			how = " is stolen, although it lives"
		case engine.ByTakeover:
			how = " is taken over: " + cmp.Or(of.Watched([]int32{l.Server}, l.End), "the next client judges that it is over")
		case engine.ByOther:
			how = " is freed by another client: the server does not check the owner"
		}
		return t.Client(l.Client) + "'s " + of.lease() + " on " + words.Server(l.Server) + how + "."
	default:
		if of, e := t.event(l.Index); e != nil {
			of.opens = true
			return of.sentence(e) + "."
		}
		return ""
	}
}

// lease gives the word for a lease: of several locks it has the name.
func (t *explainer) lease() string {
	if t.Resource() != "" {
		return t.Lock() + " lease"
	}
	return "lease"
}

// stillBelieves says that a client goes on believing after its hold has ended.
func (t *explainer) stillBelieves(client int32, end engine.Tick) string {
	for i := range t.Record.Beliefs {
		b := &t.Record.Beliefs[i]
		if b.Client != client || b.Start.Tick >= end || b.End.Tick <= end {
			continue
		}
		if t.Paused(client, end) {
			return "is paused and cannot know."
		}
		if b.End.Tick == engine.Forever {
			return "still believes that it holds it."
		}
		return "believes until " + t.Tick(b.End.Tick) + " that it holds it."
	}
	return ""
}

// sentence words an event with what came of it and why.
func (t *explainer) sentence(e *engine.Event) string {
	h := t.Happened(e)
	switch {
	case e.Verb == engine.Read && e.Outcome == engine.HeardRead:
		return t.clause(e, &h)
	case e.Verb == engine.Pause:
		return t.clause(e, &h) + ": it " + h.Why
	case e.Verb == engine.Notice, e.Verb == engine.Assume:
		return t.clause(e, &h)
	case e.Outcome == engine.Unheard && !e.Verb.Writes():
		return h.Who + " hears no answer to its " + h.What + ": " + t.Unanswered(e)
	}
	return words.Join([]string{t.clause(e, &h), h.Why}, ": ")
}

// clause words an event with what came of it.
func (t *explainer) clause(e *engine.Event, h *run.Happening) string {
	who, deed, lock := h.Who, h.Who+"'s "+h.What, t.Lock()
	switch {
	case e.Outcome == engine.Sent:
		return who + " sends " + h.What
	case e.Verb == engine.Read && e.Outcome == engine.HeardRead:
		return who + " reads " + words.Join([]string{t.Resource(), h.Outcome}, ": ") + words.Prefixed(", ", h.Why)
	case e.Outcome == engine.Waiting:
		return deed + " is refused"
	case e.Outcome == engine.Granted && e.Verb == engine.Acquire:
		return who + " is granted " + lock + " (" + h.What + ")"
	case e.Verb == engine.Pause:
		return who + " is paused"
	case e.Verb == engine.Crash:
		return who + " crashes"
	case e.Verb == engine.ClientRestart:
		return who + " restarts"
	case e.Verb == engine.KeepaliveStop:
		return who + "'s keepalives stop"
	case e.Verb == engine.WatchdogStop:
		return who + "'s watchdog stops"
	case e.Verb == engine.Notice:
		return who + " notices that it does not hold " + lock
	case e.Verb == engine.Assume:
		return who + " believes " + h.Why
	case e.Verb == engine.Release && e.Background:
		return who + " hands back " + lock
	case e.Verb == engine.Release && e.Outcome == engine.Released:
		return who + " releases " + lock
	case e.Verb == engine.Release && e.Outcome == engine.Taken:
		return who + " releases a lock that another owner has"
	case e.Verb == engine.Release && e.Outcome == engine.Expired:
		return who + " releases " + lock + " too late"
	case e.Verb == engine.ServerClock || e.Verb == engine.ClientClock:
		return t.clockChange(e, who)
	case e.Verb == engine.ServerCrash:
		return who + t.numbered(e, " goes down", " go down")
	case e.Verb == engine.ServerRestart:
		return who + t.numbered(e, " comes up (", " come up (") + h.What + ")"
	case e.Verb == engine.ServerRevoke:
		return who + t.numbered(e, " frees ", " free ") + lock + " by force"
	case e.Verb == engine.ResourceForget:
		return t.the() + " resource forgets"
	case e.Verb == engine.Cut:
		return who + " is cut off (" + h.What + ")"
	case e.Verb == engine.Heal:
		return who + " is connected again (" + h.What + ")"
	case e.Verb == engine.Do && e.Outcome == engine.Performed && e.Reason == engine.ReasonNone:
		return who + " does " + words.Value(t.Record.Program.TextOf(t.Step(e.Step))) + words.Prefixed(" to ", t.Resource())
	case e.Verb == engine.Check:
		return deed + " says " + e.Outcome.String()
	default:
		return deed + " is " + strings.ToLower(h.Outcome)
	}
}

func (t *explainer) clockChange(e *engine.Event, who string) string {
	clock := t.the() + t.numbered(e, " clock of ", " clocks of ") + who
	switch s := t.Step(e.Step); {
	case s.ClockStop:
		return clock + t.numbered(e, " stops", " stop")
	case s.ClockRate != engine.Rate{}:
		return clock + t.numbered(e, " runs", " run") + " at rate " + s.ClockRate.String()
	case s.ClockBy < 0:
		return clock + t.numbered(e, " jumps ", " jump ") + t.Tick(s.ClockBy)
	default:
		return clock + t.numbered(e, " jumps +", " jump +") + t.Tick(s.ClockBy)
	}
}

func (t *explainer) the() string {
	if t.opens {
		return "The"
	}
	return "the"
}

// numbered picks the singular or the plural for the actors of an event.
func (t *explainer) numbered(e *engine.Event, one, several string) string {
	if e.Client < 0 && len(t.Servers(t.Step(e.Step))) > 1 {
		return several
	}
	return one
}
