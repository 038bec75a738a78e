package study

import "testing"

func TestFirstWitnessNeedsFewStates(t *testing.T) {
	for _, tc := range witnessRows {
		most := int64(4000)
		if tc.until != 0 {
			most = 100
		}
		if states := firstWitness(t, tc.text, tc.until); states > most {
			t.Errorf("%s: the witness took %d states", tc.name, states)
		}
	}
}
