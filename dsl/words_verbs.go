package dsl

import (
	"slices"
	"strings"
)

// actors is a set of kinds of actors.
type actors uint8

const (
	byClient actors = 1 << iota
	byServer
	byResource
)

// verbRule says who may do a verb, what may come of it and which suffixes it takes. The checker, the completion and the
// pages of `dlock explain` follow from it.
type verbRule struct {
	verb     Verb
	by       actors
	of       naming
	outcomes []string // success first; none: it cannot fail and takes no block
	suffixes []string // by the name that item.kind gives them
	needs    []string // one of these
	needHint string
	addHint  string // replaces needHint, if set, for a step that has other suffixes
	page     topic
}

const (
	partText    = "text"
	partJump    = "jump"
	partStop    = "stop"
	partRate    = "rate"
	partLose    = "lose"
	partFrozen  = "frozen"
	partArrives = "arrives"
	partReply   = "reply"
	partEnd     = "end"    // of a pause, either way
	partChange  = "change" // of a clock, either way
)

// numberSuffix is a suffix of one or two words and a formula. The parser, the checker and the help follow from its row.
type numberSuffix struct {
	word, second string // verbRule.suffixes lists it by word
	slot         func(*Step) *Expr
	page         topic // none if word is also a verb, whose page explains both
}

var numberSuffixes = []numberSuffix{
	{word: "watchdog", second: "every", slot: func(s *Step) *Expr { return &s.Watchdog }},
	{word: "keepalive", second: "every", slot: func(s *Step) *Expr { return &s.Watchdog }},
	{word: "tries", slot: func(s *Step) *Expr { return &s.Tries },
		page: topic{name: "tries", what: "limit the attempts of a retry",
			text:    "`retry every K tries N` asks at most N times, including the first, and is then denied. With `until`, the earlier limit applies.",
			example: "at 0 A acquire ttl 10\nat 1 B acquire ttl 10 retry every 2 tries 3\n\nexpect at 5 B denied\n",
			see:     "retry denied"}},
}

func numberSuffixOf(word string) *numberSuffix {
	for i := range numberSuffixes {
		if numberSuffixes[i].word == word {
			return &numberSuffixes[i]
		}
	}
	return nil
}

func numberSuffixTopics() []topic {
	var pages []topic
	for i := range numberSuffixes {
		if page := numberSuffixes[i].page; page.name != "" {
			pages = append(pages, page)
		}
	}
	return pages
}

var verbRules = [...]verbRule{
	{verb: Acquire, by: byClient, of: ofLocks, outcomes: []string{"granted", "denied"},
		suffixes: []string{"ttl", "shared", "on", "quorum", "steal", "give up", "timeout", "retry", "tries", "wait", "watchdog", "as", "afresh", partArrives, partReply},
		needs:    []string{"ttl"}, needHint: "write `acquire ttl 10`; `ttl none` never ends", addHint: "add `ttl 10`; `ttl none` never ends",
		page: topic{what: "ask the servers for a lease",
			text:    "A quorum of votes is the grant, and the highest vote is its token. Without `retry` it asks once.",
			example: "at 0 A acquire ttl 10\nat 5 B acquire ttl 10 retry every 1 {\n  +1  read\n}\n\nexpect at 0  A granted\nexpect at 10 B granted\n",
			see:     "ttl retry watchdog granted denied"}},
	{verb: Renew, by: byClient, of: ofLock, outcomes: []string{"renewed", "lost", "unheard"},
		suffixes: []string{"ttl", "as", "recreate", "give up", "timeout", partArrives, partReply},
		needs:    []string{"ttl"}, needHint: "write `renew ttl 10`", addHint: "add `ttl 10`",
		page: topic{what: "move the end of one's own leases",
			text:    "A quorum of living leases makes it good. A lease that is over cannot be renewed; `recreate` takes missing ones again, with a new token.",
			example: "at 0 A acquire ttl 10\nat 8 A renew ttl 10\n\nexpect at 17 A holds\nexpect at 18 nobody holds\n",
			see:     "watchdog renewed lost"}},
	{verb: Release, by: byClient, of: ofLock, outcomes: []string{"released", "expired", "taken", "unheard"}, suffixes: []string{"as", partArrives, partReply},
		page: topic{what: "give the lock back at every server",
			text:    "A quorum of living leases makes it good. A late release changes nothing: the owner is compared.",
			example: "at 0 A acquire ttl 10\nat 3 A release\n\nexpect at 3 A released\nexpect at 3 nobody holds\n",
			see:     "released expired taken owner-check"}},
	{verb: Read, by: byClient, of: ofResource, outcomes: []string{"heard", "unheard"}, suffixes: []string{partArrives, partReply},
		page: topic{what: "copy the resource's value and version",
			text:    "An `append` writes this copy with a text after it. Read after the grant: an older copy misses what others wrote.",
			example: "initial \"x\"\n\nat 0 A acquire ttl 10\nat 1 A read\nat 2 A append \"A\"\n\nexpect final \"xA\"\n",
			see:     "append lost-update guard"}},
	{verb: Append, by: byClient, of: toResource, outcomes: []string{"accepted", "rejected", "unheard"},
		suffixes: []string{partText, "if", "unless", "guard", partArrives, partReply},
		needs:    []string{partText}, needHint: "write what is appended in quotes: `append \"A\"`",
		page: topic{what: "write the client's copy with a text after it",
			text:    "This is a read-modify-write. The copy is from the client's last read, or from its own last accepted write.",
			example: "at 0 A acquire ttl 10\nat 1 A read\nat 2 A append \"A\"\nat 3 A append \"B\"\n\nexpect final \"AB\"\n",
			see:     "read write lost-update"}},
	{verb: Write, by: byClient, of: toResource, outcomes: []string{"accepted", "rejected", "unheard"},
		suffixes: []string{partText, "if", "unless", "guard", partArrives, partReply},
		needs:    []string{partText}, needHint: "write what is written in quotes: `write \"x\"`",
		page: topic{what: "write a text, whatever was read",
			text:    "It replaces the value on purpose, so it can make no update vanish in the sense of `lost-update`.",
			example: "at 0 A acquire ttl 10\nat 1 A write \"x\"\n\nexpect final \"x\"\nexpect writes 1\n",
			see:     "append guard if"}},
	{verb: Do, by: byClient, of: toResource, outcomes: []string{"done", "rejected", "unheard"},
		suffixes: []string{partText, "if", "unless", "guard", partArrives, partReply},
		needs:    []string{partText}, needHint: "write the name of the effect in quotes: `do \"invoice 7\"`",
		page: topic{what: "have something done that cannot be taken back",
			text:    "A mail, a charge, a job that is started. The resource carries it out and keeps its value as it is. It carries the client's token as a write does. Two effects with one name are the same one.",
			example: "at 0 A acquire ttl 10\nat 1 A do \"invoice 7\" reply lost\nat 3 A do \"invoice 7\"\n\nexpect at 1 A unheard\nexpect effects 2\nexpect done-twice 1\n",
			see:     "done-twice guard done effects"}},
	{verb: Check, by: byClient, of: ofLock, outcomes: []string{"yes", "no", "unheard"}, suffixes: []string{"as", partArrives, partReply},
		page: topic{what: "ask the servers whether one still holds the lock",
			text:    "The client remembers the answer; `if checked` uses it. An answer can be out of date when the write lands.",
			example: "at 0   A acquire ttl 10\nat 10  A check\n\nexpect at 10 A no\n",
			see:     "if yes no believes"}},
	{verb: Notice, by: byClient, of: ofLock,
		page: topic{what: "learn that one no longer holds the lock",
			text:    "The client's belief ends here, without a message.",
			example: "at 0 A acquire ttl 10\nat 2 s1..s5 revoke\nat 5 A notice\n\nexpect at 4 A believes\nexpect at 5 nobody believes\n",
			see:     "assume believes check"}},
	{verb: Assume, by: byClient, of: ofLock,
		page: topic{what: "believe that one holds the lock, without reason",
			text:    "The opposite of `notice`: an error taken for success, or a flag that nobody reset. No server is asked. The client's token and its copy stay as they were, and `if valid` stays false: no grant says how long a lease would last.",
			example: "at 0 A acquire ttl 10\nat 1 B assume\nat 2 B write \"B\"\n\nexpect at 1 B believes\nexpect unlocked-write 1\n",
			see:     "notice believes double-belief"}},
	{verb: Pause, by: byClient, suffixes: []string{"for", "until"},
		needs: []string{"for", "until"}, needHint: "write `pause for 14` or `pause until 16`",
		page: topic{what: "execute nothing for a while",
			text:    "A long garbage collection, or a suspended machine. `pause for N` covers N ticks, `pause until T` ends just before T. Its leases run on.",
			example: "at 0   A acquire ttl 10\nat 1   A pause for 14\nat 15  A write \"A\"\n\nexpect unlocked-write 1\n",
			see:     "crash clock stale-write"}},
	{verb: Crash, by: byClient | byServer, suffixes: []string{partFrozen},
		page: topic{what: "stop at once",
			text:    "What a client had sent still lands; it does nothing more until its `restart`. A server that is down answers nothing until its `restart`; it keeps its state, and its clock goes on. With `crash frozen` its clock stands until the `restart`.",
			example: "at 0 A acquire ttl 10\nat 1 A crash\nat 2 B acquire ttl 10 retry every 1\n\nexpect B blocked 8\n",
			see:     "restart pause"}},
	{verb: WatchdogStop, by: byClient, of: ofLock, suffixes: []string{partStop},
		needs: []string{partStop}, needHint: "write `watchdog stop`; a watchdog is started by `acquire ttl 10 watchdog every 3`",
		page: topic{what: "renew in the background",
			text:    "`acquire ttl N watchdog every K` renews until the release, a crash or `watchdog stop`. It does not run while its client is paused.",
			example: "at 0   A acquire ttl 10 watchdog every 3\nat 30  A watchdog stop\n\nexpect at 30 A holds\nexpect at 40 nobody holds\n",
			see:     "renew pause lost"}},
	{verb: Connect, by: byClient, outcomes: []string{"connected", "denied", "unheard"},
		suffixes: []string{"ttl", "keepalive", "as", partArrives, partReply},
		needs:    []string{"ttl"}, needHint: "write `connect ttl 10`; `ttl none` never ends", addHint: "add `ttl 10`; `ttl none` never ends",
		page: topic{what: "open a session",
			text:    "A lock that is acquired without a ttl belongs to its client's newest session, and ends with it. At each server the session ends N ticks after its last keepalive landed there. `keepalive every K` sends them. Without `as` its id is the client's name. A connect under the id of a living session finds that one, with its locks.",
			example: "servers 1\n\nat 0 A connect as \"s-1\" ttl 10 keepalive every 3\nat 0 A acquire\nat 7 A crash\n\nexpect at 15 A holds\nexpect at 16 nobody holds\n",
			see:     "keepalive disconnect connected as"}},
	{verb: Keepalive, by: byClient, outcomes: []string{"renewed", "lost", "unheard"}, suffixes: []string{partStop, "as", partArrives, partReply},
		page: topic{what: "tell the servers that a session goes on",
			text:    "One message keeps all locks of the session. `connect ttl 10 keepalive every 3` sends them in the background, until a disconnect, a crash or `keepalive stop`. They are not sent while the client is paused. `lost`: so many servers say that the session is over that no quorum can have it, and only now does the client know.",
			example: "servers 1\n\nat 0   A connect ttl 10\nat 0   A acquire\nat 8   A keepalive\nat 20  A keepalive\n\nexpect at 17 A holds\nexpect at 19 A believes\nexpect at 20 A lost\n",
			see:     "connect renewed lost"}},
	{verb: Disconnect, by: byClient, outcomes: []string{"released", "expired", "unheard"}, suffixes: []string{"as", partArrives, partReply},
		page: topic{what: "end a session and give all its locks back",
			text:    "`disconnect as \"s-1\"` ends another session than the client's newest.",
			example: "servers 1\nlock stock\nlock orders\n\nat 0 A connect ttl 10\nat 0 A acquire stock orders\nat 5 A disconnect\n\nexpect at 5 A released\nexpect at 5 nobody holds stock\n",
			see:     "connect released release"}},
	{verb: Restart, by: byClient | byServer, suffixes: []string{partLose},
		page: topic{what: "bring a server or a client up again",
			text:    "A server keeps all its state; with `restart empty` it loses its lease, with `restart wiped` its token counter too. A client comes back under its name with an empty memory: no belief, no copy, no token, no owner id. What it held is still held. Its later lines happen again; its blocks, retries and watchdogs from before do not.",
			example: "at 0 A acquire ttl 10\nat 1 s1..s3 crash\nat 2 s1..s3 restart empty\nat 3 B acquire ttl 10\n\nexpect at 3 B granted\nexpect double-hold 1\n",
			see:     "crash overlap tokens"}},
	{verb: Clock, by: byClient | byServer, suffixes: []string{partJump, partStop, partRate},
		needs: []string{partJump, partStop, partRate}, needHint: "write `clock +20`, `clock -5`, `clock stop` or `clock rate 3/2`",
		page: topic{what: "let a clock jump, stop or drift",
			text:    "`clock +20` and `clock -5` jump, `clock stop` stands still, `clock rate 3/2` counts three ticks while two pass. A clock set back revives no lease that has ended.",
			example: "servers 1\n\nat 0 A acquire ttl 10\nat 3 s1 clock +20\nat 4 B acquire ttl 10\n\nexpect overlap 1\n",
			see:     "rate judge overlap"}},
	{verb: Revoke, by: byServer, of: ofLock,
		page: topic{what: "unlock a server by force",
			text:    "An administrator frees the lock without asking its holder. The holder still believes that it has the lock.",
			example: "at 0 A acquire ttl 10\nat 2 s1..s5 revoke\n\nexpect at 2 nobody holds\nexpect at 2 A believes\n",
			see:     "notice lock-delay overlap"}},
	{verb: Forget, by: byResource, of: ofResource,
		page: topic{what: "let the resource lose its highest token",
			text:    "`resource forget`: afterwards the fence lets an old token pass again, and `guard once` an effect that was carried out before.",
			example: "fencing on\n\nat 0 A acquire ttl 1\nat 1 B acquire ttl 1\nat 1 B write \"B\"\nat 2 resource forget\nat 3 A write \"A\"\n\nexpect stale-write 1\n",
			see:     "fencing fence-at stale-write"}},
}

// ruleOf gives the rule of a verb's first word.
func ruleOf(word string) (*verbRule, bool) {
	if word == "watchdog" {
		word = string(WatchdogStop)
	}
	for i := range verbRules {
		if string(verbRules[i].verb) == word {
			return &verbRules[i], true
		}
	}
	return nil, false
}

// verbWords lists the words that can follow an actor.
func verbWords() []string {
	words := make([]string, len(verbRules))
	for i := range verbRules {
		words[i], _, _ = strings.Cut(string(verbRules[i].verb), " ")
	}
	return words
}

func isVerb(word string) bool { return slices.Contains(verbWords(), word) }

// verbsOf lists the verbs of a kind of actor.
func verbsOf(by actors) []string {
	var out []string
	for i := range verbRules {
		if verbRules[i].by&by != 0 {
			out = append(out, string(verbRules[i].verb))
		}
	}
	return out
}

// outcomesOf lists what can come of a step, success first.
func outcomesOf(rule *verbRule, s *Step) []string {
	if s.Verb == Keepalive && s.Stop {
		return nil
	}
	out := slices.Clone(rule.outcomes)
	if s.conditional() {
		out = append(out, "skipped")
	}
	if s.Watchdog != nil || s.Verb == Acquire && s.TTL == nil { // a lock is also lost with its session
		out = append(out, "lost")
	}
	return out
}

// answeredVerbs lists the verbs that have outcomes.
func answeredVerbs() []string {
	var out []string
	for i := range verbRules {
		if len(verbRules[i].outcomes) > 0 {
			out = append(out, string(verbRules[i].verb))
		}
	}
	return out
}

// VerbMeaning says in a clause what a verb does.
func VerbMeaning(verb string) string {
	if rule, known := ruleOf(verb); known {
		return rule.page.what
	}
	return ""
}

// VerbOutcomes lists the outcomes of a verb, success first; there are none if it cannot fail.
func VerbOutcomes(verb string) []string {
	if rule, known := ruleOf(verb); known {
		return slices.Clone(rule.outcomes)
	}
	return nil
}

// verbTopics are the pages about the verbs, those of the network last.
func verbTopics() []topic {
	var pages []topic
	for i, word := range verbWords() {
		pages = append(pages, verbRules[i].page)
		pages[i].name = word
	}
	return append(pages,
		topic{name: "cut", what: "lose all that a client and some servers, or the resource, send each other",
			text:    "`cut A from s1..s3`; without `from` it cuts A off from everything. What is under way when the cut begins arrives.",
			example: "at 0 cut A from s1..s3\nat 1 A acquire ttl 10\nat 5 heal A\n\nexpect at 1 A denied\n",
			see:     "heal arrives reply"},
		topic{name: "heal", what: "end a cut",
			text:    "`heal A` ends all cuts of A, `heal A from s1..s3` a part of one.",
			example: "at 0 cut A\nat 5 heal A\nat 6 A acquire ttl 10\n\nexpect at 6 A granted\n",
			see:     "cut"})
}
