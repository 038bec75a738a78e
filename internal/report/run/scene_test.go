package run

import (
	"encoding/xml"
	"errors"
	"io"
	"strings"
	"testing"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/report/picture"
	"dlock/internal/study"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

// A picture of any run can be read, ends where its scene says, and has a flag for each broken law.
func TestPicturesOfRandomRuns(t *testing.T) {
	t.Parallel()
	for seed := range uint64(effort.Of(1000)) {
		rec := engine.Run(randprog.New(seed, randprog.Mixed(seed)))
		r := &study.Run{Record: rec, Audit: audit.Judge(rec)}
		scenes := Scenes(r)
		flags := map[string]bool{}
		for _, s := range scenes {
			for _, f := range s.Flags {
				if flags[f.Name] = true; f.Lane < 0 || f.Lane >= len(s.Lanes) {
					t.Fatalf("seed %d: a flag in lane %d of %d", seed, f.Lane, len(s.Lanes))
				}
			}
			if s.Lo >= s.Hi {
				t.Fatalf("seed %d: the picture goes from %d to %d", seed, s.Lo, s.Hi)
			}
		}
		for l := range audit.NumLaws {
			if broken := r.Audit.Counts[l] > 0; broken != flags[l.String()] {
				t.Fatalf("seed %d: %s is broken: %v, and has a flag: %v", seed, l, broken, flags[l.String()])
			}
		}
		var b strings.Builder
		if err := picture.SVG(&b, "", scenes); err != nil {
			t.Fatal(err)
		}
		for d := xml.NewDecoder(strings.NewReader(b.String())); ; {
			if _, err := d.Token(); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				t.Fatalf("seed %d: %v", seed, err)
			}
		}
	}
}
