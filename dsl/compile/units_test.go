package compile_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/source/duration"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
	"dlock/internal/testutil/randtext"
)

func compileText(text string) (*compile.Unit, dsl.Diagnostics) {
	s, ds := dsl.Parse("t.dlk", []byte(text))
	if ds.HasErrors() {
		return nil, ds
	}
	return compile.Compile(s, nil)
}

func TestSecondsEqualPlainMilliseconds(t *testing.T) {
	times := regexp.MustCompile(`\b\d[\d.hms]*[hms]\b`)
	enough, ran := 100+effort.Of(300), 0
	for seed := uint64(0); ran < enough && seed < uint64(5*enough); seed++ { // many random programs are not valid files
		p := randprog.New(seed, randprog.Mixed(seed))
		p.Millis = true
		var results [2]string
		for i, millis := range []bool{true, false} {
			text := times.ReplaceAllStringFunc(randtext.Write(p, seed%2 == 0), func(s string) string {
				n, _, _ := duration.Parse(s)
				return duration.Format(1000*n, millis)
			})
			u, ds := compileText(text)
			for _, d := range ds {
				results[i] += d.Code
			}
			if u == nil {
				continue
			}
			ran++
			prog, _ := u.Plans[0].Binder().Bind(nil)
			rec := engine.Run(prog)
			results[i] += fmt.Sprint(prog.Millis == millis, rec.Events, rec.FinalText(), audit.Judge(rec).Counts)
		}
		if results[0] != results[1] {
			t.Fatalf("seed %d:\n%s\n%s\n%s", seed, results[0], results[1], randtext.Write(p, false))
		}
	}
	if ran < enough {
		t.Errorf("only %d of %d schedules ran", ran, enough)
	}
}

func TestUnitDiagnostics(t *testing.T) {
	for text, want := range map[string]string{
		"at 2 * lease + lease / 3 - lease % 1s A read":    "",
		"servers lease / 2s\nat 1s A clock rate 3/2":      "",
		"let n = 0\nat n * lease A read\nexpect writes n": "",
		"at 1s s read\nat .5s A read":                     "",
		"at 5 A read":                                     "Line 1 has `10s`",
		"at lease + 1 A read":                             "`1s` or `1ms`",
		"at max(lease, 3) A read":                         "`3s` or `3ms`",
		"let n = 3\nat n A read":                          "add the unit on line 3",
		"run \"r\" {\nlet lease = 4\n}":                   "`4s` or `4ms`",
		"sweep \"s\" over lease in 1s..5s step 2 {\n}":    "`2s` or `2ms`",
		"explore \"e\" {\nwhere lease > 6\n}":             "`6s` or `6ms`",
		"steps w(d) {\n+d read\n}\nat 1s A use w(7)":      "`7s` or `7ms`",
		"lock-delay 5":                                    "`5s` or `5ms`",
		"expect A blocked 5":                              "`5s` or `5ms`",
		"servers 3s":                                      "a count belongs here",
		"expect grants lease":                             "a count belongs here",
		"at lease * 2s A read":                            "do not fit",
		"at 500us A read":                                 "whole number of milliseconds",
		"at 10 s A read":                                  "did you mean `10s`",
		"at 1s A pause for 1.5 min":                       "did you mean `1.5m`",
		"at 1s m reed":                                    "did you mean `read`",
		"at 5sec A read":                                  "did you mean `5s`",
		"at 1d A read":                                    "did you mean `24h`",
		"at 1s B acquire ttl 1s retry":                    "`retry every 1s`",
		"at 1s A pause for 1m\nat 2s A read":              "move the step to 1m1s",
		"at 300h A read":                                  "at most 277h46m40s",
		"let k = any 0..2s\nevery k from 0 to 5s A read\nexplore \"e\" {\n}": "`where k >= 1ms`",
	} {
		u, ds := compileText("let lease = 10s\nat 0 A acquire ttl lease\n" + text + "\n")
		var got strings.Builder
		for _, d := range ds {
			fmt.Fprintln(&got, d.Summary, d.Detail, d.Hint)
		}
		if (u != nil) != (want == "") || !strings.Contains(got.String(), want) {
			t.Errorf("%s: got %q, want %q", text, got.String(), want)
		}
	}
}

func TestRangesCountInTheirSmallestUnit(t *testing.T) {
	for values, want := range map[string]int{
		"1s..1m": 60, "0..2m": 3, "500ms..2s": 1501, "1.5s..3s": 2, "0..lease": 11, "1ms..3ms, 1h..2h": 5, "0..1s step 250ms": 5,
	} {
		u, ds := compileText(fmt.Sprintf("let lease = 10s\nlet x = 0\nat x A read\nsweep \"s\" over x in %s {\n}\nexplore \"e\" {\nlet x = any %[1]s\n}\n", values))
		if u == nil {
			t.Fatal(ds)
		}
		if cells, members := u.Plans[0].Axes[0].Len(), len(u.Plans[1].Family().Holes()[0].Values); cells != want || members != want {
			t.Errorf("%s: %d cells and %d members, want %d", values, cells, members, want)
		}
	}
}
