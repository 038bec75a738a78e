package replay

import (
	"testing"

	"dlock/engine"
	"dlock/internal/replay/adapter"
)

func TestAcquireCarriesOwner(t *testing.T) {
	p := program(t, `at 0 A acquire ttl 5; at 1 B acquire ttl 5 as "A"; at 2 C acquire ttl 5 as "x"; at 3 C acquire ttl 5;`+
		`at 4 D connect ttl 5 as "s"; at 5 D acquire as "s"`)
	l := &Lock{adapter: &adapter.Adapter{}}
	d := &driver{p: p, lock: l, clock: l.clockFor(p, 0)}
	for i, want := range []string{"A", "A", "x", "", "", ""} {
		s := &p.Steps[i]
		if got := d.encode(&engine.Op{Verb: s.Verb}, s, 0).Owner; got != want {
			t.Errorf("line %d: owner %q, want %q", i+1, got, want)
		}
	}
}
