package dsl

import (
	"slices"
	"strings"

	"github.com/alecthomas/participle/v2/lexer"
)

// The reserved words. These lists are frozen, and deliberately not derived from the tables of settings, verbs and laws: a longer list
// would break the files that use the new word as a name. Every other word is a keyword only where the grammar expects it, and
// where both readings fit, a name that the file declares wins.

// isKeyword reports whether the lexer keeps w out of expressions, so that none can swallow the word that ends it.
func isKeyword(w string) bool {
	switch w {
	case "any", "min", "max", "not", "and", "or", "none", "nobody", "on", "off", "in", "iff", "step", "by", "to", "until", "every",
		"when", "at", "from", "over", "never", "lost", "stop", "majority", "retry", "watchdog", "as", "recreate", "if", "guard",
		"arrives", "reply", "value", "resource":
		return true
	}
	return false
}

// reservedSetting reports whether w is a setting that no let or `maybe` line may shadow.
func reservedSetting(w string) bool {
	switch w {
	case "servers", "quorum", "fencing", "leases", "handback", "tokens", "validity", "judge", "reentrant", "initial", "horizon",
		"fence-at", "lock-delay", "owner-check":
		return true
	}
	return false
}

// reservedHyphen reports whether w is one word even in a formula.
func reservedHyphen(w string) bool {
	switch w {
	case "fence-at", "lock-delay", "owner-check", "caller-ttl", "double-hold", "double-belief", "stale-write", "lost-update",
		"unlocked-write", "token-regress", "refused-holder":
		return true
	}
	return false
}

// reservedForClients reports whether no client may be called w.
func reservedForClients(w string) bool {
	switch w {
	case "scenario", "let", "maybe", "run", "sweep", "explore", "expect", "where", "ties",
		"acquire", "renew", "release", "read", "append", "write", "check", "notice", "pause", "crash", "restart", "clock", "revoke", "forget",
		"cut", "heal", "ttl", "for", "empty", "wiped", "checked", "valid", "version", "lock", "before",
		"granted", "denied", "renewed", "released", "expired", "accepted", "rejected", "yes", "no", "unheard", "skipped", "heard",
		"final", "holds", "believes", "blocked", "token", "grants", "writes", "idle", "clean", "always", "sometimes",
		"overlap", "starvation", "deadlock", "orphan", "strict", "grant", "all", "confirmed", "counters", "ordered", "server", "caller":
		return true
	}
	return isKeyword(w) || reservedSetting(w) || reservedHyphen(w) || w == "done-twice" || w == "queue-grace"
}

// reservedForLocks reports whether no lock or resource may be called w. Their names stand among the suffixes of a step.
func reservedForLocks(w string) bool {
	switch w {
	case "shared", "steal", "wait", "keepalive", "frozen", "rate", "afresh", wordMe:
		return true
	}
	return reservedForClients(w)
}

// meansSetting reports whether a name in a formula or a sweep axis refers to a setting, and not to a let or a `maybe` line.
func (f *file) meansSetting(name string) bool {
	return reservedSetting(name) || isSetting(name) && !f.numbers[name]
}

// noteDeclared records the names that a line declares. It reads tokens, because the parse depends on the result.
func (f *file) noteDeclared(line []lexer.Token) {
	if len(line) < 2 {
		return
	}
	switch name := line[1].Value; line[0].Value {
	case "let":
		f.numbers[name], f.misnamed[name] = true, isKeyword(name)
	case "maybe":
		f.numbers[name] = true
	case "lock", "resource":
		f.named[bareName(name)] = true
	case "steps":
		for _, t := range line[2:] {
			f.params[t.Value] = t.Type == tokIdent
		}
	}
}

// splitSubtractions turns a word such as `queue-grace` into a subtraction where it is an operand and the file declares all its parts.
// It updates the rows and returns the new tokens of the file.
func (f *file) splitSubtractions(tokens []lexer.Token) []lexer.Token {
	undeclared := func(name string) bool { return !f.numbers[name] && !f.params[name] }
	offsets := map[int]bool{}
	for _, r := range f.rows {
		before := len(offsets)
		for i, t := range r.tokens {
			if t.Type == tokHyphen && !reservedHyphen(t.Value) && !r.expectsWord(i) && !slices.ContainsFunc(strings.Split(t.Value, "-"), undeclared) {
				offsets[t.Pos.Offset] = true
			}
		}
		if len(offsets) > before {
			r.tokens = splitHyphens(r.tokens, offsets)
		}
	}
	if len(offsets) == 0 {
		return tokens
	}
	return splitHyphens(tokens, offsets)
}

// expectsWord reports whether the grammar expects a setting or a law at the i-th token.
func (r *row) expectsWord(i int) bool {
	if i == 0 {
		return true
	}
	before := r.tokens[i-1]
	if r.tokens[0].Value == "lock" { // its settings follow one another without a separator
		return before.Type != tokOp && !isSetting(before.Value) && !slices.Contains([]string{"(", ",", "..", "any", "step"}, before.Value)
	}
	return slices.Contains([]string{"over", "by", "expect", "no", "always", "never", "sometimes"}, before.Value)
}

func splitHyphens(tokens []lexer.Token, offsets map[int]bool) []lexer.Token {
	out := make([]lexer.Token, 0, len(tokens))
	for _, t := range tokens {
		if !offsets[t.Pos.Offset] {
			out = append(out, t)
			continue
		}
		pos := t.Pos
		for i, part := range strings.Split(t.Value, "-") {
			if i > 0 {
				out = append(out, lexer.Token{Type: tokOp, Value: "-", Pos: pos})
				pos = after(pos, "-")
			}
			out = append(out, lexer.Token{Type: tokIdent, Value: part, Pos: pos})
			pos = after(pos, part)
		}
	}
	return out
}

// markSubjects keeps the parser from reading a declared lock, resource or parameter as the unreserved suffix of the same spelling.
func (f *file) markSubjects(tokens []lexer.Token) {
	for _, suffix := range suffixWords() {
		first, second, _ := strings.Cut(suffix, " ")
		if reservedForLocks(first) || !f.named[first] && !f.params[first] {
			continue
		}
		for i := range tokens {
			// An argument shows that it is the suffix: `timeout timeout` passes a parameter.
			if tokens[i].Value == first && second == "" && i+2 < len(tokens) && (tokens[i+2].Type == tokInt || tokens[i+2].Value == first || tokens[i+2].Value == "value") {
				continue
			}
			// The second word of a suffix, which follows white space, settles it.
			if tokens[i].Value == first && (second == "" || i+2 >= len(tokens) || tokens[i+2].Value != second) {
				tokens[i].Pos.Filename = declaredMark
			}
		}
	}
}

// declaredMark flags a token in the otherwise unused file name of its position. Its kind has to remain tokIdent, for every other
// production that takes a name.
const declaredMark = "declared"
