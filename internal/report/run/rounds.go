package run

import (
	"slices"
	"strings"

	"dlock/engine"
	"dlock/internal/report/words"
)

const (
	// maxRound is how many lines one round of a circle has at most.
	maxRound = 40
	// fewRounds is how often a round has to come again before that is told in one line.
	fewRounds = 4
)

// lineForm is a row whose reason is a template with arguments: the times and counters, which may grow from round to round.
type lineForm struct {
	*Happening
	template string
	numbers  []int64 // From, To and the arguments; nil until load
}

// load computes the template. Most rows never need one, since they differ from their neighbours in other columns.
func (f *lineForm) load() {
	if f.numbers != nil {
		return
	}
	f.template, f.numbers = f.Why, []int64{int64(f.From), int64(f.To)}
	if f.By == nil {
		return
	}
	t := *f.By
	t.Unit = t.Template(&f.numbers)
	if f.Event == nil {
		f.template = f.reason(&t)
		return
	}
	var h Happening
	t.explainEvent(f.Event, t.Step(f.Event.Step), &h)
	if f.template = h.Why; f.Why != f.repeatedWhy || repeatsTimes(f.Event, h.Why) {
		f.template = t.timed(h.Why, f.Event)
	}
}

// matches reports whether two rows differ at most in their numbers.
func (f *lineForm) matches(g *lineForm) bool {
	if f.Who != g.Who || f.What != g.What || f.Outcome != g.Outcome {
		return false
	}
	f.load()
	g.load()
	return f.template == g.template && len(f.numbers) == len(g.numbers)
}

// follows tells whether the round before a place comes again there, each number as much higher as the time before. The rounds before
// that have to follow each other.
func follows(forms []lineForm, at, length int) bool {
	if at < length || at+length > len(forms) {
		return false
	}
	for i := at; i < at+length; i++ {
		now, before := &forms[i], &forms[i-length]
		if now.From-before.From != forms[at].From-forms[at-length].From || !now.matches(before) {
			return false
		}
		for k := range now.numbers {
			if i >= 2*length && now.numbers[k]-before.numbers[k] != before.numbers[k]-forms[i-2*length].numbers[k] {
				return false
			}
		}
	}
	return true
}

// inRounds tells in one line what goes round and round, such as clients that take several locks in different orders and give them back.
func (t *Teller) inRounds(lines []Happening) []Happening {
	forms := make([]lineForm, len(lines))
	for i := range lines {
		forms[i].Happening = &lines[i]
	}
	var out []Happening
	for at := 0; at < len(lines); {
		length, rounds := 1, 0
		for ; length <= maxRound && at+length <= len(lines); length++ {
			for rounds = 0; follows(forms[at:], (rounds+1)*length, length); {
				rounds++
			}
			if rounds >= fewRounds {
				break
			}
		}
		if rounds < fewRounds {
			out = append(out, lines[at])
			at++
			continue
		}
		out = append(out, lines[at:at+length]...)
		out = append(out, t.again(lines[at:at+length], lines[at+length:at+(rounds+1)*length], rounds))
		at += (rounds + 1) * length
	}
	return out
}

// again is the line for the rounds that follow a first one.
func (t *Teller) again(first, more []Happening, rounds int) Happening {
	var who []string
	for i := range first {
		if !slices.Contains(who, first[i].Who) {
			who = append(who, first[i].Who)
		}
	}
	h := more[0]
	h.To, h.Who, h.What, h.Outcome, h.Tone, h.Calm = more[len(more)-1].To, strings.Join(who, ", "), "the line above", "repeats", 0, true
	if len(first) > 1 {
		h.What, h.Outcome = "the "+words.Number(len(first))+" lines above", "repeat"
	}
	h.Why = words.Count(engine.Tick(rounds), "time") + ", every " + t.Length(more[0].From-first[0].From)
	return h
}
