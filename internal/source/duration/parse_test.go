package duration

import (
	"errors"
	"testing"
	"time"
)

func TestParse(t *testing.T) {
	for _, tt := range []struct {
		text        string
		value, unit int64
		err         error
	}{
		{"30_000", 30000, 0, nil}, {"010s", 10000, 1000, nil}, {"1.5s", 1500, 1000, nil}, {".5h", 1800000, 3600000, nil},
		{"1m30s", 90000, 1000, nil}, {"2_000µs", 2, 1, nil}, {"1.0000000001s", 0, 1000, ErrPrecision},
		{"9999999999999999h", 0, 3600000, ErrRange}, {"1m30", 0, 0, ErrSyntax}, {"1_s", 0, 0, ErrSyntax}, {"1.5", 0, 0, ErrSyntax},
		{"s", 0, 0, ErrSyntax}, {"1e3s", 0, 0, ErrSyntax},
	} {
		if value, unit, err := Parse(tt.text); value != tt.value || unit != tt.unit || !errors.Is(err, tt.err) {
			t.Errorf("%s: %d, %d, %v", tt.text, value, unit, err)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, seed := range []string{"1h2m3.004s", "30_000", "1000us", ".5s", "5sec"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		value, unit, err := Parse(text)
		want, goErr := time.ParseDuration(text)
		if err != nil {
			return
		}
		if goErr == nil && want < time.Hour<<20 && want.Round(time.Millisecond).Milliseconds() != value {
			t.Errorf("%q is %d, and %v in Go", text, value, want)
		}
		if again, _, err := Parse(Format(value, unit > 0)); again != value || err != nil {
			t.Errorf("%q is %d, and %d after printing: %v", text, value, again, err)
		}
	})
}
