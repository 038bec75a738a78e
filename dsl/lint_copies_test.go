package dsl

import (
	"slices"
	"testing"
	"time"
)

// The search for old copies takes time in proportion to the file: so many lines one by one with each other would take many times
// the bound.
func TestOldCopiesOfManyLines(t *testing.T) {
	const lines, bound = 100_000, 3 * time.Second
	for _, line := range []string{"at 0 A acquire ttl 1", "every 2 from 0 to 8 A acquire ttl 1 {\n+1 append \"x\"\n}"} {
		s, ds := Parse("x.dlk", []byte(line+"\n"))
		if ds.HasErrors() {
			t.Fatal(ds)
		}
		c := &checker{f: &file{}, script: s}
		c.scopes = []*scope{newScope(&s.Body, nil)}
		s.Steps = slices.Repeat(s.Steps, lines)
		began := time.Now()
		c.oldCopies()
		if took := time.Since(began); took > bound {
			t.Errorf("%d times %q took %v", lines, line, took)
		}
	}
}
