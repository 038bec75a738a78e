package show

import (
	"math"
	"slices"
	"strings"
	"testing"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

// What the cells say at any moment agrees with what the engine noted there for other purposes: the copy that a write was computed from,
// the highest token that the resource knew, the last token of each client, and the holders that the audit found.
func TestStatesAgreeWithTheRecord(t *testing.T) {
	t.Parallel()
	for seed := range uint64(effort.Of(3000)) {
		features := randprog.Mixed(seed)
		switch seed % 5 {
		case 2:
			features |= randprog.Shares
		case 3:
			features |= randprog.Locks
		case 4:
			features |= randprog.Walked
		}
		if seed%8 > 5 {
			features |= randprog.Sessions
		}
		rec := engine.Run(randprog.New(seed, features))
		r := &study.Run{Name: "r", Record: rec, Audit: audit.Judge(rec)}
		whole(t, seed, runOf(r))
		all := run.Tell(r)
		for i := range int32(rec.Program.ResourceCount()) {
			agree(t, seed, all.Part(i))
		}
	}
}

// whole checks what holds of every run: places are those of steps, in their order, and each question has one right answer.
func whole(t *testing.T, seed uint64, r Run) {
	t.Helper()
	n := len(r.Steps)
	for _, c := range r.Cells {
		for i, change := range c.Changes {
			if change.Step >= n || i > 0 && change.Step <= c.Changes[i-1].Step {
				t.Errorf("seed %d: %s of %s changes at %v", seed, c.Column, c.Name, c.Changes)
			}
		}
	}
	for i, p := range r.Pictures {
		if p.From > max(n-1, 0) || i > 0 && p.From <= r.Pictures[i-1].From || len(p.Scale) < 2 {
			t.Errorf("seed %d: picture %d begins at step %d of %d", seed, i, p.From, n)
		}
	}
	for i, s := range r.Steps {
		if i > 0 && s.T < r.Steps[i-1].T {
			t.Errorf("seed %d: step %d is at %d, after one at %d", seed, i, s.T, r.Steps[i-1].T)
		}
		if q := s.Ask; q != nil && (q.Right < 0 || q.Right >= len(q.Choices) || len(q.Choices) < 2) {
			t.Errorf("seed %d: step %d asks %+v", seed, i, q)
		}
	}
	for _, l := range r.Laws {
		if l.Step > max(n-1, 0) {
			t.Errorf("seed %d: %s breaks at step %d of %d", seed, l.Name, l.Step, n)
		}
	}
}

// crossing tells whether a client hears the answer to a write, which was under way, in the tick of another read or write of its own.
// The record has only the tick of such an answer.
func crossing(rec *engine.Record, client int32) bool {
	for i := range rec.Writes {
		w := &rec.Writes[i]
		if w.Client != client || w.Applied.Tick == w.Heard || w.Heard == engine.Forever {
			continue
		}
		if slices.ContainsFunc(rec.Reads, func(r engine.ReadOp) bool { return r.Client == client && r.Heard == w.Heard }) ||
			slices.ContainsFunc(rec.Writes, func(o engine.WriteOp) bool {
				return o.Client == client && (o.Sent.Tick == w.Heard || o.Heard == w.Heard && o.Sent != w.Sent)
			}) {
			return true
		}
	}
	return false
}

func agree(t *testing.T, seed uint64, told *run.Teller) {
	t.Helper()
	rec := told.Record
	before := func(m engine.Moment) engine.Moment { return engine.Moment{Tick: m.Tick, Seq: m.Seq - 1} }
	check := func(what string, m engine.Moment, got, want string) {
		t.Helper()
		if got != want {
			t.Errorf("seed %d: %s at %v is %q, not %q", seed, what, m, got, want)
		}
	}
	// A renewal that opens leases anew and is not heard raises such a fence, and no list has its token.
	untold := told.Settings().FenceAt == engine.FenceAtGrant && slices.ContainsFunc(rec.Program.Steps, func(s engine.Step) bool { return s.Recreate })
	known := fence(told)
	for i := range rec.Writes {
		w := &rec.Writes[i]
		if w.Applied.Tick != engine.Forever && !untold {
			check("the highest token", w.Applied, known.at(before(w.Applied)).text, words.Number(w.Highest))
		}
		if w.Verb == engine.Do || crossing(rec, w.Client) {
			continue
		}
		_, version, _ := strings.Cut(copies(told, w.Client).at(before(w.Sent)).text, ", version ")
		if version == "" {
			version = "0"
		}
		check(told.Client(w.Client)+"'s copy", w.Sent, version, words.Number(w.Base))
	}
	end := engine.Moment{Tick: engine.Forever - 1}
	for c := range int32(len(rec.Program.Clients)) {
		token := tokens(told, c).at(end).text
		if token == "" {
			token = "0"
		}
		check(told.Client(c)+"'s token", end, token, words.Number(rec.Tokens[c]))
	}
	states := rows(told)[told.Settings().Servers:]
	for tick := range min(rec.Last, 60) {
		m := engine.Moment{Tick: tick, Seq: math.MaxInt32}
		for c := range int32(len(rec.Program.Clients)) {
			want := "no"
			if told.Audit.Holds(c, tick) {
				want = "yes"
			}
			check(told.Client(c)+"'s hold", m, states[c].columns[1].at(m).text, want)
		}
	}
}
