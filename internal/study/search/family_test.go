package search_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/study/search"
	"dlock/internal/testutil/effort"
)

// planOf compiles the only block of a text; nil if it has errors.
func planOf(tb testing.TB, text string, split ...string) (*compile.Plan, dsl.Diagnostics) {
	tb.Helper()
	s, ds := dsl.Parse("family.dlk", []byte(text))
	if ds.HasErrors() {
		tb.Fatalf("%v\n%s", ds, text)
	}
	u, ds := compile.Compile(s, nil, split...)
	if ds.HasErrors() {
		return nil, ds
	}
	return u.Plans[0], nil
}

// searched counts the classes of a family, slice by slice.
func searched(p *compile.Plan) (map[string]int64, error) {
	classes := map[string]int64{}
	b := p.Binder()
	choice := make([]int64, len(p.Family().Holes()))
	for i := range p.Family().Slices() {
		p.Family().Slice(i, choice)
		prog, _ := b.BindSlice(choice)
		s, err := search.New(prog, 0)
		if err != nil {
			return nil, err
		}
		r, err := s.Run(context.Background())
		if err != nil {
			return nil, err
		}
		for _, c := range r.Classes {
			classes[class(c.Broken, c.Final)] += c.Members.Int64()
		}
	}
	return classes, nil
}

func class(broken search.Laws, final string) string {
	return fmt.Sprintf("%0*b %q", audit.NumLaws, broken, final)
}

var errEnough = errors.New("enough")

// walk adds the classes of every order of a member.
func walk(classes map[string]int64, prog *engine.Program, most int) error {
	n := 0
	return search.Orders(context.Background(), prog, func(rec *engine.Record, _ []int32) error {
		if n++; n > most || rec.Limit != engine.NoLimit {
			return errEnough
		}
		rep := audit.Judge(rec)
		var broken search.Laws
		for l := range audit.NumLaws {
			if rep.Counts[l] > 0 {
				broken |= 1 << l
			}
		}
		classes[class(broken, rec.Value(rec.Final))]++
		return nil
	})
}

func listed(classes map[string]int64) string {
	var out []string
	for _, k := range slices.Sorted(maps.Keys(classes)) {
		out = append(out, fmt.Sprintf("%s: %d", k, classes[k]))
	}
	return strings.Join(out, "\n")
}

const yardstick = `let stall = any 0..30
let b     = any 0..30
at 0 A acquire ttl 10 retry every 1 {
  +1          read
  +2 + stall  append "A"
  +3 + stall  release
}
at b B acquire ttl 10 retry every 1 {
  +1  read
  +2  append "B"
  +3  release
}
explore "every pause, arrival and order" {
  ties any
  expect stale-write in 548
}
`

// The yardstick: two clients, one of them paused, every pause, arrival and order.
func TestYardstick(t *testing.T) {
	p, ds := planOf(t, yardstick)
	if p == nil {
		t.Fatal(ds)
	}
	if n := p.Family().Slices(); n != 1 {
		t.Errorf("%d slices: not every hole is decided late", n)
	}
	classes, err := searched(p)
	if err != nil {
		t.Fatal(err)
	}
	members, stale := int64(0), int64(0)
	for k, n := range classes {
		members += n
		if k[audit.NumLaws-1-audit.StaleWrite] == '1' {
			stale += n
		}
	}
	if members != 1832 || stale != 548 {
		t.Errorf("%d members, %d with a stale write; want 1832 and 548", members, stale)
	}
}

// members lists every combination of values that where lets pass, the holes of lines that are not there aside; nil if
// there are more than a test has time for.
func members(holes []compile.FamilyHole, where func(map[string]int64) bool, most int) [][]int64 {
	out := [][]int64{{}}
	for _, hole := range holes {
		var longer [][]int64
		for _, choice := range out {
			if hole.In >= 0 && choice[hole.In] == 0 {
				longer = append(longer, append(slices.Clone(choice), -1))
				continue
			}
			for k := range hole.Values {
				longer = append(longer, append(slices.Clone(choice), int64(k)))
			}
		}
		if out = longer; len(out) > most {
			return nil
		}
	}
	return slices.DeleteFunc(out, func(choice []int64) bool {
		values := map[string]int64{}
		for h, k := range choice {
			if k >= 0 {
				values[holes[h].Name] = holes[h].Values[k]
			}
		}
		return !where(values)
	})
}

// holesOf finds the holes of a checked file without the compiler's help. Their bounds are plain numbers here.
func holesOf(tb testing.TB, text string) []compile.FamilyHole {
	tb.Helper()
	s, _ := dsl.Parse("family.dlk", []byte(text))
	var found []*dsl.Hole
	var look func(v reflect.Value)
	look = func(v reflect.Value) {
		switch v.Kind() {
		case reflect.Pointer, reflect.Interface:
			if h, ok := v.Interface().(*dsl.Hole); ok {
				if h != nil {
					found = append(found, h)
				}
			} else if !v.IsNil() {
				look(v.Elem())
			}
		case reflect.Struct:
			for i := range v.NumField() {
				if v.Type().Field(i).IsExported() {
					look(v.Field(i))
				}
			}
		case reflect.Slice:
			for i := range v.Len() {
				look(v.Index(i))
			}
		}
	}
	look(reflect.ValueOf(s))
	slices.SortFunc(found, func(a, b *dsl.Hole) int { return cmp.Compare(a.Span.Start.Offset, b.Span.Start.Offset) })
	number := func(e dsl.Expr) int64 {
		n, ok := e.(*dsl.Num)
		if !ok {
			tb.Fatalf("%T bounds a hole", e)
		}
		return n.Value
	}
	var out []compile.FamilyHole
	for _, h := range found {
		f := compile.FamilyHole{Name: h.Name, Line: h.Line, Kind: h.Kind, Span: h.Span, In: slices.Index(found, h.In), Values: []int64{0, 1}}
		if h.Kind != dsl.MaybeHole {
			f.Values = nil
		}
		for _, it := range h.Items {
			lo, hi, step := number(it.Lo), number(it.Lo), int64(1)
			if it.Hi != nil {
				hi = number(it.Hi)
			}
			if h.Step != nil {
				step = number(h.Step)
			}
			for v := lo; v <= hi; v += step {
				f.Values = append(f.Values, v)
			}
		}
		for _, r := range h.Servers {
			for v := r.Lo; v <= r.Hi; v++ {
				f.Values = append(f.Values, int64(v))
			}
		}
		out = append(out, f)
	}
	return out
}

// TestFamiliesAgree holds three ways to each other on small random files: the search over slices, a walk over bound
// members, and a walk over files with the choices written in. A family has errors exactly if a member has some.
func TestFamiliesAgree(t *testing.T) {
	t.Parallel()
	files := effort.Of(500)
	counted, wrong, late, sliced := 0, 0, 0, 0
	for seed := range uint64(files) {
		schedule, block, where := randomFile(seed)
		text := schedule + "explore \"all\" {\n" + block + "}\n"
		p, ds := planOf(t, text)
		if p == nil {
			holes := holesOf(t, schedule)
			all := members(holes, where, 2000)
			if all == nil {
				continue
			}
			if !slices.ContainsFunc(all, func(choice []int64) bool {
				m, _ := planOf(t, filled(schedule, holes, choice))
				return m == nil
			}) {
				t.Fatalf("seed %d: no member is wrong, and the family is: %v\n%s", seed, ds, text)
			}
			wrong++
			continue
		}
		holes := p.Family().Holes()
		choices := members(holes, where, 60)
		if choices == nil {
			continue
		}
		want, fromText := map[string]int64{}, map[string]int64{}
		b := p.Binder()
		var err error
		for _, choice := range choices {
			prog, ds := b.BindMember(choice)
			if prog == nil {
				t.Fatalf("seed %d: %v %v\n%s", seed, choice, ds, text)
			}
			if err = walk(want, prog, 50); err != nil {
				break
			}
			horizon := prog.Settings.Horizon
			memberText := filled(schedule, holes, choice)
			m, ds := planOf(t, memberText)
			if m == nil {
				t.Fatalf("seed %d: the member %v has errors, and its family none: %v\n%s\n%s", seed, choice, ds, text, memberText)
			}
			own, _ := m.Binder().Bind(nil)
			if own.Settings.Horizon > horizon {
				t.Fatalf("seed %d: the member %v goes on until %d, its family until %d\n%s", seed, choice, own.Settings.Horizon, horizon, text)
			}
			own.Ties, own.Settings.Horizon = prog.Ties, horizon
			if err = walk(fromText, own, 50); err != nil {
				break
			}
		}
		if err != nil {
			continue
		}
		if listed(want) != listed(fromText) {
			t.Fatalf("seed %d: bound members:\n%s\nwritten members:\n%s\n%s", seed, listed(want), listed(fromText), text)
		}
		got, err := searched(p)
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, text)
		}
		if listed(got) != listed(want) {
			t.Fatalf("seed %d: the search counts\n%s\nthe members are\n%s\n%s", seed, listed(got), listed(want), text)
		}
		counted++
		if k := slices.IndexFunc(holes, func(h compile.FamilyHole) bool { return h.Late }); k >= 0 {
			late++
			split, ds := planOf(t, text, holes[k].Name)
			if split == nil || split.Family().Slices() != p.Family().Slices()*int64(len(holes[k].Values)) && holes[k].In < 0 {
				t.Fatalf("seed %d: split by %s: %v\n%s", seed, holes[k].Name, ds, text)
			}
			if got, err := searched(split); err != nil || listed(got) != listed(want) {
				t.Fatalf("seed %d: split by %s the search counts\n%s\n%v\nthe members are\n%s\n%s", seed, holes[k].Name, listed(got), err, listed(want), text)
			}
		}
		if p.Family().Slices() > 1 {
			sliced++
		}
	}
	if counted < files/6 || wrong < files/20 || late < files/20 || sliced < files/20 {
		t.Errorf("of %d files %d were counted, %d with late holes, %d with slices; %d have errors", files, counted, late, sliced, wrong)
	}
}
