package study

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"dlock/audit"
	"dlock/dsl"
	"dlock/internal/study/search"
)

// deepFamily has times in milliseconds. Its last members, which alone break a law, lie one state deep for each arrival.
func deepFamily(t testing.TB, arrivals int) *Study {
	t.Helper()
	text := fmt.Appendf(nil, "let w = any 1..%d\nat 0 A acquire ttl %[1]d\nat w A write \"A\"\n", arrivals)
	script, ds := dsl.Parse("deep.dlk", text)
	st, more := Open(script, nil)
	if st == nil {
		t.Fatal(ds, more)
	}
	return st.WithSource(text)
}

func BenchmarkDeepWitness(b *testing.B) {
	for _, arrivals := range []int{600, 6000, 60000} {
		b.Run(fmt.Sprint(arrivals), func(b *testing.B) {
			st := deepFamily(b, arrivals)
			b.ReportAllocs()
			for b.Loop() {
				if f, err := st.Do(b.Context(), Options{}); err != nil || len(f.Items[0].Explore.Smallest) != 1 {
					b.Fatal(f, err)
				}
			}
		})
	}
}

// An interrupt while witnesses are located keeps the counts, and a resumed search finds the witnesses.
func TestInterruptedWitnessesAreFoundOnResume(t *testing.T) {
	st := deepFamily(t, 50)
	s := newSlicer(st.unit.Plans[0], nil, false, anyNumber)
	var err error
	if s.search, err = search.New(s.program(0), 0); err != nil {
		t.Fatal(err)
	}
	result, err := s.search.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	over, cancel := context.WithCancel(t.Context())
	cancel()
	s.search.CancelWitnesses(over)
	if _, err := s.search.Smallest(audit.UnlockedWrite); !errors.Is(err, context.Canceled) {
		t.Fatalf("the descent ignores the interrupt: %v", err)
	}
	counts, err := s.tally(result, 0)
	if err != nil {
		t.Fatal(err)
	}
	counts.done = []bool{true}
	part := (&explorer{st: st, plan: s.plan, total: counts}).part()
	f, err := st.Do(t.Context(), Options{Parts: []Part{*part}, MergeOnly: true})
	if err != nil {
		t.Fatal(err)
	}
	if e := f.Items[0].Explore; e.Members.Int64() != 50 || len(e.Smallest) != 1 || e.Smallest[0].Choices[0].N != 50 {
		t.Errorf("%+v", e)
	}
}
