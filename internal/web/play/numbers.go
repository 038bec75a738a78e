package play

import (
	"cmp"
	"slices"

	"dlock/dsl"
	"dlock/internal/report/words"
	"dlock/internal/source/numbers"
)

// Number is a number that the file says outright, so that a page can change it there.
type Number struct {
	Name   string `json:"name"` // of the let or the setting; else the words before it
	Value  int64  `json:"value"`
	Line   int    `json:"line"`
	Column int    `json:"column"`
	Length int    `json:"length"`         // characters
	Unit   string `json:"unit,omitempty"` // "ms" for a duration
}

// numbersOf lists the lets and settings that are plain numbers, or in a file without any the numbers of its steps, in the order of
// the file.
func numbersOf(s *dsl.Script) []Number {
	var named, others []Number
	for _, b := range s.Bodies() {
		for _, l := range b.Lets {
			named = add(named, l.Name, l.Expr, s.IsTime(l.Name))
		}
		for _, set := range b.Settings {
			named = add(named, set.Name, set.Value.Expr, s.IsTime(set.Name))
		}
		for _, p := range numbers.Of(b.Steps) {
			others = add(others, p.Kind.String(), *p.Expr, s.Millis && p.Kind.IsTime())
		}
	}
	if len(named) == 0 {
		named = others
	}
	slices.SortStableFunc(named, func(a, b Number) int { return cmp.Or(cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column)) })
	return slices.CompactFunc(named, func(a, b Number) bool { return a.Line == b.Line && a.Column == b.Column }) // a line of steps may be used twice
}

func add(list []Number, name string, e dsl.Expr, millis bool) []Number {
	n, is := e.(*dsl.Num)
	if !is {
		return list
	}
	return append(list, Number{name, n.Value, n.At.Start.Line, n.At.Start.Col, n.At.End.Col - n.At.Start.Col, words.Unit{Millis: millis}.Symbol()})
}
