package cli

import (
	"errors"
	"fmt"
	"strings"

	"dlock/dsl"
	"dlock/internal/source/display"
	"dlock/internal/study"
	"dlock/internal/study/override"
	"dlock/internal/study/promela"
)

// exportPromela writes the family of one explore block to standard output, as a model for Spin.
func (a *app) exportPromela(found []input, x *exploration) error {
	if len(found) > 1 {
		return errors.New("--export is for one file at a time")
	}
	s := a.script(found[0].name)
	if s == nil {
		return nil
	}
	if err := override.Check(s.script, s.text, x.over.list, familyNames(s.script, x.run)); err != nil {
		return err
	}
	st, ds := study.Open(s.script, x.over.list)
	if !a.diagnose(s, ds) {
		return nil
	}
	name := x.run
	switch names := st.Families(); {
	case name != "" && blockNamed(s.script, name) != nil && blockNamed(s.script, name).Kind != dsl.ExploreBlock:
		return otherKind(s.script, blockNamed(s.script, name))
	case len(names) == 0:
		return fmt.Errorf("%s %w", display.Path(s.name), errNothingOpen)
	case name == "" && len(names) > 1:
		return fmt.Errorf("%s has several explore blocks: name the one that --export writes with --run", display.Path(s.name))
	case name == "":
		name = names[0]
	}
	ps := st.Programs(name)
	if ps == nil {
		return noRun(name, st.Families())
	}
	title := s.name
	if name != "" {
		title += ": " + name
	}
	var b strings.Builder
	err := promela.Write(&b, promela.Family{Title: title, Holes: ps.Late, Slices: ps.N, Slice: ps.At, Label: ps.Label})
	var un *promela.UnsupportedError
	switch {
	case errors.As(err, &un) && un.Line > 0:
		return fmt.Errorf("%s:%d: %s", display.Path(s.name), un.Line, un.Reason())
	case err != nil:
		return fmt.Errorf("%s: %w", display.Path(s.name), err)
	}
	a.printf("%s", b.String())
	return nil
}
