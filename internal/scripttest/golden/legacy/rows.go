package legacy

import (
	"cmp"
	"slices"
	"strings"

	"dlock/internal/trace"
)

// maxRows is the row after which those releases cut an event table. Each of up to 32 resources had that many.
const maxRows = 5000

var (
	eventHead = pattern{expr: `(?m)^ +tick  +who  +what$`}
	roundSize = pattern{expr: `^the (?:(\d+) lines|line) above$`}
	roundPace = pattern{expr: `^([\d,]+) times, every ([\d,]+) tick`}
	token     = pattern{expr: `(?:^|votes?, )token (\d+)`}
	version   = pattern{expr: `^version (\d+)`}
	newValue  = pattern{expr: `the\s+value\s+is\s+now\s+(` + literal + `)`}
	sentAt    = pattern{expr: `(?:^|; )sent at (\d+)`}
	period    = pattern{expr: `(?:asks again|renewed|keepalives) every (\d+)`}
	agreed    = pattern{expr: `^(?:token \d+, |on )?([\d,]+) of [\d,]+ (?:vote|server)`}
)

// row is a row of an event table. It stands for several equal events if to is after from.
type row struct {
	from, to                   int64
	who, what, outcome, detail string
	last                       int64 // the tick of the last event that matched it
}

func (r *row) String() string {
	ticks := decimal(r.from)
	if r.to != r.from {
		ticks += ".." + decimal(r.to)
	}
	return strings.TrimSpace(unwrap(strings.Join([]string{ticks, r.who, r.what, r.outcome, r.detail}, "  ")))
}

// readRows parses the event table and expands rows that say "the 4 lines above repeat".
func readRows(body string) (rows []row, ok bool) {
	cells := table(body, eventHead.re(), 5)
	if len(cells) == 0 || len(cells[0]) < 4 {
		return nil, strings.Contains(body, "\n  Nothing happens.")
	}
	for _, c := range cells[1:] {
		r := row{who: c[1], what: c[2], outcome: c[3], detail: strings.Join(c[4:], "")}
		if r.from, r.to = span(c[0]); r.from < 0 || r.to < r.from {
			return nil, false
		}
		above, pace := roundSize.re().FindStringSubmatch(unwrap(r.what)), roundPace.re().FindStringSubmatch(unwrap(r.detail))
		if above == nil || pace == nil {
			rows = append(rows, r)
			continue
		}
		size, times, step := int(number(cmp.Or(above[1], "1"))), int(number(pace[1])), number(pace[2])
		if size < 1 || size > len(rows) || times > (33*maxRows-len(rows))/size {
			return nil, false
		}
		for range size * times {
			r = rows[len(rows)-size]
			r.from, r.to, r.detail = r.from+step, r.to+step, ""
			rows = append(rows, r)
		}
	}
	return rows, true
}

// action returns the "what" column that those releases printed for an event. Arguments of later releases are printed too, so
// that adding one to a script is a difference.
func action(e *trace.Event) string {
	of := e.Args.Get("of")
	parts := []string{e.Verb, of}
	switch background := e.Args.Get("background") != ""; {
	case background && e.Verb == "renew":
		parts = append(parts, "by watchdog")
	case background && e.Verb == "release":
		parts[0] = "hand back"
	case e.Verb == "append" || e.Verb == "write" || e.Verb == "do":
		if parts[1] = quote(e.Args.Get("text")); of != "" {
			parts = append(parts, "to", of)
		}
	case e.Verb == "clock" && e.Args.Get("stop")+e.Args.Get("rate") == "":
		parts[1] = strings.Replace("+"+cmp.Or(e.Args.Get("by"), "0"), "+-", "-", 1)
	case e.Args.Get("resource") != "" && e.Args.Get("from") == "":
		parts[1] = "from"
	}
	for _, f := range e.Args {
		switch {
		case slices.Contains([]string{"of", "also", "text", "by", "background", "retry", "watchdog", "keepalive", "every"}, f.Key):
		case f.Key == "until" && e.Args.Get("retry") != "":
		case f.Key == "as" && e.Verb == "connect":
			parts[1] = "as " + quote(f.Value)
		case f.Key == "as":
			parts = append(parts, "as", quote(f.Value))
		case f.Key == "give-up":
			parts = append(parts, "give up +"+f.Value)
		case f.Key == "look":
			parts = append(parts, "every", f.Value)
		case f.Key == "state":
			parts = append(parts, f.Value)
		case f.Value == "true":
			parts = append(parts, f.Key)
		default:
			parts = append(parts, f.Key, strings.ReplaceAll(f.Value, ",", " "))
		}
	}
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), " ")
}

func (r *row) sameActor(e *trace.Event) bool {
	return matches(r.who, strings.ReplaceAll(e.Actor, ",", " "))
}

func (r *row) sameStep(e *trace.Event) bool { return r.sameActor(e) && matches(r.what, action(e)) }

// checkOutcome compares the outcome column. The first release said "expired" also where another owner had taken the lock.
func (r *row) checkOutcome(e *trace.Event, firstRelease bool) *trace.Difference {
	want := strings.ToLower(r.outcome)
	switch {
	case e.Outcome == "heard":
		return check("the value read", r.outcome, quote(e.Details.Get("value")))
	case e.Outcome == "", e.Outcome == want, e.Outcome == "sent" && want == "waits", firstRelease && e.Outcome == "taken" && want == "expired":
		return nil
	}
	return &trace.Difference{Kind: trace.Outcome, What: unwrap(want) + " in the golden, " + e.Outcome + " now"}
}

// checkDetail compares the values that the last column states.
func (r *row) checkDetail(e *trace.Event) (d *trace.Difference) {
	if r.detail == "" {
		return nil
	}
	stated := func(subject, want, got string) {
		if want != "" {
			d = cmp.Or(d, check(subject, want, cmp.Or(got, "0")))
		}
	}
	text := literals.re().ReplaceAllString(unwrap(r.detail), `""`)
	stated("token", submatch(token.re(), text), e.Details.Get("token"))
	stated("version", submatch(version.re(), text), e.Details.Get("version"))
	stated("the value written", submatch(newValue.re(), r.detail), quote(e.Details.Get("value")))
	stated("the tick of the send", submatch(sentAt.re(), text), decimal(e.Tick+number(cmp.Or(e.Details.Get("sent"), "0"))))
	switch want := submatch(period.re(), text); e.Outcome {
	case "waiting":
		stated("the retry period", want, cmp.Or(e.Args.Get("retry"), e.Args.Get("look")))
	case "granted", "connected":
		stated("the renewal period", want, cmp.Or(e.Args.Get("watchdog"), e.Args.Get("keepalive")))
	}
	if e.Details.Get("unheard")+e.Details.Get("sent") == "" { // otherwise the text counts only some of the answers
		stated("servers that agreed", ungroup(submatch(agreed.re(), text)), decimal(int64(len(servers(e.Details.Get("yes"))))))
	}
	return d
}

// servers expands a list such as "s1..s3 s5".
func servers(list string) []int64 {
	const maxServers = 1000
	var all []int64
	for part := range strings.FieldsSeq(strings.ReplaceAll(strings.ReplaceAll(list, ",", " "), "s", "")) {
		for n, last := span(part); n >= 0 && n <= min(last, maxServers); n++ {
			all = append(all, n)
		}
	}
	return all
}
