package dsl

import (
	"slices"
	"strings"
	"sync"

	"dlock/internal/source/profile"
)

// topic is a page about one word of the language. Who may do a verb, which outcomes and suffixes it has and what a setting
// takes come from the tables that the checker uses.
type topic struct {
	name, what, text string
	example          string // a whole file, whose claims hold
	see              string // other topics, divided by blanks
}

// TopicGroup is a kind of words.
type TopicGroup struct {
	Name  string
	Names []string
}

type topicKind struct {
	name, kind string // kind stands before what a page says
	list       []topic
}

var topicGroups = sync.OnceValue(func() []topicKind {
	return []topicKind{
		{"laws", "law", lawTopics},
		{"verbs", "verb", verbTopics()},
		{"after a verb", "after a verb", slices.Concat(suffixTopics, numberSuffixTopics())},
		{"outcomes", "outcome", outcomeTopics},
		{"settings", "setting", settingTopics()},
		{"profiles", "profile", profileTopics()},
		{"lines", "line", lineTopics},
		{"claims", "claim", claimTopics},
		{"ideas", "idea", ideaTopics},
	}
})

// topicAliases are words that are told on the page of another one. The words of settings are added to them.
var topicAliases = []habit{
	{"empty wiped", "restart"}, {"frozen", "crash"}, {"give-up give", "give up"}, {"for until", "pause"}, {"stop", "clock"}, {"from", "reply"}, {"checked valid", "if"},
	{strings.Join(slices.DeleteFunc(GuardWords(), func(w string) bool { return w == "lock" }), " "), "guard"}, {"guarded locks of", "lock"}, {"answered", "quorum"}, {"nobody holder", "holds"}, {"belief", "believes"},
	{"sometimes in", "always"}, {"over by step cell cells", "sweep"}, {"none", "ttl"}, {"sessions", "session"}, {"ticks time", "tick"}, {"fence", "fencing"},
	{"fencing-token sequencer", "token"}, {"member members family", "explore"}, {"hole holes", "any"}, {"block", "when"},
	{"claim claims", "expect"}, {"partition", "cut"}, {"mutex", "leases"}, {"livelock", "wasted"},
	// What transcripts say came of a step.
	{"runs-out", "ttl"}, {"runs", "run"}, {"paused", "pause"}, {"gone crashed down", "crash"}, {"up", "restart"}, {"jumps", "clock"},
	{"stopped", "watchdog"}, {"unlocked", "revoke"}, {"freed", "owner-check"}, {"knows", "notice"},
	{"forgets resource-forget", "forget"}, {"sent", "arrives"}, {"waits", "wait"},
	{"clients", "client"}, {"nodes node", "server"}, {"goldens transcript", "golden"}, {"votes", "vote"},
}

var aliasOf = sync.OnceValue(func() map[string]string {
	m := byWord(topicAliases)
	known := TopicNames()
	for _, s := range settingRules {
		for _, w := range s.Words {
			if !slices.Contains(known, w) && w != "number" && w != "text" && w != "off" && m[w] == "" {
				m[w] = s.Name
			}
		}
	}
	return m
})

// TopicGroups lists the words that have a page, by kind.
func TopicGroups() []TopicGroup {
	var out []TopicGroup
	for _, g := range topicGroups() {
		group := TopicGroup{Name: g.name}
		for _, t := range g.list {
			group.Names = append(group.Names, t.name)
		}
		out = append(out, group)
	}
	return out
}

// TopicNames lists every word that has a page.
func TopicNames() []string {
	var out []string
	for _, g := range TopicGroups() {
		out = append(out, g.Names...)
	}
	return out
}

// TopicOf gives the page about some words of the language: one word, a word with what stands before or after it ("guard
// version", "no stale-write"), or the two halves of a word with a hyphen.
func TopicOf(words string) (CodePage, bool) {
	parts := strings.Fields(strings.ToLower(words))
	for _, name := range slices.Concat([]string{strings.Join(parts, "-")}, parts) {
		if len(parts) > 1 && (name == "expect" || name == "no" || name == "at") {
			continue
		}
		if to := aliasOf()[name]; to != "" {
			name = to
		}
		for _, g := range topicGroups() {
			for i := range g.list {
				if g.list[i].name == name {
					return g.list[i].page(g.kind), true
				}
			}
		}
	}
	return CodePage{}, false
}

// page writes a topic as the page of a code is written.
func (t *topic) page(kind string) CodePage {
	if p := profile.Named(t.name); p != nil {
		t = profilePage(*t, p)
	}
	var b strings.Builder
	for _, part := range [...]string{t.text, t.facts()} {
		if part != "" {
			b.WriteString(part + "\n\n")
		}
	}
	b.WriteString("Example:\n\n```dlk\n" + t.example + "```\n\n")
	b.WriteString("See also: " + strings.Join(strings.Fields(t.see), ", ") + ".\n")
	return CodePage{Code: t.name, Title: kind + ": " + t.what, Text: b.String()}
}

// facts are what the checker's own tables say about a word.
func (t *topic) facts() string {
	var out []string
	add := func(what string, words []string) {
		if len(words) > 0 {
			out = append(out, what+strings.Join(words, ", ")+".")
		}
	}
	if words := SettingWords(t.name); words != nil {
		out = append(out, "It takes "+values(words)+".")
		if len(words) > 1 {
			out = append(out, "The default is `"+words[0]+"`.")
		}
	}
	var after, from []string
	for i := range verbRules {
		rule := &verbRules[i]
		verb := string(rule.verb)
		word, _, _ := strings.Cut(verb, " ")
		if word == t.name {
			out = append(out, "Who does it: "+strings.Join(whoCan(rule.by), ", ")+".")
			add("Outcomes: ", rule.outcomes)
			add("What may follow: ", slices.DeleteFunc(slices.Clone(rule.suffixes), func(s string) bool { return !slices.Contains(suffixWords(), s) }))
		}
		if slices.Contains(rule.suffixes, t.name) {
			after = append(after, verb)
		}
		if slices.Contains(rule.outcomes, t.name) {
			from = append(from, verb)
		}
	}
	add("It follows: ", after)
	add("An outcome of: ", from)
	return strings.Join(out, " ")
}
