package examples

import "testing"

func TestFind(t *testing.T) {
	for word, want := range map[string]string{"pause": "pause", "scenarios/pause.dlk": "pause", "every-pause": "explore/every-pause", "paus": ""} {
		if e, err := Find(word); e.Name != want || (err != nil) != (want == "") {
			t.Errorf("%s: %q, %v; want %q", word, e.Name, err, want)
		}
	}
}
