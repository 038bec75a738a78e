package audit

import (
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

// twinWasted asks each grant for the writes between it and its client's next grant.
func twinWasted(rec *engine.Record) int64 {
	wasted := int64(0)
	for _, g := range rec.Grants {
		next := engine.Never()
		for _, o := range rec.Grants {
			if o.Client == g.Client && g.Heard.Before(o.Heard) {
				next = sooner(next, o.Heard)
			}
		}
		sent, accepted := 0, 0
		for _, w := range rec.Writes {
			if w.Client == g.Client && g.Heard.Before(w.Sent) && w.Sent.Before(next) {
				sent++
				if w.Accepted {
					accepted++
				}
			}
		}
		if sent > 0 && accepted == 0 {
			wasted++
		}
	}
	return wasted
}

func TestWastedTwin(t *testing.T) {
	m, rec, a, rep := engine.NewMachine(), &engine.Record{}, &Auditor{}, &Report{}
	some, many, fewer := 0, 0, 0
	for seed := range uint64(effort.Of(10_000)) {
		m.Run(randprog.New(seed, randprog.All), rec)
		a.Judge(rec, rep)
		if want := twinWasted(rec); rep.Wasted != want {
			t.Fatalf("seed %d: %d grants are wasted, the twin says %d", seed, rep.Wasted, want)
		}
		if rep.Wasted > 0 {
			some++
		}
		if rep.Wasted > 1 {
			many++
		}
		if rep.Wasted > 0 && rep.Wasted < rep.Grants {
			fewer++
		}
	}
	if some < effort.Of(1000) || many < effort.Of(50) || fewer < effort.Of(500) {
		t.Errorf("%d programs waste a grant, %d several, %d some and not all: too few to compare", some, many, fewer)
	}
}

// A write belongs to the last grant that its client heard before it sent the write, whatever others do meanwhile.
func TestWasted(t *testing.T) {
	at := func(tick engine.Tick) engine.Moment { return engine.Moment{Tick: tick, Seq: 1} }
	grant := func(client int32, tick engine.Tick) engine.Grant {
		return engine.Grant{Client: client, Heard: at(tick)}
	}
	write := func(client int32, tick engine.Tick, ok bool) engine.WriteOp {
		return engine.WriteOp{Client: client, Sent: at(tick), Applied: at(tick + 1), Accepted: ok}
	}
	lost := write(0, 2, false)
	lost.Applied = engine.Never()
	for name, c := range map[string]struct {
		grants []engine.Grant
		writes []engine.WriteOp
		want   int64
	}{
		"nothing":                           {},
		"no write":                          {grants: []engine.Grant{grant(0, 1)}},
		"no grant":                          {writes: []engine.WriteOp{write(0, 1, false)}},
		"refused":                           {[]engine.Grant{grant(0, 1)}, []engine.WriteOp{write(0, 2, false)}, 1},
		"refused twice is one grant":        {[]engine.Grant{grant(0, 1)}, []engine.WriteOp{write(0, 2, false), write(0, 3, false)}, 1},
		"accepted in the end":               {[]engine.Grant{grant(0, 1)}, []engine.WriteOp{write(0, 2, false), write(0, 3, true)}, 0},
		"refused in the end":                {[]engine.Grant{grant(0, 1)}, []engine.WriteOp{write(0, 2, true), write(0, 3, false)}, 0},
		"never arrived":                     {[]engine.Grant{grant(0, 1)}, []engine.WriteOp{lost}, 1},
		"sent before the grant":             {[]engine.Grant{grant(0, 3)}, []engine.WriteOp{write(0, 2, false)}, 0},
		"another's write":                   {[]engine.Grant{grant(0, 1)}, []engine.WriteOp{write(1, 2, false)}, 0},
		"another's success does not help":   {[]engine.Grant{grant(0, 1), grant(1, 2)}, []engine.WriteOp{write(0, 3, false), write(1, 3, true)}, 1},
		"the second grant does the work":    {[]engine.Grant{grant(0, 1), grant(0, 4)}, []engine.WriteOp{write(0, 2, false), write(0, 5, true)}, 1},
		"the first grant has no write":      {[]engine.Grant{grant(0, 1), grant(0, 4)}, []engine.WriteOp{write(0, 5, false)}, 1},
		"each of three grants is wasted":    {[]engine.Grant{grant(0, 1), grant(0, 4), grant(0, 7)}, []engine.WriteOp{write(0, 2, false), write(0, 5, false), write(0, 8, false)}, 3},
		"another's grant ends no grant":     {[]engine.Grant{grant(0, 1), grant(1, 2)}, []engine.WriteOp{write(0, 3, false)}, 1},
		"a write at the moment of the next": {[]engine.Grant{grant(0, 1), grant(0, 4)}, []engine.WriteOp{write(0, 2, true), write(0, 5, false)}, 1},
	} {
		rec := &engine.Record{
			Program: &engine.Program{Settings: engine.Settings{Servers: 1, Quorum: 1}, Clients: []string{"A", "B"}},
			Grants:  c.grants, Writes: c.writes,
		}
		for i := range rec.Grants {
			rec.Grants[i].Attempt = engine.None
		}
		var rep Report
		(&Auditor{}).wasted(rec, &rep)
		if rep.Wasted != c.want || twinWasted(rec) != c.want {
			t.Errorf("%s: %d grants are wasted, the twin says %d, want %d", name, rep.Wasted, twinWasted(rec), c.want)
		}
	}
}
