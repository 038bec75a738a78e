package compile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/internal/source/duration"
	"dlock/internal/source/thousands"
)

// Axis is one dimension of a sweep with all of its values.
type Axis struct {
	Name    string
	Span    dsl.Span // zero when it comes from the command line
	values  []int64
	setting bool // false for a let, which shadows a setting of its name
	millis  bool
}

// Len is the number of values.
func (a *Axis) Len() int { return len(a.values) }

// Value gives the i-th value.
func (a *Axis) Value(i int) Value { return a.Of(a.values[i]) }

// Of gives the value that stands in a cell as people write it.
func (a *Axis) Of(v int64) Value {
	out := decode(a.Name, v)
	out.Millis = a.millis && out.Word == ""
	return out
}

// AxisSpec is an axis as it is written on the command line: a name and its values, all of them known.
type AxisSpec struct {
	Name  string
	Items []AxisItem
	Step  int64 // of the ranges; 1 or more
	// Millis reports that the numbers are durations, as they must be for a time in a file with units.
	Millis bool
}

// AxisItem is a word, a number (Lo == Hi) or the inclusive range from Lo to Hi.
type AxisItem struct {
	Word   string
	Lo, Hi int64
	Step   int64 // if not 0, it replaces the step of the axis
}

// ParseAxis reads "lease=1..25", "stall=2s..9s:500ms", "servers=1,3,5" or "fencing=off,on". The error says what is wrong with
// the text; whether the name exists is found out by Sweep.
func ParseAxis(text string) (AxisSpec, error) {
	name, list, ok := strings.Cut(text, "=")
	name = strings.TrimSpace(name)
	if !ok || name == "" || list == "" {
		return AxisSpec{}, fmt.Errorf("%q is not an axis: write NAME=1..25, NAME=2..29:3 or NAME=on,off", text)
	}
	for _, n := range thousands.Find(list) {
		if n.Verdict == thousands.Certain || strings.HasSuffix(list[:n.Offset], ":") { // a step is never a list
			return AxisSpec{}, fmt.Errorf("%s: the number %s has a comma, which separates values; write %s", text, n.Text, n.Plain())
		}
	}
	r := axisReader{spec: AxisSpec{Name: name, Step: 1}}
	list, step, hasStep := strings.Cut(list, ":")
	if hasStep {
		n, _, ok := r.number(step)
		if !ok || n < 1 {
			return AxisSpec{}, cmp.Or(r.err, fmt.Errorf("the step of %s must be a number, 1 or more, not %q", name, step))
		}
		r.spec.Step = n
	}
	for part := range strings.SplitSeq(list, ",") {
		r.item(strings.TrimSpace(part), hasStep)
	}
	switch {
	case r.err != nil:
		return AxisSpec{}, r.err
	case r.spec.Millis && r.bare != "":
		return AxisSpec{}, fmt.Errorf("%s: %s has no unit, but other values have one; write %[2]ss or %[2]sms", text, r.bare)
	}
	return r.spec, nil
}

// axisReader collects the values of an axis from the command line, and keeps the first error.
type axisReader struct {
	spec AxisSpec
	bare string // a number other than 0 without a unit
	err  error
}

func (r *axisReader) number(text string) (n, unit int64, ok bool) {
	text = strings.TrimSpace(text)
	n, unit, err := parseNumber(text)
	switch {
	case r.err != nil:
	case errors.Is(err, duration.ErrRange):
		r.err = fmt.Errorf("%s is too large a number for %s", text, r.spec.Name)
	case errors.Is(err, duration.ErrPrecision):
		r.err = fmt.Errorf("%s cannot be %s: it is %w", r.spec.Name, text, err)
	case err != nil && duration.Respell(text) != "":
		r.err = fmt.Errorf("%s cannot be %q; write %s", r.spec.Name, text, duration.Respell(text))
	case unit > 0:
		r.spec.Millis = true
	case n != 0:
		r.bare = text
	}
	return n, unit, err == nil
}

func (r *axisReader) item(text string, hasStep bool) {
	lo, hi, isRange := strings.Cut(text, "..")
	from, unit, good := r.number(lo)
	it := AxisItem{Lo: from, Hi: from}
	switch {
	case !isRange && good:
	case !isRange && text != "":
		it.Word = text
	default:
		to, toUnit, fine := r.number(hi)
		if !good || !fine {
			r.err = cmp.Or(r.err, fmt.Errorf("%q is not a value or a range for %s", text, r.spec.Name))
		}
		if it.Hi = to; !hasStep {
			it.Step = duration.Finer(unit, toUnit)
		}
	}
	r.spec.Items = append(r.spec.Items, it)
}

// problem is what is wrong with an axis; the zero value is nothing.
type problem struct{ code, summary, hint string }

func badAxis(format string, args ...any) problem {
	return problem{code: dsl.CodeAxis, summary: fmt.Sprintf(format, args...)}
}

// axisRoom is how many values an axis may have: the sweep's other axes before it use up the cells. full notes that the
// file's cells did not suffice.
type axisRoom struct {
	cells int64
	full  *bool
}

// fits says why n more values are too many.
func (r axisRoom) fits(have int, n uint64) problem {
	switch {
	case n > uint64(MaxAxisValues-have):
		return problem{dsl.CodeLimit, fmt.Sprintf("an axis has at most %d values", MaxAxisValues), ""}
	case n > uint64(max(r.cells-int64(have), 0)):
		*r.full = true
		return problem{dsl.CodeLimit, fmt.Sprintf("the sweeps of a file have at most %d cells in all", MaxCells), "sweep fewer values, or in larger steps"}
	}
	return problem{}
}

// after gives the room that is left for an axis beside one of n values.
func (r axisRoom) after(n int) axisRoom { return axisRoom{r.cells / int64(max(n, 1)), r.full} }

// expand appends the values of a range, or says why it cannot.
func (r axisRoom) expand(values []int64, lo, hi, step int64, millis bool) ([]int64, problem) {
	if step < 1 {
		return values, badAxis("the step is %s, but must be %s or more", duration.Format(step, millis), duration.Format(1, millis))
	}
	if lo > hi {
		return values, badAxis("the range %s..%s is empty", duration.Format(lo, millis), duration.Format(hi, millis))
	}
	// lo and hi may lie further apart than an int64 can say; an unsigned difference cannot overflow.
	n := (uint64(hi)-uint64(lo))/uint64(step) + 1
	if p := r.fits(len(values), n); p.code != "" {
		return values, p
	}
	values = slices.Grow(values, int(n))
	for v := lo; ; v += step {
		values = append(values, v)
		if uint64(hi)-uint64(v) < uint64(step) {
			return values, problem{}
		}
	}
}

// specAxes turns axes of the command line into values.
func specAxes(specs []AxisSpec, s *dsl.Script, faults *faultList) []Axis {
	axes := make([]Axis, 0, len(specs))
	room := axisRoom{MaxCells, new(bool)}
	for _, spec := range specs {
		a, p := specAxis(spec, s, room)
		room = room.after(a.Len())
		if p.code == "" && slices.ContainsFunc(axes, func(b Axis) bool { return b.Name == a.Name }) {
			p = badAxis("%s is swept twice", a.Name)
		}
		if p.code != "" {
			faults.add(p.code, dsl.Span{}, p.summary, "", p.hint)
			continue
		}
		axes = append(axes, a)
	}
	return axes
}

func specAxis(spec AxisSpec, s *dsl.Script, room axisRoom) (a Axis, p problem) {
	lets := letNames(s)
	a.Name, a.millis = spec.Name, s.IsTime(spec.Name)
	setting := settingIndex(spec.Name)
	if slices.Contains(lets, spec.Name) {
		setting = -1
	}
	a.setting = setting >= 0
	switch {
	case setting < 0 && !slices.Contains(lets, spec.Name):
		p = badAxis("the file has no let or setting %q", spec.Name)
		p.hint = didYouMean(spec.Name, lets)
		return a, p
	case setting == setProfile:
		return a, badAxis("profile changes the steps and cannot be swept; `dlock matrix --over profile=…` compares systems")
	case setting == setInitial:
		return a, badAxis("initial is a text and cannot be swept")
	}
	for _, item := range spec.Items {
		switch {
		case item.Word != "":
			w, ok := int64(0), false
			if setting >= 0 {
				w, ok = encodeWord(spec.Name, item.Word)
			}
			if !ok {
				p = badAxis("%s cannot be %q", spec.Name, item.Word)
				p.hint = a.takes()
				return a, p
			}
			if p = room.fits(len(a.values), 1); p.code != "" {
				return a, p
			}
			a.values = append(a.values, w)
		case setting >= 0 && !slices.Contains(dsl.SettingWords(spec.Name), "number"):
			p = badAxis("%s cannot be a number", spec.Name)
			p.hint = a.takes()
			return a, p
		default:
			n := cmp.Or(item.Lo, item.Hi)
			if reason, hint := duration.Mismatch(n, spec.Millis, a.millis, s.Millis); reason != "" {
				return a, problem{dsl.CodeAxis, a.Name + " cannot be " + duration.Format(n, spec.Millis) + ": " + reason, hint}
			}
			if a.values, p = room.expand(a.values, item.Lo, item.Hi, cmp.Or(item.Step, spec.Step), a.millis); p.code != "" {
				return a, p
			}
		}
	}
	if len(a.values) == 0 {
		p = badAxis("%s has no values", spec.Name)
	}
	return a, p
}

func (a *Axis) takes() string {
	if !a.setting {
		return a.Name + " takes numbers"
	}
	return a.Name + " takes " + orList(dsl.SettingWords(a.Name))
}

// blockAxes computes the axes of a sweep block. Their bounds may use the file's names, but none that the sweep varies.
func blockAxes(s *dsl.Script, b *dsl.Block, bodies []*dsl.Body, over []setValue, room axisRoom, faults *faultList) []Axis {
	axes := make([]Axis, 0, len(b.Axes))
	for _, a := range b.Axes {
		axes = append(axes, Axis{Name: a.Name, Span: a.Span, setting: a.Setting, millis: s.IsTime(a.Name)})
	}
	// A scope in which the swept names vary tells which names a bound may use, and their values.
	sc := newScope(bodies, axes, over)
	ev := newEvaluator(sc, &faultList{quiet: true}) // what is wrong with them is reported with the plan
	for i, a := range b.Axes {
		ax := &axes[i]
		if j := slices.IndexFunc(over, func(o setValue) bool { return o.name == a.Name }); j >= 0 {
			ax.values = []int64{over[j].value} // the command line goes before the swept values
			continue
		}
		ev.faults = faults
		ax.values = axisValues(a, ax.millis, ev, room, faults)
		room = room.after(ax.Len())
	}
	return axes
}

// chooseCell tells whether the overrides say nothing but which of the sweep's own cells is meant.
func (u *Unit) chooseCell(b *dsl.Block, bodies []*dsl.Body) bool {
	if len(u.over) != len(b.Axes) {
		return false
	}
	full := false
	own := blockAxes(u.Script, b, bodies, nil, axisRoom{MaxCells, &full}, &faultList{quiet: true})
	return !slices.ContainsFunc(u.over, func(o setValue) bool {
		i := slices.IndexFunc(own, func(a Axis) bool { return a.Name == o.name })
		return i < 0 || !slices.Contains(own[i].values, o.value)
	})
}

func axisValues(a *dsl.Axis, millis bool, ev *evaluator, room axisRoom, faults *faultList) []int64 {
	var values []int64
	bad := false
	number := func(e dsl.Expr, otherwise int64) int64 {
		if e == nil {
			return otherwise
		}
		if ev.sc.exprVaries(e) {
			faults.add(dsl.CodeAxis, e.Span(), fmt.Sprintf("the values of %s depend on what the sweep varies", a.Name), "", "")
			bad = true
			return otherwise
		}
		v, ok := ev.eval(ev.add(e))
		bad = bad || !ok
		return v
	}
	step := number(a.Step, 1)
	for i := range a.Items {
		item := &a.Items[i]
		if item.Word != "" {
			w, ok := encodeWord(a.Name, item.Word)
			if p := room.fits(len(values), 1); p.code != "" {
				faults.add(p.code, item.Span, p.summary, "", p.hint)
				return nil
			}
			bad = bad || !ok // the checker has reported it
			values = append(values, w)
			continue
		}
		lo := number(item.Lo, 0)
		hi := number(item.Hi, lo)
		if bad {
			continue
		}
		if a.Step == nil {
			step = max(item.Unit, 1)
		}
		var p problem
		if values, p = room.expand(values, lo, hi, step, millis); p.code != "" {
			faults.add(p.code, item.Span, p.summary, "", p.hint)
			bad = true
		}
	}
	if bad {
		return nil
	}
	return values
}
