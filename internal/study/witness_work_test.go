//go:build long && !race

package study

import (
	"math"
	"testing"
	"time"
)

// TestFirstWitnessIsThereAtOnce guards against a search that has become slower by far: a witness is to be there within 50 ms,
// and a busy machine may take ten times as long.
func TestFirstWitnessIsThereAtOnce(t *testing.T) {
	for _, tc := range witnessRows {
		least := time.Duration(math.MaxInt64)
		for range 3 {
			began := time.Now()
			firstWitness(t, tc.text, tc.until)
			least = min(least, time.Since(began))
		}
		if least > 500*time.Millisecond {
			t.Errorf("%s: the witness took %v", tc.name, least)
		}
	}
}
