package dsl

import (
	"slices"

	"github.com/alecthomas/participle/v2"
	"github.com/alecthomas/participle/v2/lexer"
)

// SettingRule describes a setting. The lexer, the checker, the completion, the pages of `dlock explain` and the values that a
// program starts with follow from it. Where the value lands is said at the fields of engine.Settings.
type SettingRule struct {
	Name     string
	Words    []string // what it may be set to; "number" and "text" stand for those. The first word is the default.
	Default  int64    // of a setting that is always a number
	UpTo     int64    // its number counts things, from 1 to so many; 0: it counts ticks
	Compared bool     // it is a number in every run, so a condition can compare it
	Rare     bool     // few schedules have it: JSON leaves it out at its default
	Needs    string   // the setting without which it has no effect; see offWord
	page     topic
}

// settingRules is in the order in which people see the settings.
var settingRules = []SettingRule{
	{Name: "servers", Words: []string{"number"}, Default: 5, UpTo: MaxServers, Compared: true,
		page: topic{what: "how many lock servers there are",
			text:    "They are called s1, s2 and so on.",
			example: "servers 3\n\nat 0 A acquire ttl 10\nat 1 s3 crash\n\nexpect at 1 A holds\n", see: "quorum on"}},
	{Name: "quorum", Words: []string{"majority", "number"}, UpTo: MaxServers, Compared: true,
		page: topic{what: "how many votes make a grant",
			text:    "It is counted over all servers, not over those that are asked. Below a majority two clients can hold the lock at once. An acquire may count for itself: `acquire ttl 10 quorum 2`, or `quorum answered`, a majority of the servers that answered.",
			example: "servers 4\nquorum 2\n\nat 0 A acquire ttl 10 on s1..s2\nat 0 B acquire ttl 10 on s3..s4\n\nexpect double-hold 1\n", see: "servers double-hold acquire"}},
	{Name: "fencing", Words: []string{"off", "on", "strict"},
		page: topic{what: "whether the resource compares tokens on writes",
			text:    "`on` refuses a token lower than the highest that the resource knows; `strict` takes each token once. It needs tokens that rise.",
			example: "at 0 A acquire ttl 1\nat 1 B acquire ttl 1\nat 1 B write \"B\"\nat 2 A write \"A\"\n\nrun \"off\" {\n  expect stale-write 1\n}\n\nrun \"on\" {\n  fencing on\n  expect at 2 A rejected\n}\n", see: "token fence-at stale-write tokens"}},
	{Name: "fence-at", Words: []string{"write", "read", "grant"}, Needs: "fencing",
		page: topic{what: "when the resource learns a token",
			text:    "`write`: with an accepted write. `read`: with a read too. `grant`: already when the quorum of a grant is cast.",
			example: "fencing on\nfence-at read\n\nat 0 A acquire ttl 1\nat 1 B acquire ttl 9\nat 2 B read\nat 3 A write \"A\"\n\nexpect at 3 A rejected\n", see: "fencing read lost-update"}},
	{Name: "leases", Words: []string{"on", "off"},
		page: topic{what: "whether leases run out",
			text:    "`off` makes the lock an ordinary mutex: a client that crashes keeps it for ever.",
			example: "leases off\n\nat 0 A acquire ttl 5\nat 1 A crash\nat 2 B acquire ttl 5 retry every 1\n\nexpect deadlock 1\n", see: "ttl deadlock lock-delay"}},
	{Name: "handback", Words: []string{"all", "confirmed", "off"},
		page: topic{what: "which votes of a denied attempt are given back",
			text:    "`all`: also those whose answer was lost; `confirmed`: those that it heard of; `off`: none.",
			example: "handback off\nservers 3\n\nat 0 A acquire ttl 5 arrives never at s1 s2\nat 1 B acquire ttl 5 arrives never at s1\n\nexpect at 0 A denied\nexpect at 1 B denied\n", see: "denied orphan"}},
	{Name: "tokens", Words: []string{"counters", "ordered"},
		page: topic{what: "who numbers the grants",
			text:    "`counters`: every server counts its votes, and a grant's token is the highest of its own. `ordered`: one log numbers the grants.",
			example: "tokens ordered\n\nat 0 A acquire ttl 1\nat 1 B acquire ttl 1\n\nexpect A token 1\nexpect B token 2\n", see: "token token-regress fencing"}},
	{Name: "validity", Words: []string{"off", "on", "number"}, Needs: "leases",
		page: topic{what: "whether a client takes a grant that comes late",
			text:    "The client's own check of Redlock: a grant counts as denied if its ttl, less the margin, has passed on the client's clock since it asked.",
			example: "validity on\n\nat 0 A acquire ttl 5 reply +5\n\nexpect at 5 A denied\n", see: "denied reply if"}},
	{Name: "judge", Words: []string{"server", "caller", "caller-ttl", "observed"}, Needs: "leases",
		page: topic{what: "whose clock says that a lease is over",
			text:    "`server`: the server's. `caller`: the asking client's, which stamps the lease too. `caller-ttl`: the asker's own ttl, counted from the last vote or renewal. `observed`: the asker's, once it has seen the same record, unchanged, for the record's ttl.",
			example: "judge caller-ttl\n\nat 0 A acquire ttl 10\nat 3 B acquire ttl 2\n\nexpect at 3 B granted\nexpect double-hold 1\n", see: "clock ttl"}},
	{Name: "lock-delay", Words: []string{"number"}, Compared: true, Needs: "leases",
		page: topic{what: "how long a server stays closed after a lease ran out",
			text:    "A lease that is released frees the server at once.",
			example: "lock-delay 5\n\nat 0 A acquire ttl 10\nat 1 B acquire ttl 10 retry every 1\n\nexpect at 15 B granted\n", see: "ttl revoke"}},
	{Name: "reentrant", Words: []string{"off", "on"},
		page: topic{what: "whether the holder may acquire again",
			text:    "`on`: its living leases get a new end and keep their token, and one release frees them, however often they were acquired. `off`: it is denied.",
			example: "at 0 A acquire ttl 10\nat 2 A acquire ttl 10\n\nrun \"off\" {\n  expect at 2 A denied\n}\n\nrun \"on\" {\n  reentrant on\n  expect at 2 A granted\n}\n", see: "acquire as"}},
	{Name: "owner-check", Words: []string{"on", "off"},
		page: topic{what: "whether release and renew compare the owner",
			text:    "`off`: a late release frees the lock of whoever holds it now.",
			example: "owner-check off\n\nat 0 A acquire ttl 2\nat 2 B acquire ttl 9\nat 3 A release\n\nexpect at 3 nobody holds\n", see: "release as"}},
	{Name: "permits", Words: []string{"number"}, Default: 1, UpTo: MaxPermits, Compared: true, Rare: true,
		page: topic{what: "how many may have the lock at once",
			text:    "More than one make a semaphore of the lock: each server gives so many leases, one for each owner id. `overlap`, `double-hold` and `double-belief` count what goes beyond that. With several servers a majority is no longer enough: write a quorum of more than `servers * permits / (permits + 1)`.",
			example: "servers 1\npermits 2\n\nat 0 A acquire ttl 10\nat 1 B acquire ttl 10\nat 2 C acquire ttl 10\n\nexpect at 1 B granted\nexpect at 2 C denied\nexpect no double-hold\n", see: "shared as quorum"}},
	{Name: "initial", Words: []string{"text"},
		page: topic{what: "the first value of the resource",
			text:    "It has version 0, and it is every client's copy until the client reads.",
			example: "initial \"x\"\n\nat 0 A acquire ttl 5\nat 1 A append \"A\"\n\nexpect final \"xA\"\n", see: "read final"}},
	{Name: "waiting", Words: []string{"poll", "queue"}, Rare: true,
		page: topic{what: "how the lock gets to those who wait for it",
			text:    "`poll`: it is free until somebody asks again. `queue`: it passes to the first in its queue at the moment at which it is free; `acquire … wait` stands there. One place has to order the queue: `servers 1`, or `tokens ordered`.",
			example: "servers 1\nwaiting queue\n\nat 0 A acquire ttl 10\nat 1 B acquire ttl 10 wait\nat 2 C acquire ttl 10 wait\nat 4 A release\n\nexpect at 4  B granted\nexpect at 14 C granted\n", see: "wait queue-grace unfair retry"}},
	{Name: "queue-grace", Words: []string{"number"}, Needs: "waiting", Rare: true,
		page: topic{what: "how long the lock waits for a dead waiter",
			text:    "Nobody can tell a waiter that crashed from one that is slow. The lock is free for so many ticks and waits for it, then the next one has its turn. A waiter that was only cut off, and comes back in time, gets the lock.",
			example: "servers 1\nwaiting queue\nqueue-grace 5\n\nat 0 A acquire ttl 10\nat 1 B acquire ttl 10 wait\nat 2 B crash\nat 3 C acquire ttl 10 wait\n\nexpect at 15 C granted\nexpect idle 5\n", see: "waiting wait crash idle"}},
	{Name: "horizon", Words: []string{"number"}, Compared: true,
		page: topic{what: "where retries, waits and watchdogs stop",
			text:    "By default 200 ticks after the last scheduled tick, or later if blocks, leases, pauses or waiting clients need more time. Nothing else stops there.",
			example: "horizon 3\n\nat 0 A acquire ttl 10\nat 1 B acquire ttl 1 retry every 1\n\nexpect starvation 1\n", see: "retry starvation"}},
}

// RuleOfSetting gives the rule of a setting; nil if there is no such setting.
func RuleOfSetting(name string) *SettingRule {
	for i := range settingRules {
		if settingRules[i].Name == name {
			return &settingRules[i]
		}
	}
	return nil
}

// offWord gives the word by which a setting is not there: "off", or else its default.
func offWord(setting string) string {
	words := SettingWords(setting)
	if slices.Contains(words, "off") {
		return "off"
	}
	return words[0]
}

// SettingNames lists every setting.
func SettingNames() []string {
	names := make([]string, len(settingRules))
	for i := range settingRules {
		names[i] = settingRules[i].Name
	}
	return names
}

// SettingWords lists the words that a setting may be set to; a setting that takes a number or a text has "number" or
// "text" among them.
func SettingWords(name string) []string {
	if s := RuleOfSetting(name); s != nil {
		return slices.Clone(s.Words)
	}
	return nil
}

func isSetting(name string) bool { return RuleOfSetting(name) != nil }

// settingWord tells whether word is one of the setting's own words.
func settingWord(setting, word string) bool {
	return word != "number" && word != "text" && slices.Contains(SettingWords(setting), word)
}

// takesNumber tells whether a setting may be a number.
func takesNumber(setting string) bool { return slices.Contains(SettingWords(setting), "number") }

// compared tells whether a condition can compare a setting.
func compared(setting string) bool {
	s := RuleOfSetting(setting)
	return s != nil && s.Compared
}

// comparedSettings lists the settings that a condition can compare.
func comparedSettings() []string {
	return slices.DeleteFunc(SettingNames(), func(name string) bool { return !compared(name) })
}

// needing lists the settings that have no effect while another one is not there.
func needing(other string) []string {
	return slices.DeleteFunc(SettingNames(), func(name string) bool { return RuleOfSetting(name).Needs != other })
}

// settingTopics are the pages about the settings.
func settingTopics() []topic {
	pages := make([]topic, len(settingRules))
	for i := range settingRules {
		pages[i] = settingRules[i].page
		pages[i].name = settingRules[i].Name
	}
	return pages
}

// Parse implements participle.Parseable: a line that starts with the name of a setting sets it.
func (n *settingName) Parse(lex *lexer.PeekingLexer) error {
	t := lex.Peek()
	if !isSetting(t.Value) {
		return participle.NextMatch
	}
	n.Pos, n.Text = t.Pos, lex.Next().Value
	return nil
}
