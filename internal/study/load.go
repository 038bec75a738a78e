package study

import (
	"slices"

	"dlock/dsl"
	"dlock/dsl/compile"
)

// Load parses and opens a text. The study is nil if the diagnostics, which are sorted, include an error.
func Load(name string, text []byte) (*dsl.Script, *Study, dsl.Diagnostics) {
	script, ds := compile.Parse(name, text)
	st, ds := Prepare(script, ds)
	return script, st, ds
}

// Prepare is Load for the results of compile.Parse.
func Prepare(s *dsl.Script, ds dsl.Diagnostics) (*Study, dsl.Diagnostics) {
	if s == nil || ds.HasErrors() {
		return nil, ds
	}
	st, more := Open(s, nil)
	all := slices.Concat(ds, more).Sort()
	if all.HasErrors() {
		return nil, all
	}
	return st, all
}

// Fix applies the fixes that a text's diagnostics propose, and counts them.
func Fix(name string, text []byte) (fixed []byte, fixes int) {
	const maxRounds = 10 // one fix can reveal the next error
	for range maxRounds {
		_, _, ds := Load(name, text)
		next, n := dsl.Fixed(text, ds)
		if n == 0 {
			break
		}
		text, fixes = next, fixes+n
	}
	return text, fixes
}
