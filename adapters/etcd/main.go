// Command etcd is the dlock adapter for the mutex of etcd's clientv3/concurrency.
package main

import (
	"context"
	"errors"
	"log"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

var (
	client  func() *clientv3.Client // dials on first use
	current atomic.Pointer[session]
)

type session struct {
	*concurrency.Session
	held  sync.Map // lock name to *concurrency.Mutex
	ended atomic.Bool
	// The library does not watch a session that it does not renew, so a timer does.
	expiry *time.Timer
}

func main() { serve(handle) }

func handle(r request) message {
	ctx, s := context.Background(), current.Load()
	switch {
	case r.Op == "hello":
		return hello(r)
	case r.Op == "connect" && s != nil && !s.ended.Load():
		return outcome("connected")
	case r.Op == "connect":
		return connect(r)
	case s == nil:
		return unknown(errors.New("not connected"))
	}
	entry, _ := s.held.Load(r.Lock)
	mutex, held := entry.(*concurrency.Mutex)
	switch r.Op {
	case "acquire":
		return s.acquire(ctx, r)
	case "keepalive":
		return s.keepalive(ctx)
	case "valid":
		return either(held && !s.ended.Load(), "yes", "no")
	case "check":
		if !held {
			return outcome("no")
		}
		reply, err := client().Txn(ctx).If(mutex.IsOwner()).Commit()
		if err != nil {
			return unknown(err)
		}
		return either(reply.Succeeded, "yes", "no")
	case "release":
		if !held {
			return outcome("expired")
		}
		s.held.Delete(r.Lock)
		if err := mutex.Unlock(ctx); err != nil {
			return unknown(err)
		}
		// Unlock does not report whether the key still existed.
		return either(!s.ended.Load(), "released", "expired")
	case "disconnect":
		s.ended.Store(true)
		if err := s.Close(); err != nil {
			return failure(err, "expired")
		}
		return outcome("released")
	}
	return unsupported(r.Op)
}

func hello(r request) message {
	client = sync.OnceValue(func() *clientv3.Client {
		c, err := clientv3.New(clientv3.Config{Endpoints: r.Servers})
		if err != nil {
			log.Fatal(err)
		}
		return c
	})
	return message{
		"protocol":     1,
		"library":      "etcd concurrency " + version("go.etcd.io/etcd/client/v3", "go.etcd.io/etcd", "github.com/coreos/etcd"),
		"capabilities": []string{"sessions", "watchdog", "wait", "check", "valid", "tokens"},
	}
}

// connect opens a session. The library chooses the keepalive period: a third of the ttl.
func connect(r request) message {
	if r.TTL == 0 {
		return unsupported("an etcd session needs a ttl")
	}
	seconds := int(r.TTL+999) / 1000
	opened, err := concurrency.NewSession(client(), concurrency.WithTTL(seconds))
	if err != nil {
		return unknown(err)
	}
	s := &session{Session: opened}
	current.Store(s)
	if r.Keepalive == 0 {
		s.Orphan()
		s.expiry = time.AfterFunc(time.Duration(seconds)*time.Second, s.lose)
	} else {
		go func() {
			<-s.Done()
			s.lose()
		}()
	}
	return outcome("connected")
}

func (s *session) lose() {
	if !s.ended.Swap(true) && current.Load() == s {
		send(message{"event": "lost"})
	}
}

func (s *session) keepalive(ctx context.Context) message {
	reply, err := client().KeepAliveOnce(ctx, s.Lease())
	if err != nil {
		answer := failure(err, "lost")
		if answer["outcome"] == "lost" {
			s.ended.Store(true)
		}
		return answer
	}
	if s.expiry != nil {
		s.expiry.Reset(time.Duration(reply.TTL) * time.Second)
	}
	return outcome("renewed")
}

func (s *session) acquire(ctx context.Context, r request) message {
	mutex := concurrency.NewMutex(s.Session, "/dlock/"+url.PathEscape(r.Lock))
	lock, timeout := mutex.Lock, r.Timeout.duration()
	if !r.Wait {
		if m, ok := any(mutex).(interface{ TryLock(context.Context) error }); ok {
			lock = m.TryLock
		} else {
			timeout = 50 * time.Millisecond // before v3.5, a try is a short wait
		}
	}
	if timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, timeout)
		defer cancel()
	}
	if err := lock(ctx); err != nil {
		if ctx.Err() != nil && mutex.Key() == "\x00" { // it timed out and has left the queue
			return outcome("denied")
		}
		return failure(err, "denied")
	}
	s.held.Store(r.Lock, mutex)
	return message{"outcome": "granted", "token": mutex.Header().GetRevision()}
}

// failure tells a definite refusal from other errors. It compares text, because old clients lack the error values.
func failure(err error, refusal string) message {
	for _, text := range []string{"Locked by another session", "session is expired", "lease not found"} {
		if strings.Contains(err.Error(), text) {
			return message{"outcome": refusal, "detail": err.Error()}
		}
	}
	return unknown(err)
}
