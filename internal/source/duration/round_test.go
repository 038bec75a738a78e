package duration

import (
	"strings"
	"testing"
)

func TestRoundAbove(t *testing.T) {
	for millis, want := range map[bool]string{
		false: "1 2 5 10 20 50 100 200 500 1000 2000 5000 10000 20000 50000",
		true:  "1ms 2ms 5ms 10ms 20ms 50ms 100ms 200ms 500ms 1s 2s 5s 10s 20s 30s 1m 2m 5m 10m 20m 30m 1h 2h 5h 10h",
	} {
		var step int64
		for next := range strings.FieldsSeq(want) {
			if step = RoundAbove(step, millis); Format(step, millis) != next {
				t.Fatalf("got %s, want %s", Format(step, millis), next)
			}
		}
	}
}
