package study

import "testing"

func TestFixRepeatsUntilTheTextLoads(t *testing.T) {
	const wrong, right = "let lease = 3\nat 0 A aquire ttl leese\n", "let lease = 3\nat 0 A acquire ttl lease\n"
	for text, want := range map[string]int{wrong: 2, right: 0} {
		if got, n := Fix("a.dlk", []byte(text)); string(got) != right || n != want {
			t.Errorf("%q: %d fixes give %q", text, n, got)
		}
		if _, st, ds := Load("a.dlk", []byte(text)); (st != nil) != (text == right) {
			t.Errorf("%q: study %v with %v", text, st, ds)
		}
	}
}
