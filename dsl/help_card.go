package dsl

import (
	"slices"
	"strconv"
	"strings"
	"sync"
)

// CardPart is a part of the card: a kind of words, each with how it is written.
type CardPart struct {
	Name    string
	Entries []CardEntry
}

// CardEntry is a line of the card.
type CardEntry struct {
	Form  string // how it is written; a bar stands between two ways, brackets around what can be left out
	Means string
	With  string // of a verb its outcomes, of a suffix the verbs that it follows
}

// cardForms says how words are written that take something. A word that is not here is written as its page shows it first.
var cardForms = sync.OnceValue(func() map[string]string {
	return map[string]string{
		"scenario": `scenario "TITLE"`, "let": "let NAME = FORMULA", "at": "at T ACTOR VERB …", "every": "every K from T to T ACTOR VERB …",
		"maybe": "maybe [NAME] at …", "any": "any 0..9 [step K] | 3, 7 | s1..s5", "when": "} when OUTCOME {", "steps": "steps NAME(a, b) {",
		"use": `use NAME(1, "A")`, "run": `run "NAME" {`, "sweep": `sweep "NAME" over NAME in 1..9 {`, "explore": `explore "NAME" {`,
		"ask": `ask at T A "QUESTION"`, "where": "where CONDITION", "ties": "ties any", "lock": "lock NAME [{ SETTING … }]", "resource": "resource NAME guarded by LOCK",
		"cut": "cut A [from s1..s3]", "heal": "heal A [from s1..s3]",

		partText: `"A"`, partJump: "+N | -N", partLose: "empty | wiped", "ttl": "ttl N | none", "on": "on s1..s3",
		"quorum": "quorum N | answered", "give up": "give up +N", "retry": "retry every K [until T]", "wait": "wait [until T] [every K]",
		"tries": "tries N", "watchdog": "watchdog every K", "keepalive": "keepalive every K",
		"as": `as "id"`, "if": `if checked | valid | value "x"`, partArrives: "arrives T | never [at s3]", partReply: "reply T | lost [from s3]",
		"for": "for N", "until": "until T",

		"final": `final "A"`, "value": `at T value "A"`, "holds": "at T A | nobody holds", "believes": "at T A | nobody believes",
		"never": "A never OUTCOME", "blocked": "A blocked [<= | >=] N", "token": "A token N", "iff": "CLAIM iff CONDITION",
		"always": "always | sometimes | never CLAIM",
	}
})

// cardMeanings are about words without a page of their own, and about lines that say more than the page's first word.
var cardMeanings = sync.OnceValue(func() map[string]string {
	return map[string]string{
		"quorum": "how many votes make this grant", "wait": "stand in the lock's queue", "watchdog": "renew in the background",
		"tries": "limit the attempts of a retry", "keepalive": "keep the session in the background", partStop: "let it stand still, or stall",
		partLose: "what a server has lost: its lease; its token counter too", partFrozen: "the server's clock stands until it is up",
		"always": "in an explore block: in every member; in some; in none", "resource": "one more resource that a lock protects",
		"holds": "a client's leases live on a quorum; nobody's do", "believes": "a client believes that it holds the lock; nobody does",
		"lock": "a lock with a name, and a resource of that name", "cut": "lose what a client and servers send each other",
		"wasted": "how many grants their client wrote under in vain",
	}
})

// Card gives the whole language on a page, out of the tables that the checker uses.
func Card() []CardPart {
	return []CardPart{
		{"Lines", lineEntries()}, {"Verbs", verbEntries()}, {"After a verb", suffixEntries()}, {"Settings, the default first", settingEntries()},
		{"Claims: expect …", claimEntries()}, {"Laws", lawEntries()},
	}
}

// means says what a topic is about.
func (t *topic) means() string {
	if means := cardMeanings()[t.name]; means != "" {
		return means
	}
	return t.what
}

// form says how a topic is written.
func (t *topic) form() string {
	if form := cardForms()[t.name]; form != "" {
		return form
	}
	for i, code := range strings.Split(t.text, "`") {
		if i%2 == 1 && strings.HasPrefix(code, t.name+" ") {
			return code
		}
	}
	return t.name
}

// lineEntries are about the words that start a line, or stand for a part of one.
func lineEntries() []CardEntry {
	entries := []CardEntry{{Form: "SETTING VALUE", Means: "a setting, at the top level or in a block"}}
	var told []string
	for i := range lineTopics {
		t := &lineTopics[i]
		entries, told = append(entries, CardEntry{Form: t.form(), Means: t.means()}), append(told, t.name)
	}
	for i := range ideaTopics {
		if t := &ideaTopics[i]; slices.Contains(statementWords(), t.name) && !slices.Contains(told, t.name) {
			entries = append(entries, CardEntry{Form: t.form(), Means: t.means()})
		}
	}
	return append(entries, CardEntry{Form: "+N VERB …", Means: "in a block: so many ticks after the outcome"},
		CardEntry{Form: "every K from +N to +N VERB …", Means: "in a block: repeatedly after the outcome"})
}

func verbEntries() []CardEntry {
	var entries []CardEntry
	for i := range verbRules {
		r := &verbRules[i]
		var parts []string
		for _, need := range r.needs {
			if !strings.HasSuffix(string(r.verb), " "+need) {
				parts = append(parts, suffixForm(need))
			}
		}
		e := CardEntry{Form: strings.TrimSpace(string(r.verb) + " " + strings.Join(parts, " | ")), Means: r.page.what, With: strings.Join(r.outcomes, ", ")}
		switch {
		case r.by == byResource:
			e.Form = "resource " + e.Form
		case r.by != byClient:
			e.With = strings.Join(whoCan(r.by), ", ")
		}
		entries = append(entries, e)
	}
	for _, t := range verbTopics()[len(verbRules):] {
		entries = append(entries, CardEntry{Form: t.form(), Means: t.means()})
	}
	return entries
}

// suffixEntries are about what may follow a verb; what a verb cannot do without stands with the verb.
func suffixEntries() []CardEntry {
	var entries []CardEntry
	var told []string
	for i := range verbRules {
		for _, kind := range verbRules[i].suffixes {
			if slices.Contains(told, kind) {
				continue
			}
			told = append(told, kind)
			var after []string
			needed := true
			for j := range verbRules {
				if r := &verbRules[j]; slices.Contains(r.suffixes, kind) {
					after = append(after, string(r.verb))
					needed = needed && slices.Contains(r.needs, kind)
				}
			}
			with := strings.Join(after, ", ")
			if slices.Equal(after, answeredVerbs()) {
				with = "all requests"
			}
			switch {
			case needed:
			case kind == "guard":
				entries = append(entries, guardEntries()...)
			default:
				entries = append(entries, CardEntry{suffixForm(kind), suffixTopic(kind).means(), with})
			}
		}
	}
	return entries
}

// suffixTopic gives the page that tells of a suffix.
func suffixTopic(kind string) *topic {
	for i := range suffixTopics {
		if suffixTopics[i].name == kind {
			return &suffixTopics[i]
		}
	}
	to := kind
	if alias := aliasOf()[kind]; alias != "" {
		to = alias
	}
	return &topic{name: kind, what: "see `dlock explain " + to + "`"}
}

func suffixForm(kind string) string { return suffixTopic(kind).form() }

func guardEntries() []CardEntry {
	var entries []CardEntry
	for i := range guardRules {
		g := &guardRules[i]
		var verbs []string
		for j := range verbRules {
			if v := verbRules[j].verb; v.Guards(g.word) {
				verbs = append(verbs, string(v))
			}
		}
		passes, _, _ := strings.Cut(g.passes, ";")
		entries = append(entries, CardEntry{g.usage(), "refused unless " + passes, strings.Join(verbs, ", ")})
	}
	return entries
}

func settingEntries() []CardEntry {
	var entries []CardEntry
	for i := range settingRules {
		s := &settingRules[i]
		var words []string
		for j, w := range s.Words {
			switch {
			case w == "text":
				w = `""`
			case w == "number" && j == 0 && s.Name != "horizon": // its default follows from the schedule
				w = strconv.FormatInt(s.Default, 10)
			case w == "number":
				w = "N"
			}
			words = append(words, w)
		}
		entries = append(entries, CardEntry{Form: s.Name + " " + strings.Join(words, " | "), Means: s.page.what})
	}
	return entries
}

func claimEntries() []CardEntry {
	var entries []CardEntry
	for i := range claimTopics {
		t := &claimTopics[i]
		e := CardEntry{Form: t.form(), Means: t.means()}
		switch {
		case t.name == "expect" || t.name == "vacuous":
			continue
		case isMeasure(t.name) && t.name != "clean":
			e.Form = t.name + " N"
		}
		entries = append(entries, e)
	}
	return append(entries,
		CardEntry{Form: "[at T] A OUTCOME", Means: "a client heard this outcome at a tick"},
		CardEntry{Form: "LAW [N] | no LAW", Means: "the law is broken, N times; it is kept"},
		CardEntry{Form: "CLAIM of NAME", Means: "the claim is about one lock or resource of several"},
		CardEntry{Form: "CLAIM in N", Means: "in an explore block: in exactly so many members"})
}

func lawEntries() []CardEntry {
	var entries []CardEntry
	for _, t := range lawTopics {
		entries = append(entries, CardEntry{Form: t.name, Means: t.means()})
	}
	return entries
}
