// Package trace holds the results of a script as data: typed events and facts, their text encoding, and Diff.
//
// Users commit traces, so a trace must not change unless a result does. It therefore has no sentences, no source line numbers, no
// engine indices and no field at its default value. docs/testing.md describes the format.
package trace

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strconv"

	"dlock/engine"
	"dlock/internal/source/duration"
)

// Trace is the record of one script.
type Trace struct {
	Wording    int    // the wording version of the transcript that was recorded with it
	Transcript string // the Digest of that transcript
	Millis     bool   // the script has units, and times are written as durations
	Blocks     []Block
}

// Block is a run, a sweep or an explore block.
type Block struct {
	Kind    string // "run", "sweep" or "explore"
	Name    string
	Setup   []Fact // settings, locks, axes and holes
	Events  []Event
	Results []Fact
	Line    int // in the script; not encoded
}

// Event is a step with its outcome, or the end of a lease, a session or a queue entry.
type Event struct {
	Tick    int64
	Millis  bool   // as in Trace
	Actor   string // a client, servers such as "s1..s3", or "resource"
	Verb    string
	Args    Fields
	Outcome string // empty for a step that cannot fail
	Details Fields // times in them are relative to Tick

	// Line and Moment locate the event in the script and in the engine's record. They are neither encoded nor compared.
	Line   int
	Moment engine.Moment
}

// Fact is an input or a result of a block that has no tick.
type Fact struct {
	Kind   string
	Name   string // tells facts of one kind apart; may be empty
	Fields Fields
	Line   int // in the script; neither encoded nor compared
}

// Field is a named value. The value is never empty.
type Field struct{ Key, Value string }

// Fields is an ordered list of fields. A key may repeat.
type Fields []Field

// Get returns the first value of key, or "" if there is none.
func (f Fields) Get(key string) string {
	for _, field := range f {
		if field.Key == key {
			return field.Value
		}
	}
	return ""
}

func (f *Fields) text(key, value string) {
	if value != "" {
		*f = append(*f, Field{key, value})
	}
}

func (f *Fields) number(key string, n int64) {
	if n != 0 {
		f.text(key, strconv.FormatInt(n, 10))
	}
}

func (f *Fields) time(key string, t engine.Tick, millis bool) {
	if t != 0 {
		f.text(key, duration.Format(t, millis))
	}
}

func (f *Fields) flag(key string, set bool) {
	if set {
		f.text(key, "true")
	}
}

// Equal reports whether two events have the same recorded data.
func (e *Event) Equal(o *Event) bool { return e.Tick == o.Tick && e.equalButTick(o) }

func (e *Event) equalButTick(o *Event) bool {
	return e.sameStep(o) && e.Outcome == o.Outcome && slices.Equal(e.Details, o.Details)
}

func (e *Event) sameStep(o *Event) bool {
	return e.Actor == o.Actor && e.Verb == o.Verb && slices.Equal(e.Args, o.Args)
}

// Digest returns a short checksum of text.
func Digest(text []byte) string {
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:8])
}

// abbreviate replaces the middle of a long value with a checksum. Without that, n appends would make a trace of size n².
func abbreviate(s string) string {
	const keep = 64
	if len(s) <= 3*keep {
		return s
	}
	return s[:keep] + "…" + Digest([]byte(s)) + "…" + s[len(s)-keep:]
}
