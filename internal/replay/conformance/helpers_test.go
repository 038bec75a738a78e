package conformance

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dlock/internal/cli"
	"dlock/internal/replay/adapter"
	"dlock/internal/testutil/effort"
)

const (
	root     = "../../../"
	adapters = root + "adapters/"
	suite    = root + "scenarios/conformance/"
)

// The results of a schedule, as the manual's table spells them.
const (
	passed       = "ok"
	failed       = "FAIL"
	skipped      = "skip"
	inconclusive = "?"
)

type result struct {
	status, library string
	detail          string // the failed claims, or why there is no verdict
	tickMillis      int
}

func realTime(t *testing.T) {
	t.Helper()
	effort.Unix(t, "signals")
	effort.Slow(t, "it replays schedules on real servers")
}

// build builds an adapter, or skips the test if it lacks a program.
func build(tb testing.TB, dir string) {
	tb.Helper()
	a, err := adapter.Load(dir)
	must(tb, err)
	err = a.Build(tb.Context())
	if errors.As(err, new(*adapter.MissingError)) {
		effort.Missing(tb, err.Error())
	}
	must(tb, err)
}

func dlock(args ...string) (stdout, stderr string, code int) {
	var out, errs strings.Builder
	code = cli.Main(args, cli.Streams{In: strings.NewReader(""), Out: &out, Err: &errs, Env: func(string) (string, bool) { return "", false }})
	return out.String(), errs.String(), code
}

// replay runs `dlock test --on` and returns the results by schedule name.
func replay(t *testing.T, dir string, args ...string) map[string]result {
	t.Helper()
	stdout, stderr, code := dlock(append([]string{"test", "--on", dir, "--format", "json"}, args...)...)
	var report struct{ Files []testedFile }
	if err := json.Unmarshal([]byte(stdout), &report); err != nil || code == 2 {
		t.Fatalf("exit code %d, %v\n%s%s", code, err, stderr, stdout)
	}
	results := map[string]result{}
	for _, f := range report.Files {
		results[nameOf(f.File)] = f.result()
	}
	return results
}

type testedFile struct {
	File, Error string
	OK, Skipped bool
	Runs        []struct {
		Skipped string
		Real    struct {
			Library    string
			Confirmed  bool
			TickMillis int `json:"tick-ms"`
		}
		Claims []struct {
			Text, Why string
			OK        bool
		}
	}
}

func (f *testedFile) result() result {
	r := result{status: inconclusive, detail: f.Error}
	for _, run := range f.Runs {
		r.library, r.tickMillis = run.Real.Library, run.Real.TickMillis
		r.detail += run.Skipped
		if run.Real.Confirmed {
			r.status = failed
		}
		for _, c := range run.Claims {
			if !c.OK {
				r.detail += "\n" + c.Text + ": " + c.Why
			}
		}
	}
	switch {
	case f.OK:
		r.status = passed
	case f.Skipped:
		r.status = skipped
	}
	return r
}

// settle repeats an inconclusive schedule alone, since that result describes the machine. A pass or a failure is final.
func settle(t *testing.T, dir, name string, r result) result {
	t.Helper()
	for try := 0; try < 2 && r.status == inconclusive; try++ {
		t.Logf("repeating %s, which was inconclusive: %s", name, r.detail)
		r = replay(t, dir, suite+name+".dlk")[name]
	}
	return r
}

func schedules(tb testing.TB) []string {
	tb.Helper()
	files, err := filepath.Glob(suite + "*.dlk")
	must(tb, err)
	return files
}

func nameOf(file string) string { return strings.TrimSuffix(filepath.Base(file), ".dlk") }

func read(tb testing.TB, file string) string {
	tb.Helper()
	text, err := os.ReadFile(file)
	must(tb, err)
	return string(text)
}

func write(tb testing.TB, file, text string) {
	tb.Helper()
	must(tb, os.WriteFile(file, []byte(text), 0o600))
}

func must(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}
