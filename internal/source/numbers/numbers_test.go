package numbers

import (
	"reflect"
	"slices"
	"testing"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/source/stepfield"
)

// fill puts a literal into every formula below v, and notes the path of each.
func fill(v reflect.Value, path string, paths map[dsl.Expr]string) {
	switch t := v.Type(); {
	case t == reflect.TypeFor[dsl.Expr]():
		n := &dsl.Num{}
		v.Set(reflect.ValueOf(n))
		paths[n] = path
	case t == reflect.TypeFor[*dsl.Hole](), t == reflect.TypeFor[[]*dsl.Step](), !v.CanSet(): // not numbers of this step
	case t.Kind() == reflect.Pointer:
		v.Set(reflect.New(t.Elem()))
		fill(v.Elem(), path, paths)
	case t.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(t, 1, 1))
		fill(v.Index(0), path, paths)
	case t.Kind() == reflect.Struct:
		for i := range t.NumField() {
			fill(v.Field(i), path+"."+t.Field(i).Name, paths)
		}
	}
}

func TestTableHasEveryFormulaOfAStep(t *testing.T) {
	var s dsl.Step
	paths := map[dsl.Expr]string{}
	fill(reflect.ValueOf(&s).Elem(), "dsl.Step", paths)
	places := step(&s)
	if len(places) == 0 || len(places) != len(paths) {
		t.Errorf("%d places for %d formulas", len(places), len(paths))
	}
	for _, p := range places {
		delete(paths, *p.Expr)
	}
	for _, path := range paths {
		t.Errorf("%s has no row in fields", path)
	}
}

func TestTableHasEveryTickOfACompiledStep(t *testing.T) {
	for _, f := range reflect.VisibleFields(reflect.TypeFor[engine.Step]()) {
		if f.Type != reflect.TypeFor[engine.Tick]() {
			continue
		}
		var s engine.Step
		reflect.ValueOf(&s).Elem().FieldByIndex(f.Index).SetInt(7)
		found := false
		for k := range stepfield.NumKinds {
			found = found || !k.OfMessage() && k.Get(&s) == 7
		}
		if !found {
			t.Errorf("engine.Step.%s has no row in fields", f.Name)
		}
	}
}

func compiled(t *testing.T, text string) (*dsl.Script, *engine.Program) {
	t.Helper()
	script, ds := dsl.Parse("t.dlk", []byte(text))
	if ds.HasErrors() {
		t.Fatal(ds)
	}
	u, ds := compile.Compile(script, nil)
	if u == nil {
		t.Fatal(ds)
	}
	p, _ := u.Plans[0].Binder().Bind(nil)
	return script, p
}

func TestEachKindReadsItsOwnValue(t *testing.T) {
	seen := map[stepfield.Kind]bool{}
	for _, text := range []string{
		"at 1 A acquire ttl 20 quorum 2 give up +9 retry every 3 until 40 tries 7 watchdog every 4 {\n+5 write \"x\" guard before 30 arrives +6 reply +7\n}\n",
		"servers 1\nwaiting queue\nat 1 A connect ttl 9 keepalive every 2\nat 3 A acquire wait until 20 every 4\n",
		"every 2 from 3 to 9 A read\nat 1 B pause for 4\nat 1 C pause until 6\nat 1 s1 clock +8\nat 1 s2 clock rate 3/2\n",
	} {
		script, prog := compiled(t, text)
		for _, p := range Of(script.Steps) {
			seen[p.Kind] = true
			i := slices.IndexFunc(prog.Steps, func(s engine.Step) bool { return int(s.Line) == p.Step.Row })
			if n, ok := (*p.Expr).(*dsl.Num); !ok || int64(p.Value(&prog.Steps[i], prog.Messages)) != n.Value {
				t.Errorf("%v does not read %+v", p.Kind, *p.Expr)
			}
		}
	}
	if len(seen) != int(stepfield.NumKinds) {
		t.Errorf("the examples have %d of %d kinds", len(seen), stepfield.NumKinds)
	}
}

func TestScale(t *testing.T) {
	for _, tt := range []struct {
		text         string
		unit, extent engine.Tick
	}{
		{"at 0 A read\n", 1, 0},
		{"horizon 9000\nat 0 A acquire ttl 10 watchdog every 3\n", 1, 10},
		{"at 5000 A acquire ttl 10\n", 1, 5000},
		{"at 7 A acquire ttl 30000 {\n+45001 write \"x\"\n}\n", 1000, 45008},
		{"at 1000 A acquire ttl 2000\n", 1000, 2000},
		{"at 0 A acquire ttl none\nat 7001 A release\n", 1000, 7001},
	} {
		_, p := compiled(t, tt.text)
		if unit, extent := Unit(p), Extent(engine.Run(p)); unit != tt.unit || extent != tt.extent {
			t.Errorf("%sunit %d, extent %d, want %d, %d", tt.text, unit, extent, tt.unit, tt.extent)
		}
	}
}

func TestTimeLiterals(t *testing.T) {
	script, _ := compiled(t, "servers 3\nlock-delay 11\nlet lease = 30 * 1000\nat 2 * lease + 12 A acquire ttl lease / 4 quorum 2\n")
	var got []int64
	for _, n := range TimeLiterals(script) {
		got = append(got, n.Value)
	}
	if want := []int64{1000, 12, 11}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
