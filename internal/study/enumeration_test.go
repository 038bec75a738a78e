package study

import (
	"strings"
	"testing"
)

func TestEnumerationIsAnnouncedOnce(t *testing.T) {
	for _, tt := range []struct{ line, want string }{
		{"judge observed", ""},
		{"at 1 B acquire ttl 2 steal", ""},
		{"permits 2", "test.dlk:2: `permits` prevents"},
		{"profile etcd", "test.dlk:2: `restart-leases` prevents"},
		{"maybe at 4 B acquire ttl 2 quorum 1", "test.dlk:2: `quorum` prevents"},
		{"at 1 B acquire shared ttl 2", "test.dlk:2: `shared` prevents"},
		{"expect at 3 A holds", "test.dlk:2: `expect at 3 A holds` prevents"},
		{"at 0 A acquire ttl 9 watchdog every 2", "test.dlk: a client that waits while its own watchdog runs prevents"},
	} {
		st := studied(t, "servers 1\n"+tt.line+"\nat any 1..2 A acquire ttl 6 retry every 3\nexplore \"x\" {\n}\n")
		for _, brute := range []bool{false, true} {
			var got []string
			if _, err := st.Do(t.Context(), Options{Brute: brute, Notice: func(s string) { got = append(got, s) }}); err != nil {
				t.Fatal(err)
			}
			if silent := brute || tt.want == ""; silent && len(got) > 0 || !silent && (len(got) != 1 || !strings.HasPrefix(got[0], tt.want)) {
				t.Errorf("%s, brute %v: got %q, want %q", tt.line, brute, got, tt.want)
			}
		}
	}
}
