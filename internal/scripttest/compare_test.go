package scripttest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dlock/dsl/compile"
	"dlock/internal/scripttest/golden"
	"dlock/internal/trace"
)

// files is a script with its golden and its trace. An empty text stands for a missing file.
type files struct{ script, golden, trace string }

func (f files) test(t *testing.T, mode Mode) *Result {
	t.Helper()
	path := filepath.Join(t.TempDir(), "a.txt")
	for name, text := range map[string]string{path: f.golden, golden.TracePath(path): f.trace} {
		if text == "" {
			continue
		}
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	r := Start("a.dlk", path)
	script, ds := compile.Parse(r.File, []byte(f.script))
	r.Test(t.Context(), script, ds, []byte(f.script), mode)
	return r
}

func record(t *testing.T, script string) files {
	t.Helper()
	r := files{script: script}.test(t, Record)
	if r.Outcome != Holds {
		t.Fatal(r.Says)
	}
	return files{script, string(r.Transcript), string(r.Trace)}
}

func replace(t *testing.T, text, old, now string) string {
	t.Helper()
	if !strings.Contains(text, old) {
		t.Fatalf("no %q in\n%s", old, text)
	}
	return strings.Replace(text, old, now, 1)
}

func TestStatesOfGoldenAndTrace(t *testing.T) {
	a, b := record(t, "at 0 A acquire ttl 10\n"), record(t, "at 0 A acquire ttl 11\n")
	reworded := replace(t, a.golden, "token 1, 5 of 5 votes", "5 of 5 votes, token 1")
	withWording := func(version int) string {
		_, body, _ := strings.Cut(a.trace, "\n")
		return fmt.Sprintf("dlock-trace 1 wording=%d transcript=%s\n%s", version, trace.Digest([]byte(reworded)), body)
	}
	crlf := strings.NewReplacer("\n", "\r\n").Replace
	older := withWording(Wording - 1)
	for name, c := range map[string]struct {
		files    files
		outcome  Outcome
		outdated bool
		says     string
	}{
		"unchanged":               {a, Holds, false, ""},
		"CRLF":                    {files{a.script, crlf(a.golden), crlf(a.trace)}, Holds, false, ""},
		"other text":              {files{a.script, reworded, withWording(Wording)}, Fails, false, "only the wording differs"},
		"edited golden":           {files{a.script, reworded, a.trace}, Fails, false, "-golden +now"},
		"older wording":           {files{a.script, reworded, older}, Holds, true, ""},
		"older wording, CRLF":     {files{a.script, crlf(reworded), crlf(older)}, Holds, true, ""},
		"older wording, edited":   {files{a.script, reworded + "x", older}, Fails, false, "not recorded together"},
		"older wording, changed":  {files{b.script, reworded, older}, Fails, false, "ttl=10 in the golden, ttl=11 now"},
		"newer wording":           {files{a.script, reworded, withWording(Wording + 1)}, Fails, false, "upgrade dlock"},
		"only the trace written":  {files{b.script, a.golden, b.trace}, Fails, false, "not recorded together"},
		"only the golden written": {files{b.script, b.golden, a.trace}, Fails, false, "not recorded together"},
		"no golden":               {files{a.script, "", a.trace}, Fails, false, "no golden"},
		"no trace":                {files{a.script, a.golden, ""}, Holds, true, ""},
		"no trace, changed":       {files{b.script, a.golden, ""}, Fails, false, "has no trace"},
		"no trace, no transcript": {files{a.script, "hello\n", ""}, Fails, false, "not found in the golden"},
		"truncated trace":         {files{a.script, a.golden, strings.TrimSuffix(a.trace, "end\n")}, Unreadable, false, "incomplete"},
		"newer format":            {files{a.script, a.golden, "dlock-trace 2\n"}, Unreadable, false, "upgrade dlock"},
	} {
		if r := c.files.test(t, Compare); r.Outcome != c.outcome || r.Golden.Outdated != c.outdated || !strings.Contains(r.Says, c.says) {
			t.Errorf("%s: outcome %d, %+v\n%s", name, r.Outcome, r.Golden, r.Says)
		}
	}
}

func TestExplanations(t *testing.T) {
	const late = "fencing on\nlet n = 1\nat 0 A acquire ttl 5\nat 5 B acquire ttl 5\nat 6 B write \"b\"\nat 6 + n A write \"a\"\n"
	for _, c := range [][4]string{
		{late + "sweep \"s\" over n in 1..8 {\n}\n", "fencing on", "fencing off", `sweep "s": stale-write 0 -> 8 cells`},
		{replace(t, late, "n = 1", "n = any 1..8"), "fencing on", "fencing off", "stale-write 0 -> 8 members"},
		{late, "fencing on", "fencing off", "setting fencing value=on was removed"},
		{"lock x\nlock y\nat 0 A acquire x y ttl 9\nat 1 A write \"a\" to y\nat 2 A release x\n", "at 2", "at 3",
			`A has leases of x on 5 of 5 servers; A believes that it holds x; A has leases of y on 5 of 5 servers; A believes that it holds y; ` +
				`the resource x holds "", version 0; the resource y holds "a", version 1`},
		{"permits 2\nat 0 A acquire ttl 9\nat 1 A acquire ttl 9 as \"o\"\nat 2 A read\n", "at 2", "at 3", "A has leases on 5 of 5 servers"},
		{"at 0 A acquire ttl 5\nat 1 A append \"x\"\nat 1 A release\nat 2 B read\n", "at 2", "at 3", `nobody has a lease; the resource holds "x", version 1`},
	} {
		f := record(t, c[0])
		f.script = replace(t, f.script, c[1], c[2])
		if r := f.test(t, Compare); r.Outcome != Fails || !strings.Contains(r.Says, c[3]) {
			t.Errorf("want %s in\n%s", c[3], r.Says)
		}
	}
}
