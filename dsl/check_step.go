package dsl

import (
	"fmt"
	"slices"
	"strings"

	"github.com/alecthomas/participle/v2/lexer"
)

// stepLine reads "at T ACTOR VERB …" and "every K from T to T ACTOR VERB …".
func (c *checker) stepLine(l *stepLine) {
	c.holes = true
	defer func() { c.holes = false }()
	s := &Step{Span: c.f.rowSpan(c.row), Row: c.row.number}
	if l.Maybe != nil {
		c.maybeLine(s, l.Maybe)
	}
	if l.At != nil {
		if l.At.Plus != nil {
			c.fault(CodeStrayPlus, c.f.textSpan(l.At.Plus.Pos, "+"), "the time after `at` is absolute", "`+N` counts from an outcome, in an outcome block.", "leave the + out, or put the line `+N …` into a block")
		}
		s.When = When{Kind: At, At: c.number(l.At.Expr)}
		if n := len(c.refs); l.Actor != nil && l.Actor.Client != nil && n > 0 && l.At.Expr.name() == c.refs[n-1].name {
			c.refs[n-1].actor = l.Actor.Client.Text
		}
	} else {
		s.When = When{Kind: Every, K: c.number(l.Every.K), From: c.number(l.Every.From), To: c.number(l.Every.To)}
	}
	sc := c.top().scope
	switch {
	case l.Net != nil:
		c.netPart(s, l.Net)
	case l.Actor.Resource != nil:
		s.Actor = Actor{Span: c.f.textSpan(l.Actor.Resource.Pos, l.Actor.Resource.Word), Resource: true}
		c.doing(s, l.Doing, byResource)
	case len(l.Actor.Servers) > 0:
		s.Actor.Servers = c.servers(l.Actor.Servers)
		s.Actor.Span = s.Actor.Servers[0].Span
		s.Actor.Span.End = s.Actor.Servers[len(s.Actor.Servers)-1].Span.End
		c.doing(s, l.Doing, byServer)
	default:
		who := l.Actor.Client
		if name := l.timeless(c.f); name != "" {
			at := c.f.textSpan(l.At.Pos, name)
			c.fault(CodeMissingPart, at, "the time is missing before "+quote(name), "A tick follows `at`, and then who acts.", "write `at 0 "+name+" "+who.Text+" …`")
			who = &word{Pos: l.At.Pos, Text: name}
		}
		s.Actor = Actor{Span: c.f.wordSpan(who), Client: who.Text}
		c.client(who, l.Doing)
		c.doing(s, l.Doing, byClient)
	}
	sc.body.Steps = append(sc.body.Steps, s)
}

// timeless gives the client of a line whose time is missing, which was taken for the time: at A acquire ttl 10.
func (l *stepLine) timeless(f *file) string {
	if l.At == nil || !isVerb(l.Actor.Client.Text) && l.Actor.Client.Text != "use" {
		return ""
	}
	if name := l.At.Expr.name(); !f.isLet(name) && !reservedForClients(name) {
		return name
	}
	return ""
}

// client notes a client that acts, and checks its name.
func (c *checker) client(w *word, d *doing) {
	if c.clients[w.Text] {
		return
	}
	// An unreserved verb is a client's name if another verb follows it.
	noActor := (isVerb(w.Text) || w.Text == "use") && !isVerb(d.Verb.Text)
	if reservedForClients(w.Text) || noActor {
		at := c.f.wordSpan(w)
		if isVerb(w.Text) || w.Text == "use" {
			hint := "write `A " + w.Text + " …`"
			if w.Text == string(Disconnect) {
				hint = "write `at T cut A` for a broken network; `A disconnect` ends a session"
			}
			c.fault(CodeReservedName, at, "an actor is missing before "+quote(w.Text), "An actor follows the time: a client, servers, or `resource`.", hint)
		} else {
			hint := "call the client A, B, or worker1"
			switch w.Text {
			case "all":
				hint = "name the servers: `s1..s5 crash`; a client has a line of its own"
			case "server":
				hint = "servers are called s1, s2 and so on: `at 0 s1 crash`"
			}
			c.fault(CodeReservedName, at, "no client can be called "+quote(w.Text)+", which is a word of the language", "", hint)
		}
		return
	}
	if len(c.script.Clients) == MaxClients {
		c.fault(CodeTooManyClients, c.f.wordSpan(w), fmt.Sprintf("more than %d clients in one file", MaxClients), "", "")
	}
	c.clients[w.Text] = true
	if len(c.script.Clients) < MaxClients {
		c.script.Clients = append(c.script.Clients, w.Text)
	}
}

// afterLine reads a line of an outcome block.
func (c *checker) afterLine(l *afterLine) {
	open := c.top()
	c.holes, c.maybe = true, open.maybe
	defer func() { c.holes = false }()
	if open.kind != outcomeFrame {
		if open.kind == badFrame { // whose block it is cannot be known, but the line can be wrong by itself
			c.doing(&Step{Span: c.f.rowSpan(c.row), When: When{Kind: After, At: c.number(l.N)}}, l.Doing, byClient)
			return
		}
		c.fault(CodeMisplaced, c.f.textSpan(l.Plus.Pos, "+"), "a line with `+N` stands in an outcome block", "It counts from the outcome of the step that the block belongs to.", "write `at T CLIENT …`, or put it into a block after a step: `at 0 A acquire ttl 10 {`")
		if l.Doing.Open != nil {
			c.pushBad()
		}
		return
	}
	s := &Step{Span: c.f.rowSpan(c.row), Row: c.row.number, Actor: open.step.Actor}
	if c.f.repeats(c.row, l) {
		s.When = When{Kind: After, K: c.number(l.K), At: c.number(l.N), To: c.number(l.To.Expr)}
	} else {
		s.When = When{Kind: After, At: c.number(l.N)}
	}
	open.outcome.Steps = append(open.outcome.Steps, s)
	c.doing(s, l.Doing, byClient)
}

// netPart reads the rest of a cut or heal line.
func (c *checker) netPart(s *Step, l *netPart) {
	s.Verb = Verb(l.Verb.Text)
	at := c.f.wordSpan(l.Client)
	s.Actor = Actor{Span: at, Client: l.Client.Text}
	switch {
	case isServerName(l.Client.Text):
		c.fault(CodeWrongActor, at, "`"+l.Verb.Text+"` names a client first", "A cut lies between one client and servers.", "write `"+l.Verb.Text+" A from "+l.Client.Text+"`")
	case reservedForClients(l.Client.Text):
		c.fault(CodeReservedName, at, "no client can be called "+quote(l.Client.Text)+", which is a word of the language", "", "write `"+l.Verb.Text+" A from s1..s3`")
	default:
		c.named = append(c.named, nameRef{name: l.Client.Text, at: at})
	}
	s.From = c.servers(l.From)
	s.FromRes = l.Res != nil
	if l.End != nil {
		c.fault(CodeWrongActor, c.f.textSpan(l.End.Pos, l.End.Text), quote(l.End.Text)+" is not a server", "Clients do not talk to each other; a cut lies between a client and servers or `resource`.", "write `from s1..s3` or `from resource`")
	} else if l.FromWord != nil && len(s.From) == 0 && !s.FromRes {
		c.fault(CodeMissingPart, c.f.textSpan(l.FromWord.Pos, l.FromWord.Text), "`from` names nothing", "", "write `from s1..s3` or `from resource`, or leave `from` out to mean all of them")
	}
}

// servers reads a list of servers.
func (c *checker) servers(list []*servers) []ServerRange {
	var out []ServerRange
	var hole *Hole // that the servers from here on belong to
	for _, l := range list {
		r := ServerRange{Span: c.f.textSpan(l.Lo.Pos, l.Lo.Text), Lo: c.serverNumber(l.Lo)}
		r.Hi = r.Lo
		if l.Hi != nil {
			r.Hi = c.serverNumber(l.Hi)
			r.Span.End = toPos(after(l.Hi.Pos, l.Hi.Text))
			if r.Lo > r.Hi && r.Hi > 0 {
				c.fault(CodeBadServer, r.Span, "this range of servers is empty", "It counts upwards, both ends included.", fmt.Sprintf("write s%d..s%d", r.Hi, r.Lo))
			}
		}
		c.ranges = append(c.ranges, rangeRef{servers: r, scope: c.top().scope})
		if l.Any != "" {
			hole = c.newHole(ServerHole, c.f.textSpan(l.Pos, l.Any))
			out = append(out, ServerRange{Span: hole.Span, Hole: hole})
		}
		if hole == nil {
			out = append(out, r)
			continue
		}
		hole.Servers = append(hole.Servers, r)
		hole.Span.End = r.Span.End
		out[len(out)-1].Span.End = r.Span.End
	}
	return out
}

func (c *checker) serverNumber(n *serverName) int {
	v, ok := parseDecimal(n.Text[1:])
	switch {
	case ok && v == 0:
		c.fault(CodeBadServer, c.f.textSpan(n.Pos, n.Text), "there is no server "+quote(n.Text), "Servers are counted from s1.", "")
	case !ok || v > MaxServers:
		c.fault(CodeServerBeyond, c.f.textSpan(n.Pos, n.Text), "there is no server "+quote(n.Text), fmt.Sprintf("There are at most %d servers.", MaxServers), "")
		return MaxServers
	}
	return int(v)
}

// doing reads a verb with its suffixes and opens its outcome block.
func (c *checker) doing(s *Step, d *doing, by actors) {
	rule, known := ruleOf(d.Verb.Text)
	if !known || rule.by&by == 0 {
		c.wrongVerb(s, d, by, known)
		c.items(s, nil, d.Items)
	} else {
		s.Verb = rule.verb
		c.items(s, rule, d.Items)
	}
	switch {
	case d.Open == nil && d.When != nil:
		c.fault(CodeMissingPart, c.f.wordSpan(d.When), "an outcome block is missing after `when "+d.When.Text+"`", "", "end the line with { and put the block's lines after it")
	case d.Open == nil:
	case !known || rule.by&by == 0:
		c.pushBad()
	default:
		c.openOutcome(s, d.When)
	}
}

func (c *checker) wrongVerb(s *Step, d *doing, by actors, known bool) {
	at := c.f.wordSpan(d.Verb)
	who := whoCan(by)[0]
	verbs := verbsOf(by)
	if known {
		rule, _ := ruleOf(d.Verb.Text)
		hint := "`" + d.Verb.Text + "` is what " + strings.Join(whoCan(rule.by), " or ") + " does"
		if by == byServer {
			hint += "; s1, s2, … are servers"
		}
		c.fault(CodeWrongActor, at, who+" cannot "+quote(d.Verb.Text), "It knows "+listedAnd(verbs)+".", hint)
		return
	}
	if d.Verb.Text == "cut" || d.Verb.Text == "heal" {
		c.fault(CodeWrongActor, at, who+" cannot "+quote(d.Verb.Text), "The network does, at a time of the schedule.", "write `at T "+d.Verb.Text+" A from s1..s3`")
		return
	}
	if by == byClient && c.top().kind == outcomeFrame && c.namedInBlock(d) {
		return
	}
	c.f.faultWith(CodeUnknownVerb, at, quote(d.Verb.Text)+" is not a verb", "", c.verbHint(s, d, by))
}

// namedInBlock answers a line of an outcome block that names who acts, and tells whether it is one. What servers and the
// resource do stands at a time of the schedule, and so does what another client does.
func (c *checker) namedInBlock(d *doing) bool {
	line := c.row.tokens
	from := slices.IndexFunc(line, func(t lexer.Token) bool { return t.Pos.Offset == d.Verb.Pos.Offset })
	to := from + 1 // where the actor ends
	for to < len(line) && (line[to].Type == tokServer || slices.Contains([]string{"..", ",", "and", "&"}, line[to].Value)) {
		to++
	}
	verb := ""
	if to < len(line) {
		verb = line[to].Value
	}
	servers := slices.ContainsFunc(line[from:to], func(t lexer.Token) bool { return t.Type == tokServer })
	if !isVerb(verb) && !servers && !c.clients[d.Verb.Text] {
		return false
	}
	last := line[to-1]
	who := c.row.text[d.Verb.Pos.Offset-c.row.start.Offset : last.Pos.Offset+len(last.Value)-c.row.start.Offset]
	var by actors // who knows the verb
	if rule, known := ruleOf(verb); known {
		by = rule.by
	}
	hint := "leave " + quote(who) + " out"
	switch {
	case servers && by&byServer != 0, who == "resource" && by&byResource != 0:
		hint = "write `at T " + who + " " + verb + "` outside of the block: only the client itself acts in it"
	case servers && by == 0:
		hint = "only the client itself acts in the block; what servers do stands outside of it: `at T " + who + " crash`"
	case by == 0:
		hint += ", and say what the client does: `+1 read`"
	case by&byClient == 0:
		hint = "only the client itself acts in the block, and " + quote(verb) + " is what " + strings.Join(whoCan(by), " or ") +
			" does: write it at a time `at T`, outside of the block"
	}
	c.fault(CodeUnknownVerb, c.f.wordSpan(d.Verb), "a line of an outcome block names no client", "It is the client of the step that the block belongs to.", hint)
	return true
}

// verbHint says what a word in the place of a verb was probably meant to be.
func (c *checker) verbHint(s *Step, d *doing, by actors) suggestion {
	word, who, next := d.Verb.Text, s.Actor.Client, ""
	if len(d.Items) > 0 {
		next = d.Items[0].Unknown
	}
	names, after := c.row.listed(s.Actor.Span.Start.Offset)
	switch {
	case by == byClient && parts(who):
		return suggestion{hint: "write `at T cut A from s1..s3`"}
	case by == byClient && heals(who):
		return suggestion{hint: "write `at T heal A`"}
	case by == byClient && parts(word):
		return suggestion{hint: "write `at T cut " + who + " from s1..s3`; a cut loses what they send each other"}
	case by == byClient && heals(word):
		return suggestion{hint: "write `at T heal " + who + "`"}
	case by == byClient && isUnit(who) && isVerb(next):
		return suggestion{hint: "a time is a bare number of ticks, or a duration such as `10s`: leave " + quote(who) + " out"}
	case by == byClient && wakes(word):
		return suggestion{hint: "a pause ends by itself: `pause for N` or `pause until T`"}
	case by == byServer && word == "to" && isServerName(next):
		last := s.Actor.Servers[len(s.Actor.Servers)-1]
		return suggestion{hint: fmt.Sprintf("a range has two dots: `s%d..%s`", last.Lo, next)}
	case by == byClient && len(names) > 1 && isVerb(after):
		return suggestion{hint: "put " + map[bool]string{true: "a comma", false: "commas"}[len(names) == 2] + " between clients: `" + strings.Join(names, ", ") + "`"}
	case word == "and" || word == "or":
		return suggestion{hint: "a line has one actor; write a line for each"}
	case by == byClient && slices.Contains([]string{"wait", "waits", "waiting", "queue", "queues", "enqueue"}, strings.ToLower(word)):
		return suggestion{hint: c.waitHint()}
	}
	meant := verbMeant(word, by)
	if near := Nearest(word, verbsOf(by)); meant == "" {
		meant = near
	}
	switch {
	case meant == string(Keepalive) && !c.sessions():
		return replaceWith("renew")
	case meant == string(Keepalive):
		return suggestion{hint: "did you mean `keepalive`? It keeps a session; a lease with a ttl of its own has `renew ttl N`"}
	case meant != "":
		return replaceWith(meant)
	}
	return suggestion{hint: whoCan(by)[0] + " knows " + listedAnd(verbsOf(by))}
}

// waitHint answers a wait that stands in the place of a verb: for the lock, as the file lets clients wait for it, or for time to pass.
func (c *checker) waitHint() string {
	how := "`acquire ttl N retry every 1`, or with `waiting queue` `acquire ttl N wait`"
	if word, swept := c.word(c.top().scope, "waiting"); swept || word == "queue" || c.ownWord("waiting") {
		how = "`acquire ttl N wait`"
	}
	return "to wait for the lock, write " + how + "; to do nothing for a while, `pause for N`"
}

// whoCan names the kinds of actors in a set.
func whoCan(by actors) []string {
	var out []string
	for _, k := range [...]struct {
		by   actors
		name string
	}{{byClient, "a client"}, {byServer, "a server"}, {byResource, "the resource"}} {
		if by&k.by != 0 {
			out = append(out, k.name)
		}
	}
	return out
}

// openOutcome opens the block of one outcome; when is nil for success.
func (c *checker) openOutcome(s *Step, when *word) {
	rule, _ := ruleOf(string(s.Verb))
	can := outcomesOf(rule, s)
	if c.profiled && s.Watchdog == nil && (s.Verb == Acquire || s.Verb == Connect) {
		can = append(can, "lost") // the profile may renew it
	}
	if len(can) == 0 {
		verb := string(s.Verb)
		if s.Verb == Keepalive {
			verb += " stop"
		}
		c.fault(CodeNoOutcomes, c.f.lastToken(c.row), quote(verb)+" takes no block", "A block runs after an outcome, and this verb has none.", "write the lines with `at T`")
		c.pushBad()
		return
	}
	name, at := can[0], c.f.lastToken(c.row)
	if when != nil {
		name, at = when.Text, c.f.wordSpan(when)
	}
	switch {
	case !slices.Contains(can, name) && slices.Contains(OutcomeWords(), name):
		hint := ""
		if name == "skipped" {
			hint = "only a write with `if` or `unless` can be skipped"
		}
		if name == "accepted" && s.Verb == Do || name == "done" && s.Verb.Writes() {
			hint = "write `when " + can[0] + "`"
		}
		if name == "lost" && s.Verb == Acquire {
			hint = "with `watchdog every K` an acquire can be lost later"
		}
		if name == "lost" && s.Verb == Connect {
			hint = "with `keepalive every K` a session can be lost later"
		}
		c.fault(CodeWrongOutcome, at, quote(string(s.Verb))+" never has the outcome "+quote(name), "It can be "+listed(can)+".", hint)
		c.pushBad()
		return
	case !slices.Contains(can, name):
		hint := didYouMean(name, can, "")
		if meant := outcomeMeant(name, can); meant != "" {
			hint = suggestion{hint: "write `when " + meant + "`"}
		}
		c.f.faultWith(CodeWrongOutcome, at, quote(name)+" is not an outcome", "The outcomes of "+quote(string(s.Verb))+" are "+listedAnd(can)+".", hint)
		c.pushBad()
		return
	}
	for _, o := range s.Outcomes {
		if slices.Contains(o.Words, name) {
			c.fault(CodeRepeatedOutcome, at, fmt.Sprintf("the step on line %d has two blocks for %s", s.Span.Start.Line, quote(name)), "", "put the lines into one block")
			c.pushBad()
			return
		}
	}
	o := &Outcome{Span: c.f.rowSpan(c.row), Words: []string{name}}
	s.Outcomes = append(s.Outcomes, o)
	in := c.top().maybe
	if s.Maybe != nil {
		in = s.Maybe.Hole
	}
	c.push(&frame{kind: outcomeFrame, scope: c.top().scope, step: s, outcome: o, maybe: in})
}
