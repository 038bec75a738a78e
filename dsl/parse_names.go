package dsl

import (
	"iter"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/alecthomas/participle/v2/lexer"
)

// Only its place in the line tells the client pod-1 from the subtraction lease-1, and the lock "jobs:42" from a string. The scanner
// therefore splits both alike, and this pass makes one identifier of whatever stands in the place of a client, lock or resource.

// QuoteName returns the name of a lock or resource as a script spells it: bare if possible, otherwise in quotes. An empty
// name stays empty.
func QuoteName(name string) string {
	if t := scan("lock " + name)[2]; name == "" || t.Value == name && t.Type == tokIdent && !reservedForLocks(name) {
		return name
	}
	return `"` + name + `"`
}

// bareName removes the quotes of a name, if it has any.
func bareName(spelled string) string {
	if len(spelled) > 1 && spelled[0] == '"' {
		return spelled[1 : len(spelled)-1]
	}
	return spelled
}

// nameLength returns the number of bytes of the letters, digits and underscores that s starts with.
func nameLength(s string) int {
	for i, r := range s {
		if r < utf8.RuneSelf && !nameByte(s[i]) || r >= utf8.RuneSelf && !nameRune(r, i == 0) {
			return i
		}
	}
	return len(s)
}

func nameRune(r rune, first bool) bool {
	invisible := unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector)
	return !invisible && (unicode.IsLetter(r) || !first && unicode.IsMark(r))
}

func isWord(t lexer.Token) bool {
	return t.Type == tokIdent || t.Type == tokKeyword || t.Type == tokHyphen || t.Type == tokServer || t.Type == tokLogic
}

// tokenLine is a line without white space and comment, before it is parsed.
type tokenLine []lexer.Token

// tokenLines yields the lines that have tokens. Each is valid until the next one.
func tokenLines(tokens []lexer.Token) iter.Seq[tokenLine] {
	return func(yield func(tokenLine) bool) {
		var line tokenLine
		for _, t := range tokens {
			switch t.Type {
			case tokWhitespace, tokComment:
			case tokNewline, lexer.EOF:
				if len(line) > 0 && len(line) <= MaxLineTokens && !yield(line) {
					return
				}
				line = line[:0]
			default:
				line = append(line, t)
			}
		}
	}
}

func (l tokenLine) at(i int) lexer.Token {
	if i < 0 || i >= len(l) {
		return lexer.Token{}
	}
	return l[i]
}

func (l tokenLine) is(i int, words ...string) bool { return slices.Contains(words, l.at(i).Value) }

func (l tokenLine) isVerb(i int) bool { return isVerb(l.at(i).Value) || l.is(i, "use") }

// nameEnd returns the index after the longest name that can start at i.
func (l tokenLine) nameEnd(i int) int {
	end := i + 1
	for k := end; k < len(l) && isWord(l[i]) && adjacent(l[k-1], l[k]); k++ {
		if nameLength(l[k].Value) > 0 {
			end = k + 1
		} else if !l.is(k, "-", ".") {
			break
		}
	}
	return end
}

func (l tokenLine) name(i int) string {
	var b strings.Builder
	for k, end := i, l.nameEnd(i); k < end; k++ {
		b.WriteString(l.at(k).Value)
	}
	return b.String()
}

// formulaEnd returns the index after the formula that starts at i.
func (l tokenLine) formulaEnd(i int) int {
	for hole := false; i < len(l); i++ {
		for l.is(i, "-", "+", "any", "(") || l.is(i, "min", "max") && l.is(i+1, "(") {
			hole = hole || l.is(i, "any")
			i++
		}
		for i++; l.is(i, ")"); {
			i++
		}
		if l.at(i).Type != tokOp && !l.is(i, ",", "..") && (!hole || l.name(i) != "step") {
			break
		}
	}
	return i
}

// actors returns the index of each actor of a step, and that of its verb. Other lines have the verb len(l).
func (l tokenLine) actors() (who []int, verb int) {
	i := 0
	if l.is(0, "maybe") {
		if i++; !l.is(i, "at", "every") {
			i++
		}
	}
	switch {
	case l.is(i, "+"):
		return nil, l.formulaEnd(i + 1)
	case !l.is(i, "at", "every"):
		return nil, len(l)
	}
	for i = l.formulaEnd(i + 1); l.is(i, "from", "to") && (l.nameEnd(i) == i+1 || !l.isVerb(l.nameEnd(i))); {
		i = l.formulaEnd(i + 1)
	}
	if l.is(0, "every") && l.isVerb(i) && l.nameEnd(i) == i+1 && !isVerb(l.name(i+1)) && !l.is(i+1, ",", "use") {
		return nil, i // a line of an outcome block has no actor
	}
	if l.is(i, "cut", "heal") && l.nameEnd(i) == i+1 && (!l.isVerb(i+1) || l.nameEnd(i+1) > i+2) {
		return []int{i + 1}, i
	}
	for {
		who, i = append(who, i), l.nameEnd(i)
		if l.is(i, ",", "..") {
			i++
		} else if l.at(i).Type != tokServer {
			return who, i
		}
	}
}

// nameJoiner finds the names of a file.
type nameJoiner struct {
	names   map[int]string // by offset
	locks   map[string]bool
	numbers map[string]bool
}

// mayJoin is a quick test that spares most files the pass.
func mayJoin(tokens []lexer.Token) bool {
	for i := 1; i < len(tokens); i++ {
		switch t := &tokens[i]; t.Type {
		case tokOp, tokBad:
			if (t.Value == "-" || t.Value == ".") && isWord(tokens[i-1]) {
				return true
			}
		case tokString:
			if tokens[i-1].Type != tokWhitespace || tokenLine(tokens).is(i-2, "lock", "resource", "by", "to", "of", "holds", "believes") {
				return true
			}
		case tokHyphen:
			if !reservedHyphen(t.Value) {
				return true
			}
		}
	}
	return false
}

// joinNames makes one identifier of each name that has hyphens, dots or quotes.
func joinNames(tokens []lexer.Token) []lexer.Token {
	if !mayJoin(tokens) {
		return tokens
	}
	j := nameJoiner{map[int]string{}, map[string]bool{}, map[string]bool{}}
	for l := range tokenLines(tokens) {
		j.declaration(l)
	}
	for l := range tokenLines(tokens) {
		if l.is(0, "expect", "ask") {
			j.claim(l)
		} else {
			j.step(l)
		}
	}
	out, end := tokens[:0], 0
	for _, t := range tokens {
		if t.Pos.Offset < end {
			continue
		}
		if name, ok := j.names[t.Pos.Offset]; ok {
			t.Type, t.Value, end = tokIdent, name, t.Pos.Offset+len(name)
		}
		out = append(out, t)
	}
	return out
}

func (j *nameJoiner) join(l tokenLine, i int) {
	if l.nameEnd(i) > i+1 || l.at(i).Type == tokString || l.at(i).Type == tokHyphen && !reservedForClients(l[i].Value) {
		j.names[l[i].Pos.Offset] = l.name(i)
	}
}

// client leaves s1-s3, W1-W3 and A.acquire apart: they are a mistyped range and a method call, and get their own hints.
func (j *nameJoiner) client(l tokenLine, i int) {
	end := l.nameEnd(i)
	call := l.is(end-2, ".") && l.isVerb(end-1) && !l.isVerb(end) && !l.is(end, ",") && !l.is(i-1, "cut", "heal") && !l.is(0, "expect", "ask")
	if l.at(i).Type != tokString && !call && (end != i+3 || !l.is(i+1, "-") || !looksLikeRange(l[i], l[i+2])) {
		j.join(l, i)
	}
}

func looksLikeRange(lo, hi lexer.Token) bool {
	a, b := strings.TrimRight(lo.Value, "0123456789"), strings.TrimRight(hi.Value, "0123456789")
	return a != lo.Value && b != hi.Value && (a == b || lo.Type == tokServer && b == "")
}

func (j *nameJoiner) declaration(l tokenLine) {
	switch l[0].Value {
	case "lock", "resource":
		j.join(l, 1)
		j.locks[bareName(l.name(1))] = true
		if end := l.nameEnd(1); l.is(end, "guarded") {
			j.join(l, end+2)
		}
	case "let":
		j.numbers[l.at(1).Value] = true
	case "steps":
		for _, t := range l[1:] {
			j.numbers[t.Value] = true
		}
	}
}

func (j *nameJoiner) step(l tokenLine) {
	who, verb := l.actors()
	for _, i := range who {
		j.client(l, i)
	}
	if rule, known := ruleOf(l.at(verb).Value); !known || rule.of == ofNothing {
		return
	}
	listed := true // only names stand between the verb and i
	for i := verb + 1; i < len(l); i = l.nameEnd(i) {
		declared := j.locks[l.name(i)]
		suffix := isLanguageWord(l[i].Value) && (l.nameEnd(i) == i+1 || l.is(i, "ttl", "quorum", partArrives, partReply))
		listed = listed && (declared || !suffix && !l.is(i, "give"))
		operand := j.numbers[l[i].Value] && l[i-1].Type != tokInt && !l.is(i-1, "shared", "steal", "none", ")")
		// The checker takes a string among the suffixes for a name, since it may come from an argument of a macro.
		if l.is(i-1, "to") || l[i].Type != tokString && (listed && !j.numbers[l[i].Value] || declared && (listed || !operand)) {
			j.join(l, i)
		}
	}
}

func (j *nameJoiner) claim(l tokenLine) {
	i := 1
	if l.is(i, "always", "never", "sometimes") && l.nameEnd(i) == i+1 {
		i++
	}
	if end := l.nameEnd(i); l.is(i, "at") && end == i+1 {
		j.client(l, l.formulaEnd(end))
	} else if l.is(end, "never", "blocked", "token", "holds", "believes") || l.is(end, OutcomeWords()...) {
		j.client(l, i)
	}
	for ; i < len(l) && l.is(0, "expect"); i = l.nameEnd(i) {
		if l.is(i, "of", "holds", "believes") && l.nameEnd(i) == i+1 && (!isKeyword(l.at(i+1).Value) || j.locks[l.name(i+1)]) {
			j.join(l, i+1)
		}
	}
}
