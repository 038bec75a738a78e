package scripttest

import (
	"bytes"
	"errors"
	"io/fs"
	"path/filepath"

	"dlock/internal/scripttest/golden"
	"dlock/internal/scripttest/golden/legacy"
	"dlock/internal/study"
	"dlock/internal/trace"
)

// Wording is the version of the transcript's text. Raise it when the same script with the same trace prints other text: goldens with
// a lower version are then compared by their traces alone. TestWordingVersion enforces this.
const Wording = 1

// The kinds of difference in the text alone. The values appear in JSON and must not change.
const (
	wordingDiffers trace.Kind = "only the wording differs"
	coloursDiffer  trace.Kind = "only the colours differ"
	goldenEdited   trace.Kind = "the text differs"
)

// rendering is the current result of a script.
type rendering struct {
	file  *study.File
	text  []byte
	trace *trace.Trace
}

// compare checks the rendering against the golden and its trace. When recording, differences are not failures.
func (r *Result) compare(now rendering, recording bool) {
	path := filepath.FromSlash(r.Golden.File)
	text, err := golden.Load(path)
	if err != nil {
		if r.Golden.State = "missing"; !errors.Is(err, fs.ErrNotExist) {
			r.fail(Unreadable, "%v\n", err)
		} else if !recording {
			r.fail(Fails, "%s\n", r.noGolden())
		}
		return
	}
	encoded, err := golden.Load(golden.TracePath(path))
	r.Golden.State = "same"
	if r.UpToDate = bytes.Equal(text, r.Transcript) && bytes.Equal(encoded, r.Trace); r.UpToDate {
		return
	}
	var recorded *trace.Trace
	if err == nil {
		recorded, err = trace.Decode(encoded)
	}
	var m mismatch
	switch {
	case err == nil:
		m = r.compareTrace(golden.LF(text), recorded, now)
	case errors.Is(err, fs.ErrNotExist):
		m = r.compareLegacy(golden.LF(text), now)
	default:
		r.unreadableTrace(err, recording)
		return
	}
	if len(m.differences) == 0 {
		r.LineEnds = !recording && bytes.Contains(text, []byte("\r\n"))
		return
	}
	if r.Golden.State, r.Golden.Outdated = "differs", false; !recording {
		r.explain(m, now)
	}
}

func (r *Result) unreadableTrace(err error, recording bool) {
	r.Golden.State = "" // nothing was compared
	problem := golden.Visible(golden.TracePath(r.Golden.File) + ": " + err.Error())
	if errors.Is(err, trace.ErrNewer) {
		r.Refuse(Unreadable, problem+"; upgrade dlock")
	} else if !recording {
		r.Refuse(Unreadable, problem+"; restore the file, or record it again with `dlock test --update`")
	}
}

func (r *Result) compareTrace(text []byte, recorded *trace.Trace, now rendering) mismatch {
	m := mismatch{differences: trace.Diff(recorded, now.trace)}
	r.Flips = trace.Flips(recorded, now.trace)
	// A trace speaks only for the text that it was recorded with.
	paired := recorded.Transcript == trace.Digest(text)
	if paired && recorded.Wording < Wording {
		r.Golden.Outdated = !bytes.Equal(text, now.text)
		return m
	}
	const unpaired = "the golden and its trace were not recorded together (an edit, a merge or an interrupted --update)"
	if !paired && len(m.differences) > 0 {
		m.note = unpaired
	}
	t := golden.CompareText(text, now.text)
	if t == nil {
		r.Golden.Outdated = !paired
		return m
	}
	if m.diff = t.Diff; len(m.differences) > 0 {
		return m
	}
	d := trace.Difference{Kind: wordingDiffers, What: "the trace is unchanged", Want: t.Want, Got: t.Got}
	switch {
	case t.ColourOnly:
		d.Kind = coloursDiffer
	case !paired:
		d.Kind, m.note = goldenEdited, unpaired
	case recorded.Wording > Wording:
		m.note = "a newer dlock recorded the golden; upgrade dlock"
	}
	m.differences = append(m.differences, d)
	return m
}

func (r *Result) compareLegacy(text []byte, now rendering) (m mismatch) {
	if r.Golden.Outdated = true; bytes.Equal(text, now.text) {
		return m
	}
	if now.trace.Millis { // units are newer than traces, so this trace was lost, and only the text can be compared
		if t := golden.CompareText(text, now.text); t != nil {
			m.differences = []trace.Difference{{Kind: goldenEdited, What: "the golden has no trace; restore it to compare results", Want: t.Want, Got: t.Got}}
			m.diff = t.Diff
		}
		return m
	}
	var d *trace.Difference
	if d, r.Flips = legacy.Compare(string(text), now.file, now.trace); d != nil {
		m.differences, m.note = []trace.Difference{*d}, "the golden has no trace, so its results were read from its text"
	}
	return m
}

// OutdatedNote says what it means that a golden passed with Outdated set.
const OutdatedNote = "older wording or no matching trace, so only the recorded results had to agree; `dlock test --update` renews the record"
