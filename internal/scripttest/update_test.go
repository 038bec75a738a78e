package scripttest

import (
	"fmt"
	"testing"
)

func TestRecordings(t *testing.T) {
	good, failing, invalid := Start("a.dlk", "a.txt"), Start("b.dlk", "b.txt"), Start("c.dlk", "c.txt")
	good.Transcript, failing.Transcript = []byte("a"), []byte("b")
	failing.Outcome, invalid.Outcome = Fails, Unreadable
	for force, want := range map[bool]string{false: "[a.trace a.txt] [b.dlk c.dlk]", true: "[a.trace a.txt b.trace b.txt] [c.dlk]"} {
		files, blocking := Recordings([]*Result{good, failing, invalid}, force)
		var paths []string
		for _, f := range files {
			paths = append(paths, f.Path)
		}
		if got := fmt.Sprint(paths, blocking); got != want {
			t.Errorf("force %t: %s, want %s", force, got, want)
		}
	}
}

func TestMarkRecorded(t *testing.T) {
	for before, after := range map[string]string{"missing": "new", "differs": "updated", "same": "same"} {
		r := &Result{UpToDate: before == "same"}
		r.Golden.State = before
		if changed := r.MarkRecorded(); changed != (before != after) || r.Golden.State != after {
			t.Errorf("%s became %s, changed %t", before, r.Golden.State, changed)
		}
	}
}
