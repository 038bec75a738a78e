package dsl

import (
	"slices"
	"strings"

	"github.com/alecthomas/participle/v2/lexer"

	"dlock/internal/source/duration"
)

// text gives a suffix as it is written.
func (c *checker) text(it *item) string {
	return strings.TrimSpace(c.row.text[it.Pos.Offset-c.row.start.Offset : it.EndPos.Offset-c.row.start.Offset])
}

// needHint says what completes a step; more tells that something follows its verb, which stays.
func needHint(rule *verbRule, more bool) string {
	if more && rule.addHint != "" {
		return rule.addHint
	}
	return rule.needHint
}

// misfitHint says what to write in place of a suffix that the verb does not take.
func misfitHint(rule *verbRule, kind, text string) string {
	switch {
	case kind == "watchdog" && rule.verb == Connect:
		return "write `" + strings.Replace(text, kind, string(Keepalive), 1) + "`"
	case kind == "watchdog":
		return "a watchdog is started by `acquire ttl N watchdog every K`"
	case kind == string(Keepalive) && rule.verb == Acquire:
		return "a lease with a ttl has `" + strings.Replace(text, kind, "watchdog", 1) + "`, a session `connect ttl N " + text + "`"
	case kind == string(Keepalive):
		return "keepalives in the background begin with `connect ttl N " + text + "`"
	case kind == "ttl" && rule.verb == Release:
		return "a release needs no ttl"
	case (kind == "timeout" || kind == "give up") && slices.Contains(rule.suffixes, partReply):
		return "only `acquire` and `renew` have a timeout; for an answer that never comes, write `reply lost`"
	case kind == "unless":
		return "only `append`, `write` and `do` have a condition; put this step into the block of one"
	case kind == "retry", kind == "tries":
		return "only `acquire` is tried again; repeat another verb with `every K from T to T`"
	case kind == partText && rule.verb == Acquire:
		return `an owner id is written as "id"`
	case kind == "for" && rule.verb == Acquire:
		return "the length of a lease is its `ttl`; retries end with `retry every K until T`"
	case kind == "until" && rule.verb == Acquire:
		return "`until` follows `retry every K`"
	case (kind == "for" || kind == "until") && rule.verb == Crash:
		return "a crash has no end of its own: `restart` ends it; `pause for N` ends by itself"
	case kind == "on" && len(rule.outcomes) > 0:
		return "it goes to all servers"
	case kind == partLose && rule.verb == Crash:
		return "what a server loses is said when it comes back: `restart empty`, `restart wiped`"
	}
	return ""
}

// unknownSuffix answers a word that no suffix starts with; before is what stands before it, and written whether the line has a text.
func (c *checker) unknownSuffix(rule *verbRule, it, before *item, written bool) {
	at := c.f.textSpan(it.Pos, it.Unknown)
	_, _, err := duration.Parse(it.Unknown)
	isNumber := err == nil
	switch {
	case rule.of != ofNothing && len(c.script.Locks) == 0 && c.f.named[it.Unknown]:
		return // the line that declares it has a fault
	case slices.Contains(rule.needs, partText) && !written:
		c.fault(CodeUnknownSuffix, at, quote(it.Unknown)+" is not a text", "", "put it in quotes: \""+it.Unknown+"\"")
		return
	case isNumber && c.loose(it, before):
		return
	case rule.verb == Clock && (isNumber || c.f.isLet(it.Unknown)):
		c.fault(CodeUnknownSuffix, at, "a clock jumps by a number with a sign", "", "write `clock +"+it.Unknown+"` or `clock -"+it.Unknown+"`")
		return
	case rule.verb == Clock:
		c.fault(CodeUnknownSuffix, at, quote(it.Unknown)+" means nothing after `clock`", "A clock jumps (`clock +20`, `clock -5`), stands still (`clock stop`) or runs fast or slow (`clock rate 3/2`).",
			"a clock that drifts has a rate: `clock rate 3/2` counts 3 ticks while 2 pass")
		return
	}
	c.f.faultWith(CodeUnknownSuffix, at, quote(it.Unknown)+" means nothing after "+quote(string(rule.verb)), misfitDetail(rule), c.suffixHint(rule, it, isNumber, before))
}

// loose answers a number after a word that the grammar took for one, as in `give up after 4`, and tells whether it is one.
func (c *checker) loose(it, before *item) bool {
	i := c.row.index(it.Pos) - 1
	if before == nil || i < 0 || !preposition(c.row.tokens[i].Value) || c.f.isLet(c.row.tokens[i].Value) {
		return false
	}
	word := c.row.tokens[i]
	text, sign := strings.TrimSuffix(c.text(before), word.Value), ""
	if before.GiveUp != nil || before.Arrives != nil || before.Reply != nil || before.Until != nil || before.Wait != nil || before.Retry != nil && before.Retry.Until != nil {
		sign = "+"
	}
	c.fault(CodeUnknownSuffix, c.f.tokenSpan(word), quote(word.Value)+" means nothing before a number", "", "write `"+text+sign+it.Unknown+"`")
	return true
}

// endless answers a word for a time without end in the place of a number.
func (c *checker) endless(e *expr, hint string) {
	if name := e.name(); endless(name) && !c.f.isLet(name) {
		c.fault(CodeUnknownName, c.exprSpan(e), quote(name)+" is not a number of ticks", "", hint)
	}
}

const (
	crashHint = "a client that never goes on has crashed: write `crash`"
	untilHint = "leave `until` out"
)

func (c *checker) suffixHint(rule *verbRule, it *item, isNumber bool, before *item) suggestion {
	word := it.Unknown
	lower := strings.ToLower(word)
	switch {
	case isUnit(word) && before != nil:
		return suggestion{hint: "a time is a bare number of ticks, or a duration such as `10s`"}
	case isNumber && before != nil && before.Retry != nil:
		return suggestion{hint: "write `tries " + word + "` or `until " + word + "`"}
	case isNumber && before != nil && before.Wait != nil:
		return suggestion{hint: "write `wait until +" + word + "`"}
	case isNumber && len(rule.needs) > 0 && (rule.needs[0] == "ttl" || rule.needs[0] == "for"):
		return suggestion{hint: "write `" + rule.needs[0] + " " + word + "`"}
	case lower == "lock" || lower == "mutex":
		return suggestion{hint: "there is one lock, and it has no name"}
	case slices.Contains([]string{"delay", "delayed", "late", "latency", "takes", "after", "slow"}, lower) && slices.Contains(rule.suffixes, partReply):
		return suggestion{hint: "a request lands at its `arrives +N`, an answer is heard at its `reply +N`"}
	case rule.verb == Acquire && slices.Contains([]string{"exclusive", "alone", "write", "writer"}, lower):
		return suggestion{hint: "leave it out: an acquire without `shared` has the lock alone"}
	case rule.verb == Acquire && slices.Contains([]string{"read", "reader", "share", "sharing"}, lower):
		if !slices.ContainsFunc(c.row.tokens, func(t lexer.Token) bool { return t.Value == "ttl" }) && !c.sessions() {
			return suggestion{hint: "write `shared ttl N` in place of " + quote(word)}
		}
		return suggestion{hint: "write `shared` in place of " + quote(word)}
	case rule.verb == Acquire && (lower == "permits" || lower == "permit"):
		return suggestion{hint: "an acquire takes one permit; how many there are is a setting: `permits N`"}
	case rule.verb == Connect && (lower == "renew" || verbMeant(word, byClient) == string(Keepalive)):
		return suggestion{hint: "write `keepalive every K`"}
	case rule.verb == Acquire && (lower == "renew" || verbMeant(word, byClient) == string(Keepalive)):
		return suggestion{hint: "write `watchdog every K`"}
	case lower == "then":
		return suggestion{hint: "each step has a line of its own: `at T CLIENT …`, or `+N …` in the block of the step before it"}
	case rule.verb == Acquire && slices.Contains([]string{"attempts", "retries", "times", "limit"}, lower):
		return suggestion{hint: "write `retry every K tries N`; N includes the first attempt"}
	case rule.verb == Acquire && (lower == "block" || lower == "blocking"):
		return suggestion{hint: "write `retry every 1 until +N`, or with `waiting queue` `wait until +N`"}
	case slices.Contains([]string{"lease", "expire", "expires", "duration", "seconds", "px", "ex"}, lower) && slices.Contains(rule.suffixes, "ttl"):
		return suggestion{hint: "write `ttl N`"}
	case endless(word) && slices.Contains(rule.suffixes, "ttl"):
		return suggestion{hint: "write `ttl none`"}
	case endless(word) && rule.verb == Pause:
		return suggestion{hint: crashHint}
	}
	declare := ""
	if rule.of == ofLocks && before == nil && !isNumber {
		hint, several := c.declareLocks(it.Pos)
		if declare = "if it is the name of a lock, " + hint; several {
			declare = "if they are the names of locks, " + hint
		}
	}
	var fits []string // any other word would be the next fault
	for _, kind := range rule.suffixes {
		switch {
		case kind == partLose:
			fits = append(fits, "empty", "wiped")
		case slices.Contains(suffixWords(), kind):
			fits = append(fits, kind)
		}
	}
	return didYouMean(word, fits, declare)
}
