package replay

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"dlock/internal/replay/adapter"
)

// The test binary doubles as a lease server and as its client library.
func TestMain(m *testing.M) {
	switch {
	case len(os.Args) == 3 && os.Args[1] == "fake-server":
		serveLeases(os.Args[2])
	case len(os.Args) == 4 && os.Args[1] == "fake-client":
		(&fakeClient{capabilities: strings.Fields(os.Args[2]), quirk: os.Args[3]}).run()
	default:
		m.Run()
	}
}

// serveLeases answers one "op lock owner ttl" per connection with the lease's token, or 0 for no.
func serveLeases(port string) {
	listener, err := new(net.ListenConfig).Listen(context.Background(), "tcp", "127.0.0.1:"+port)
	if err != nil {
		panic(err)
	}
	type entry struct {
		owner, token int
		end          time.Time
	}
	var mu sync.Mutex
	locks := map[string]entry{}
	for {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		go func() {
			defer func() { _ = conn.Close() }()
			var op, lock string
			var owner int
			var ttl time.Duration
			if _, err := fmt.Fscanln(bufio.NewReader(conn), &op, &lock, &owner, &ttl); err != nil {
				return
			}
			mu.Lock()
			defer mu.Unlock()
			e := locks[lock]
			switch live := time.Now().Before(e.end); {
			case op == "acquire" && !live:
				e = entry{owner, e.token + 1, time.Now().Add(ttl)}
			case op == "acquire", !live, e.owner != owner:
				_, _ = fmt.Fprintln(conn, 0)
				return
			case op != "check":
				e.end = time.Now().Add(ttl)
			}
			locks[lock] = e
			_, _ = fmt.Fprintln(conn, e.token)
		}()
	}
}

type fakeRequest struct {
	ID int `json:"id"`
	adapter.Hello
	adapter.Request
}

type fakeClient struct {
	capabilities []string
	quirk        string
	hello        adapter.Hello
	session      adapter.Request
	validUntil   sync.Map // by lock
}

func millis(n int64) time.Duration { return time.Duration(n) * time.Millisecond }

func say(fields map[string]any) { _ = json.NewEncoder(os.Stdout).Encode(fields) }

func (c *fakeClient) run() {
	for in := json.NewDecoder(os.Stdin); ; {
		var r fakeRequest
		if in.Decode(&r) != nil {
			return
		}
		switch r.Op {
		case "hello":
			c.hello = r.Hello
			say(map[string]any{"id": r.ID, "protocol": 1, "library": "fake", "capabilities": c.capabilities})
			continue
		case "connect":
			c.session = r.Request
		case "acquire":
			if r.TTLMS == 0 {
				r.TTLMS, r.KeepaliveMS = c.session.TTLMS, c.session.KeepaliveMS
			}
		}
		go func() {
			answer := map[string]any{"id": r.ID}
			outcome, token := c.handle(r.Request)
			if answer["outcome"] = outcome; token > 0 && slices.Contains(c.capabilities, "tokens") {
				answer["token"] = token
			}
			say(answer)
		}()
	}
}

func (c *fakeClient) handle(r adapter.Request) (outcome string, token int) {
	if r.Lock == "lock" && r.Op == "acquire" {
		fmt.Fprintln(os.Stderr, "last words")
		switch c.quirk {
		case "hang":
			time.Sleep(time.Hour)
		case "die":
			os.Exit(7)
		case "slow":
			time.Sleep(millis(c.hello.TickMS))
		case "slow at first":
			time.Sleep(millis(200 - c.hello.TickMS))
		case "unsupported":
			return c.quirk, 0
		case "grant after loss":
			say(map[string]any{"event": "lost"})
			return "granted", 9
		}
	}
	switch r.Op {
	case "connect":
		if c.quirk == "slow connect" {
			time.Sleep(millis(2 * c.hello.TickMS))
		}
		return "connected", 0
	case "disconnect":
		return "released", 0
	case "acquire":
		return c.acquire(r)
	case "renew":
		return c.ask(r, "renewed", "lost")
	case "release":
		c.validUntil.Delete(r.Lock)
		return c.ask(r, "released", "expired")
	case "check":
		return c.ask(r, "yes", "no")
	}
	value, _ := c.validUntil.Load(r.Lock)
	if until, _ := value.(time.Time); time.Now().Before(until) || c.quirk == "always valid" {
		return "yes", 0
	}
	return "no", 0
}

func (c *fakeClient) acquire(r adapter.Request) (outcome string, token int) {
	if r.Wait {
		r.RetryMS = 5
	}
	for try, start := 1, time.Now(); ; try++ {
		if outcome, token = c.ask(r, "granted", "denied"); token > 0 {
			go c.keep(r)
		}
		next := r.RetryMS * int64(try)
		if token > 0 || next == 0 || try == r.Tries || r.TimeoutMS > 0 && time.Since(start) > millis(r.TimeoutMS-r.RetryMS) {
			return outcome, token
		}
		if c.quirk == "drift" {
			next += c.hello.TickMS / 2
		}
		time.Sleep(time.Until(start.Add(millis(next))))
	}
}

func (c *fakeClient) keep(r adapter.Request) {
	for r.Op = "renew"; r.WatchdogMS+r.KeepaliveMS > 0; {
		time.Sleep(millis(r.WatchdogMS + r.KeepaliveMS))
		if _, held := c.validUntil.Load(r.Lock); !held {
			return
		}
		if outcome, _ := c.ask(r, "renewed", "lost"); outcome == "lost" {
			if r.KeepaliveMS > 0 {
				r.Lock = ""
			}
			say(map[string]any{"event": "lost", "lock": r.Lock})
			return
		}
	}
}

func (c *fakeClient) ask(r adapter.Request, yes, no string) (outcome string, token int) {
	end := time.Now().Add(millis(r.TTLMS))
	conn, err := new(net.Dialer).DialContext(context.Background(), "tcp", c.hello.Servers[0])
	if err != nil {
		return "unknown", 0
	}
	defer func() { _ = conn.Close() }()
	_, _ = fmt.Fprintln(conn, r.Op, r.Lock, os.Getpid(), int64(millis(r.TTLMS)))
	switch _, err := fmt.Fscanln(bufio.NewReader(conn), &token); {
	case err != nil:
		return "unknown", 0
	case token == 0:
		return no, 0
	case r.TTLMS > 0:
		c.validUntil.Store(r.Lock, end)
	}
	return yes, token
}
