package dsl

import (
	"slices"
	"strings"
	"sync"

	"github.com/alecthomas/participle/v2/lexer"
)

// keywords maps every word of the language to true, and the other parts of its hyphenated words to false.
var keywords = sync.OnceValue(func() map[string]bool {
	all := map[string]bool{}
	for _, w := range hyphenWords() {
		for part := range strings.SplitSeq(w, "-") {
			all[part] = false
		}
	}
	for _, group := range Vocabulary() {
		for _, w := range group.Words {
			for part := range strings.FieldsSeq(w.Text) {
				all[part] = true
			}
		}
	}
	return all
})

func mayBeKeyword(word string) bool {
	if isDigit(word[len(word)-1]) {
		return word[0] == 'S' && isDigit(word[1])
	}
	_, found := keywords()[strings.ToLower(word)]
	return found
}

// caseFolder lowers keywords. It reads the tokens of the text in lower case, which have the same offsets.
type caseFolder struct {
	text  string
	names map[string]bool // that the file gives to something, as it spells them
	// servers holds actors such as S1 that only do what both a client and a server can do.
	servers map[string]bool
}

// lowerKeywords puts keywords in lower case. Names are case-sensitive, so `Read` stays where the file has a client of that name.
func lowerKeywords(text string) []byte {
	out, lower := []byte(text), []byte(text)
	for i, c := range lower {
		if 'A' <= c && c <= 'Z' {
			lower[i] += 'a' - 'A'
		}
	}
	tokens := scan(string(lower))
	f := caseFolder{text, map[string]bool{}, map[string]bool{}}
	for l := range tokenLines(tokens) {
		f.declare(l)
	}
	certain := false
	for l := range tokenLines(tokens) {
		_, verb := l.actors()
		for i, t := range l {
			word := f.spelled(t)
			noName := i == 0 || i == verb || i == verb+1 && t.Value == "ttl" && f.spelled(l.at(i+1)) == word
			if word != t.Value && (keywords()[t.Value] || t.Type == tokServer) && (noName || !f.names[word]) {
				copy(out[t.Pos.Offset:], t.Value)
				certain = certain || !f.servers[word]
			}
		}
	}
	if !certain {
		return []byte(text)
	}
	// A file that is valid as it stands keeps its meaning, however odd its names are.
	if _, ds := readNormalised("", []byte(text)).checked(); !ds.HasErrors() {
		return []byte(text)
	}
	return out
}

func (f *caseFolder) spelled(t lexer.Token) string { return f.text[t.Pos.Offset:][:len(t.Value)] }

func (f *caseFolder) declare(l tokenLine) {
	switch {
	case l.is(0, "let", "lock", "resource"), l.is(0, "maybe") && l.is(2, "at", "every"):
		f.names[f.spelled(l.at(1))] = true
	case l.is(0, "steps"):
		for _, t := range l[1:] {
			f.names[f.spelled(t)] = true
		}
	}
	who, verb := l.actors()
	by := byClient
	if rule, known := ruleOf(l.at(verb).Value); known {
		by = rule.by
	}
	serverList := slices.ContainsFunc(who, func(i int) bool { return l.at(i+1).Type == tokServer })
	for _, i := range who {
		switch t := l.at(i); {
		case by&byClient == 0 || serverList || l.is(verb+1, "empty", "wiped", "frozen"):
		case t.Type == tokServer && by&byServer != 0:
			f.servers[f.spelled(t)] = true
		default:
			f.names[f.spelled(t)] = true
		}
	}
}
