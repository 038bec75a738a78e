package facts_test

import (
	"testing"

	"dlock/engine"
	"dlock/internal/testutil/reporttest"
	"dlock/internal/trace/facts"
)

// The outcome names the kind of end, the writes that brought it about and how their client stood with the lock.
func TestOutcome(t *testing.T) {
	for source, want := range map[string]struct {
		end    facts.End
		who    string // the client of the write
		stands facts.Standing
	}{
		"at 0 A acquire ttl 5\nat 1 A write \"a\"\n": {end: facts.Unharmed},
		"at 0 A acquire ttl 5\nat 5 B acquire ttl 5\nat 6 B write \"b\"\nat 7 A write \"a\"\n": {
			facts.Overwritten, "A", facts.TooLate},
		"at 0 A acquire ttl 5\nat 5 B acquire ttl 5\nat 6 B write \"b\"\nat 3 A write \"a\" arrives 7\n": {
			facts.Overwritten, "A", facts.LandedLate},
		"at 0 A acquire ttl 5\nat 1 A notice\nat 5 B acquire ttl 5\nat 6 B write \"b\"\nat 7 A write \"a\"\n": {
			facts.Overwritten, "A", facts.KnewBetter},
		"fencing on\nat 0 A acquire ttl 5\nat 5 B acquire ttl 5\nat 6 B write \"b\"\nat 7 A write \"a\"\n": {
			end: facts.Refused, who: "A"},
		"at 0 A acquire ttl 9\nat 1 B read\nat 2 A append \"a\"\nat 3 B append \"b\"\n": {
			facts.Overwritten, "B", facts.NeverGranted},
		"at 0 A acquire ttl 9\nat 1 A read\nat 2 A append \"x\" reply lost\nat 3 A append \"y\"\n": {
			facts.Lost, "A", facts.Held},
	} {
		r := reporttest.Studied(t, source).Items[0].Run
		tr := facts.New(r.Record, r.Audit)
		got := tr.Outcome()
		if got.End != want.end {
			t.Errorf("end %d, want %d in\n%s", got.End, want.end, source)
			continue
		}
		if got.Write == engine.None {
			if want.who != "" {
				t.Errorf("no write in\n%s", source)
			}
			continue
		}
		if who := tr.Client(r.Record.Writes[got.Write].Client); who != want.who {
			t.Errorf("%s wrote, want %s in\n%s", who, want.who, source)
		}
		if got.End != facts.Refused && tr.Standing(got) != want.stands {
			t.Errorf("standing %d, want %d in\n%s", tr.Standing(got), want.stands, source)
		}
	}
}
