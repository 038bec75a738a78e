// Package proxy forwards loopback TCP connections and injects faults into them.
//
// It never drops bytes from a connection that stays open. TCP cannot do that, and a client would match
// later replies to the wrong requests.
package proxy

import (
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"time"
)

// Proxy stands between one client and one server. It is safe for concurrent use.
type Proxy struct {
	target   string
	listener net.Listener
	cancel   context.CancelFunc
	running  sync.WaitGroup

	mu     sync.Mutex
	links  map[*link]bool
	faults []*Fault
	cut    *Fault
	hits   []Hit
}

// link is a client's connection and its counterpart to the server.
type link struct {
	close   context.CancelFunc
	request []byte // the start of the last request
}

// New starts a proxy to target on a free loopback port.
func New(target string) (*Proxy, error) {
	ctx, cancel := context.WithCancel(context.Background())
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp4", "127.0.0.1:0")
	if err != nil {
		cancel()
		return nil, fmt.Errorf("cannot start a proxy: %w", err)
	}
	p := &Proxy{target: target, listener: listener, cancel: cancel, links: map[*link]bool{}}
	p.running.Go(func() { p.accept(ctx) })
	return p, nil
}

// Addr returns the address that the client connects to.
func (p *Proxy) Addr() string { return p.listener.Addr().String() }

// Close closes every connection and discards held traffic.
func (p *Proxy) Close() {
	p.cancel()
	_ = p.listener.Close()
	p.running.Wait()
}

func (p *Proxy) accept(ctx context.Context) {
	for {
		client, err := p.listener.Accept()
		switch {
		case err == nil:
			p.running.Go(func() { p.serve(ctx, client) })
		case errors.Is(err, net.ErrClosed):
			return
		default: // out of file descriptors, until some connection ends
			time.Sleep(5 * time.Millisecond)
		}
	}
}

func (p *Proxy) serve(ctx context.Context, client net.Conn) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	context.AfterFunc(ctx, func() { _ = client.Close() })
	l := &link{close: cancel}
	p.mu.Lock()
	p.links[l] = true
	refused := p.refuses()
	p.mu.Unlock()
	defer func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.links, l)
	}()
	if refused {
		return
	}
	server, err := new(net.Dialer).DialContext(ctx, "tcp", p.target)
	if err != nil {
		p.admit(ctx, l, Replies, nil) // behind a cut, the client cannot learn that the server is down
		return
	}
	context.AfterFunc(ctx, func() { _ = server.Close() })
	var requests sync.WaitGroup
	requests.Go(func() { p.forward(ctx, l, Requests, client, server) })
	p.forward(ctx, l, Replies, server, client)
	requests.Wait()
}

// forward copies one direction. It reads nothing while a message is held, so TCP's flow control bounds the memory.
// Its end leaves the other direction alone: a delayed request still arrives after its sender has crashed.
func (p *Proxy) forward(ctx context.Context, l *link, d Direction, from, to net.Conn) {
	buf := make([]byte, 32<<10)
	for {
		n, err := from.Read(buf)
		if !p.admit(ctx, l, d, buf[:n]) {
			l.close()
			return
		}
		if n > 0 {
			_, _ = to.Write(buf[:n]) // the other direction's read reports a dead peer
		}
		if err != nil {
			if tcp, ok := to.(*net.TCPConn); ok {
				_ = tcp.CloseWrite()
			}
			return
		}
	}
}

// admit waits until no fault holds the message, and reports whether to deliver it.
func (p *Proxy) admit(ctx context.Context, l *link, d Direction, data []byte) bool {
	for fresh := true; ctx.Err() == nil; fresh = false {
		f := p.match(l, d, data, fresh)
		if f == nil {
			return true
		}
		if f.mode != Close {
			select {
			case <-f.ended:
			case <-ctx.Done():
			}
		}
		if f.mode != Hold {
			break
		}
	}
	return false
}
