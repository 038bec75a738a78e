package show_test

import (
	"encoding/json"
	"testing"

	"dlock/internal/report/show"
	"dlock/internal/testutil/reporttest"
)

// A long run has pictures that follow one another, and each has the ticks of its steps. What a page needs to know grows with the steps,
// and not with the steps times the places of the state.
func TestLongRunsHaveManyPictures(t *testing.T) {
	t.Parallel()
	s := show.Of(reporttest.Studied(t, `
servers 3
every 20 from 0 to 7980 A acquire ttl 8 {
  +1 read
  +2 append "a"
  +3 release
}
every 20 from 10 to 7990 B acquire ttl 8 {
  +1 read
  +2 append "b"
  +3 release
}
`), nil)
	r := &s.Runs[0]
	if len(r.Steps) != 3200 || r.Left != 0 || len(r.Pictures) < 10 || r.Pictures[0].From != 0 {
		t.Fatalf("%d steps, %d events left, %d pictures", len(r.Steps), r.Left, len(r.Pictures))
	}
	for i, p := range r.Pictures {
		next := len(r.Steps)
		if i+1 < len(r.Pictures) {
			next = r.Pictures[i+1].From
		}
		first, last := r.Steps[p.From].T, r.Steps[next-1].T
		if lo, hi := p.Scale[0][0], p.Scale[len(p.Scale)-1][0]; next <= p.From || float64(first) < lo || float64(last) >= hi {
			t.Errorf("picture %d has the steps [%d, %d) at %d to %d, and the ticks [%v, %v)", i, p.From, next, first, last, lo, hi)
		}
	}
	text, err := json.Marshal(s)
	if err != nil {
		t.Fatal(err)
	}
	if most := 700 * len(r.Steps); len(text) > most {
		t.Errorf("%d steps need %d bytes", len(r.Steps), len(text))
	}
}
