package dsl

import (
	"slices"
	"strings"
)

// guardRule describes a guard: what the resource looks at when a write lands.
type guardRule struct {
	word    string
	looks   string          // at what the resource looks
	passes  string          // when the write is taken
	refused string          // the same for a write that is refused; "" where the report says more than that
	not     func(Verb) bool // whose it is not; nil if it fits every write
	why     string          // and why not
	instead string          // and what to write there
}

var guardRules = [...]guardRule{
	{word: "version", looks: "at the version", passes: "nothing was written since the client's copy", not: isDo,
		why: "An effect is computed from no copy, and the value stays as it is.", instead: "`guard once` keeps an effect from being carried out again"},
	{word: "lock", looks: "at the lock", passes: "the client's leases live on a quorum"},
	{word: "before", looks: "at the time", passes: "it is before T"},
	{word: "once", looks: "at the effects that it has carried out", passes: "the resource has not done this before; if it has, it answers `done` and does nothing",
		not: func(v Verb) bool { return v != Do }, why: "It compares the names of effects.", instead: "`guard version` refuses a write that was computed from an older version"},
}

func isDo(v Verb) bool { return v == Do }

// Guards tells whether a guard can look at what a verb sends.
func (v Verb) Guards(word string) bool {
	return v.Writes() && slices.ContainsFunc(guardRules[:], func(g guardRule) bool { return g.word == word && (g.not == nil || !g.not(v)) })
}

// GuardWords lists the guards.
func GuardWords() []string {
	words := make([]string, len(guardRules))
	for i := range guardRules {
		words[i] = guardRules[i].word
	}
	return words
}

// GuardRefusal says in a clause why a guard refuses a write.
func GuardRefusal(word string) string {
	for _, g := range guardRules {
		if g.word == word {
			return g.refused
		}
	}
	return ""
}

// usage is how the guard is written; only "before" takes a value.
func (g *guardRule) usage() string {
	if g.word == "before" {
		return "guard before T"
	}
	return "guard " + g.word
}

// guardPage is what the page about guards says.
func guardPage() string {
	var text []string
	for i := range guardRules {
		text = append(text, "`"+guardRules[i].usage()+"`: "+guardRules[i].passes+".")
	}
	return strings.Join(text, " ")
}

// guard reads what follows "guard".
func (c *checker) guard(s *Step, g *guard) {
	switch {
	case g.Before != nil:
		s.Before = c.time(g.Before)
	case slices.Contains(GuardWords(), g.Word.Text):
		s.Guards = append(s.Guards, g.Word.Text)
		s.fillDeprecated()
		for i := range guardRules {
			if r := &guardRules[i]; r.word == g.Word.Text && s.Verb.Writes() && !s.Verb.Guards(r.word) {
				c.fault(CodeMisfitSuffix, c.f.wordSpan(g.Word), quote("guard "+r.word)+" does not belong to "+quote(string(s.Verb)), r.why, r.instead)
			}
		}
	default:
		var looks, words, usages []string
		for i := range guardRules {
			r := &guardRules[i]
			looks = append(looks, r.looks)
			if r.not == nil || !r.not(s.Verb) {
				words, usages = append(words, r.word), append(usages, r.usage())
			}
		}
		last := len(looks) - 1
		c.f.faultWith(CodeUnknownSuffix, c.f.wordSpan(g.Word), quote(g.Word.Text)+" is not a guard",
			"The resource looks "+strings.Join(looks[:last], ", ")+", or "+looks[last]+".", didYouMean(g.Word.Text, words, "write "+listed(usages)))
	}
}
