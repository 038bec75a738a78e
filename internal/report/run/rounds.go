package run

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"dlock/engine"
	"dlock/internal/report/words"
	"dlock/internal/source/duration"
)

const (
	// maxRound is how many lines one round of a circle has at most.
	maxRound = 40
	// fewRounds is how often a round has to come again before that is told in one line.
	fewRounds = 4
)

// lineForm is a line of a transcript apart from its ticks and tokens, which may grow from round to round.
type lineForm struct {
	text    string
	numbers []int64
}

func formOf(h *Happening) lineForm {
	var b strings.Builder
	f := lineForm{numbers: []int64{int64(h.From), int64(h.To)}}
	b.WriteString(h.Who + "\n" + h.What + "\n" + h.Outcome + "\n")
	quoted, word := false, false
	for why := h.Why; why != ""; {
		number, n, err := leadingNumber(why)
		if err == nil && !quoted && !word {
			f.numbers = append(f.numbers, number)
			b.WriteByte(0)
		} else {
			n = max(n, 1)
			b.WriteString(why[:n])
		}
		last := why[n-1]
		if last == '"' {
			quoted = !quoted
		}
		word = last == '_' || 'a' <= last && last <= 'z' || 'A' <= last && last <= 'Z'
		why = why[n:]
	}
	f.text = b.String()
	return f
}

var leadingDuration = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^(\d+(\.\d+)?(ms|s|m|h))+`) })

// leadingNumber parses the integer or the duration at the start of s, and returns its length in bytes too.
func leadingNumber(s string) (number int64, n int, err error) {
	n = len(s) - len(strings.TrimLeft(s, "0123456789"))
	if n == 0 {
		return 0, 0, strconv.ErrSyntax
	}
	if text := leadingDuration().FindString(s); text != "" {
		ms, _, err := duration.Parse(text)
		return ms, len(text), err
	}
	number, err = strconv.ParseInt(s[:n], 10, 64)
	return number, n, err
}

// follows tells whether the round before a place comes again there, each number as much higher as the time before. The rounds before
// that have to follow each other.
func follows(forms []lineForm, at, length int) bool {
	if at < length || at+length > len(forms) {
		return false
	}
	for i := at; i < at+length; i++ {
		now, before := &forms[i], &forms[i-length]
		if now.text != before.text || now.numbers[0]-before.numbers[0] != forms[at].numbers[0]-forms[at-length].numbers[0] {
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
		forms[i] = formOf(&lines[i])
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
