package proxy

import (
	"slices"
	"strings"
	"time"
)

// Direction selects the traffic that a fault applies to.
type Direction uint8

// Requests go from the client to the server, and replies come back.
const (
	Requests Direction = 1 << iota
	Replies
	Both = Requests | Replies
)

// Mode is what a fault does to the traffic that it hits.
type Mode uint8

const (
	// Hold delays the traffic, and what follows it on its connection, until the fault ends.
	Hold Mode = iota
	// Close discards the traffic and closes its connection at once.
	Close
	// Silence holds the traffic until the fault ends, then discards it and closes its connection.
	Silence
)

// Hit is a message that a fault delayed or lost. A message is what one read from a connection returns.
type Hit struct {
	At        time.Time
	Direction Direction
	Mode      Mode
	Size      int
	Text      string // the start of the message, printable
	Request   string // for a reply, the start of the last request on its connection
}

// maxHits bounds the hits that a fault or a proxy remembers. The first ones are kept.
const maxHits = 64

// Fault is a rule that applies to a proxy's traffic. Faults may overlap.
type Fault struct {
	proxy     *Proxy
	direction Direction
	mode      Mode
	once      bool
	ended     chan struct{}
	hits      []Hit
}

// Next applies mode to the next message in a direction, on whichever connection.
// Several such faults hit successive messages.
func (p *Proxy) Next(d Direction, mode Mode) *Fault { return p.add(d, mode, true) }

// Span applies mode to every message in a direction until the fault ends.
func (p *Proxy) Span(d Direction, mode Mode) *Fault { return p.add(d, mode, false) }

func (p *Proxy) add(d Direction, mode Mode, once bool) *Fault {
	f := &Fault{proxy: p, direction: d, mode: mode, once: once, ended: make(chan struct{})}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.faults = append(p.faults, f)
	return f
}

// End removes the fault and releases what it holds. It may be called more than once.
func (f *Fault) End() {
	p := f.proxy
	p.mu.Lock()
	defer p.mu.Unlock()
	if i := slices.Index(p.faults, f); i >= 0 {
		p.faults = slices.Delete(p.faults, i, i+1)
		close(f.ended)
	}
}

// Hits returns the first messages that the fault hit.
func (f *Fault) Hits() []Hit {
	f.proxy.mu.Lock()
	defer f.proxy.mu.Unlock()
	return slices.Clone(f.hits)
}

// Hits returns the first messages that any fault or cut hit.
func (p *Proxy) Hits() []Hit {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.hits)
}

// Cut stops the traffic in both directions until Heal, and replaces an earlier cut.
// A cut in mode Close also closes idle and new connections.
func (p *Proxy) Cut(mode Mode) { p.setCut(p.Span(Both, mode)) }

// Heal ends the cut, if there is one. Other faults stay.
func (p *Proxy) Heal() { p.setCut(nil) }

func (p *Proxy) setCut(cut *Fault) {
	p.mu.Lock()
	old := p.cut
	p.cut = cut
	if p.refuses() {
		for l := range p.links {
			l.close()
		}
	}
	p.mu.Unlock()
	if old != nil {
		old.End()
	}
}

func (p *Proxy) refuses() bool { return p.cut != nil && p.cut.mode == Close }

// match returns the first fault that applies to a message, and records the hit. Empty data is the end of the stream,
// which a span holds back too. Only a fresh message, one that has not been held yet, uses up a fault from Next.
func (p *Proxy) match(l *link, d Direction, data []byte, fresh bool) *Fault {
	p.mu.Lock()
	defer p.mu.Unlock()
	if d == Requests && len(data) > 0 {
		l.request = append(l.request[:0], data[:min(len(data), previewSize)]...)
	}
	var found *Fault
	for _, f := range p.faults {
		if f.direction&d == 0 {
			continue
		}
		if f.once && fresh && len(data) > 0 && len(f.hits) == 0 {
			found = f
			break
		}
		if !f.once && found == nil {
			found = f
		}
	}
	if found == nil || len(data) == 0 {
		return found
	}
	hit := Hit{At: time.Now(), Direction: d, Mode: found.mode, Size: len(data), Text: preview(data)}
	if d == Replies {
		hit.Request = preview(l.request)
	}
	if len(found.hits) < maxHits {
		found.hits = append(found.hits, hit)
	}
	if len(p.hits) < maxHits {
		p.hits = append(p.hits, hit)
	}
	return found
}

const previewSize = 80

// preview returns the printable words at the start of data.
func preview(data []byte) string {
	start := string(data[:min(len(data), previewSize)])
	return strings.Join(strings.FieldsFunc(start, func(r rune) bool { return r <= ' ' || r > '~' }), " ")
}
