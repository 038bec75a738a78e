// Command redsync is dlock's adapter for redsync on go-redis. docs/real-locks.md specifies the protocol.
package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"log"
	"math"
	"os"
	"runtime/debug"
	"sync"
	"time"

	"github.com/go-redsync/redsync/v4"
	"github.com/go-redsync/redsync/v4/redis"
	"github.com/go-redsync/redsync/v4/redis/goredis/v9"
	driver "github.com/redis/go-redis/v9"
)

type request struct {
	ID, Tries int
	Op, Lock  string
	Servers   []string
	Tick      millis `json:"tick_ms"`
	TTL       millis `json:"ttl_ms"`
	Retry     millis `json:"retry_ms"`
	Timeout   millis `json:"timeout_ms"`
}

type millis int64

func (m millis) duration() time.Duration { return time.Duration(m) * time.Millisecond }

type answer map[string]any

type client struct {
	locks *redsync.Redsync
	tick  millis
	held  sync.Map // lock name to *redsync.Mutex, never modified once stored: a Mutex is not safe for concurrent use
}

func main() {
	var c client
	in, out := json.NewDecoder(os.Stdin), log.New(os.Stdout, "", 0)
	for {
		var r request
		if err := in.Decode(&r); errors.Is(err, io.EOF) {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		go func() {
			a := c.handle(r)
			a["id"] = r.ID
			line, err := json.Marshal(a)
			if err != nil {
				log.Fatal(err)
			}
			out.Printf("%s", line)
		}()
	}
}

func (c *client) handle(r request) answer {
	if r.Op == "hello" {
		return c.hello(r)
	}
	ctx := context.Background()
	if r.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, r.Timeout.duration())
		defer cancel()
	}
	m := c.locks.NewMutex(r.Lock)
	held, holds := c.held.Load(r.Lock)
	if holds {
		previous, _ := held.(*redsync.Mutex)
		*m = *previous
	}
	switch r.Op {
	case "acquire":
		return c.acquire(ctx, r)
	case "renew":
		if r.TTL > 0 {
			redsync.WithExpiry(r.TTL.duration()).Apply(m)
		}
		ok, err := m.ExtendContext(ctx)
		if ok {
			c.held.CompareAndSwap(r.Lock, held, m)
		}
		return outcome(ok, err, "renewed", "lost")
	case "release":
		ok, err := m.UnlockContext(ctx)
		if ok {
			c.held.CompareAndDelete(r.Lock, held)
		}
		return outcome(ok, err, "released", "expired")
	case "check":
		ok, err := m.ValidContext(ctx) //nolint:staticcheck // deprecated, but the only call that asks the servers.
		return outcome(ok, err, "yes", "no")
	case "valid":
		return outcome(time.Now().Before(m.Until()), nil, "yes", "no")
	}
	return answer{"outcome": "unsupported", "detail": "redsync has no " + r.Op}
}

func (c *client) hello(r request) answer {
	var pools []redis.Pool
	for _, addr := range r.Servers {
		// Without ContextTimeoutEnabled, go-redis ignores redsync's timeout and one silent server stalls every acquire.
		pools = append(pools, goredis.NewPool(driver.NewClient(&driver.Options{Addr: addr, ContextTimeoutEnabled: true})))
	}
	c.locks, c.tick = redsync.New(pools...), r.Tick
	return answer{"protocol": 1, "library": "redsync " + version(), "capabilities": []string{"renew", "check", "valid", "retry"}}
}

func (c *client) acquire(ctx context.Context, r request) answer {
	if r.TTL == 0 {
		return answer{"outcome": "unsupported", "detail": "redsync needs a ttl"}
	}
	tries := 1
	if r.Retry > 0 {
		tries = cmp.Or(r.Tries, math.MaxInt)
	}
	m := c.locks.NewMutex(r.Lock, redsync.WithExpiry(r.TTL.duration()), redsync.WithTries(tries), redsync.WithRetryDelay(r.Retry.duration()))
	// The default timeout, 5% of the ttl, is within scheduling noise for a short ttl. Like the profile, allow at least a tick.
	if factor := float64(c.tick) / float64(r.TTL); factor > 0.05 {
		redsync.WithTimeoutFactor(factor).Apply(m)
	}
	if err := m.LockContext(ctx); err != nil {
		return answer{"outcome": "denied", "detail": err.Error()}
	}
	c.held.Store(r.Lock, m)
	return answer{"outcome": "granted"}
}

// outcome distinguishes a refusal by the servers from a failure to reach them.
func outcome(ok bool, err error, yes, no string) answer {
	var network *redsync.RedisError
	switch {
	case ok:
		return answer{"outcome": yes}
	case errors.As(err, &network):
		return answer{"outcome": "unknown", "detail": network.Error()}
	}
	return answer{"outcome": no}
}

func version() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, dep := range info.Deps {
			if dep.Path == "github.com/go-redsync/redsync/v4" {
				return cmp.Or(dep.Replace, dep).Version
			}
		}
	}
	return "(unknown version)"
}
