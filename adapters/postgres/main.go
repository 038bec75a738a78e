// Command postgres is the dlock adapter for PostgreSQL's session-level advisory locks, through pgx.
package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

const (
	key = "hashtextextended($1, 0)" // advisory locks have numbers for names

	lockNotAvailable = "55P03"
	deadlockDetected = "40P01"
)

var (
	server  string
	current atomic.Pointer[session]
)

// session is a connection, which runs one statement at a time.
type session struct {
	sync.Mutex
	conn  *pgx.Conn
	modes map[string][]string // per lock, the function suffix of each acquire that is not yet released
}

func main() { serve(handle) }

func handle(r request) message {
	ctx, s := context.Background(), current.Load()
	switch {
	case r.Op == "hello":
		server = r.Servers[0]
		return message{
			"protocol":     1,
			"library":      "pgx " + version("github.com/jackc/pgx/v5"),
			"capabilities": []string{"sessions", "watchdog", "wait", "check", "shared"},
		}
	case r.Op == "connect" && s == nil:
		return connect(ctx, r)
	case s == nil:
		return unknown(errors.New("not connected"))
	}
	s.Lock()
	defer s.Unlock()
	switch r.Op {
	case "connect":
		if s.conn.IsClosed() {
			return connect(ctx, r)
		}
		return outcome("connected")
	case "acquire":
		return s.acquire(ctx, r)
	case "release":
		mode := ""
		if modes := s.modes[r.Lock]; len(modes) > 0 {
			mode, s.modes[r.Lock] = modes[len(modes)-1], modes[:len(modes)-1]
		}
		return s.ask(ctx, "released", "expired", "select pg_advisory_unlock"+mode+"("+key+")", r.Lock)
	case "check":
		return s.ask(ctx, "yes", "no", `select exists (select from pg_locks where locktype = 'advisory' and granted
			and pid = pg_backend_pid() and (classid::bigint << 32 | objid::bigint) = `+key+")", r.Lock)
	case "keepalive":
		return s.ask(ctx, "renewed", "lost", "select true")
	case "disconnect":
		open := !s.conn.IsClosed()
		if err := s.conn.Close(ctx); err != nil {
			return unknown(err)
		}
		return either(open, "released", "expired")
	}
	return unsupported(r.Op)
}

// connect opens a session. Its ttl, if it has one, is the server's idle_session_timeout.
func connect(ctx context.Context, r request) message {
	// In exec mode a statement is one round trip, so a fault cannot hit its preparation instead.
	conn, err := pgx.Connect(ctx, fmt.Sprintf("postgres://dlock@%s/postgres?sslmode=disable&passfile=/dev/null"+
		"&default_query_exec_mode=exec&idle_session_timeout=%d", server, r.TTL))
	if err != nil {
		return unknown(err)
	}
	s := &session{conn: conn, modes: map[string][]string{}}
	current.Store(s)
	if r.Keepalive > 0 && r.TTL > 0 {
		go s.keepAlive(ctx, r.Keepalive.duration(), r.TTL.duration())
	}
	return outcome("connected")
}

// keepAlive pings the server. pgx closes the connection if a ping takes a third of the ttl.
func (s *session) keepAlive(ctx context.Context, period, ttl time.Duration) {
	for open := true; open; {
		time.Sleep(period)
		s.Lock()
		ping, cancel := context.WithTimeout(ctx, ttl/3)
		s.ask(ping, "renewed", "lost", "select true")
		cancel()
		open = !s.conn.IsClosed()
		s.Unlock()
	}
}

func (s *session) acquire(ctx context.Context, r request) message {
	mode := ""
	if r.Shared {
		mode = "_shared"
	}
	query := "select pg_try_advisory_lock" + mode + "(" + key + ")"
	if r.Wait {
		query = fmt.Sprintf("select pg_advisory_lock%s(%s) is not null from set_config('lock_timeout', '%d', true)", mode, key, r.Timeout)
	}
	answer := s.ask(ctx, "granted", "denied", query, r.Lock)
	if answer["outcome"] == "granted" {
		s.modes[r.Lock] = append(s.modes[r.Lock], mode)
	}
	return answer
}

// ask runs a query that returns a boolean. Only here does pgx notice that the session has ended.
func (s *session) ask(ctx context.Context, yes, no, query string, args ...any) message {
	if s.conn.IsClosed() {
		return outcome(no)
	}
	var ok bool
	err := s.conn.QueryRow(ctx, query, args...).Scan(&ok)
	if err == nil {
		return either(ok, yes, no)
	}
	if s.conn.IsClosed() && current.Load() == s {
		send(message{"event": "lost"})
	}
	var refusal *pgconn.PgError
	if errors.As(err, &refusal) && (s.conn.IsClosed() || refusal.Code == lockNotAvailable || refusal.Code == deadlockDetected) {
		return message{"outcome": no, "detail": refusal.Message}
	}
	return unknown(err)
}
