package cli

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"

	"dlock/dsl/compile"
	"dlock/internal/disk"
	"dlock/internal/scripttest"
	"dlock/internal/scripttest/golden"
	"dlock/internal/source/display"
)

// recordable finds before anything runs a golden that --update could not write. Scripts that the filter leaves out do not
// count.
func (a *app) recordable(found []input, layout golden.Layout, filter *regexp.Regexp) error {
	for _, in := range found {
		if filter != nil {
			text, err := a.read(in.name)
			if err != nil {
				continue // told when it is its turn
			}
			name := filepath.ToSlash(in.name)
			if script, _ := compile.Parse(name, text); !chosen(filter, name, script) {
				continue
			}
		}
		g := layout.Path(in.name, in.root)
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
func (a *app) update(tested []*verdict, orphans []string, f testFlags) error {
	var recorded []disk.File
	var blocking []string
	written := 0
	for _, v := range tested {
		switch {
		case v.Transcript == nil || v.Outcome != scripttest.Holds && !f.force:
			blocking = append(blocking, v.in.name) // a script with errors has nothing to record, whatever is forced
		case f.update:
			// The trace goes first. After a kill in between, its checksum exposes the old golden, whereas a new golden
			// without a trace would pass for one of an older release.
			recorded = append(recorded, disk.File{Path: golden.TracePath(v.golden), Text: v.Trace}, disk.File{Path: v.golden, Text: v.Transcript})
		}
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
	for _, v := range tested {
		switch {
		case !f.update || v.Transcript == nil || v.UpToDate:
			continue
		case v.Golden.State == "missing":
			written++
			v.Golden.State = "new"
			a.printf("new      %s\n", display.Path(v.golden))
		default:
			written++
			v.Golden.State, v.Golden.Outdated = "updated", false
			a.printf("updated  %s\n", display.Path(v.golden))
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
