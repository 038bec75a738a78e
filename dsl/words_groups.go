package dsl

import (
	"slices"
	"strings"
)

// WordGroup is a set of words of the language that have the same part in it.
type WordGroup struct {
	Name  string `json:"name"`
	Words []Word `json:"words"`
}

// Word is a word of the language.
type Word struct {
	Text  string `json:"text"`
	Means string `json:"means,omitempty"` // in a few words; "" for one without a page of its own
}

// joining words stand between others and have no page of their own.
const joining = "and answered any at by checked every from guarded iff in me min max nobody none not of off on or over resource sometimes step stop to until valid value"

// Vocabulary lists the words of the language by the groups that their pages have, each word once, for editors that colour and
// complete a text. Ideas are no words of the language.
func Vocabulary() []WordGroup {
	var out []WordGroup
	told := map[string]bool{}
	add := func(group *WordGroup, w, means string) {
		if !told[w] {
			told[w] = true
			group.Words = append(group.Words, Word{w, means})
		}
	}
	for _, g := range topicGroups() {
		if g.name == "ideas" {
			continue
		}
		group := WordGroup{Name: g.name}
		for i := range g.list {
			if w := g.list[i].name; isLanguageWord(w) || slices.Contains(statementWords(), w) || strings.Contains(w, " ") {
				add(&group, w, g.list[i].what)
			}
		}
		out = append(out, group)
	}
	rest := WordGroup{Name: "others"}
	for _, list := range [][]string{strings.Fields(joining), OutcomeWords(), LawWords(), statementWords(), suffixWords(), verbWords(), GuardWords()} {
		for _, w := range list {
			add(&rest, w, "")
		}
	}
	for _, s := range SettingNames() {
		for _, w := range SettingWords(s) {
			if settingWord(s, w) {
				add(&rest, w, "")
			}
		}
	}
	return append(out, rest)
}
