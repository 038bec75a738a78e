package dsl

import (
	"fmt"
	"slices"
	"strings"

	"github.com/alecthomas/participle/v2/lexer"
)

// line puts one line where it belongs.
func (c *checker) line(r *row) {
	c.maybe = nil
	if r.closes() {
		c.closeLine(r)
		return
	}
	if r.tree == nil {
		switch {
		case r.opens():
			c.pushBad()
		case c.surplus < 0 && headless(r.tokens):
			c.surplus++ // a brace further down closes what this header did not open
			c.pushBad()
		}
		return
	}
	switch t := r.tree; {
	case t.Unknown != nil:
		c.unknownLine(r, t.Unknown)
	case t.After != nil:
		c.afterLine(t.After)
	default:
		if !c.leaveOutcome(r) {
			return
		}
		switch {
		case t.Step != nil:
			c.stepLine(t.Step)
		case t.Expect != nil:
			c.expectLine(t.Expect)
		case t.Ask != nil:
			c.askLine(t.Ask)
		case t.Let != nil:
			c.letLine(t.Let)
		case t.Setting != nil:
			c.settingLine(t.Setting)
		case t.Scenario != nil:
			c.scenarioLine(t.Scenario)
		case t.Where != nil:
			c.whereLine(t.Where)
		case t.Ties != nil:
			c.tiesLine(t.Ties)
		case t.Lock != nil:
			c.lockLine(t.Lock.Word)
		case t.Guarded != nil:
			c.lockLine(t.Guarded.Word)
		case t.Run != nil:
			c.blockLine(r, RunBlock, t.Run.Name)
		case t.Sweep != nil:
			c.sweepLine(r, t.Sweep)
		case t.Explore != nil:
			c.blockLine(r, ExploreBlock, t.Explore.Name)
		}
	}
}

// headless tells whether a line is the header of a block without its brace.
func headless(tokens []lexer.Token) bool {
	switch tokens[0].Value {
	case "run", "sweep", "explore":
		return !slices.ContainsFunc(tokens, func(t lexer.Token) bool { return t.Value == "{" })
	}
	return false
}

// leaveOutcome deals with a line that cannot stand in an outcome block. If the file lacks a closing brace, that block is
// where it is missing; otherwise the line is in the wrong place.
func (c *checker) leaveOutcome(r *row) bool {
	for c.top().kind == outcomeFrame {
		if c.surplus <= 0 {
			first := r.tokens[0]
			if first.Value == "every" {
				c.fault(CodeNeedsPlus, c.f.tokenSpan(first), "in an outcome block, `every` counts from the outcome", "It names no client.", blockEveryHint)
			}
			c.fault(CodeNeedsPlus, c.f.tokenSpan(first), quote(first.Value)+" cannot stand in an outcome block",
				"A line there starts with `+N`, ticks after the outcome reached the client, and has the client of the step it belongs to.", "write `+1 …`, or move the line out of the block")
			if r.opens() {
				c.pushBad()
			}
			return false
		}
		c.unclosed(c.top())
		c.surplus--
		c.pop()
	}
	return true
}

func (c *checker) unclosed(open *frame) {
	c.f.broken = true
	c.fault(CodeUnclosedBlock, c.f.lastToken(open.header), "this block is never closed", "", "put a } on a line of its own after the block's last line")
}

// closeLine closes a block, and opens the next one of the same step.
func (c *checker) closeLine(r *row) {
	open := c.top()
	if open.kind == topFrame && r.bad {
		return
	}
	if open.kind == topFrame {
		c.f.broken = true
		c.fault(CodeStrayBrace, c.f.tokenSpan(r.tokens[0]), "this brace closes nothing", "", "delete it, or look for the line that should have ended with {")
		if r.opens() {
			c.pushBad()
		}
		return
	}
	c.pop()
	switch {
	case r.tree == nil || open.kind == badFrame:
		if r.opens() {
			c.pushBad()
		}
	case r.tree.Close.When == nil:
	case open.kind != outcomeFrame:
		c.fault(CodeMisplaced, c.f.wordSpan(r.tree.Close.When), "`when` belongs to a step", "What closes here is a run, a sweep or an explore block; it has no outcome.", "")
		c.pushBad()
	default:
		c.openOutcome(open.step, r.tree.Close.When)
	}
}

func isOperator(t lexer.Token) bool { return t.Type == tokOp || t.Type == tokSign }

func (c *checker) unknownLine(r *row, w *word) {
	candidates := append(statementWords(), SettingNames()...)
	at := c.f.wordSpan(w)
	if r.opens() {
		defer c.pushBad()
	}
	if len(r.tokens) > 1 {
		// "stale-wrte" and the like come as several tokens.
		if joined := joinedWord(r.tokens); joined != w.Text {
			if n := Nearest(joined, candidates); n != "" {
				c.f.faultWith(CodeUnknownWord, c.f.textSpan(w.Pos, joined), "no line starts with "+quote(joined), "", replaceWith(n))
				return
			}
		}
		if hint := settingHint(w.Text, r.tokens[1:]); hint != "" {
			c.lostServers = c.lostServers || settingHabit()[strings.ToLower(w.Text)] == "servers"
			c.fault(CodeUnknownWord, at, "no line starts with "+quote(w.Text), "", hint)
			return
		}
		if r.tokens[1].Value == "=" {
			hint := "write `let " + usableLetName(w.Text) + " = …`"
			if len(r.tokens) > 4 && (w.Text == "t" || w.Text == "T" || w.Text == "time") && !isOperator(r.tokens[3]) {
				hint = "write `at " + r.tokens[2].Value + " " + r.tokens[3].Value + " …`"
			}
			c.fault(CodeUnknownWord, at, "no line starts with "+quote(w.Text), "", hint)
			return
		}
		if isVerb(r.tokens[1].Value) && lineHabit()[strings.ToLower(w.Text)] == "" {
			hint := "write `at T " + w.Text + " " + r.tokens[1].Value + " …`"
			if c.top().kind == outcomeFrame {
				hint = "write `+N " + r.tokens[1].Value + " …`; the client is that of the step"
			}
			c.fault(CodeUnknownWord, at, "a step starts with its time", "", hint)
			return
		}
	}
	if isVerb(w.Text) || w.Text == "cut" || w.Text == "heal" {
		hint := "write `at T CLIENT " + w.Text + " …`"
		if !isVerb(w.Text) {
			hint = "write `at T " + w.Text + " A from s1..s3`"
		} else if c.top().kind == outcomeFrame {
			hint = "write `+N " + w.Text + " …`"
		}
		c.fault(CodeUnknownWord, at, "a step starts with its time", "", hint)
		return
	}
	if w.Text == "when" {
		c.fault(CodeUnknownWord, at, "`when` cannot start a line", "It goes on after a block: `} when denied {`.", "write it on the line of the brace before it")
		return
	}
	c.lostServers = c.lostServers || Nearest(w.Text, candidates) == "servers"
	hint := didYouMean(w.Text, candidates, startWords)
	if habit := lineHabit()[strings.ToLower(w.Text)]; habit != "" && !slices.Contains(candidates, strings.ToLower(w.Text)) {
		hint = suggestion{hint: habit}
	}
	c.f.faultWith(CodeUnknownWord, at, "no line starts with "+quote(w.Text), "", hint)
}

func (c *checker) scenarioLine(l *scenarioLine) {
	at := c.f.rowSpan(c.row)
	switch {
	case c.top().kind == blockFrame:
		c.fault(CodeMisplaced, at, "`scenario` stands at the top level", "It is the title of the whole file.", "move it out of the block")
	case c.titled:
		c.fault(CodeDuplicate, at, "the file has two titles", "", "delete one")
	}
	if !c.titled {
		c.script.Title = unquote(l.Title.Text)
	}
	c.titled = true
}

func (c *checker) letLine(l *letLine) {
	sc := c.top().scope
	at := c.f.wordSpan(l.Name)
	c.letName(l.Name)
	if first, ok := sc.lets[l.Name.Text]; ok {
		c.fault(CodeDuplicate, at, "the let "+quote(l.Name.Text)+" is defined twice", fmt.Sprintf("Line %d defines it first.", first.Span.Start.Line), "delete one, or give it another name")
	}
	c.holes = true
	let := &Let{Span: c.f.rowSpan(c.row), Name: l.Name.Text, Expr: c.number(l.Expr)}
	c.holes = false
	nameHole(let.Expr, let.Name)
	if _, ok := sc.lets[l.Name.Text]; !ok {
		sc.lets[l.Name.Text] = let
	}
	sc.body.Lets = append(sc.body.Lets, let)
}

// letName checks the name of a let; any word may be written there.
func (c *checker) letName(w *word) {
	at := c.f.wordSpan(w)
	switch {
	case isServerName(w.Text):
		c.fault(CodeReservedName, at, quote(w.Text)+" is a server", "s1, s2, … are the servers.", "give the let another name")
	case reservedSetting(w.Text):
		c.fault(CodeReservedName, at, quote(w.Text)+" is a setting", "In a condition it would not be clear which of the two is meant.", "give the let another name, or write `"+w.Text+" …` to set it")
	case isKeyword(w.Text) || hyphenated(w.Text) != "":
		c.fault(CodeReservedName, at, quote(w.Text)+" is a word of the language", "It can start or follow a number, so a let of that name could not be told from it.", "give the let another name")
	}
}
