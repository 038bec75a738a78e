// Package report says which smallest change of a number flips each verdict of a run, as text and as JSON. It moves no number itself.
package report

import (
	"io"
	"slices"
	"strings"

	"dlock/audit"
	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/analysis/margin"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/source/stepfield"
)

// maxAlso is how many other numbers are named that would flip a verdict too.
const maxAlso = 3

// Print writes, for each verdict of each run, the smallest shift of one number that flips it. It returns the first
// error of w.
func Print(w io.Writer, f *margin.File, on page.Terminal) error {
	p := &page.Page{}
	if f.Script.Title != "" {
		p.Title(page.Bold.Say(f.Script.Title))
	}
	for _, r := range f.Runs {
		marginRun(words.Unit{Millis: f.Script.Millis}, p, r)
	}
	if f.Skipped > 0 {
		p.Para(page.Dim.Say(words.Count(f.Skipped, "more run") + " not examined"))
	}
	return p.Print(w, on)
}

func marginRun(u words.Unit, p *page.Page, r *margin.Run) {
	head := "margins"
	if r.Name != "" {
		head += " of run " + words.Quote(r.Name)
	}
	lets := make([]string, len(r.Lets))
	for i, l := range r.Lets {
		lets[i] = l.String()
	}
	p.Heading(page.Bold.Say(head), page.Say(words.Prefixed("  ", strings.Join(lets, ", "))))
	if r.Limit != engine.NoLimit {
		p.Para(page.Bad.Say("no result"), page.Say(": the run reached a limit ("+words.LimitWord(r.Limit)+")"))
		return
	}
	if r.Cutoff != nil {
		p.Para(page.Say("`horizon " + u.Tick(r.Cutoff.At) + "` cuts this run short; the margins are those of the cut run."))
	}
	if len(r.Verdicts) > 0 {
		t := p.Table("", "")
		t.Most = words.MaxShownName
		for i := range r.Verdicts {
			marginRows(u, t, r, &r.Verdicts[i])
		}
	}
	if r.Unlisted > 0 {
		p.Para(page.Dim.Say(words.Count(r.Unlisted, "more write") + " not examined"))
	}
	p.Para(page.Dim.Say(coverage(u, r)))
	if r.Undecided > 0 {
		p.Para(page.Dim.Say("Not known: " + words.Count(r.Undecided, "shift") + " with which the run reaches a limit."))
	}
}

// coverage says which shifts were tried.
func coverage(u words.Unit, r *margin.Run) string {
	moved := words.Count(r.Knobs, "number") + " moved, one at a time, by up to " + u.Length(r.Range) + " either way."
	every := " Every shift of up to " + u.Length(r.Reach) + " was tried."
	switch {
	case r.Moved == 0 && r.Short():
		return "The search stopped before any number was moved."
	case r.Short():
		if r.Reach == 0 {
			every = ""
		}
		return "The search stopped early, so closer flips may exist: " + words.Number(r.Moved) + " of " + moved + every
	case r.Range > r.Reach:
		return moved + every + " Longer shifts were sampled and each flip narrowed to the " + u.Either("tick", "millisecond") +
			"; a flip between two samples can be missed."
	}
	return moved
}

func marginRows(u words.Unit, t *page.Table, r *margin.Run, v *margin.Verdict) {
	label := page.Say(marginLabel(u, v))
	if len(v.Flips) == 0 {
		scope := " with every shift that was tried"
		if r.Exhaustive() {
			scope = " if any one number moves by up to " + u.Length(r.Reach)
		}
		t.Row(label, page.Dim.Say(marginStill(v)+scope))
		return
	}
	state := page.Say(marginNow(v))
	if v.Subject == margin.OfLaw && v.Now.Count > 0 {
		state = page.Bad.Say(marginNow(v))
	}
	t.Cells(page.Cell{label}, page.Cell{state, page.Say(" by " + marginSays(u, v, &v.Flips[0]))})
	var also []string
	for i := range v.Flips[1:] {
		f := &v.Flips[1+i]
		if i == maxAlso {
			also = append(also, words.Count(len(v.Flips)-1-i, "other number"))
			break
		}
		also = append(also, knob(u, f))
	}
	if len(also) > 0 {
		t.Row(page.Say(""), page.Dim.Say("also with "+words.List(also, "or")))
	}
}

// marginLabel names what a verdict is about.
func marginLabel(u words.Unit, v *margin.Verdict) string {
	switch v.Subject {
	case margin.OfLaw:
		if v.Now.Count == 0 {
			return "no " + v.Law.String()
		}
		return v.Law.String()
	case margin.OfFinal:
		return "final " + words.Value(v.Now.Final)
	}
	if v.Now.T == engine.Forever {
		return write(v.Client, v.Does) + " of line " + words.Place{Line: v.Line, Use: v.Use}.String()
	}
	return write(v.Client, v.Does) + " at " + u.Tick(v.Now.T)
}

// write names a write, or an effect by its name.
func write(client, does string) string {
	if does != "" {
		return client + "'s " + words.Value(does)
	}
	return client + "'s write"
}

// marginStill says that a verdict stays as it is.
func marginStill(v *margin.Verdict) string {
	switch {
	case v.Subject == margin.OfFinal:
		return "stays the same"
	case v.Subject == margin.OfLaw && v.Now.Count == 0:
		return "still true"
	}
	return "is still " + marginNow(v)
}

// marginNow says how a verdict is.
func marginNow(v *margin.Verdict) string {
	switch v.Subject {
	case margin.OfLaw:
		switch v.Now.Count {
		case 0:
			return "true"
		case 1:
			return "broken"
		}
		return "broken " + words.Count(v.Now.Count, "time")
	case margin.OfFinal:
		return "decided"
	}
	return fate(v, &v.Now)
}

func fate(v *margin.Verdict, s *margin.State) string {
	switch {
	case s.Fate == margin.Accepted && v.Does != "":
		return "done"
	case s.Reason == engine.ReasonOnce: // no rejection: the client hears that it is done
		return "not repeated"
	case s.Fate == margin.Skipped:
		return "held back"
	case s.Fate == margin.Absent:
		return "not made"
	}
	return s.Fate.String()
}

// marginSays words a flip: how far, by what, and to what.
func marginSays(u words.Unit, v *margin.Verdict, f *margin.Flip) string {
	return u.Length(max(f.Shift, -f.Shift)) + ": with " + knob(u, f) + " " + outcome(u, v, &f.Then)
}

// outcome says how a verdict would be.
func outcome(u words.Unit, v *margin.Verdict, then *margin.State) string {
	switch v.Subject {
	case margin.OfLaw:
		if then.Count == 0 {
			return mended(u, v.Law, v.Now.First, v.Now.Count)
		}
		return broken(u, v.Law, then.First)
	case margin.OfFinal:
		return words.Value(then.Final) + " would be the final value"
	}
	switch then.Fate {
	case margin.Accepted:
		return "it would be " + fate(v, then) + " at " + u.Tick(then.T)
	case margin.Refused:
		if then.Reason == engine.ReasonOnce {
			return "it would have been done before"
		}
		return "it would be rejected at " + u.Tick(then.T) + " (" + then.Reason.String() + ")"
	case margin.Skipped:
		return v.Client + " would hold it back at " + u.Tick(then.T) + " (" + then.Reason.String() + ")"
	case margin.Adrift:
		return "it would never arrive"
	}
	return "it would not be made"
}

// broken says how a law would be broken.
func broken(u words.Unit, l audit.Law, f *margin.Finding) string {
	if f == nil {
		return "it would be broken"
	}
	mine := write(f.Client, f.Does) + " at " + u.Tick(f.T) + " would be "
	switch l {
	case audit.Overlap:
		return f.Server + " would promise itself to " + f.Other + " and to " + f.Client + " at once, " + u.During(f.T, f.End)
	case audit.DoubleHold:
		return f.Other + " and " + f.Client + " would both hold the lock, " + u.During(f.T, f.End)
	case audit.StaleWrite:
		return mine + "stale"
	case audit.LostUpdate:
		if f.Client == f.Other {
			return "a write of " + f.Other + " would be lost under its own at " + u.Tick(f.T)
		}
		return f.Other + "'s write would be lost under " + f.Client + "'s at " + u.Tick(f.T)
	case audit.DoneTwice:
		return words.Value(f.Does) + " would be done twice, by " + f.Client + " at " + u.Tick(f.T) + " again"
	case audit.UnlockedWrite:
		if f.Does != "" {
			return mine + "done although " + f.Client + " would not be the holder"
		}
		return mine + "accepted although " + f.Client + " would not be the holder"
	}
	return "it would be broken"
}

// mended says how a law would no longer be broken.
func mended(u words.Unit, l audit.Law, f *margin.Finding, n int64) string {
	one := f != nil && n == 1
	switch l {
	case audit.Overlap:
		if f != nil {
			return "no server would promise itself to two clients at once"
		}
	case audit.DoubleHold:
		if one {
			return f.Other + " and " + f.Client + " would no longer both hold the lock"
		}
		return "no two clients would hold the lock at once"
	case audit.DoubleBelief:
		if one {
			return f.Other + " and " + f.Client + " would no longer both believe that they hold the lock"
		}
		return "no two clients would believe at once that they hold the lock"
	case audit.StaleWrite:
		if one {
			return write(f.Client, f.Does) + " at " + u.Tick(f.T) + " would no longer be stale"
		}
		return "no write would be stale"
	case audit.LostUpdate:
		if one && f.Client != f.Other {
			return f.Other + "'s write would no longer be lost under " + f.Client + "'s at " + u.Tick(f.T)
		}
		return "no write would be lost"
	case audit.DoneTwice:
		return "nothing would be done twice"
	case audit.UnlockedWrite:
		if one && f.Does != "" {
			return write(f.Client, f.Does) + " at " + u.Tick(f.T) + " would no longer be done without the lock"
		}
		if one {
			return write(f.Client, f.Does) + " at " + u.Tick(f.T) + " would no longer be accepted without the lock"
		}
		return "no write would be accepted without the lock"
	case audit.TokenRegress:
		return "every grant would have a higher token than the one before"
	case audit.RefusedHolder:
		if one {
			return write(f.Client, f.Does) + " at " + u.Tick(f.T) + " would no longer be refused although it holds the lock"
		}
		return "no holder's write would be refused"
	case audit.Unfair:
		return "nobody would be overtaken"
	case audit.Starvation:
		if one {
			return f.Client + " would no longer starve"
		}
		return "nobody would starve"
	case audit.Deadlock:
		return "the run would not end in a deadlock"
	case audit.Orphan:
		return "no lock would be kept for nobody"
	}
	return "it would not be broken"
}

// knob says what a number would be, and what it is.
func knob(u words.Unit, f *margin.Flip) string {
	k := f.Knob
	if k.Name != "" {
		return k.Name + " " + u.Tick(f.To) + words.Prefixed(" for ", k.Lock) + " (now " + u.Tick(k.Value) + ")"
	}
	sign := func(t engine.Tick) string {
		if (k.Place.Plus || k.Place.Kind == stepfield.Jump) && t >= 0 {
			return "+" + u.Tick(t)
		}
		return u.Tick(t)
	}
	return part(k) + " " + sign(f.To) + " (now " + sign(k.Value) + ", line " + words.Number(k.Line) + ")"
}

// part names a number of a line as the line does: "A's append at", "A's acquire ttl".
func part(k *margin.Knob) string {
	p := &k.Place
	who := deeds(k, string(p.Step.Verb))
	switch p.Kind {
	case stepfield.Offset:
		return who + " at"
	case stepfield.From:
		return who + " repeated from"
	case stepfield.To:
		return who + " repeated to"
	case stepfield.PauseFor, stepfield.PauseUntil, stepfield.Jump:
		return deeds(k, p.Kind.String()) // the name of these kinds includes the verb
	}
	return who + " " + p.Kind.String()
}

// deeds names the steps that have a number: one, the same of several clients, or all those of a use.
func deeds(k *margin.Knob, verb string) string {
	one := k.Place.Step
	clients := slices.ContainsFunc(k.Also, func(s *dsl.Step) bool { return s.Actor.Client != one.Actor.Client })
	verbs := slices.ContainsFunc(k.Also, func(s *dsl.Step) bool { return s.Verb != one.Verb })
	switch {
	case clients && verbs:
		return "each use"
	case clients:
		return "each " + verb
	case verbs:
		return one.Actor.Client + "'s use"
	}
	return deed(one, verb)
}

// deed names a step by who does it and its verb.
func deed(s *dsl.Step, verb string) string {
	switch {
	case s.Verb == dsl.Cut || s.Verb == dsl.Heal:
		return "the " + verb + " of " + s.Actor.Client
	case s.Actor.Resource:
		return "the resource's " + verb
	case len(s.Actor.Servers) > 0:
		var names []string
		for _, r := range s.Actor.Servers {
			n := words.Server(int32(r.Lo) - 1)
			if r.Hi > r.Lo {
				n += ".." + words.Server(int32(r.Hi)-1)
			}
			names = append(names, n)
		}
		return strings.Join(names, " ") + "'s " + verb
	}
	return s.Actor.Client + "'s " + verb
}
