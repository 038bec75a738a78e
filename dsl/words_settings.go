package dsl

import (
	"slices"

	"github.com/alecthomas/participle/v2"
	"github.com/alecthomas/participle/v2/lexer"

	"dlock/internal/source/profile"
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
	global   bool     // it cannot be set for one lock
	page     topic
}

// settingRules is in the order in which people see the settings.
var settingRules = []SettingRule{
	{Name: "servers", Words: []string{"number"}, Default: 5, UpTo: MaxServers, Compared: true, global: true,
		page: topic{what: "how many lock servers there are",
			text:    "They are called s1, s2 and so on.",
			example: "servers 3\n\nat 0 A acquire ttl 10\nat 1 s3 crash\n\nexpect at 1 A holds\n", see: "quorum on"}},
	{Name: "quorum", Words: []string{"majority", "number"}, UpTo: MaxServers, Compared: true, global: true,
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
	{Name: "handback", Words: []string{"all", "confirmed", "off", "everywhere"},
		page: topic{what: "which votes of a denied attempt are given back",
			text:    "`all`: also those whose answer was lost; `confirmed`: those that it heard of; `off`: none; `everywhere`: also those whose answer is still under way, as after a timeout.",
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
	{Name: "reentrant", Words: []string{"off", "on", "counted"},
		page: topic{what: "whether the holder may acquire again",
			text:    "`on`: its living leases get a new end and keep their token, and one release frees them, however often they were acquired. `counted`: the same, but each acquire needs its own release. `off`: it is denied.",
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
	{Name: "horizon", Words: []string{"number"}, Compared: true, global: true,
		page: topic{what: "where retries, waits and watchdogs stop",
			text:    "By default 200 ticks after the last scheduled tick, or later if blocks, leases, pauses or waiting clients need more time. Nothing else stops there.",
			example: "horizon 3\n\nat 0 A acquire ttl 10\nat 1 B acquire ttl 1 retry every 1\n\nexpect starvation 1\n", see: "retry starvation"}},
	{Name: "renew-deadline", Words: []string{"off", "ttl", "early", "late", "number"}, Rare: true, global: true,
		page: topic{what: "when a holder gives up by its own clock",
			text:    "It stops believing and renewing, and its `when lost` block runs. `ttl`: one ttl after the last successful answer. `early`: after two thirds of the ttl. `late`: one ttl after that. A number counts from the first background renewal after that answer. A paused client gives up only when it resumes.",
			example: "renew-deadline 10\n\nat 0 A acquire ttl 15 watchdog every 2\nat 5 cut A\n\nexpect at 15 A believes\nexpect at 16 nobody believes\n", see: "loss-notice watchdog keepalive double-belief"}},
	{Name: "loss-notice", Words: []string{"renewal", "deadline", "silent", "watch"}, Rare: true, global: true,
		page: topic{what: "how a holder learns of its loss",
			text:    "`renewal`: from a refused background renewal. `deadline`: it keeps trying until its `renew-deadline`. `silent`: the renewals stop and the holder is not told. `watch`: as soon as it reaches the servers, without a renewal.",
			example: "servers 1\nloss-notice silent\n\nat 0 A acquire ttl 30 watchdog every 10\nat 5 s1 revoke\n\nexpect at 10 A lost\nexpect at 50 A believes\n", see: "renew-deadline watchdog lost"}},
	{Name: "renew-overdue", Words: []string{"skip", "send"}, Rare: true, global: true,
		page: topic{what: "whether a pause skips or delays a renewal",
			text:    "`send`: a background renewal or keepalive that came due during a pause goes out when the pause ends, and the period counts from then.",
			example: "renew-overdue send\n\nat 0 A connect ttl 9 keepalive every 3\nat 0 A acquire\nat 2 A pause until 7\n\nexpect at 7  A renewed\nexpect at 20 A holds\n", see: "pause watchdog keepalive"}},
	{Name: "renew-retry", Words: []string{"number"}, Rare: true, global: true,
		page: topic{what: "how soon an unanswered renewal is retried",
			text:    "It applies to watchdogs and keepalives whose period is longer. With 0 they wait for the next period.",
			example: "renew-retry 1\n\nat 0 A acquire ttl 10 watchdog every 5\nat 4 cut A\nat 7 heal A\n\nexpect at 8  A renewed\nexpect at 20 A holds\n", see: "watchdog keepalive unheard"}},
	{Name: "restart-leases", Words: []string{"kept", "renewed", "dropped"}, Rare: true, global: true,
		page: topic{what: "what a server's restart does to leases",
			text:    "`kept`: leases and sessions keep their ends. `renewed`: none expires while the server is down, and each gets its full ttl again; this needs `judge server`. `dropped`: every restart is a `restart empty`.",
			example: "servers 1\nrestart-leases renewed\n\nat 0 A acquire ttl 10\nat 8 s1 restart\n\nexpect at 17 A holds\nexpect at 18 nobody holds\n", see: "restart ttl"}},
	{Name: "drift-percent", Words: []string{"off", "number"}, Rare: true, UpTo: 99, global: true,
		page: topic{what: "how much of the ttl a client distrusts",
			text:    "The client counts on the ttl less this share, which is rounded down. After that a grant is denied, a renewal is lost and `if valid` skips.",
			example: "drift-percent 1\n\nat 0   A acquire ttl 100\nat 99  A write \"A\" if valid\n\nexpect at 99 A skipped\n", see: "validity if"}},
	{Name: "timeout-percent", Words: []string{"off", "number"}, Rare: true, UpTo: 100, global: true,
		page: topic{what: "how much of the ttl a request may take",
			text:    "The default `give up` of `acquire` and `renew`, rounded up. It does not limit a `wait`.",
			example: "timeout-percent 5\n\nat 0 A acquire ttl 100 reply +9\n\nexpect at 5 A denied\n", see: "handback denied"}},
	{Name: "ttl-factor", Words: []string{"off", "number"}, Rare: true, UpTo: 10, global: true,
		page: topic{what: "how many ttls the servers really wait",
			text:    "The servers keep a lease or a session for this multiple of its ttl. Clients still count on the ttl.",
			example: "ttl-factor 2\n\nat 0 A acquire ttl 15\n\nexpect at 29 A holds\nexpect at 30 nobody holds\n", see: "ttl connect"}},
	{Name: "delay-after", Words: []string{"expiry", "disconnect"}, Rare: true,
		page: topic{what: "what starts the lock-delay",
			text:    "`disconnect`: also the end of a session that is closed while it holds the lock. A release never starts it.",
			example: "lock-delay 15\ndelay-after disconnect\n\nat 0 A connect ttl 15\nat 0 A acquire\nat 1 B acquire ttl 15 retry every 1\nat 5 A disconnect\n\nexpect at 20 B granted\n", see: "lock-delay disconnect"}},
	{Name: "crash-closes", Words: []string{"off", "on"}, Rare: true, global: true,
		page: topic{what: "whether a crash frees the client's locks",
			text:    "`on`: the servers that it reaches see its connections close, and end its sessions, leases and queue entries. For a dead host, `cut` the client before it crashes.",
			example: "crash-closes on\n\nat 0 A connect ttl none\nat 0 A acquire\nat 5 A crash\n\nexpect at 5 nobody holds\n", see: "crash cut connect"}},
	{Name: "upgrade", Words: []string{"off", "on"}, Rare: true,
		page: topic{what: "whether the only reader may become writer",
			text:    "`on`: its shared lease becomes exclusive, with a new token and ahead of the queue. With `reentrant counted` the matching release makes it shared again.",
			example: "upgrade on\n\nat 0 A acquire ttl 10 shared\nat 1 A acquire ttl 10\n\nexpect at 1 A granted\n", see: "shared reentrant deadlock-check"}},
	{Name: "deadlock-check", Words: []string{"off", "on", "number"}, Rare: true, global: true,
		page: topic{what: "when a waiter is checked for a deadlock",
			text:    "Each queued request is checked once, so long after it joined; `on` checks at once. If it waits in a cycle it is denied, and its client keeps its other locks. Locks with `permits` are not checked.",
			example: "servers 1\nwaiting queue\ndeadlock-check 5\nlock a\nlock b\n\nat 0 A acquire a ttl 50\nat 0 B acquire b ttl 50\nat 1 A acquire b ttl 50 wait\nat 2 B acquire a ttl 50 wait\n\nexpect at 6 A denied\n", see: "deadlock wait waiting"}},
	{Name: profile.Setting, Words: profile.Words(), Rare: true, global: true,
		page: topic{what: "the settings and defaults of a real system",
			text:    "A bare `acquire` gets the system's ttl, renewal and session, and `acquire wait` waits as its client does. The file can override each value. A file without units supplies the times itself.",
			example: "profile kubernetes\n\nat 0s A acquire\nat 5s cut A\n\nexpect at 15s A believes\nexpect at 16s nobody believes\n", see: "redsync redisson etcd zookeeper consul kubernetes postgres"}},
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
