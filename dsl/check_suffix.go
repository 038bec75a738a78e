package dsl

import (
	"cmp"
	"slices"
	"strings"
)

// kind names a suffix as verbRule does, and once says under which name it may stand only once on a line.
func (it *item) kind() (kind, once string) {
	switch {
	case it.Text != nil:
		kind = partText
	case it.TTL != nil:
		kind = "ttl"
	case it.On != nil:
		kind = "on"
	case it.Quorum != nil:
		kind = "quorum"
	case it.Flag != "":
		kind = it.Flag
	case it.Timeout:
		return "timeout", "give up"
	case it.Value != nil && it.Value.Unless:
		return "unless", "value"
	case it.Value != nil:
		return "if", "value"
	case it.GiveUp != nil:
		kind = "give up"
	case it.Retry != nil:
		kind = "retry"
	case it.Wait != nil:
		kind = "wait"
	case it.Number != nil:
		kind = it.Number.Word
	case it.As != nil:
		kind = "as"
	case it.If != nil:
		kind = "if"
	case it.Guard != nil && it.Guard.Before != nil:
		return "guard", "guard before"
	case it.Guard != nil:
		return "guard", "guard " + it.Guard.Word.Text
	case it.Arrives != nil:
		return partArrives, ""
	case it.Reply != nil:
		return partReply, ""
	case it.For != nil:
		return "for", partEnd
	case it.Until != nil:
		return "until", partEnd
	case it.Stop != "":
		return partStop, partChange
	case it.Lose != "":
		kind = partLose
	case it.Frozen != "":
		kind = partFrozen
	case it.Rate != nil:
		return partRate, partChange
	case it.Jump != nil:
		return partJump, partChange
	}
	return kind, kind
}

// items reads the suffixes of a step. Without a rule the verb is unknown, and they are read for their names only.
func (c *checker) items(s *Step, rule *verbRule, items []*item) {
	items = c.subjects(s, rule, items)
	var kinds, once []string
	retried := slices.ContainsFunc(items, func(it *item) bool { return it.Retry != nil })
	for i, it := range items {
		at := c.f.span(it.Pos, it.EndPos)
		kind, key := it.kind()
		switch {
		case rule == nil:
		case kind == "":
			var before *item
			if i > 0 {
				before = items[i-1]
			}
			c.unknownSuffix(rule, it, before, slices.ContainsFunc(items, func(it *item) bool { return it.Text != nil }))
		case !slices.Contains(rule.suffixes, kind):
			hint := misfitHint(rule, kind, c.text(it))
			if kind == "for" && i > 0 && items[i-1].Wait != nil {
				hint = "write `wait until +N` to wait for N ticks"
			}
			if kind == partJump && i > 0 && items[i-1].On != nil {
				hint = "a range of servers has two dots: `s1..s3`"
			}
			c.fault(CodeMisfitSuffix, at, suffixName(kind)+" does not belong to "+quote(string(rule.verb)), misfitDetail(rule), hint)
		case key == partChange && slices.Contains(once, key):
			c.fault(CodeRepeatedSuffix, at, "a line changes a clock once", "It jumps, stops or gets a rate.", "write a line for each change")
		case key != "" && slices.Contains(once, key):
			c.fault(CodeRepeatedSuffix, at, suffixName(key)+" stands twice on this line", "", "delete one")
		}
		kinds, once = append(kinds, kind), append(once, key)
		c.item(s, it)
	}
	if rule == nil {
		return
	}
	supplied := c.profiled && slices.Contains(rule.needs, "ttl")
	if rule.verb == Acquire && s.TTL == nil && c.sessions() && !supplied || rule.verb == Keepalive || rule.verb == Disconnect {
		c.inSession = append(c.inSession, sessionUse{step: s, row: c.row})
		if s.Watchdog != nil {
			c.fault(CodeMisfitSuffix, c.f.rowSpan(c.row), "a watchdog renews leases of their own", "This acquire has no ttl, so its lock lives as long as the session.", "write `connect ttl 10 keepalive every 3`, or give the acquire a ttl")
		}
		if s.Stop && len(s.Messages) > 0 {
			c.fault(CodeMisfitSuffix, s.Messages[0].Span, "`keepalive stop` sends nothing", "", "leave the message out")
		}
	} else if len(rule.needs) > 0 && !supplied && !slices.ContainsFunc(rule.needs, func(n string) bool { return slices.Contains(kinds, n) }) {
		c.fault(CodeMissingPart, c.f.rowSpan(c.row), quote(string(rule.verb))+" is not complete", "", needHint(rule, len(items) > 0 || len(s.Locks) > 0))
	}
	if i := slices.Index(kinds, "tries"); i >= 0 && s.Retry == nil {
		c.fault(CodeMissingPart, c.f.span(items[i].Pos, items[i].EndPos), "`tries` needs `retry`", "It limits the attempts, and `retry` says how far apart they are.", "write `retry every K "+c.text(items[i])+"`")
	}
	if i := slices.Index(kinds, "timeout"); i >= 0 && (retried || slices.Contains(kinds, "wait")) {
		n := strings.TrimLeft(c.text(items[i])[len("timeout"):], " \t+")
		hint := "write `wait until +" + n + "`"
		if retried {
			hint = "write `retry every K until +" + n + "` for all attempts, or `give up +" + n + "` for each"
		}
		c.fault(CodeMisfitSuffix, c.f.span(items[i].Pos, items[i].EndPos), "`timeout` is ambiguous here", "It could limit one request or the whole wait for the lock.", hint)
	}
	c.alone(s, kinds, items)
	for _, m := range s.Messages {
		if s.Wait != nil && !m.Lost && !m.When.Plus {
			c.fault(CodeRetryMessage, m.Span, "with `wait` the time of a message counts from its send", "The answer is the notice that the lock has passed to the client, and nobody knows when that will be.", "write `+N`")
		}
		if retried && !m.Lost && !m.When.Plus {
			c.fault(CodeRetryMessage, m.Span, "with `retry` the time of a message counts from its send", "Every try sends again; one absolute time cannot fit them all.", "write `+N`")
		}
		if len(m.Servers) > 0 && (s.Verb == Read || s.Verb.Writes()) {
			c.fault(CodeMessageServers, m.Span, quote(string(s.Verb))+" goes to the resource, not to servers", "", "leave the servers out")
		}
	}
}

// alone refuses what does not go together with "wait": a client that stands in a queue asks no server again, and picks none.
func (c *checker) alone(s *Step, kinds []string, items []*item) {
	if s.Wait == nil || s.Verb != Acquire {
		return
	}
	against := map[string][3]string{
		"retry":  {"A client that waits stands in the lock's queue and asks no server again.", "leave out `retry`; to look again now and then, write `wait every K`"},
		"steal":  {"An acquire that steals waits for nobody.", "leave out `wait`, or `steal`"},
		"afresh": {"Whoever waits judges no lease.", "leave out `afresh`"},
		"on":     {"There is one queue for all servers, and the lock passes on at those that are free.", "leave out `on`"},
	}
	if s.Answered {
		against["quorum"] = [3]string{"A server answers when the turn of its client comes, so nobody knows who will answer.", "write a number, or leave it out", "`quorum answered`"}
	}
	for i, kind := range kinds {
		if why, ok := against[kind]; ok {
			c.fault(CodeMisfitSuffix, c.f.span(items[i].Pos, items[i].EndPos), cmp.Or(why[2], suffixName(kind))+" does not go together with `wait`", why[0], why[1])
		}
	}
	if len(s.Locks) > 1 {
		c.fault(CodeMisfitSuffix, s.Wait.Span, "`wait` stands in the queue of one lock", "", "take one lock after the other: `acquire "+s.Locks[0]+" ttl 10 wait {`, and in the block `+0 acquire "+s.Locks[1]+" ttl 10 wait`")
	}
}

func suffixName(kind string) string {
	switch kind {
	case partText:
		return "a text"
	case partJump:
		return "a jump such as +20"
	case partLose:
		return "`empty` or `wiped`"
	case partEnd:
		return "an end (`for` or `until`)"
	}
	return "`" + kind + "`"
}

func misfitDetail(rule *verbRule) string {
	if len(rule.suffixes) == 0 {
		return quote(string(rule.verb)) + " stands alone."
	}
	var names []string
	for _, s := range rule.suffixes {
		switch s {
		case partText, partJump, partLose, partFrozen:
		default:
			names = append(names, s)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return "It takes " + listedAnd(names) + "."
}

// item reads one suffix into the step.
func (c *checker) item(s *Step, it *item) {
	at := c.f.span(it.Pos, it.EndPos)
	switch {
	case it.Text != nil:
		s.Text = unquote(it.Text.Text)
	case it.TTL != nil:
		s.TTL = &TTL{Span: at, None: it.TTL.N == nil}
		if it.TTL.N != nil {
			c.endless(it.TTL.N, "write `ttl none`")
			s.TTL.N = c.number(it.TTL.N)
		}
	case it.On != nil:
		s.On = c.servers(it.On)
	case it.Flag == "shared":
		s.Shared = true
	case it.Flag == "steal":
		s.Steal = true
	case it.Value != nil && (it.Value.Text == nil || it.Value.Text.Text[0] != '"'):
		word, _ := it.kind()
		c.fault(CodeUnknownSuffix, at, "this condition needs `value` and a text in quotes", "It compares the client's copy of the value with the text.", "write `"+word+" value \"done\"`")
	case it.Value != nil:
		s.IfValue = &ValueTest{Text: unquote(it.Value.Text.Text), Unless: it.Value.Unless}
	case it.Timeout:
		c.endless(it.GiveUp.Expr, "leave `timeout` out")
		s.GiveUp = c.number(it.GiveUp.Expr)
	case it.GiveUp != nil:
		if name := it.GiveUp.Expr.name(); it.GiveUp.Plus == nil && (!preposition(name) || c.f.isLet(name)) {
			n := strings.TrimSpace(c.row.text[it.GiveUp.Pos.Offset-c.row.start.Offset : it.GiveUp.EndPos.Offset-c.row.start.Offset])
			if strings.HasPrefix(n, "-") {
				n = "2"
			}
			c.fault(CodeUnknownSuffix, at, "a client gives up so many ticks after its send", "", "write `give up +"+n+"`")
		}
		s.GiveUp = c.number(it.GiveUp.Expr)
	case it.Quorum != nil:
		if s.Answered = it.Quorum.N == nil; !s.Answered {
			s.Quorum = c.numberOr(it.Quorum.N, []string{"answered"})
		}
	case it.Retry != nil:
		s.Retry = &Retry{Span: at, K: c.number(it.Retry.K)}
		if it.Retry.Until != nil {
			c.endless(it.Retry.Until.Expr, untilHint)
			s.Retry.Until = c.time(it.Retry.Until)
		}
	case it.Wait != nil:
		s.Wait = &Wait{Span: c.f.textSpan(it.Pos, "wait")}
		if it.Wait.Every != nil {
			s.Wait.Look = c.number(it.Wait.Every)
		}
		if it.Wait.Until != nil && it.Wait.After != nil {
			c.fault(CodeRepeatedSuffix, c.f.span(it.Wait.After.Pos, it.Wait.After.EndPos), "`until` stands twice after `wait`", "", "delete one")
		}
		if until := cmp.Or(it.Wait.Until, it.Wait.After); until != nil {
			c.endless(until.Expr, untilHint)
			s.Wait.Until = c.time(until)
		}
	case it.Number != nil:
		*numberSuffixOf(it.Number.Word).slot(s) = c.number(it.Number.N)
	case it.As != nil && it.As.Text[0] != '"': // a fault that has been reported
	case it.As != nil:
		s.As = unquote(it.As.Text)
		if s.As == "" {
			c.fault(CodeEmptyName, at, "an owner id cannot be empty", "", "leave `as` out to use the client's name")
		}
	case it.Flag == "recreate":
		s.Recreate = true
	case it.Flag == "afresh":
		s.Afresh = true
	case it.If != nil:
		switch it.If.Text {
		case "checked":
			s.IfCheck = true
		case "valid":
			s.IfValid = true
		default:
			c.f.faultWith(CodeUnknownSuffix, c.f.wordSpan(it.If), quote(it.If.Text)+" is not a condition of the client", "`if checked` asks its last check, `if valid` its own clock, `if value \"x\"` its copy.",
				didYouMean(it.If.Text, []string{"checked", "valid"}, "the resource looks with `guard version`, `guard lock` or `guard before T`; what depends on an outcome stands in a block"))
		}
	case it.Guard != nil:
		c.guard(s, it.Guard)
	case it.Arrives != nil:
		c.message(s, it, it.Arrives, false)
	case it.Reply != nil:
		c.message(s, it, it.Reply, true)
	case it.For != nil:
		c.endless(it.For, crashHint)
		s.PauseFor = c.number(it.For)
	case it.Until != nil:
		c.endless(it.Until.Expr, crashHint)
		s.Until = c.time(it.Until)
	case it.Stop != "":
		s.Stop = s.Verb == Clock || s.Verb == Keepalive
		s.fillDeprecated()
	case it.Frozen != "" && s.Actor.Client != "":
		c.fault(CodeMisfitSuffix, c.f.span(it.Pos, it.EndPos), "`frozen` does not belong to a client's crash", "It says that a server's clock stands while the server is down.", "leave it out; a client is down until its `restart`")
	case it.Lose != "" && s.Actor.Client != "":
		c.fault(CodeMisfitSuffix, c.f.span(it.Pos, it.EndPos), quote(it.Lose)+" does not belong to a client's restart", "It says what a server loses. A client always comes back with an empty memory.", "leave it out")
	case it.Lose != "":
		s.Lose = it.Lose
	case it.Frozen != "":
		s.Frozen = true
	case it.Rate != nil:
		s.ClockRate, s.ClockPer = c.rate(it.Rate)
	case it.Jump != nil:
		s.ClockBy = c.number(it.Jump.Expr)
	}
}

// rate reads the rate of a clock: a number, or one over another. Anywhere else a division rounds down, so inside of the two numbers, and
// in a let, it would lose what was meant.
func (c *checker) rate(e *expr) (ticks, per Expr) {
	ticks = c.number(e)
	if b, ok := ticks.(*Binary); ok && b.Op == "/" {
		ticks, per = b.X, b.Y
	}
	if ref, ok := ticks.(*Ref); ok && !ref.Setting && per == nil {
		c.refs[len(c.refs)-1].rate = true
	}
	if divides(ticks) || divides(per) {
		c.fault(CodeUnknownSuffix, c.exprSpan(e), "a rate is one number over another", "Any other division rounds down.", "write it as one fraction, as in `rate 3/2`")
	}
	return ticks, per
}

// divides tells whether a number is computed by a division.
func divides(e Expr) (found bool) {
	WalkExpr(e, func(e Expr) bool {
		b, ok := e.(*Binary)
		found = found || ok && b.Op == "/"
		return !found
	})
	return found
}

// message reads "arrives …" and "reply …".
func (c *checker) message(s *Step, it *item, m *message, reply bool) {
	out := Message{Span: c.f.span(it.Pos, it.EndPos), Reply: reply, Lost: m.Lost != ""}
	if m.When != nil {
		out.When = c.time(m.When)
	}
	mine, other := m.At, m.From
	lost, place := "never", "at"
	if reply {
		mine, other = other, mine
		lost, place = "lost", "from"
	}
	out.Servers = c.servers(mine)
	switch {
	case out.Lost && m.Lost != lost:
		c.fault(CodeUnknownSuffix, out.Span, map[bool]string{false: "`lost` belongs to a reply", true: "`never` belongs to a request"}[reply], "", "write `"+map[bool]string{false: "arrives never", true: "reply lost"}[reply]+"`")
	case len(other) > 0 && (s.Verb == Read || s.Verb.Writes()):
		out.Servers = c.servers(other) // refused by the caller, whichever word stands before them
	case len(other) > 0:
		c.servers(other)
		c.fault(CodeUnknownSuffix, out.Span, "a request arrives `at` servers, a reply comes `from` them", "", "write `"+place+"`")
	}
	s.Messages = append(s.Messages, out)
}

func (c *checker) time(t *moment) Time {
	return Time{Span: c.f.span(t.Pos, t.EndPos), Plus: t.Plus != nil, Expr: c.number(t.Expr)}
}
