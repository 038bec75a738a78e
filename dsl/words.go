package dsl

import (
	"slices"
	"strings"
	"sync"
)

// The words of the language that other packages need as lists. Order is the order in which people see them.

// OutcomeWords lists every outcome word.
func OutcomeWords() []string {
	return []string{"granted", "denied", "renewed", "lost", "released", "expired", "taken", "accepted", "rejected", "yes", "no", "unheard", "skipped", "heard", "done", "connected"}
}

// hyphenated gives the word with a hyphen that text starts with, or "". Only these words hold a hyphen: in a name it is
// a subtraction.
func hyphenated(text string) string {
	for _, w := range hyphenWords() {
		if strings.HasPrefix(text, w) && (len(text) == len(w) || !nameByte(text[len(w)])) {
			return w
		}
	}
	return ""
}

// hyphenWords lists every word with a hyphen: settings, their values, laws.
var hyphenWords = sync.OnceValue(func() []string {
	words := SettingNames()
	for i := range settingRules {
		words = append(words, settingRules[i].Words...)
	}
	return slices.DeleteFunc(append(words, LawWords()...), func(w string) bool { return !strings.Contains(w, "-") })
})

func isLaw(w string) bool { return slices.Contains(LawWords(), w) }

// isMeasure tells whether a claim may be about w without naming a client.
func isMeasure(w string) bool {
	return slices.Contains([]string{"grants", "writes", "effects", "wasted", "idle", "clean"}, w)
}

// statementWords can start a line, apart from the settings.
func statementWords() []string {
	return []string{"scenario", "let", "at", "every", "maybe", "steps", "use", "run", "sweep", "explore", "expect", "ask", "where", "ties", "lock", "resource"}
}

// suffixWords can stand after a verb.
func suffixWords() []string {
	words := []string{"ttl", "shared", "on", "quorum", "steal", "give up", "timeout", "retry", "wait", "watchdog", "as", "recreate", "if", "unless", "guard", "arrives", "reply", "for", "until", "from", "stop", "empty", "wiped", "frozen", "rate", "afresh"}
	for _, page := range numberSuffixTopics() {
		words = append(words, page.name)
	}
	return words
}

// isLanguageWord tells whether w is a word of the language. Which of them cannot be names is in reserved.go.
func isLanguageWord(w string) bool {
	if w == "ask" { // it only starts a line, and is a natural name for steps that ask for the lock
		return false
	}
	if isKeyword(w) || w == wordMe {
		return true
	}
	for _, list := range [...][]string{SettingNames(), OutcomeWords(), LawWords(), statementWords(), suffixWords(), verbWords(),
		GuardWords(), {"cut", "heal", "checked", "valid", "final", "holds", "believes", "blocked", "token", "grants",
			"writes", "effects", "wasted", "idle", "clean", "always", "sometimes"}} {
		if slices.Contains(list, w) {
			return true
		}
	}
	return slices.ContainsFunc(SettingNames(), func(s string) bool { return settingWord(s, w) })
}
