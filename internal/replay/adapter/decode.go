package adapter

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

const (
	maxLine    = 64 << 10
	maxPending = 4096 // requests without an answer
	maxUnasked = 1000 // events and blank lines, beyond two for each request
	maxDetail  = 300
)

// outcomes lists the answers to each request, besides "unknown" and "unsupported".
func outcomes() map[string][]string {
	return map[string][]string{
		"connect":    {"connected"},
		"keepalive":  {"renewed", "lost"},
		"disconnect": {"released", "expired"},
		"acquire":    {"granted", "denied"},
		"renew":      {"renewed", "lost"},
		"release":    {"released", "expired"},
		"check":      {"yes", "no"},
		"valid":      {"yes", "no"},
	}
}

// wireMessage is any line that a client may print.
type wireMessage struct {
	ID           *int            `json:"id"`
	Outcome      string          `json:"outcome"`
	Token        json.RawMessage `json:"token"`
	Detail       string          `json:"detail"`
	Event        string          `json:"event"`
	Lock         string          `json:"lock"`
	Protocol     int             `json:"protocol"`
	Library      string          `json:"library"`
	Capabilities []string        `json:"capabilities"`
}

// decoder checks a client's output against the requests that it was sent.
// Its errors continue a sentence that starts with the client's name.
type decoder struct {
	mu      sync.Mutex
	pending map[int]string // the operation of each unanswered request
	lastID  int
	unasked int
	info    *Info // nil until hello is answered
}

// expect numbers a request, and reports whether there is room for it.
func (d *decoder) expect(op string) (id int, ok bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.lastID++
	if len(d.pending) >= maxPending {
		return d.lastID, false
	}
	d.pending[d.lastID] = op
	return d.lastID, true
}

// read delivers messages until the stream ends or breaks the protocol.
func (d *decoder) read(r io.Reader, deliver func(Message)) error {
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, maxLine)
	for lines.Scan() {
		m, err := d.decode(bytes.TrimSpace(lines.Bytes()))
		if err != nil {
			return err
		}
		if m != nil {
			deliver(*m)
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return fmt.Errorf("flooded stdout with a line longer than %d KiB", maxLine>>10)
	}
	return lines.Err()
}

// decode returns nil for a blank line.
func (d *decoder) decode(line []byte) (*Message, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(line) == 0 {
		return nil, d.countUnasked()
	}
	m := &Message{At: time.Now()}
	var w wireMessage
	err := json.Unmarshal(line, &w)
	mismatch, _ := errors.AsType[*json.UnmarshalTypeError](err)
	switch {
	case mismatch != nil && mismatch.Field != "":
		err = fmt.Errorf("printed an invalid message (%s)", wrongType(mismatch))
	case err != nil:
		err = errors.New("printed a line that is not a JSON object (logs belong on stderr)")
	case w.Event != "":
		m.Event, m.Lock = w.Event, w.Lock
		err = d.event(w)
	default:
		err = d.answer(w, m)
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %s", err, excerpt(string(line)))
	}
	m.Detail = clip(w.Detail, maxDetail)
	return m, nil
}

func (d *decoder) event(w wireMessage) error {
	switch {
	case w.Event != "lost":
		return errors.New(`sent an event other than "lost"`)
	case d.info == nil:
		return errors.New("sent an event before it answered hello")
	}
	return d.countUnasked()
}

func (d *decoder) countUnasked() error {
	if d.unasked++; d.unasked > maxUnasked+2*d.lastID {
		return fmt.Errorf("flooded stdout with more than %d lines that answer no request", maxUnasked)
	}
	return nil
}

func (d *decoder) answer(w wireMessage, m *Message) error {
	if w.ID == nil {
		return errors.New(`printed a message with neither "id" nor "event"`)
	}
	m.ID = *w.ID
	op, asked := d.pending[m.ID]
	delete(d.pending, m.ID)
	allowed := slices.Concat(outcomes()[op], []string{"unknown", "unsupported"})
	switch {
	case m.ID < 1 || m.ID > d.lastID:
		return fmt.Errorf("answered id %d, which no request has", m.ID)
	case !asked:
		return fmt.Errorf("answered id %d twice", m.ID)
	case op == "hello":
		return d.hello(w)
	case !slices.Contains(allowed, w.Outcome):
		return fmt.Errorf(`answered %s without a valid "outcome" (%s)`, op, strings.Join(allowed, ", "))
	}
	m.Outcome = w.Outcome
	// Without the capability, a token may be anything, such as Redlock's random value.
	if d.info == nil || !d.info.Has("tokens") {
		return nil
	}
	// JavaScript can write a large integer only as a string.
	if token, err := strconv.ParseUint(strings.Trim(string(w.Token), `"`), 10, 63); err == nil {
		m.Token = int64(token)
	} else if w.Outcome == "granted" {
		return errors.New(`has the capability "tokens", but granted a lock without an integer "token" from 0 to 2^63-1`)
	}
	return nil
}

func (d *decoder) hello(w wireMessage) error {
	switch w.Protocol {
	case Protocol:
		d.info = &Info{Library: clip(w.Library, maxDetail), Capabilities: w.Capabilities}
		return nil
	case 0:
		return fmt.Errorf(`answered hello without "protocol": %d`, Protocol)
	}
	return fmt.Errorf("speaks protocol %d, and this dlock speaks protocol %d", w.Protocol, Protocol)
}
