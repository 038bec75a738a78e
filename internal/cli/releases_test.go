package cli

import (
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// inRelease changes to a copy of the files that a release's own binary wrote; see testdata/releases/record.
func inRelease(t *testing.T, release string) {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(filepath.Join("testdata", "releases", release))); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
}

func eachRelease(t *testing.T, test func(t *testing.T, release string)) {
	t.Helper()
	for _, release := range []string{"cff75b5", "7c90bd4"} {
		t.Run(release, func(t *testing.T) {
			inRelease(t, release)
			test(t, release)
		})
	}
}

func stored(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestReleasedGoldens(t *testing.T) {
	eachRelease(t, func(t *testing.T, _ string) {
		t.Helper()
		if code, out, errs := invoke(t, "test"); code != 0 {
			t.Errorf("exit code %d\n%s%s", code, out, errs)
		}
		put(t, "scenarios/early.dlk", strings.Replace(stored(t, "scenarios/early.dlk"), "at 6", "at 7", 1))
		if code, out, errs := invoke(t, "test", "scenarios/early.dlk"); code != int(refuted) {
			t.Errorf("a moved step: exit code %d\n%s%s", code, out, errs)
		}
	})
}

// Old parts and checkpoints give the output of a fresh search. Work is repeated only with a notice.
func TestReleasedPartsAndCheckpoints(t *testing.T) {
	eachRelease(t, func(t *testing.T, release string) {
		t.Helper()
		resliced := map[string]string{"cff75b5": "other slices"}[release]
		for _, tt := range []struct{ family, mergeNotice, resumeNotice string }{
			{"split", "", ""},
			{"starves", "", ""},
			{"one-slice", "", "that slice starts again"},
			{"corrected", "late and lost messages", "late and lost messages"},
			{"horizon", "default horizon was 300", "default horizon was 300"},
			{"resliced", resliced, resliced},
		} {
			name := "families/" + tt.family
			args := []string{"explore", name + ".dlk", "--json"}
			if tt.family == "split" {
				args = append(args, strings.TrimSpace(stored(t, name+".flags")))
			}
			_, want, _ := invoke(t, args...)
			check := func(notice string, flags ...string) {
				code, got, errs := invoke(t, slices.Concat(args, flags)...)
				if code != 0 || got != want || !strings.Contains(errs, notice) || notice == "" && errs != "" {
					t.Errorf("%s %v: exit code %d, same output %v, notice %q, want %q", name, flags, code, got == want, errs, notice)
				}
			}
			check(tt.mergeNotice, "--merge", name+".part-1.json", name+".part-2.json")
			check(tt.resumeNotice, "--resume", name+".checkpoint.json", "--checkpoint", name+".checkpoint.json")
			check("", "--resume", name+".checkpoint.json")
			invoke(t, slices.Concat(args, []string{"--shard", "1/2", "--out", "new.json"})...)
			check(tt.mergeNotice, "--merge", "new.json", name+".part-2.json")
		}
	})
}

func TestReleasedPartsAreStillChecked(t *testing.T) {
	inRelease(t, "cff75b5")
	for want, args := range map[status][]string{
		ok:           {"split.dlk", "--split=forgets tick", "--merge", "families/split.part-1.json", "families/split.part-2.json"},
		inconclusive: {"corrected.dlk", "--merge", "families/corrected.part-1.json"},
		unusable:     {"corrected.dlk", "--merge", "families/corrected.part-1.json", "families/corrected.checkpoint.json"},
	} {
		if code, _, errs := invoke(t, append([]string{"explore", "families/" + args[0]}, args[1:]...)...); code != int(want) {
			t.Errorf("%v: exit code %d, want %d\n%s", args, code, want, errs)
		}
	}
}

func TestReleasedLinksAndPages(t *testing.T) {
	inRelease(t, "7c90bd4")
	z, err := gzip.NewReader(bytes.NewBufferString(stored(t, "shared/pause.html.gz")))
	if err != nil {
		t.Fatal(err)
	}
	html, err := io.ReadAll(z)
	if err != nil {
		t.Fatal(err)
	}
	put(t, "shared/pause.html", string(html))
	for ext, command := range map[string]string{"link": "open", "html": "extract", "svg": "extract", "txt": "extract"} {
		if code, out, errs := invoke(t, command, "shared/pause."+ext); code != 0 || out != stored(t, "scenarios/pause.dlk") {
			t.Errorf("%s: exit code %d\n%s%s", ext, code, out, errs)
		}
	}
}

func TestReleasedTranscripts(t *testing.T) {
	inRelease(t, "7c90bd4")
	for _, tt := range []struct {
		file, old, now string
		want           status
		says           string
	}{
		{"pause", "", "", ok, "ok"},
		{"quiet", "", "", ok, "ok"},
		{"full", "", "", ok, "ok"},
		{"early", "", "", ok, "ok"},
		{"pause", "wrote late", "wrote too late", ok, "not checked"},
		{"quiet", "wrote late", "wrote too late", ok, "not checked"},
		{"full", "overwrites", "destroys", ok, "not checked"},
		{"pause", "REJECTED", "ACCEPTED", refuted, "rejected now"},
		{"pause", "BROKEN 1", "BROKEN 2", refuted, "stale-write"},
		{"quiet", `value is "A"`, `value is "B"`, refuted, "final value"},
		{"quiet", "in 120", "in 121", refuted, "stale-write"},
	} {
		put(t, "x.txt", strings.Replace(stored(t, "shared/"+tt.file+".txt"), tt.old, tt.now, 1))
		if code, out, errs := invoke(t, "verify", "x.txt"); code != int(tt.want) || !strings.Contains(out, tt.says) {
			t.Errorf("%+v: exit code %d\n%s%s", tt, code, out, errs)
		}
	}
	if code, out, errs := invoke(t, "verify", "shared/pause.txt", "--limit", "1000"); code != int(inconclusive) || out != "" || !strings.Contains(errs, "--limit") {
		t.Errorf("at the work limit: exit code %d\n%s%s", code, out, errs)
	}
}
