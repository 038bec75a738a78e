package cli

import (
	"fmt"
	"regexp"
	"strings"

	"dlock/internal/disk"
	"dlock/internal/scripttest"
	"dlock/internal/scripttest/golden"
	"dlock/internal/source/display"
)

// recordable finds before anything runs a golden that --update could not write. Scripts that the filter leaves out do not
// count.
func (a *app) recordable(found []input, layout golden.Layout, filter *regexp.Regexp) error {
	for _, in := range found {
		g := layout.Path(in.name, in.root)
		if filter != nil {
			v := scripttest.Start(in.name, g)
			if a.parseTest(v, filter); !v.Pending() {
				continue // an unreadable script is reported in its turn
			}
		}
		for _, path := range []string{g, golden.TracePath(g)} {
			if err := disk.Creatable(path); err != nil {
				return fmt.Errorf("nothing was run: --update cannot write %s: %w", display.Path(path), err)
			}
		}
	}
	return nil
}

// goOn says which scripts keep all goldens from being recorded, and what to do.
func goOn(blocking []string, others int, forced bool) string {
	which := strings.Join(few(blocking), ", ")
	switch {
	case len(blocking) == 0:
		return "not every script could be read: see above"
	case forced:
		advice := "fix it"
		if others > 0 {
			advice += ", or name only the other scripts"
		}
		return fmt.Sprintf("%s cannot run, so there is nothing to record: %s", which, advice)
	}
	advice := "--force records claims that fail too"
	if others > 0 {
		advice += ", and `dlock test --update FILE…` records the files you name"
	}
	return fmt.Sprintf("%s must be fixed first; %s", which, advice)
}

// update records all transcripts, or none if something speaks against one of them.
func (a *app) update(tested []*scripttest.Result, orphans []string, f testFlags) error {
	recorded, blocking := scripttest.Recordings(tested, f.force)
	if !f.update {
		recorded = nil
	}
	if f.update && (len(blocking) > 0 || a.worst != ok && !f.force) {
		return failf(a.worst, "no golden was changed; %s", goOn(blocking, len(tested)-len(blocking), f.force))
	}
	if !f.prune {
		for _, o := range orphans {
			a.end(refuted)
			a.printf("FAIL  %s: its script is gone; --prune removes it\n", display.Path(o))
		}
		orphans = nil
	}
	var removed []string
	for _, o := range orphans {
		removed = append(removed, golden.Files(o)...)
	}
	if err := a.write(recorded, removed); err != nil {
		return fmt.Errorf("no golden was changed: %w", err)
	}
	written := 0
	for _, v := range tested {
		if f.update && v.MarkRecorded() {
			written++
			a.printf("%-8s %s\n", v.Golden.State, display.Path(v.Golden.File))
			for _, flip := range v.Flips {
				a.printf("         flips: %s\n", flip)
			}
		}
	}
	for _, o := range removed {
		a.printf("removed  %s\n", display.Path(o))
	}
	a.printf("%s written, %d removed, %d unchanged\n", count(written, "golden"), len(orphans), len(tested)-written-len(blocking))
	return nil
}
