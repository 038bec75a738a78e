package shrink

import (
	"regexp"
	"testing"

	"dlock/audit"
)

func TestMillisecondsShrinkToSingleTicks(t *testing.T) {
	for _, tt := range []struct {
		text string
		law  audit.Law
	}{
		{"at 0 A acquire ttl 30000\nat 45001 A write \"A\"\nat 31007 B acquire ttl 30000 retry every 100 {\n+2500 write \"B\"\n}\n", audit.StaleWrite},
		{"judge caller\nat 0 A clock -29000\nat 7 A acquire ttl 30000\nat 1003 B clock +501\nat 1004 B acquire ttl 30000\n", audit.DoubleHold},
		{"at 0 s1..s5 clock rate 3/2\nat 11 A acquire ttl 30000\nat 20013 B acquire ttl 30000\n", audit.DoubleHold},
	} {
		r, err := Shrink(t.Context(), "t.dlk", []byte(tt.text), Options{Keep: []audit.Law{tt.law}})
		if err != nil {
			t.Fatal(err)
		}
		if r.Short || r.Tried > 400 || regexp.MustCompile(`\d\d`).Match(r.Text) {
			t.Errorf("%d candidates:\n%s", r.Tried, r.Text)
		}
	}
}
