package dsl

import (
	"slices"
	"strconv"
	"testing"

	"dlock/internal/testutil/effort"
)

// repeatedAppends returns a checker for more acquires and appends than a file may have.
func repeatedAppends(t testing.TB, n int) *checker {
	t.Helper()
	s, ds := Parse("x.dlk", []byte("at 0 A acquire ttl 1\nevery 2 from 0 to 8 A acquire ttl 1 {\n+1 append \"x\"\n}\n"))
	if ds.HasErrors() {
		t.Fatal(ds)
	}
	s.Steps = slices.Repeat(s.Steps, n)
	return &checker{f: &file{}, script: s, scopes: []*scope{newScope(&s.Body, nil)}}
}

func TestOldCopiesGrowLinearly(t *testing.T) {
	small, large := effort.Allocated(repeatedAppends(t, 2_000).oldCopies), effort.Allocated(repeatedAppends(t, 20_000).oldCopies)
	if large > 20*small {
		t.Errorf("ten times the lines allocate %d bytes in place of %d", large, small)
	}
}

func BenchmarkOldCopies(b *testing.B) {
	for _, n := range []int{10_000, 100_000} {
		b.Run(strconv.Itoa(n), func(b *testing.B) {
			for c := repeatedAppends(b, n); b.Loop(); {
				c.oldCopies()
			}
		})
	}
}
