// Package dsl parses, checks and formats .dlk schedules.
//
// Most programs need two functions: [Parse] returns a checked [Script] or [Diagnostics], and [Format] returns a file in the standard
// layout. A Script holds formulas, not values, because runs and sweeps can override them; dlock/dsl/compile turns it into programs for
// dlock/engine. The example of dlock/audit goes all the way from text to findings.
//
// The files are named after the passes: parse (grammar.go is its grammar), expand (steps, use and lists of clients), check (which builds
// the tree of ast.go) and lint. The words files are the vocabulary, hint suggests repairs, and help has the pages of `dlock explain`.
package dsl
