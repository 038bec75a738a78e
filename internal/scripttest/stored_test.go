package scripttest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dlock/dsl/compile"
	"dlock/internal/scripttest/golden/legacy"
	"dlock/internal/study"
	"dlock/internal/trace"
)

// The folders of testdata hold what earlier versions recorded for the scripts there. Never record them again.
var releases = []string{"cff75b5", "7c90bd4"}

func stored(t *testing.T, release, name string) files {
	t.Helper()
	// The blank keeps a golden from passing just because the text is still the same.
	return files{script: read(t, "testdata", name+".dlk"), golden: " " + read(t, "testdata", release, name+".txt")}
}

func results(tb testing.TB, name string) *study.File {
	tb.Helper()
	st, ds := study.Prepare(compile.Parse(name, []byte(read(tb, "testdata", name+".dlk"))))
	if st == nil {
		tb.Fatal(ds)
	}
	file, err := st.Do(tb.Context(), study.Options{})
	if err != nil {
		tb.Fatal(err)
	}
	return file
}

func storedNames(t *testing.T, folder string) (names []string) {
	t.Helper()
	entries, err := os.ReadDir(filepath.Join("testdata", folder))
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		names = append(names, strings.TrimSuffix(e.Name(), filepath.Ext(e.Name())))
	}
	return names
}

func TestStoredTracesStillMatch(t *testing.T) {
	for _, name := range storedNames(t, "format1") {
		want, err := trace.Decode([]byte(read(t, "testdata", "format1", name+".trace")))
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range trace.Diff(want, trace.Of(results(t, name))) {
			t.Errorf("%s: %s", name, d.What)
		}
	}
}

func TestGoldensOfReleasesPass(t *testing.T) {
	for _, release := range releases {
		for _, name := range storedNames(t, release) {
			if r := stored(t, release, name).test(t, Compare); r.Outcome != Holds || !r.Golden.Outdated {
				t.Errorf("%s of %s:\n%s", name, release, r.Says)
			}
		}
	}
}

func TestChangedScriptsFailGoldensOfReleases(t *testing.T) {
	for _, release := range releases {
		for _, c := range [][4]string{
			{"events", "on s1..s3", "on s3..s5", "on s1..s3 in the golden, A acquire ttl 10 on s3..s5 now"},
			{"events", "at 1 A read\n", "", `A read ("") at tick 1 is only in the golden`},
			{"events", "at 1 A read\n", "at 1 A read\nat 1 A read\n", "A read (heard) at tick 1 was added"},
			{"events", "at 16 A release", "at 16 A check\nat 16 A release", "A check (no) at tick 16 was added"},
			{"locks", "at 0 A connect as \"s\" ttl 6 keepalive every 1\n  at 0 B connect ttl 4", "at 0 B connect ttl 4\n  at 0 A connect as \"s\" ttl 6 keepalive every 1", "changed places"},
			{"events", "retry every 1", "retry every 2", "the retry period: 1 in the golden, 2 now"},
			{"events", "fencing on", "fencing off", "rejected in the golden, accepted now"},
			{"events", "fencing on", "fencing on\nreentrant on", "setting reentrant: the default in the golden, on now"},
			{"families", "# table", "fencing on", "cell stall 13, stale-write: 1 in the golden, 0 now"},
			{"families", "# map", "fencing on", "gravest broken law: stale-write in the golden"},
			{"families", "# slices", "fencing on", "cells with lease 9, stale-write"},
			{"families", "any 1..20", "any 2..21", "stale-write 8 -> 9 members"},
		} {
			if c[0] == "locks" && release == "cff75b5" {
				continue // it had no named locks
			}
			f := stored(t, release, c[0])
			f.script = replace(t, f.script, c[1], c[2])
			if r := f.test(t, Compare); r.Outcome != Fails || !strings.Contains(r.Says, c[3]) {
				t.Errorf("%s: want %s in\n%s", release, c[3], r.Says)
			}
		}
	}
}

// An edited golden stands in for an engine that now computes something else.
func TestOtherResultsFailGoldensOfReleases(t *testing.T) {
	for _, c := range [][5]string{
		{"cff75b5", "events", "token 1,", "token 7,", "token: 7 in the golden, 1 now"},
		{"cff75b5", "events", `left is "`, `left is "x`, "the final value"},
		{"7c90bd4", "events", `final value is "`, `final value is "x`, "the final value"},
		{"7c90bd4", "events", "noted 1", "noted 2", "double-belief 2 -> 1"},
		{"7c90bd4", "events", "taken  ", "expired", "expired in the golden, taken now"},
		{"7c90bd4", "events", "10  s1..s3", "11  s1..s3", "A lease (expired) at tick 10"},
		{"7c90bd4", "locks", `final value is "y"`, `final value is "x"`, `"x" in the golden, "y" now`},
	} {
		f := stored(t, c[0], c[1])
		f.golden = replace(t, f.golden, c[2], c[3])
		if r := f.test(t, Compare); r.Outcome != Fails || !strings.Contains(r.Says, c[4]) {
			t.Errorf("%s: want %s in\n%s", c[0], c[4], r.Says)
		}
	}
}

func FuzzLegacyGolden(f *testing.F) {
	var all []*study.File
	var traces []*trace.Trace
	for _, name := range []string{"events", "families", "locks"} {
		file := results(f, name)
		all, traces = append(all, file), append(traces, trace.Of(file))
		f.Add(read(f, "testdata", "7c90bd4", name+".txt"))
	}
	f.Add(read(f, "testdata", "cff75b5", "families.txt"))
	f.Fuzz(func(t *testing.T, text string) {
		passes := 0
		for i, file := range all {
			if d, _ := legacy.Compare(text, file, traces[i]); d == nil {
				passes++
			}
		}
		if passes > 1 {
			t.Errorf("one golden passes for %d different scripts", passes)
		}
	})
}
