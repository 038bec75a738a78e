package matrix

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/source/duration"
	"dlock/internal/source/thousands"
	"dlock/internal/study"
	"dlock/internal/study/override"
)

// Columns returns the configurations of a table: every combination of the axes, and then each single one.
func Columns(axes, single []string) ([][]compile.Override, error) {
	var all [][]compile.Override
	if len(axes) > 0 {
		var err error
		if all, err = configurations(axes); err != nil {
			return nil, err
		}
	}
	for _, text := range single {
		var column []compile.Override
		if found := thousands.Find(text); len(found) > 0 {
			return nil, fmt.Errorf("--with %s: the number %s has a comma, which separates settings; write %s", text, found[0].Text, found[0].Plain())
		}
		if text != override.AsIs {
			for part := range strings.SplitSeq(text, ",") {
				o, err := override.Parse(part)
				if err != nil {
					return nil, fmt.Errorf("--with %w", err)
				}
				bare := slices.DeleteFunc(dsl.GuardWords(), func(w string) bool { return w == "before" })
				if o.Name == guardName && !slices.Contains(bare, o.Value) {
					return nil, fmt.Errorf("--with guard must be %s, not %q", strings.Join(bare, " or "), o.Value)
				}
				column = append(column, o)
			}
		}
		if err := override.Unique(column); err != nil {
			return nil, fmt.Errorf("--with %s: %w", text, err)
		}
		all = append(all, column)
	}
	if len(all) > override.MaxConfigurations {
		return nil, fmt.Errorf("a table has at most %d configurations", override.MaxConfigurations)
	}
	return all, nil
}

// guardName is what --with calls a guard on every write. It is no setting: a guard stands on a line.
const guardName = "guard"

// guarded takes the guards out of a configuration and puts them on the script.
func guarded(s *dsl.Script, over []compile.Override) (*dsl.Script, []compile.Override) {
	var rest []compile.Override
	var guards []string
	for _, o := range over {
		if o.Name == guardName {
			guards = append(guards, o.Value)
		} else {
			rest = append(rest, o)
		}
	}
	if len(guards) > 0 {
		s = study.Guarded(s, guards...)
	}
	return s, rest
}

// configurations makes every combination of the axes; the first one varies slowest.
func configurations(axes []string) ([][]compile.Override, error) {
	all := [][]compile.Override{nil}
	for _, text := range axes {
		axis, err := study.ParseAxis(text)
		if err != nil {
			return nil, fmt.Errorf("--over %w", err)
		}
		if err := override.Unique(append(slices.Clone(all[0]), compile.Override{Name: axis.Name})); err != nil {
			return nil, fmt.Errorf("--over %s: %w", text, err)
		}
		var values []string
		for _, it := range axis.Items {
			if it.Word != "" {
				values = append(values, it.Word)
				continue
			}
			if it.Lo > it.Hi {
				return nil, fmt.Errorf("--over the range %s..%s is empty", duration.Format(it.Lo, axis.Millis), duration.Format(it.Hi, axis.Millis))
			}
			step := uint64(cmp.Or(it.Step, axis.Step))
			// An unsigned distance cannot overflow, however far apart the bounds lie.
			for n, last := uint64(0), (uint64(it.Hi)-uint64(it.Lo))/step; n <= last && len(values) <= override.MaxConfigurations; n++ {
				values = append(values, duration.Format(it.Lo+int64(n*step), axis.Millis))
			}
		}
		var more [][]compile.Override
		for _, before := range all {
			for _, v := range values {
				more = append(more, append(slices.Clone(before), compile.Override{Name: axis.Name, Value: v}))
			}
		}
		if all = more; len(all) > override.MaxConfigurations {
			return nil, fmt.Errorf("a table has at most %d configurations; `dlock sweep` takes more", override.MaxConfigurations)
		}
	}
	return all, nil
}
