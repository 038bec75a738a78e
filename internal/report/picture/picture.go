// Package picture draws who held a lock, who believed so and what became of the data, over ticks. A Scene is plain data: whoever
// tells a run fills it, and a drawer turns it into an image. It knows no record, no law and no file.
package picture

import (
	"math"
	"slices"

	"dlock/internal/source/duration"
)

// Never is a tick that does not come: the end of a stretch that has none.
const Never = math.MaxInt64

// Scene is all that a picture shows, in ticks.
type Scene struct {
	Title string
	Says  []string // what happened, in sentences
	Lanes []Lane
	Flags []Flag // places where something is wrong, in the order of their numbers from 1
	Lo    int64  // the first tick
	Hi    int64  // the tick behind the last one
	Tail  int64  // the tick to which everything only repeats, waits or runs out after Hi; 0 if nothing does
	Left  int    // clients for which there is no room
	More  bool   // after Hi more happens than a picture has room for

	Millis bool // a tick is a millisecond, and times are shown as durations
}

func (s *Scene) time(t int64) string { return duration.Format(t, s.Millis) }

// Lane is one row: of a client, of servers or of a resource.
type Lane struct {
	Name  string
	Bars  []Bar
	Marks []Mark // in the order of time
	Flows []Flow

	HoldsUnknown bool // the lock is real, so no belief can be marked as wrong
}

// Kind says what a bar stands for.
type Kind uint8

// The kinds of bars.
const (
	Holds    Kind = iota // the client has the lock
	Believes             // it believes so, rightly or not
	Sleeps               // it is paused
	Asks                 // it asks for the lock in vain
	Waits                // it waits in a queue
	Lease                // a server's lease
	Value                // a value of the resource
)

// Bar is a stretch of ticks [From, To).
type Bar struct {
	Kind     Kind
	From, To int64
	Text     string
}

// Tone says how a mark is meant.
type Tone uint8

// The tones.
const (
	Plain Tone = iota
	Good
	Bad
	Fault // something befell the lane
)

// Mark is something that happens at a tick.
type Mark struct {
	At   int64
	Sign string // a letter
	Word string // what the sign means, for the key; the same sign has the same word
	Says string // the whole of it
	Tone Tone
}

// Flow leads from a mark of a lane to another lane, at the same tick or a later one.
type Flow struct {
	Mark int // of the lane that it begins in
	To   int64
	Lane int
	Lost bool // it does not get there
	Bad  bool // it is refused there
}

// Flag marks a place where something is wrong.
type Flag struct {
	At   int64
	Lane int
	Name string
	Says string // how it came to that, perhaps with what comes later
	// Means says in general what is wrong.
	Means string
	Calm  bool // it does no harm by itself
	// Number is what the flag shows; 0 is its place among the flags, from 1 on.
	Number int
	Away   bool // it stands in another picture of the same run
}

// Clip forgets what comes after the last tick.
func (s *Scene) Clip() {
	for i := range s.Lanes {
		l := &s.Lanes[i]
		l.Bars = slices.DeleteFunc(l.Bars, func(b Bar) bool { return b.From >= s.Hi })
		l.Marks = slices.DeleteFunc(l.Marks, func(m Mark) bool { return m.At >= s.Hi })
		l.Flows = slices.DeleteFunc(l.Flows, func(f Flow) bool { return f.Mark >= len(l.Marks) }) // marks are in the order of time
	}
}

// Until is the scene as it is after a tick. Nothing in it tells what comes later: it has no verdict, a flag says only which law is
// broken, and a hold that goes on has no end.
func (s *Scene) Until(at int64) *Scene {
	if at >= max(s.Hi, s.Tail) {
		return s
	}
	out := *s
	out.Says, out.Flags, out.Lanes, out.Tail = nil, nil, make([]Lane, len(s.Lanes)), 0
	out.More = false
	for i, l := range s.Lanes {
		out.Lanes[i] = s.laneUntil(l, at)
	}
	for _, f := range s.Flags {
		if f.At <= at {
			f.Says = f.Means
			out.Flags = append(out.Flags, f)
		}
	}
	return &out
}

func (s *Scene) laneUntil(l Lane, at int64) Lane {
	out := Lane{Name: l.Name}
	for _, b := range l.Bars {
		if b.From <= at {
			if b.Kind == Holds && b.To > at {
				b.Text = "holds since " + s.time(b.From)
			}
			b.To = min(b.To, at+1)
			out.Bars = append(out.Bars, b)
		}
	}
	for _, m := range l.Marks { // in the order of time
		if m.At <= at {
			out.Marks = append(out.Marks, m)
		}
	}
	for _, f := range l.Flows {
		if f.To <= at {
			out.Flows = append(out.Flows, f)
		}
	}
	return out
}
