package dsl

import (
	"fmt"
	"strings"
)

// checker resolves rows into a Script. It goes over the rows once, with the open blocks on a stack, and then looks at
// what only the whole file can tell: names, and the servers that exist.
type checker struct {
	f       *file
	script  *Script
	stack   []*frame
	surplus int // blocks that are opened more often than closed

	row         *row
	scopes      []*scope // the top level first, then the blocks
	runNames    map[string]Span
	clients     map[string]bool
	mentioned   map[string]bool // names on lines with a fault: nothing is said about what such a line might have meant
	lostServers bool            // a line that may have set the number of servers has a fault
	refs        []nameRef
	named       []nameRef // clients in claims
	ranges      []rangeRef
	titled      bool
	suggestions int   // looked for so far
	holes       bool  // a hole may stand where the checker reads
	maybe       *Hole // of the line that it reads
	maybes      []maybeRef

	inSession               []sessionUse
	connects, connectsKnown bool // see sessions
	profiled                bool // a line selects a profile, which completes steps and settings when the script is compiled
}

// scope is the top level or a block, with what its lines gave names to.
type scope struct {
	body     *Body
	block    *Block // nil: the top level
	lets     map[string]*Let
	settings map[string]*Setting
	maybes   map[string]*Maybe
	holes    []*Hole // numbers that are left open
}

func newScope(body *Body, block *Block) *scope {
	return &scope{body: body, block: block, lets: map[string]*Let{}, settings: map[string]*Setting{}, maybes: map[string]*Maybe{}}
}

type frameKind uint8

const (
	topFrame frameKind = iota
	blockFrame
	outcomeFrame
	badFrame // the header had a fault: the lines inside are read, but not judged by where they stand
)

// frame is an open block.
type frame struct {
	kind    frameKind
	scope   *scope
	step    *Step    // outcomeFrame: whose outcome
	outcome *Outcome // outcomeFrame
	maybe   *Hole    // outcomeFrame: of the line that it belongs to
	header  *row
}

// nameRef is a name that is looked up once the whole file is known.
type nameRef struct {
	name  string
	at    Span
	scope *scope
	also  []string // words that could have been meant instead
	maybe bool     // the name of a maybe line will do
	rate  bool     // it is the whole rate of a clock
	actor string   // it is the whole time of a line, and this client follows
}

// rangeRef is a list of servers whose end is compared with the number of servers.
type rangeRef struct {
	servers ServerRange
	scope   *scope
}

func check(f *file) *Script {
	c := &checker{f: f, script: &Script{File: f.name, About: about(f.rows)}, runNames: map[string]Span{}, clients: map[string]bool{}, mentioned: map[string]bool{}}
	c.script.Millis = f.firstUnit != nil
	top := newScope(&c.script.Body, nil)
	c.scopes = []*scope{top}
	c.stack = []*frame{{kind: topFrame, scope: top}}
	for _, r := range f.rows {
		c.profiled = c.profiled || len(r.tokens) > 0 && r.tokens[0].Value == "profile"
		if r.opens() {
			c.surplus++
		}
		if r.closes() {
			c.surplus--
		}
	}
	c.declare()
	for _, r := range f.rows {
		if len(r.tokens) > 0 {
			c.row = r
			c.lostServers = c.lostServers || r.bad && r.tokens[0].Value == "servers"
			before := len(f.faults)
			c.line(r)
			if r.bad || len(f.faults) > before || c.top().kind == badFrame {
				c.mention(r)
			}
		}
	}
	for _, open := range c.stack[1:] {
		if open.kind != badFrame {
			c.unclosed(open)
		}
	}
	c.names()
	c.units()
	c.suspicions()
	return c.script
}

// about gives the comment that the file begins with.
func about(rows []*row) string {
	var lines []string
	for _, r := range rows {
		if len(r.tokens) > 0 || r.comment == "" && len(lines) > 0 {
			break
		}
		if r.comment == "" {
			continue
		}
		lines = append(lines, strings.TrimPrefix(strings.TrimPrefix(r.comment, "#"), " "))
	}
	return strings.TrimRight(strings.Join(lines, "\n"), "\n")
}

func (c *checker) top() *frame { return c.stack[len(c.stack)-1] }

func (c *checker) push(fr *frame) {
	fr.header = c.row
	if len(c.stack) == MaxNesting+1 {
		c.fault(CodeNestingTooDeep, c.f.rowSpan(c.row), fmt.Sprintf("more than %d blocks inside one another", MaxNesting), "", "")
	}
	if len(c.stack) > MaxNesting {
		fr.kind = badFrame
	}
	c.stack = append(c.stack, fr)
}

// pushBad opens a block whose header has a fault. Its lines get a scope that belongs to nothing: they were meant for a
// block of their own, and would only clash with the lines outside.
func (c *checker) pushBad() {
	sc := c.top().scope
	if c.top().kind != badFrame {
		sc = newScope(&Body{}, nil)
	}
	c.push(&frame{kind: badFrame, scope: sc})
}

func (c *checker) pop() { c.stack = c.stack[:len(c.stack)-1] }

func (c *checker) fault(code string, at Span, summary, detail, hint string) {
	c.f.fault(code, at, summary, detail, hint)
}

// mention remembers the names on a line with a fault.
func (c *checker) mention(r *row) {
	for _, t := range r.tokens {
		if t.Type == tokIdent {
			c.mentioned[t.Value] = true
		}
	}
}
