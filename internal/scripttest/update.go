package scripttest

import (
	"path/filepath"

	"dlock/internal/disk"
	"dlock/internal/scripttest/golden"
)

// Recordings returns the files that make the results the new goldens, in the order to write them, and the scripts that block
// an update. With force, only scripts without a transcript do.
func Recordings(results []*Result, force bool) (files []disk.File, blocking []string) {
	for _, r := range results {
		if r.Transcript == nil || r.Outcome != Holds && !force {
			blocking = append(blocking, r.File)
			continue
		}
		// The trace goes first. After a kill in between, its checksum exposes the old golden, whereas a new golden
		// without a trace would pass for one of an older release.
		path := filepath.FromSlash(r.Golden.File)
		files = append(files, disk.File{Path: golden.TracePath(path), Text: r.Trace}, disk.File{Path: path, Text: r.Transcript})
	}
	return files, blocking
}

// MarkRecorded updates the golden's state after the Recordings were written, and reports whether they changed it.
func (r *Result) MarkRecorded() bool {
	switch {
	case r.UpToDate:
		return false
	case r.Golden.State == "missing":
		r.Golden.State = "new"
	default:
		r.Golden.State, r.Golden.Outdated = "updated", false
	}
	return true
}
