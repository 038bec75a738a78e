package dsl

import (
	"slices"
	"strings"
)

// timeHint is about what stands before an actor.
func (p *place) timeHint() string {
	first := p.first()
	switch {
	case p.end() && p.i == 1 && first == "at":
		return "write `at 0 A acquire ttl 10`"
	case p.end() && p.i == 1 && first == "every":
		return "write `every 5 from 5 to 30 A renew ttl 10`"
	case p.want == wantClient && p.has("cut", "heal"):
		return "write `" + p.before.Value + " A from s1..s3`"
	case p.want == wantToken("from") && first == "every":
		return "say how long: `every " + p.before.Value + " from 5 to 30 A renew ttl 10`"
	case p.want == wantToken("to") && first == "every":
		return "say where it ends: `from " + p.before.Value + " to 30`"
	case first == "at" && p.i == 1 && p.t.Type == tokServer:
		return "the time is missing: write `at 0 " + p.rest(0) + "`"
	case first == "at" && p.i == 2 && (p.t.Value == "," || p.t.Value == "..") && p.before.Type == tokIdent && !p.isLet(p.before.Value):
		return "the time is missing: write `at 0 " + p.rest(-1) + "`"
	case first != "at" || p.has("expect") || p.want != wantActor:
		return ""
	case p.t.Value == "..":
		return "`at` names one tick; `every 1 from " + p.before.Value + " to " + p.token(1).Value + " A …` repeats a line"
	case p.t.Value == "," && p.token(1).Type == tokInt:
		return "`at` names one tick; write a line for each, or `every K from T to T A …`"
	case p.t.Value == "=" && p.i == 2:
		return "write `at " + p.token(1).Value + " …`"
	case p.t.Type == tokString:
		return "a client's name stands without quotes"
	}
	return ""
}

// rangeHint is about a range of servers: s1-s3, s1-3, s1 to s3.
func (p *place) rangeHint() string {
	last := p.token(1)
	if p.t.Value == ".." && p.has("cut", "heal") {
		return "a cut is about one client; write a line for each"
	}
	if p.before.Type != tokServer || !slices.Contains([]string{"-", "to"}, p.t.Value) || last.Type != tokServer && last.Type != tokInt {
		return ""
	}
	return "a range has two dots: `" + p.before.Value + "..s" + strings.TrimPrefix(last.Value, "s") + "`"
}

// actorHint is about who does what.
func (p *place) actorHint() string {
	if p.want != wantVerb && p.want != wantServer || p.i == 0 {
		return ""
	}
	name, verb := p.before.Value, p.token(1)
	switch {
	case p.before.Value == "any" && p.t.Value != "" && p.want == wantServer:
		if strings.HasPrefix(strings.ToLower(p.t.Value), "server") {
			return "name the servers: `any s1..s5`"
		}
		return "`any` leaves a number or a server open, but not a client; write a `maybe` line for each client"
	case p.before.Value == "on" && p.t.Value == "all":
		return "leave `on` out to ask all servers"
	case p.before.Value == "on" && slices.Contains(OutcomeWords(), p.t.Value):
		return "write `when " + p.t.Value + " {`"
	case (p.before.Value == "on" || p.before.Value == "..") && p.t.Type == tokInt:
		return "servers are called s1, s2 and so on: write `s" + p.t.Value + "`"
	case p.want != wantVerb:
		return ""
	case p.anyWithoutValues():
		return "write the values after `any`: `any 0..30`, `any 3, 7`, `any s1..s5`"
	case p.end() && (p.token(-2).Value == ".." || p.token(-2).Value == ","):
		return "name a client after `" + p.token(-2).Value + "`"
	case p.first() == "at" && p.i == 3 && p.timeless():
		return "the time is missing: write `at 0 " + p.rest(-2) + "`"
	case isVerb(name) && (p.end() || !isVerb(p.t.Value)):
		t := "T"
		if p.first() == "at" && p.i == 3 {
			t = p.token(-2).Value
		}
		return "the client is missing: write `at " + t + " A " + name + "`, or `+N " + name + "` in an outcome block"
	case p.t.Type == tokInt && strings.HasPrefix(strings.ToLower(name), "server"):
		return "servers are called s1, s2 and so on: write `s" + p.t.Value + "`"
	case p.t.Value == "-" && verb.Value == ">":
		return "say what it does: `" + name + " acquire ttl 10 on s1 s2`; without `on` it asks all servers"
	case p.t.Value == "-" && looksLikeRange(p.before, verb):
		return "this could be a range or one client: write `" + name + ".." + verb.Value + "` or `" + name + "_" + verb.Value + "`"
	case (p.t.Value == "-" || p.t.Value == "/") && p.adjacentAfter():
		return "a client's name has letters, digits, `_`, `-` and `.`: write `" + name + "_" + verb.Value + "`"
	case p.t.Value == "," && p.before.Type == tokServer:
		return "servers are listed with blanks between them: s1 s3..s5"
	case p.t.Value == ",":
		return "a line has one client; write a line for each"
	case p.t.Type == tokString:
		return "a verb stands without quotes"
	}
	return ""
}

// timeless tells whether a line begins with `at A read` or `at cut A`, so that its time is missing.
func (p *place) timeless() bool {
	first := p.token(-2)
	return first.Value == "cut" || first.Value == "heal" || first.Type == tokIdent && isVerb(p.before.Value) && !isLanguageWord(first.Value) && !p.isLet(first.Value)
}

// anyWithoutValues tells whether the word any, shortly before, took a name for its values.
func (p *place) anyWithoutValues() bool {
	for j := max(0, p.i-3); j+1 < p.i; j++ {
		if p.row.tokens[j].Value == "any" && p.row.tokens[j+1].Type == tokIdent {
			return true
		}
	}
	return false
}

// adjacentAfter tells whether a word hangs on the token without a blank.
func (p *place) adjacentAfter() bool {
	return p.i+1 < len(p.row.tokens) && adjacent(p.before, p.t) && adjacent(p.t, p.token(1))
}
