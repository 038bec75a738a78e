// Package feature compares what a program uses with what a tool supports. The features are read from the engine's types, so a new
// field, setting, verb or guard is unsupported until a tool lists it.
package feature

import (
	"reflect"
	"slices"
	"sync"

	"dlock/engine"
)

// Name identifies a feature. A field that is not zero is a feature of its Go name; a verb or a guard is named as in the language.
type Name string

// WhenTaken is used by an outcome block that tells a lock that was taken from one that expired.
const WhenTaken Name = "when taken"

// Fields is an allow list for the fields of the struct T.
type Fields[T any] struct {
	names    []Name
	once     sync.Once
	unlisted []reflect.StructField
}

// Allow returns the list of the named fields. Its first use panics if T lacks one; nothing is computed at start-up.
func Allow[T any](names ...Name) *Fields[T] { return &Fields[T]{names: names} }

func unlisted(t reflect.Type, names []Name) []reflect.StructField {
	rest := slices.DeleteFunc(reflect.VisibleFields(t), func(f reflect.StructField) bool { return slices.Contains(names, Name(f.Name)) })
	if len(rest)+len(names) != t.NumField() {
		panic("feature: unknown or repeated field of " + t.String())
	}
	return rest
}

// Unsupported returns the first unlisted field that v uses, or "".
func (a *Fields[T]) Unsupported(v *T) Name {
	a.once.Do(func() { a.unlisted = unlisted(reflect.TypeFor[T](), a.names) })
	value, fields := reflect.ValueOf(v).Elem(), a.unlisted
	for i := range fields {
		if f := &fields[i]; used(value.Field(f.Index[0])) {
			return Name(f.Name)
		}
	}
	return ""
}

func used(v reflect.Value) bool {
	switch {
	case v.Kind() == reflect.Slice:
		return v.Len() > 0
	case v.Type() == reflect.TypeFor[engine.Span]():
		return v.Field(0).Int() != v.Field(1).Int()
	}
	return !v.IsZero()
}

// Steps is an allow list for steps.
type Steps struct {
	Verbs  []engine.Verb
	Guards engine.Guard
	Taken  bool // allows WhenTaken
	Fields *Fields[engine.Step]
}

// Unsupported returns the first unlisted feature that a step uses, or "".
func (a *Steps) Unsupported(p *engine.Program, s *engine.Step) Name {
	if !slices.Contains(a.Verbs, s.Verb) {
		return Name(s.Verb.String())
	}
	if rest := s.Guards &^ a.Guards; rest != 0 {
		return Name("guard " + rest.Words()[0])
	}
	for _, b := range p.Blocks[s.Blocks.Lo:s.Blocks.Hi] {
		if !a.Taken && (b.On>>engine.Taken^b.On>>engine.Expired)&1 != 0 {
			return WhenTaken
		}
	}
	return a.Fields.Unsupported(s)
}
