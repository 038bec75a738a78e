package dsl

import (
	"slices"

	"github.com/alecthomas/participle/v2/lexer"
)

const blockEveryHint = "write `every K from +N to +N VERB …`"

// repeatsAfterOutcome looks ahead, on a copy of the lexer, for the plus of `every K from +N`.
func repeatsAfterOutcome(lex lexer.PeekingLexer) bool {
	_, err := parseEvery(&lex)
	return err == nil && skip(&lex, "from") && skip(&lex, "+")
}

// repeats reports whether a block's line is a complete `every`, and rejects an incomplete one.
func (f *file) repeats(r *row, l *afterLine) bool {
	complete := l.K != nil && l.To != nil && l.To.Plus != nil
	if !complete && (l.K != nil || l.To != nil) {
		f.fault(CodeNeedsPlus, f.rowSpan(r), "a repeated line of a block needs an interval and two offsets", "Both ends count from the outcome.", blockEveryHint)
	}
	return complete
}

// repeated expands an `every` line of a block or of steps. Under `at T CLIENT use` it becomes an absolute one.
func (w *writer) repeated(s *statement, l *afterLine, at scene) {
	r := s.row
	if at.root != nil && at.root.to != nil {
		w.f.fault(CodeMisplaced, w.f.tokenSpan(r.tokens[0]), "these steps are already repeated by the `every` of their `use`", "", "keep one `every`, or put this line into an outcome block")
		w.lose(s, at)
		return
	}
	from, to, verb := r.index(l.Plus.Pos), r.index(l.To.Pos), r.index(l.Doing.pos())
	every := &start{head: w.fill(r, 0, from, &at), from: w.fill(r, from+1, to-1, &at), toWord: r.tokens[to-1], to: w.fill(r, to+1, verb, &at)}
	if at.root == nil {
		every.plus = r.tokens[from : from+1]
	} else {
		every.from, every.to, every.who = sum(at.root.from, every.from), sum(at.root.from, every.to), at.root.who
	}
	at.root = every
	if l.Doing.Use == nil {
		w.copy(s, slices.Concat(at.begin(r, nil), w.fill(r, verb, len(r.tokens), &at)), at.within(at.client), false)
		return
	}
	w.useAlone(r, l.Doing)
	if i := slices.IndexFunc(r.tokens[:verb], func(t lexer.Token) bool { return t.Value == "any" }); i >= 0 {
		w.open(r.tokens[i])
		w.lose(s, at)
		return
	}
	w.use(s, l.Doing.Use, nil, at)
}
