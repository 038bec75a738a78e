package engine

import "strings"

// ValueTest is a condition on the client's copy: `if value "x"` or `unless value "x"`.
type ValueTest struct {
	Set, Unless bool
	Text        int32 // into Program.Texts
}

// ReasonValue marks a step that its ValueTest skipped. The values after ReasonOnce are reserved for guards.
const ReasonValue Reason = 255

// Keyword returns "if" or "unless".
func (v ValueTest) Keyword() string {
	if v.Unless {
		return "unless"
	}
	return "if"
}

// Conditional reports whether the client may skip the step.
func (s *Step) Conditional() bool { return s.If != CondNone || s.IfValue.Set }

// copyMatches compares the client's copy with the text of a step's ValueTest, without building the value.
func (w *World) copyMatches(s *Step) bool {
	rest, ok := w.p.Texts[s.IfValue.Text], true
	for v := w.CopyOf(s.Client, s.Of).Value; ok && v != None; v = w.rec.Values[v].Prev {
		rest, ok = strings.CutSuffix(rest, w.rec.Values[v].Text)
	}
	return ok && rest == ""
}
