package override

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/source/display"
	"dlock/internal/source/duration"
)

// Check finds overrides that a script has no place for, and values that a hole of the named blocks does not have; without
// names it looks at all blocks.
func Check(s *dsl.Script, source []byte, over []compile.Override, blocks []string) error {
	if err := CheckNames(s, over); err != nil {
		return err
	}
	if text, hint := Misfit(s, source, over, blocks); text != "" {
		return fmt.Errorf("%s; %s", text, hint)
	}
	return nil
}

// CheckNames finds overrides that the script has no place for.
func CheckNames(s *dsl.Script, over []compile.Override) error {
	lets := LetNames(s)
	known := append(slices.Clone(lets), dsl.SettingNames()...)
	for _, o := range over {
		if slices.Contains(known, o.Name) {
			continue
		}
		hint := "the file has no lets"
		if line, n := written(s, o.Name); line > 0 {
			hint = fmt.Sprintf("line %d has the number %s after `%s`: write `let %s = %s` and `%s %s`", line, n, o.Name, o.Name, n, o.Name, o.Name)
		} else if n := dsl.Nearest(o.Name, known); n != "" {
			hint = fmt.Sprintf("did you mean %q?", n)
		} else if len(lets) > 0 {
			hint = "the lets of the file are " + strings.Join(lets, ", ")
		}
		return fmt.Errorf("%s has no let or setting %q; %s", display.Path(s.File), o.Name, hint)
	}
	return nil
}

// LetNames lists what --set can name besides the settings: lets, and lines that may be there.
func LetNames(s *dsl.Script) []string {
	var names []string
	for _, b := range s.Bodies() {
		for _, l := range b.Lets {
			names = append(names, l.Name)
		}
		for _, st := range b.Steps {
			if st.Maybe != nil && st.Maybe.Name != "" {
				names = append(names, st.Maybe.Name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// written finds the first step that has a plain number after a word, such as ttl, that no let has for its name.
func written(s *dsl.Script, word string) (line int, n string) {
	for st := range s.AllSteps() {
		if word != "ttl" || st.TTL == nil {
			continue
		}
		if num, ok := st.TTL.N.(*dsl.Num); ok {
			return st.Span.Start.Line, duration.Format(num.Value, s.Millis)
		}
	}
	return 0, ""
}

// Misfit names the first value that a hole does not have, and what to do; "" if there is none.
func Misfit(s *dsl.Script, source []byte, over []compile.Override, blocks []string) (text, hint string) {
	m := compile.FindMisfit(s, over, blocks)
	switch {
	case m == nil:
		return "", ""
	case m.Hole.Kind == dsl.MaybeHole:
		return fmt.Sprintf("%s: %s is a `maybe` line and cannot be %q", display.Block(s.File, m.Block), m.Name, m.Value), "1 means that the line is there, 0 that it is not"
	}
	return fmt.Sprintf("%s: %s is `%s`, and %s is not one of its values", display.Block(s.File, m.Block), m.Name, holeText(s, source, m.Hole), m.Value), "set one of them, or change the file"
}

// maxHoleText is how much of a hole is quoted, in bytes; a list can have any length.
const maxHoleText = 60

// holeText quotes a hole as the file writes it, which is plain ASCII.
func holeText(s *dsl.Script, source []byte, h *dsl.Hole) string {
	text := cmp.Or(s.Written, string(source))
	text = strings.Join(strings.Fields(text[h.Span.Start.Offset:h.Span.End.Offset]), " ")
	if len(text) > maxHoleText {
		return text[:maxHoleText] + "…"
	}
	return text
}
