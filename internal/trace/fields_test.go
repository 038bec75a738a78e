package trace

import (
	"reflect"
	"slices"
	"testing"

	"dlock/engine"
)

// requireFields fails for each field of T that never changes what record returns, unless it is exempt. A field is changed to the value
// of another sample, which keeps indices valid, or else by one.
func requireFields[T any](t *testing.T, samples func(*engine.Record) []T, record func(*engine.Record, *T) any, exempt ...string) {
	t.Helper()
	for field := range reflect.TypeFor[T]().Fields() {
		found := slices.Contains(exempt, field.Name)
		for seed := uint64(0); seed < 200 && !found; seed++ {
			rec := engine.Run(randomProgram(seed))
			all := samples(rec)
			for i := 0; i < len(all) && !found; i++ {
				before, saved := record(rec, &all[i]), all[i]
				change(reflect.ValueOf(&all[i]).Elem().FieldByIndex(field.Index), reflect.ValueOf(all[0]).FieldByIndex(field.Index))
				found = differs(before, func() any { return record(rec, &all[i]) })
				all[i] = saved
			}
		}
		if !found {
			t.Errorf("%s.%s is missing from the trace: record it, and omit it at its default", reflect.TypeFor[T](), field.Name)
		}
	}
}

func change(v, other reflect.Value) {
	switch {
	case !reflect.DeepEqual(v.Interface(), other.Interface()):
		v.Set(other)
	case v.CanInt():
		v.SetInt(v.Int() ^ 1)
	case v.CanUint():
		v.SetUint(v.Uint() ^ 1)
	case v.Kind() == reflect.Struct:
		change(v.Field(0), other.Field(0))
	case v.Kind() == reflect.Bool:
		v.SetBool(!v.Bool())
	case v.Kind() == reflect.String:
		v.SetString(v.String() + "x")
	}
}

// differs returns false if the change made the record invalid, which proves nothing.
func differs(before any, after func() any) bool {
	defer func() { _ = recover() }()
	return !reflect.DeepEqual(before, after())
}

func encodedEvents[T any](rec *engine.Record, _ *T) any {
	return (&Trace{Blocks: []Block{{Events: Events(rec)}}}).Encode()
}

func TestEveryFieldIsRecorded(t *testing.T) {
	requireFields(t, func(r *engine.Record) []engine.Step { return r.Program.Steps },
		func(r *engine.Record, s *engine.Step) any { return stepArgs(r.Program, s) },
		"Line",       // moving a line changes no result
		"Lock", "Of", // the event names them
		"At", "Last", "Blocks", "Hole", // they decide which events there are, and when
	)
	requireFields(t, func(r *engine.Record) []engine.Message { return r.Program.Messages }, encodedEvents)
	requireFields(t, func(r *engine.Record) []engine.Event { return r.Events }, encodedEvents, "Line", "lock") // Record.NameOf reads lock
	requireFields(t, func(r *engine.Record) []engine.Settings { return []engine.Settings{r.Program.Settings} },
		func(_ *engine.Record, s *engine.Settings) any {
			return programSetup(&engine.Program{Settings: *s}, true)
		})
}
