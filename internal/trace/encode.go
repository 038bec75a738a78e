package trace

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"

	"dlock/internal/source/duration"
)

const (
	// Magic is the first word of every trace file.
	Magic = "dlock-trace"
	// Version is the format that Encode writes. A new field that is omitted at its default needs no new version.
	Version = 1

	arrow = "->"

	maxCycle   = 64 // events in the longest cycle that Encode looks for
	minRepeats = 4  // fewer repetitions read better written out
)

// Encode returns the trace as text, one event or fact a line.
func (t *Trace) Encode() []byte {
	var out bytes.Buffer
	fmt.Fprintf(&out, "%s %d wording=%d transcript=%s", Magic, Version, t.Wording, quote(t.Transcript))
	if t.Millis {
		out.WriteString(" unit=ms")
	}
	out.WriteByte('\n')
	for i := range t.Blocks {
		b := &t.Blocks[i]
		fmt.Fprintf(&out, "\n%s\n", b)
		for _, f := range b.Setup {
			fmt.Fprintf(&out, "  with %s\n", f)
		}
		for events := b.Events; len(events) > 0; {
			size, times, period := cycle(events)
			for k := range size {
				fmt.Fprintf(&out, "  %s\n", &events[k])
			}
			if times > 0 {
				fmt.Fprintf(&out, "  repeat last=%d times=%d every=%s\n", size, times, duration.Format(period, t.Millis))
			}
			events = events[size*(times+1):]
		}
		for _, f := range b.Results {
			fmt.Fprintf(&out, "  %s\n", f)
		}
	}
	out.WriteString("\nend\n")
	return out.Bytes()
}

// cycle finds the prefix of events whose exact repetitions cover the most. Polls and renewals would otherwise fill the trace.
// Without a cycle, size is 1 and times is 0.
func cycle(events []Event) (size, times int, period int64) {
	size = 1
	for n := 1; n <= maxCycle && n < len(events); n++ {
		step, end := events[n].Tick-events[0].Tick, n
		for step > 0 && end < len(events) && events[end].Tick-events[end-n].Tick == step && events[end].equalButTick(&events[end-n]) {
			end++
		}
		if again := end/n - 1; again >= minRepeats && n*again > size*times {
			size, times, period = n, again, step
		}
	}
	return size, times, period
}

// String returns the first line of the block.
func (b *Block) String() string {
	if b.Name == "" {
		return b.Kind
	}
	return b.Kind + " " + strconv.Quote(b.Name)
}

// String returns the event's line.
func (e *Event) String() string {
	s := "at " + duration.Format(e.Tick, e.Millis) + " " + quote(e.Actor) + " " + quote(e.Verb) + e.Args.encode()
	if e.Outcome != "" || len(e.Details) > 0 {
		s += " " + arrow + " " + quote(e.Outcome) + e.Details.encode()
	}
	return s
}

// String returns the fact's line.
func (f Fact) String() string { return f.label() + f.Fields.encode() }

func (f Fact) label() string {
	if f.Name == "" {
		return quote(f.Kind)
	}
	return quote(f.Kind) + " " + quote(f.Name)
}

func (f Fields) encode() string {
	var b strings.Builder
	for _, field := range f {
		b.WriteString(" " + quote(field.Key) + "=" + quote(field.Value))
	}
	return b.String()
}

// quote returns s bare if it is a plain word, and as a Go string literal otherwise.
func quote(s string) string {
	if s == "" || strings.ContainsFunc(s, endsWord) {
		return strconv.Quote(s)
	}
	return s
}

func endsWord(r rune) bool { return r <= ' ' || r > '~' || r == '"' || r == '=' }
