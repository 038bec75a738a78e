package report

import (
	"slices"
	"strings"

	"dlock/engine"
	"dlock/internal/analysis/why"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// remedies tells which changes help, and in full also which do not. It says nothing that no rerun has shown.
func (t *explainer) remedies(p *page.Page, w *why.Whole, asked []why.Harm, full bool) {
	var rows []row
	var useless, idle changes
	for i := range w.Changes {
		c := &w.Changes[i]
		switch {
		case len(c.Undoes) == 0 && c.Within: // named for all locks
		case c.Idle:
			idle.add(besides(t.change(c.Rerun), c.Rerun), words.StepOn(t.Record.Program, c.Change.Line))
		case len(c.Undoes) == 0:
			useless.add(besides(t.change(c.Rerun), c.Rerun), words.StepOn(t.Record.Program, c.Change.Line))
		case full || !c.Spare:
			r := t.row(c)
			same := slices.IndexFunc(rows, func(o row) bool {
				return o.group == r.group && o.undoes == r.undoes && o.leaves == r.leaves && slices.Equal(o.shows, r.shows)
			})
			if same < 0 {
				same = len(rows)
				rows = append(rows, r)
			}
			rows[same].with.add(t.change(c.Rerun), words.StepOn(t.Record.Program, c.Change.Line))
		}
	}
	others := 0
	for _, o := range slices.Concat(useless, idle) {
		others += len(o.words)
	}
	about := "  the same schedule, run again with one change"
	if others > 0 && !full {
		about += "; " + words.Count(others, "change") + words.Plural(others, " does not", " do not") + " help (--full)"
	}
	p.Section(page.Bold.Say("What helps"), page.Say(about))
	t.groups(p, rows, len(asked) > 1)
	if none := t.withoutRemedy(w, asked); len(none) > 0 {
		p.Para(page.Say("No single change that was tried undoes " + words.List(names(none), "or") + "."))
	}
	if n := t.explained.Undecided; n > 0 {
		p.Para(page.Say("Not known: " + words.Count(n, "change") + " with which the run reaches a limit."))
	}
	if t.explained.Short {
		p.Para(page.Say("The search stopped early, so other changes may help too."))
	}
	if full && len(useless) > 0 {
		p.Para(page.Say("No help, the same laws stay broken or nobody gets the lock: " + useless.list("and") + "."))
	}
	if full && len(idle) > 0 {
		p.Para(page.Say("No effect, every event stays the same: " + idle.list("and") + "."))
	}
}

// widestChange leaves room for what a change does.
const widestChange = 32

// changes are the names of changes, those to one line together.
type changes []changesOn

type changesOn struct {
	line  string // "" for the whole schedule
	words []string
}

func (c *changes) add(word string, line string) {
	k := slices.IndexFunc(*c, func(o changesOn) bool { return o.line == line })
	if k < 0 {
		k = len(*c)
		*c = append(*c, changesOn{line: line})
	}
	(*c)[k].words = append((*c)[k].words, word)
}

// list joins the changes: "fencing on; on line 15: guard version or guard lock".
func (c changes) list(and string) string {
	var parts []string
	for _, o := range c {
		named := words.List(o.words, and)
		if o.line != "" {
			named = "on line " + o.line + ": " + named
		}
		parts = append(parts, named)
	}
	return strings.Join(parts, "; ")
}

// withoutRemedy lists the laws that no change undoes.
func (t *explainer) withoutRemedy(w *why.Whole, asked []why.Harm) []why.Harm {
	return slices.DeleteFunc(slices.Clone(asked), func(l why.Harm) bool {
		return slices.ContainsFunc(w.Changes, func(c why.Tried) bool { return slices.Contains(c.Undoes, l) })
	})
}

// besides names with a change that does not help what it breaks.
func besides(word string, r *why.Rerun) string {
	if r.Lockout && !r.Harms() {
		return word + " (nobody gets the lock)"
	}
	if !r.Harms() {
		return word
	}
	return word + " (and it breaks " + words.List(words.LawNames(r.New), "and") + ")"
}

func boolOrder(b bool) int {
	if b {
		return 1
	}
	return 0
}

// outcome says in a line what a rerun came to.
func (t *explainer) outcome(r *why.Rerun) page.Cell {
	parts := []string{"final " + words.Value(r.Final)}
	if t.Record.Program.OnlyEffects() {
		parts[0] = words.Number(r.Effects) + " done"
	}
	if !slices.ContainsFunc(t.Record.Program.Steps, func(s engine.Step) bool { return s.Verb.Writes() }) {
		parts = nil
	}
	if s := t.shown(r); s != "" {
		parts = slices.Insert(parts, 0, s)
	}
	if len(parts) == 0 {
		parts = []string{"the same events"}
	}
	c := page.Cell{page.Say(strings.Join(parts, "; "))}
	if r.Harms() {
		c = append(c, page.Say("; but it breaks "), page.Bad.Say(words.List(words.LawNames(r.New), "and")))
	}
	return c
}

// shown words the event that came out differently in a rerun.
func (t *explainer) shown(r *why.Rerun) string {
	if after, ok := t.explained.after[rerunEvent{r.Change, r.Shown}]; ok {
		return after.text
	}
	if was, before := t.event(r.Shown.A); before != nil {
		h := was.Happened(before)
		return "at " + t.Tick(before.At.Tick) + " it does not happen that " + was.clause(before, &h)
	}
	return ""
}

// changedEvent words an event of a rerun. If its outcome is that of the original run, the difference is in its details.
func (t *explainer) changedEvent(e *engine.Event, sameOutcome bool) string {
	if !sameOutcome {
		return t.brief(e)
	}
	h := t.Happened(e)
	return "at " + t.Tick(e.At.Tick) + " " + t.clause(e, &h) + words.Prefixed(": ", h.Why)
}

// brief words an event with what came of it, without the words of its line that say how it was asked.
func (t *explainer) brief(e *engine.Event) string {
	h := t.Happened(e)
	deed := e.Verb.String()
	switch {
	case e.Client == engine.None || e.Verb == engine.Notice || e.Outcome == engine.Done || e.Outcome == engine.Sent:
		if e.Outcome == engine.Sent && t.Step(e.Step).Wait {
			return "at " + t.Tick(e.At.Tick) + " " + h.Who + " waits for " + t.Lock()
		}
		return "at " + t.Tick(e.At.Tick) + " " + t.clause(e, &h)
	case e.Outcome == engine.Waiting:
		comes := " is refused at first"
		if a := facts.At(t.Record.Attempts, e.Index); a != nil && t.Record.Trials[a.Trial].End != engine.TrialGranted {
			comes = " is never granted"
		}
		return h.Who + "'s " + deed + " at " + t.Tick(e.At.Tick) + comes
	case e.Outcome == engine.Yes || e.Outcome == engine.No:
		return h.Who + "'s " + deed + " at " + t.Tick(e.At.Tick) + " says " + e.Outcome.String()
	case e.Verb == engine.Read:
		return "at " + t.Tick(e.At.Tick) + " " + t.clause(e, &h)
	}
	comes := " is " + e.Outcome.String()
	switch e.Outcome {
	case engine.Released:
		comes = " frees " + t.Lock()
	case engine.Expired:
		comes = " comes too late"
	case engine.Taken:
		comes = " comes when another owner has " + t.Lock()
	case engine.Unheard:
		comes = " gets no answer"
	}
	return h.Who + "'s " + deed + " at " + t.Tick(e.At.Tick) + comes
}

// change names a change as the language writes it, without its line. What is set for one lock of several has that lock's name.
func (t *explainer) change(r *why.Rerun) string {
	word := t.changed(r)
	if r.Change.Gated {
		word += ", with work only if granted"
	}
	if c := &r.Change; c.Line == 0 && (c.Guard != 0 || c.Kind == why.ReadLocked || c.Kind == why.LateRelease) {
		word += " everywhere"
	}
	if lock := r.Change.Lock; lock != engine.None {
		return word + " for " + t.Record.Program.Locks[lock].Name
	}
	return word
}

func (t *explainer) changed(r *why.Rerun) string {
	c := &r.Change
	v, isSetting := c.Setting()
	word := string(c.Kind)
	if isSetting {
		word += " " + v.InUnits(t.Record.Program.Millis).Text()
	}
	switch c.Kind {
	case "fence-at":
		if c.Fenced {
			return "fencing on with " + word
		}
	case "lock-delay":
		switch {
		case c.Settings.LockDelay <= t.Record.Program.SettingsOf(max(c.Lock, 0)).LockDelay:
		case c.Sampled && r.Helps():
			return word + " (" + t.Tick(c.Settings.LockDelay-1) + " is too short)"
		case c.Sampled:
			return "the lock-delays sampled up to " + t.Tick(c.Settings.LockDelay)
		case r.Helps():
			return word + " (the smallest)"
		default:
			return "any lock-delay up to " + t.Tick(c.Settings.LockDelay)
		}
	case why.LongerTTL:
		return "ttl " + t.Tick(c.Ticks) + " (longer)"
	case why.ShorterTTL:
		return "ttl " + t.Tick(c.Ticks) + " (shorter)"
	case why.Drop:
		return "drop the " + c.Verb.String()
	case why.RetryRelease:
		return "a second release"
	case why.Ends, why.Looks, why.Watchdog, why.Keepalive, why.Retry:
		return string(c.Kind) + " " + t.Tick(c.Ticks)
	case why.KeepState:
		return "restarts that keep their state"
	case why.KeepFence:
		return "a resource that forgets nothing"
	case why.NoQuorum:
		return "no quorum of its own"
	case why.NoSteal, why.NoGiveUp:
		return "no " + string(c.Kind)
	case "guard before":
		return "guard before " + t.Tick(c.Before)
	}
	return word
}

// setting gives the setting that a change is about, and the value that the rerun has for it; no name if it is about none.
func setting(c *why.Change) (name string, value any) {
	v, ok := c.Setting()
	if !ok {
		return "", nil
	}
	return v.Name, words.ValueJSON(v)
}
