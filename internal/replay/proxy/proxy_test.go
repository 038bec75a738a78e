package proxy

import (
	"errors"
	"io"
	"net"
	"os"
	"strings"
	"testing"
	"time"
)

// patience bounds waits that succeed at once unless the code is broken.
const patience = time.Minute

// rig is a proxy whose client and server the test plays.
type rig struct {
	*Proxy
	t      *testing.T
	server net.Listener
}

func newRig(t *testing.T) rig {
	t.Helper()
	server, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	p, err := New(server.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	return rig{p, t, server}
}

type peer struct {
	net.Conn
	t *testing.T
}

func (r rig) peer(conn net.Conn, err error) peer {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
	r.t.Cleanup(func() { _ = conn.Close() })
	return peer{conn, r.t}
}

func (r rig) dial() peer { return r.peer(new(net.Dialer).DialContext(r.t.Context(), "tcp", r.Addr())) }

func (r rig) connect() (client, server peer) { return r.dial(), r.peer(r.server.Accept()) }

func (r rig) awaitHits(n int) {
	r.t.Helper()
	for deadline := time.Now().Add(patience); len(r.Hits()) < n; time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			r.t.Fatalf("got the hits %+v, want %d", r.Hits(), n)
		}
	}
}

func (p peer) send(text string) {
	if _, err := io.WriteString(p, text); err != nil {
		p.t.Error(err)
	}
}

func (p peer) read(size int, timeout time.Duration) (text string, timedOut bool) {
	_ = p.SetReadDeadline(time.Now().Add(timeout))
	buf := make([]byte, size)
	n, err := io.ReadFull(p, buf)
	return string(buf[:n]), errors.Is(err, os.ErrDeadlineExceeded)
}

func (p peer) want(text string) {
	p.t.Helper()
	if got, _ := p.read(len(text), patience); got != text {
		p.t.Fatalf("got %.40q, want %.40q", got, text)
	}
}

func (p peer) wantSilence() {
	p.t.Helper()
	if got, timedOut := p.read(1, 10*time.Millisecond); !timedOut {
		p.t.Fatalf("got %q, want an open and silent connection", got)
	}
}

func (p peer) wantClosed() {
	p.t.Helper()
	if got, timedOut := p.read(1, patience); got != "" || timedOut {
		p.t.Fatalf("got %q, want a closed connection", got)
	}
}

func TestHoldingCutDeliversEverythingAtHeal(t *testing.T) {
	r := newRig(t)
	client, server := r.connect()
	r.Cut(Hold)
	long := strings.Repeat("0123456", 1<<17)
	go client.send(long)
	server.send("reply")
	r.awaitHits(2)
	client.wantSilence()
	server.wantSilence()
	r.Heal()
	server.want(long)
	client.want("reply")
}

func TestHoldingCutHidesACrash(t *testing.T) {
	r := newRig(t)
	client, server := r.connect()
	r.Cut(Hold)
	_ = client.Close()
	server.wantSilence()
	_ = r.server.Close()
	late := r.dial()
	late.wantSilence()
	r.Heal()
	server.wantClosed()
	late.wantClosed()
}

func TestClosingCut(t *testing.T) {
	r := newRig(t)
	client, server := r.connect()
	r.Cut(Close)
	client.wantClosed()
	server.wantClosed()
	r.dial().wantClosed()
	r.Heal()
	client, server = r.connect()
	client.send("again")
	server.want("again")
}

func TestLostReply(t *testing.T) {
	r := newRig(t)
	client, server := r.connect()
	f := r.Next(Replies, Close)
	client.send("SET\r\nx")
	server.want("SET\r\nx")
	server.send("+OK\r\n")
	client.wantClosed()
	client, server = r.connect()
	server.send("second")
	client.want("second")
	if hits := f.Hits(); len(hits) != 1 || hits[0].Text != "+OK" || hits[0].Request != "SET x" || hits[0].Size != 5 {
		t.Errorf("got %+v", hits)
	}
}

func TestDelayedRequestOutlivesItsSender(t *testing.T) {
	r := newRig(t)
	client, server := r.connect()
	f := r.Next(Requests, Hold)
	client.send("a")
	r.awaitHits(1)
	client.send("b")
	_ = client.Close()
	other, otherServer := r.connect()
	other.send("overtakes")
	otherServer.want("overtakes")
	server.wantSilence()
	r.Cut(Hold)
	f.End()
	f.End()
	server.wantSilence()
	r.Heal()
	server.want("ab")
	server.wantClosed()
}

func TestSilenceClosesWhenItEnds(t *testing.T) {
	r := newRig(t)
	client, server := r.connect()
	f := r.Span(Requests, Silence)
	client.send("lost")
	r.awaitHits(1)
	client.wantSilence()
	f.End()
	server.wantClosed()
	client.wantClosed()
}

func TestCloseDiscardsHeldTraffic(t *testing.T) {
	r := newRig(t)
	client, server := r.connect()
	r.Cut(Hold)
	client.send("held")
	r.awaitHits(1)
	r.Close()
	server.wantClosed()
}
