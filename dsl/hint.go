package dsl

import (
	"cmp"
	"slices"
	"strings"

	"github.com/alecthomas/participle/v2/lexer"
)

// place is where a line stopped making sense: what stands there, and what stands before it.
type place struct {
	row    *row
	i      int // the index of the token; len(row.tokens) at the end of the line
	t      lexer.Token
	before lexer.Token
	want   expectation     // what the grammar expected, for people; "" if nothing
	named  map[string]bool // the locks and resources of the file
	isLet  func(name string) bool
}

func (p *place) end() bool { return p.i == len(p.row.tokens) }

// first is the first word of the line, after a brace or a `maybe`.
func (p *place) first() string { return p.row.tokens[0].Value }

// token gives a token counted from the place; an empty one outside of the line.
func (p *place) token(by int) lexer.Token { return tokenLine(p.row.tokens).at(p.i + by) }

// has tells whether a word stands before the place.
func (p *place) has(words ...string) bool {
	return slices.ContainsFunc(p.row.tokens[:p.i], func(t lexer.Token) bool { return slices.Contains(words, t.Value) })
}

// strayHint knows the slips that end a line too early, or not early enough.
func (p *place) strayHint() suggestion {
	if hint := p.sweepHint(); hint != "" {
		return suggestion{hint: hint}
	}
	if s := p.blockHint(); s.hint != "" {
		return s
	}
	for _, rule := range [...]func() string{p.nearMissHint, p.timeHint, p.rangeHint, p.actorHint, p.letHint, p.listHint, p.foreignSuffixHint, p.suffixHint, p.claimHint, p.signHint} {
		if hint := rule(); hint != "" {
			return suggestion{hint: hint}
		}
	}
	return suggestion{}
}

// startOf is where a token begins in the text of the row.
func (p *place) startOf(k int) int {
	if k < 0 || k >= len(p.row.tokens) {
		return len(p.row.text)
	}
	return p.row.tokens[k].Pos.Offset - p.row.start.Offset
}

// rest gives the text of the line from a token on, counted from the place, without an opening brace; a long one is cut.
func (p *place) rest(by int) string {
	k, end := p.i+by, len(p.row.tokens)
	if end > 0 && p.row.tokens[end-1].Value == "{" {
		end--
	}
	if k < 0 || k >= end {
		return ""
	}
	const most = 60 // a hint is a line or two
	text := strings.TrimSpace(p.row.text[p.startOf(k) : p.startOf(end-1)+len(p.row.tokens[end-1].Value)])
	if len(text) > most {
		return "…"
	}
	return text
}

// sweepHint is about what a sweep varies.
func (p *place) sweepHint() string {
	if p.first() != "sweep" {
		return ""
	}
	next := func(words ...string) bool { return slices.Contains(words, p.token(1).Value) }
	switch {
	case p.i == 1 && p.t.Value == "over" && p.rest(1) != "":
		return "give it a name: `sweep \"pauses\" " + p.rest(0) + " {`"
	case p.i == 1 && p.t.Type == tokIdent && next("in"):
		return "give it a name: `sweep \"pauses\" over " + p.rest(0) + " {`"
	case p.want == wantToken("{") && (p.t.Value == "to" || p.t.Value == "until") && p.before.Type == tokInt:
		return "a range has two dots: `" + p.before.Value + ".." + p.token(1).Value + "`"
	case p.want == wantToken("{") && slices.ContainsFunc(p.row.tokens[p.i:], func(t lexer.Token) bool { return t.Value == "in" }):
		return "`by` joins what varies: `over lease in 1..20 by stall in 0..30`"
	case p.t.Value == "," && p.has("in") && p.has("("):
		return "values stand without parentheses: `in 1, 2, 3`"
	}
	return ""
}

// blockHint is about headers, braces and what stands around them.
func (p *place) blockHint() suggestion {
	header := p.first() == "run" || p.first() == "sweep" || p.first() == "explore"
	switch {
	case header && p.i == 1 && p.t.Value == "(" && p.token(1).Type == tokString:
		return suggestion{hint: "write `" + p.first() + " " + p.token(1).Value + " {`"}
	case header && p.i == 1 && p.t.Type == tokIdent:
		return suggestion{hint: "put it in quotes: \"" + p.t.Value + "\""}
	case header && p.i == 1 && p.first() == "sweep":
		return suggestion{hint: "give it a name: `sweep \"pauses\" over stall in 1..20 {`"}
	case header && p.i == 1:
		return suggestion{hint: "give it a name: `" + p.first() + " \"" + map[string]string{"run": "fenced", "explore": "every pause"}[p.first()] + "\" {`"}
	case p.want == wantToken("over"):
		return suggestion{hint: "say what varies: `sweep " + p.before.Value + " over stall in 1..20 {`"}
	case p.want == wantToken("in"):
		return suggestion{hint: "say which values: `over " + p.before.Value + " in 1..20`"}
	case p.want == wantToken("{") && p.first() == "}":
		return suggestion{hint: "the block after `when` opens with {"}
	case p.want == wantToken("{") && slices.Contains([]string{"do", "then", "begin"}, p.t.Value):
		return suggestion{hint: "write { in place of `" + p.t.Value + "`"}
	case p.want == wantToken("{"):
		return suggestion{hint: "end the line with {"}
	case p.first() == "lock" && p.i == 2 && settingHint(p.first(), p.row.tokens[1:]) != "":
		return suggestion{hint: settingHint(p.first(), p.row.tokens[1:])}
	case p.before.Value == "{" && p.first() == "lock" && !p.end():
		return didYouMean(joinedWord(p.row.tokens[p.i:]), slices.DeleteFunc(SettingNames(), ofAllLocks), "a setting stands there: `lock "+p.token(-2).Value+" { fencing on }`")
	case p.before.Value == "{" && p.first() == "lock":
		return suggestion{hint: "write it on one line: `lock " + p.token(-2).Value + " { fencing on }`"}
	case p.before.Value == "{":
		return suggestion{hint: "the lines of a block start on the line after the brace"}
	case p.end():
		return suggestion{}
	case p.t.Value == "}":
		return suggestion{hint: "a closing brace stands on a line of its own"}
	case p.before.Value == "}":
		if meant := outcomeMeant(p.t.Value, []string{"granted", "denied"}); meant != "" {
			return suggestion{hint: "write `} when " + meant + " {`, or another outcome of the step"}
		}
		return suggestion{hint: "only `when OUTCOME {` can follow a closing brace"}
	case p.t.Value == "{" && p.first() == "use":
		return suggestion{hint: "`use` takes no block; a step inside of the steps can have one"}
	case p.t.Value == "{" && p.want == "":
		return suggestion{hint: "only run, sweep, explore and steps open a block"}
	}
	return suggestion{}
}

// letHint is about the lines of lets, and of formulas.
func (p *place) letHint() string {
	switch {
	case p.first() == "let" && p.want == wantToken("=") && p.t.Value == "in":
		return "a let is one number; a sweep varies it, and `any 1..5` leaves it open"
	case p.first() == "let" && p.t.Value == ",":
		return "one let stands on a line"
	case p.first() == "let" && (p.want == wantToken("=") || p.before.Value == "=" && p.end()):
		return p.row.repairedLet()
	case p.anyWithoutValues() || p.before.Value == "any" && p.want == wantNumber:
		return "write the values after `any`: `any 0..30`, `any 3, 7`, `any s1..s5`"
	case p.want == wantNumber && p.t.Type == tokString:
		return "a number stands without quotes"
	case p.t.Value == wordMe && p.want != "":
		return meHint
	case p.t.Value == ")" && p.before.Value == "(" && (p.has("use") || p.first() == "steps"):
		return "leave the parentheses out"
	case p.t.Value == "(" && p.before.Type == tokIdent && strings.HasPrefix(strings.ToLower(p.before.Value), "rand"):
		return "nothing is random; `any 0..5` leaves a number open, and `dlock explore` tries every value"
	case p.t.Value == "(" && (p.before.Value == "append" || p.before.Value == "write"):
		return "the text stands without parentheses: `" + p.before.Value + " \"A\"`"
	case p.t.Value == "(" && isVerb(p.before.Value):
		return "parts of a step stand without parentheses: `acquire ttl 10`"
	case p.t.Value == "(" && p.before.Value == "expect":
		return "leave the parentheses out"
	case p.t.Value == "(" && p.before.Type == tokIdent:
		return "the only functions are `min` and `max`"
	}
	return ""
}

// listHint is about commas, and about `and` between things that stand alone.
func (p *place) listHint() string {
	and := p.t.Value == "and" || p.t.Value == "&"
	switch {
	case p.t.Value != "," && !and:
	case p.first() == "expect":
		return "one claim stands on a line; write a second `expect`"
	case p.before.Type == tokServer:
		return "servers are listed with blanks between them: s1 s3..s5"
	case p.named[p.before.Value] && p.has("acquire"):
		names, missing := p.before.Value, []string(nil)
		for k := 0; p.token(k).Value == p.t.Value && p.token(k+1).Type == tokIdent; k += 2 {
			name := p.token(k + 1).Value
			if names += " " + name; !p.named[name] {
				missing = append(missing, "lock "+name)
			}
		}
		hint := "locks are listed with blanks: `acquire " + names + "`"
		if len(missing) > 0 {
			hint += "; declare " + listedAnd(missing) + " too"
		}
		return hint
	case p.named[p.before.Value] && p.t.Value == ",":
		return "write a line for each"
	case and && p.want == "":
		return "one step stands on a line"
	case p.t.Value == "," && p.before.Type == tokInt:
		return "leave the comma out"
	}
	return ""
}

// foreignSuffixHint is about a malformed suffix that the verb would not take even if it were well formed.
func (p *place) foreignSuffixHint() string {
	kind := strings.Replace(p.before.Value, "up", "give up", 1)
	if p.want == "" {
		if p.t.Value != "lost" {
			return ""
		}
		kind = partReply
	}
	if !slices.Contains(suffixWords(), kind) && kind != string(Keepalive) || p.has("retry", "wait") && kind == "until" {
		return ""
	}
	for _, t := range p.row.tokens[:p.i] {
		rule, known := ruleOf(t.Value)
		switch {
		case !known || p.isLet(t.Value):
		case slices.Contains(rule.suffixes, kind):
			return ""
		default:
			return cmp.Or(misfitHint(rule, kind, kind+" every K"), quote(string(rule.verb))+" takes no "+quote(kind))
		}
	}
	return ""
}

// suffixHint is about what follows a verb.
func (p *place) suffixHint() string {
	switch {
	case p.want == wantToken("every") && p.before.Value == "retry" && p.token(1).Value == "times":
		return "write `retry every K tries " + p.t.Value + "`"
	case p.want == wantToken("every") && p.before.Value == "retry" && p.t.Type == tokInt:
		return "write `retry every " + p.t.Value + "`"
	case p.want == wantToken("every") && p.before.Value == "retry":
		return "write `retry every 1`"
	case p.want == wantToken("every") && (p.before.Value == "watchdog" || p.before.Value == string(Keepalive)) && p.t.Type == tokInt:
		return "write `" + p.before.Value + " every " + p.t.Value + "`"
	case p.end():
	case p.want == wantNumber && p.before.Value == "ttl" && endless(p.t.Value):
		return "write `ttl none`"
	case p.want == wantNumber && p.before.Value == "until" && endless(p.t.Value):
		return untilHint
	case p.want == wantNumber && preposition(p.t.Value) && p.token(1).Type == tokInt && slices.Contains([]string{"up", partArrives, partReply, "until"}, p.before.Value):
		return "write `" + strings.Replace(p.before.Value, "up", "give up", 1) + " +" + p.token(1).Value + "`"
	case p.t.Value == "every" && p.before.Value == "watchdog":
		return "a watchdog is started by `acquire ttl N watchdog every K`"
	case p.t.Value == "off" && p.before.Value == "watchdog":
		return "write `watchdog stop`"
	case p.t.Value == "every" && p.before.Value == "renew":
		return "write `every K from T to T A renew ttl N`, or start a watchdog: `acquire ttl N watchdog every K`"
	case p.t.Value == "every" && p.before.Value == string(Keepalive):
		return "keepalives in the background begin with `connect ttl N keepalive every K`"
	case p.t.Value == "from" && (p.before.Value == string(Disconnect) || p.before.Value == string(Connect)):
		return "a broken network is `at T cut A from s1..s3`; `disconnect` ends a session at all servers"
	case p.t.Value == "every" && p.want == "" && p.has(string(Connect)):
		return "write `" + string(Keepalive) + " " + p.rest(0) + "`"
	case p.t.Value == "every" && p.want == "" && p.has(string(Acquire)):
		return "write `retry " + p.rest(0) + "` to ask again, `watchdog " + p.rest(0) + "` to renew"
	case p.t.Value == "every" && p.want == "" && (p.first() == "at" || p.first() == "+"):
		return "a line that is repeated starts with `every K from T to T`"
	case (p.t.Value == "until" || p.t.Value == "every") && p.want == "":
		return "`every K [until T]` follows `retry`"
	case p.t.Value == "from" && p.before.Value == "pause":
		return "the tick of the line is the start: `at T A pause for N`"
	case p.t.Value == "lost" && p.want == "":
		return "write `arrives never` if the request is lost, `reply lost` if the answer is"
	case p.before.Value == "from" && (p.token(-2).Value == "cut" || p.token(-2).Value == "heal") && p.want == "":
		net := p.token(-2).Value
		if p.t.Type == tokIdent {
			return "write `" + net + " " + p.t.Value + "`; `from` names servers"
		}
		return "name a client: `" + net + " A from " + p.rest(0) + "`"
	case (p.t.Value == "to" || p.t.Type == tokServer) && p.has("cut", "heal") && p.want == "":
		server := p.t.Value
		if p.t.Value == "to" {
			server = p.token(1).Value
		}
		return "write `from " + server + "`"
	case p.t.Value == "at" && p.want == "":
		return "the tick stands at the start of the line: `at T …`"
	case p.t.Value == ">" && p.before.Value == "-":
		return "an outcome is claimed on a line of its own: `expect at T A granted`"
	case p.first() == "ties":
		return "write `ties any`"
	}
	return ""
}

// claimHint is about claims.
func (p *place) claimHint() string {
	if p.first() != "expect" || p.end() {
		return ""
	}
	switch {
	case p.want == wantClaim && p.t.Type == tokString:
		return "write `expect final " + p.t.Value + "`"
	case p.before.Value == "no" && p.t.Value == "-":
		return "write `expect no " + p.rest(1) + "`"
	case slices.Contains([]string{"is", "equals", "be"}, p.before.Value):
		return "leave `" + p.before.Value + "` out: a claim names the value itself"
	case p.want == wantClaim && p.t.Type == tokInt && (isMeasure(p.token(1).Value) || isLaw(p.token(1).Value)):
		return "write `expect " + p.token(1).Value + " " + p.t.Value + "`"
	case p.has("iff"):
	case p.t.Value == "=" || p.t.Value == "==":
		return "leave the " + p.t.Value + " out: a claim names the value itself"
	case p.t.Type == tokOp && strings.Contains(comparisons, " "+p.t.Value+" "):
		return "a claim's number stands alone, or after `<`, `<=`, `>` or `>=`"
	}
	return ""
}

// signHint is about signs that another language has.
func (p *place) signHint() string {
	switch {
	case p.end():
	case p.t.Type == tokString:
		// Not "did you mean": --fix would replace the text, and the wrong word stands before it.
		if near := Nearest(p.before.Value, []string{"value", "final", "append", "write", "as"}); near != "" {
			return "write `" + near + "` in place of " + quote(p.before.Value)
		}
	case p.t.Value == "=" && p.has("iff", "where"):
		return "write `==` to compare"
	case p.t.Value == "=":
		return "leave the = out; only a let has one"
	case p.want == wantText && p.t.Type == tokIdent:
		return "put it in quotes: \"" + p.t.Value + "\""
	case isUnit(p.t.Value) && p.before.Type == tokInt:
		return "a time is a bare number of ticks, or a duration such as `10s`"
	}
	return ""
}

// startHint is about a line whose first token starts no line.
func (p *place) startHint() string {
	second := p.token(1)
	text := p.row.text[p.startOf(0):]
	switch {
	case p.t.Value == "{":
		return "the brace stands at the end of the line that it belongs to"
	case strings.HasPrefix(text, "--") || strings.HasPrefix(text, "/*") || strings.HasPrefix(text, "(*"):
		return commentHint
	case isVerb(second.Value):
		return "write `+" + p.t.Value + " " + second.Value + " …` in an outcome block, `at " + p.t.Value + " CLIENT " + second.Value + " …` elsewhere"
	case p.t.Type == tokInt:
		return "write `at " + p.t.Value + " …`"
	case p.t.Value == "-" || p.t.Value == "*":
		return "a line stands without a sign before it"
	}
	return startWords
}

const startWords = "a line starts with a setting, scenario, let, at, every, maybe, steps, use, run, sweep, explore, expect, +N or }"
