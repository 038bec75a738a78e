package trace

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"dlock/internal/source/duration"
)

// maxEvents bounds what repeat lines may expand to. The runs of one script reach their own limit first.
const maxEvents = 6_000_000

// ErrNewer is wrapped by the error for a trace whose format this dlock does not know yet.
var ErrNewer = errors.New("a newer dlock recorded this trace")

// Decode parses what Encode wrote. It accepts CRLF line ends and a byte order mark.
func Decode(text []byte) (*Trace, error) { return decode(string(text), maxEvents) }

func decode(text string, room int64) (*Trace, error) {
	header, body, _ := strings.Cut(strings.TrimPrefix(text, "\uFEFF"), "\n")
	d := decoder{room: room}
	if err := d.header(&scanner{rest: strings.TrimSpace(header)}); err != nil {
		return nil, err
	}
	number := 1
	for line := range strings.Lines(body) {
		number++
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		s := &scanner{rest: line}
		d.line(s)
		if s.require(s.rest == "", "expected key=value"); s.err != nil {
			return nil, fmt.Errorf("line %d: %w", number, s.err)
		}
	}
	if !d.ended {
		return nil, errors.New("the trace is incomplete: its last line is not `end`")
	}
	return &d.trace, nil
}

type decoder struct {
	trace Trace
	room  int64 // events that repeat lines may still add
	ended bool
}

func (d *decoder) header(s *scanner) error {
	magic, version := s.word(), s.number(s.word())
	if magic != Magic || s.err != nil || version < 1 {
		return errors.New("line 1: expected `" + Magic + "` and a version")
	}
	if version > Version {
		return fmt.Errorf("%w: it has format %d, and this dlock reads up to format %d", ErrNewer, version, Version)
	}
	f := s.fields()
	unit := f.Get("unit")
	if d.trace.Millis = unit == "ms"; unit != "" && !d.trace.Millis {
		return errors.New("line 1: expected unit=ms or no unit")
	}
	d.trace.Wording, d.trace.Transcript = int(s.number(f.Get("wording"))), f.Get("transcript")
	if s.err != nil || s.rest != "" || d.trace.Transcript == "" {
		return errors.New("line 1: expected wording=NUMBER and transcript=CHECKSUM")
	}
	return nil
}

func (d *decoder) line(s *scanner) {
	s.require(!d.ended, "text after `end`")
	first := s.word()
	switch first {
	case "end":
		d.ended = true
		return
	case "run", "sweep", "explore":
		d.trace.Blocks = append(d.trace.Blocks, Block{Kind: first, Name: s.name()})
		return
	}
	if s.require(len(d.trace.Blocks) > 0, "expected run, sweep or explore"); s.err != nil {
		return
	}
	b := &d.trace.Blocks[len(d.trace.Blocks)-1]
	switch first {
	case "with":
		b.Setup = append(b.Setup, Fact{Kind: s.word(), Name: s.name(), Fields: s.fields()})
	case "at":
		e := Event{Tick: d.time(s, s.word()), Millis: d.trace.Millis, Actor: s.word(), Verb: s.word(), Args: s.fields()}
		if s.skip(arrow + " ") {
			e.Outcome, e.Details = s.word(), s.fields()
		}
		b.Events = append(b.Events, e)
	case "repeat":
		d.repeat(s, b)
	default:
		b.Results = append(b.Results, Fact{Kind: first, Name: s.name(), Fields: s.fields()})
	}
}

func (d *decoder) repeat(s *scanner, b *Block) {
	f := s.fields()
	size, times, period := s.number(f.Get("last")), s.number(f.Get("times")), d.time(s, f.Get("every"))
	s.require(size > 0 && size <= int64(len(b.Events)), "repeat refers to events that are not there")
	s.require(times <= d.room/max(size, 1), "too many events")
	for n := size * times; n > 0 && s.err == nil; n-- {
		e := b.Events[len(b.Events)-int(size)]
		s.require(e.Tick <= math.MaxInt64-period, "a tick is too large")
		e.Tick += period
		b.Events = append(b.Events, e)
		d.room--
	}
}

func (d *decoder) time(s *scanner, word string) int64 {
	if !d.trace.Millis {
		return s.number(word)
	}
	ms, unit, err := duration.Parse(word)
	s.require(err == nil && (unit > 0 || ms == 0), "expected a duration in whole milliseconds")
	return ms
}

// scanner reads the words of one line and keeps the first error.
type scanner struct {
	rest string
	err  error
}

func (s *scanner) require(ok bool, problem string) {
	if !ok && s.err == nil {
		s.err = errors.New(problem)
	}
}

func (s *scanner) skip(prefix string) (found bool) {
	s.rest, found = strings.CutPrefix(s.rest, prefix)
	return found
}

func (s *scanner) word() string {
	n := strings.IndexFunc(s.rest, endsWord)
	if n < 0 {
		n = len(s.rest)
	}
	word := s.rest[:n]
	if n == 0 {
		literal, err := strconv.QuotedPrefix(s.rest)
		if err == nil {
			word, err = strconv.Unquote(literal)
		}
		s.require(err == nil, "expected a word or a quoted text")
		n = len(literal)
	}
	s.rest = strings.TrimLeft(s.rest[n:], " ")
	return word
}

func (s *scanner) number(word string) int64 {
	n, err := strconv.ParseUint(word, 10, 63)
	s.require(err == nil, "expected a number")
	return int64(n)
}

func (s *scanner) atField() bool {
	ahead := *s
	ahead.word()
	return ahead.err == nil && ahead.skip("=")
}

// name reads the optional word before the fields.
func (s *scanner) name() string {
	if s.rest == "" || s.atField() {
		return ""
	}
	return s.word()
}

func (s *scanner) fields() Fields {
	var f Fields
	for s.rest != "" && s.atField() {
		key := s.word()
		s.skip("=")
		f.text(key, s.word())
	}
	return f
}
