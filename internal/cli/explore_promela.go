package cli

import (
	"errors"
	"fmt"
	"strings"

	"dlock/dsl"
	"dlock/internal/source/display"
	"dlock/internal/study/promela"
	"dlock/internal/study/selection"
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
	name := x.run
	if b := selection.Block(s.script, name); name != "" && b != nil && b.Kind != dsl.ExploreBlock {
		return selection.WrongKind(s.script, b)
	}
	st, err := a.openFamilies(s, x)
	if st == nil {
		return err
	}
	switch names := st.Families(); {
	case name == "" && len(names) > 1:
		return fmt.Errorf("%s has several explore blocks: name the one that --export writes with --run", display.Path(s.name))
	case name == "":
		name = names[0]
	}
	ps := st.Programs(name)
	if ps == nil {
		return selection.Unknown(name, st.Families())
	}
	title := s.name
	if name != "" {
		title += ": " + name
	}
	var b strings.Builder
	err = promela.Write(&b, promela.Family{Title: title, Holes: ps.Late, Slices: ps.N, Slice: ps.At, Label: ps.Label})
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
