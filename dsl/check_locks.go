package dsl

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/alecthomas/participle/v2/lexer"
)

// Lock is "lock NAME", with the settings that hold for it alone. It declares a resource of its name, too.
type Lock struct {
	Span     Span
	Name     string
	Settings []*Setting
}

// Resource is what a lock protects: "resource NAME guarded by LOCK", or what a lock declares.
type Resource struct {
	Span Span
	Name string
	Lock string
}

// naming says what a verb names in a file whose locks have names.
type naming uint8

const (
	ofNothing  naming = iota
	ofLock            // release stock
	ofLocks           // acquire stock orders
	ofResource        // read stock
	toResource        // write "x" to stock
)

// declare reads the lines that give locks and resources their names, wherever they stand: a step above may name them.
func (c *checker) declare() {
	var guarded []*row
	for _, r := range c.f.rows {
		if r.tree == nil {
			continue
		}
		c.row = r
		switch t := r.tree; {
		case t.Lock != nil:
			if c.newName(t.Lock.Name, len(c.script.Locks) == MaxLocks, fmt.Sprintf("more than %d locks in one file", MaxLocks)) {
				l := &Lock{Span: c.f.rowSpan(r), Name: t.Lock.Name.bare(), Settings: c.lockSettings(t.Lock.Settings)}
				c.script.Locks = append(c.script.Locks, l)
				c.script.Resources = append(c.script.Resources, &Resource{Span: l.Span, Name: l.Name, Lock: l.Name})
			}
		case t.Guarded != nil:
			guarded = append(guarded, r)
		}
	}
	if len(c.f.named) == 0 {
		c.implyLock()
	}
	for _, r := range guarded {
		c.row = r
		g := r.tree.Guarded
		if !slices.Contains(c.lockNames(), g.Lock.bare()) {
			c.unknownLock(g.Lock)
		} else if c.newName(g.Name, len(c.script.Resources) == MaxResources, fmt.Sprintf("more than %d resources in one file", MaxResources)) {
			c.script.Resources = append(c.script.Resources, &Resource{Span: c.f.rowSpan(r), Name: g.Name.bare(), Lock: g.Lock.bare()})
		}
	}
}

// bare returns the name that a word spells, with or without quotes.
func (w *word) bare() string { return bareName(w.Text) }

// implyLock declares the lock of a file whose acquires have only one name in quotes. Several names need declarations: a typing
// error, or owner ids without `as`, would silently give each client a lock of its own.
func (c *checker) implyLock() {
	var first *word
	for _, r := range c.f.rows {
		d := r.doing()
		if d == nil || d.Verb == nil || d.Verb.Text != string(Acquire) || len(d.Items) == 0 {
			continue
		}
		switch name := d.Items[0].Text; {
		case name == nil:
		case first == nil:
			first = (*word)(name)
		case first.Text != name.Text:
			return
		}
	}
	if first != nil && c.newName(first, false, "") {
		at, name := c.f.wordSpan(first), first.bare()
		c.script.Locks, c.script.Resources = []*Lock{{Span: at, Name: name}}, []*Resource{{Span: at, Name: name, Lock: name}}
	}
}

// doing returns the verb and suffixes of a step, or nil.
func (r *row) doing() *doing {
	switch t := r.tree; {
	case t != nil && t.Step != nil:
		return t.Step.Doing
	case t != nil && t.After != nil:
		return t.After.Doing
	}
	return nil
}

// quotable reports whether a string directly among the suffixes is a name, and not a value.
func (n naming) quotable() bool { return n != ofNothing && n != toResource }

// quoteNames spells names as a script does.
func quoteNames(names []string) []string {
	out := make([]string, len(names))
	for i, name := range names {
		out[i] = QuoteName(name)
	}
	return out
}

// newName checks the name of a lock or a resource, and tells whether there is room for it.
func (c *checker) newName(w *word, full bool, tooMany string) bool {
	at := c.f.wordSpan(w)
	if i := slices.IndexFunc(c.script.Resources, func(r *Resource) bool { return r.Name == w.bare() }); i >= 0 {
		c.fault(CodeDuplicate, at, "two locks or resources are called "+quote(w.Text), fmt.Sprintf("Line %d has the first one. A lock declares a resource of its name.", c.script.Resources[i].Span.Start.Line), "delete one, or give it another name")
		return false
	}
	switch {
	case utf8.RuneCountInString(w.bare()) > MaxNameLength:
		c.fault(CodeNameTooLong, at, fmt.Sprintf("a name has at most %d characters", MaxNameLength), "", "shorten it")
		return false
	case strings.TrimSpace(w.bare()) == "" || strings.ContainsFunc(w.bare(), func(r rune) bool { return r == '\\' || !unicode.IsPrint(r) }):
		c.fault(CodeReservedName, at, "a name cannot be empty, or have escapes or invisible characters", "", "give the lock another name")
		return false
	case isServerName(w.bare()):
		c.fault(CodeReservedName, at, quote(w.Text)+" is a server", "s1, s2, … are the servers, and each keeps every lock.", "give the lock another name")
		return false
	case reservedForLocks(w.Text):
		c.fault(CodeReservedName, at, "no lock can be called "+quote(w.Text)+", which is a word of the language", "", "give it the name of what it protects: `lock stock`")
		return false
	case full:
		c.fault(CodeTooManyStatements, at, tooMany, "", "split it into several files")
		return false
	}
	return true
}

// lockSettings reads the settings of one lock.
func (c *checker) lockSettings(list []*settingLine) []*Setting {
	var out []*Setting
	for _, l := range list {
		name, at := l.Name.Text, c.f.textSpan(l.Name.Pos, l.Name.Text)
		switch {
		case ofAllLocks(name):
			c.fault(CodeMisplaced, at, quote(name)+" is the same for all locks", "Every server keeps every lock.", "write it on a line of its own")
			continue
		case slices.ContainsFunc(out, func(s *Setting) bool { return s.Name == name }):
			c.fault(CodeDuplicate, at, quote(name)+" is set twice", "", "delete one")
			continue
		}
		out = append(out, &Setting{Span: c.f.rowSpan(c.row), Name: name, Value: c.settingValue(name, l.Value)})
	}
	return out
}

// lockLine looks at where a declaration stands; declare has read it.
func (c *checker) lockLine(w *word) {
	if c.top().kind == blockFrame {
		c.fault(CodeMisplaced, c.f.rowSpan(c.row), quote(w.Text)+" stands at the top level", "The locks and resources of a file are the same in all of its blocks.", "move it out of the block")
	}
}

func (c *checker) lockNames() []string {
	names := make([]string, len(c.script.Locks))
	for i, l := range c.script.Locks {
		names[i] = l.Name
	}
	return names
}

func (c *checker) resourceNames() []string {
	names := make([]string, len(c.script.Resources))
	for i, r := range c.script.Resources {
		names[i] = r.Name
	}
	return names
}

// unknownLock answers a word that should name a lock.
func (c *checker) unknownLock(w *word) {
	at, locks := c.f.wordSpan(w), quoteNames(c.lockNames())
	if i := slices.Index(c.resourceNames(), w.bare()); i >= 0 {
		guard := c.script.Resources[i].Lock
		c.fault(CodeUnknownName, at, quote(w.Text)+" is a resource, not a lock", "", "its lock is "+quote(guard))
		return
	}
	declare, _ := c.declareLocks(w.Pos)
	if len(locks) > 0 {
		declare = "the locks are " + listedAnd(locks) + "; or " + declare
	}
	c.f.faultWith(CodeUnknownName, at, "no lock is called "+quote(w.Text), "", didYouMean(w.Text, locks, declare))
}

// listed gives the names that stand side by side from an offset of the row on, whatever joins them, and what comes after them.
func (r *row) listed(offset int) (names []string, after string) {
	for _, t := range r.tokens {
		switch {
		case t.Pos.Offset < offset, slices.Contains([]string{",", "and", "&"}, t.Value):
		case t.Type == tokString, t.Type == tokIdent && !reservedForLocks(t.Value) && !isVerb(t.Value) && t.Value != "use":
			names = append(names, t.Value)
		default:
			return names, t.Value
		}
	}
	return names, ""
}

// declareLocks says how to declare the locks that an acquire lists from a place on, and how to list them if that is wrong too.
func (c *checker) declareLocks(from lexer.Position) (hint string, several bool) {
	names, _ := c.row.listed(from.Offset)
	var missing []string
	for _, name := range names {
		if !slices.Contains(c.resourceNames(), bareName(name)) && !slices.Contains(missing, "lock "+name) {
			missing = append(missing, "lock "+name)
		}
	}
	if several = len(missing) > 1; several {
		hint = "declare them: " + listedAnd(missing)
	} else {
		hint = "declare it: " + listedAnd(missing)
	}
	if len(names) > 1 && slices.ContainsFunc(c.row.tokens, func(t lexer.Token) bool {
		return t.Pos.Offset > from.Offset && slices.Contains([]string{",", "and", "&"}, t.Value)
	}) {
		hint += "; blanks stand between them: `acquire " + strings.Join(names, " ") + "`"
	}
	return hint, several
}

// unknownResource answers a word that should name a resource.
func (c *checker) unknownResource(w *word) {
	names := quoteNames(c.resourceNames())
	c.f.faultWith(CodeUnknownName, c.f.wordSpan(w), "no resource is called "+quote(w.Text), "", didYouMean(w.Text, names, declareHint(w.Text, "the resources are ", names)))
}

func declareHint(name, are string, names []string) string {
	if len(names) == 0 {
		return "declare it: `lock " + name + "`"
	}
	return are + listedAnd(names) + "; or declare it: `lock " + name + "`"
}

// subjects takes the names of locks and resources out of a step's suffixes, and gives the others.
func (c *checker) subjects(s *Step, rule *verbRule, items []*item) []*item {
	if rule == nil || rule.of == ofNothing && len(c.script.Locks) > 0 {
		return items
	}
	rest := make([]*item, 0, len(items))
	for _, it := range items {
		w := it.To
		if w == nil && it.Unknown != "" {
			w = &word{Pos: it.Pos, Text: it.Unknown}
		}
		if it.Text != nil && rule.of.quotable() {
			w = (*word)(it.Text)
		}
		switch {
		case it == items[0] && it.Text != nil && w != nil && len(c.script.Locks) == 0 && rule.of != ofResource:
			c.fault(CodeUnknownName, c.f.wordSpan(w), "no lock is called "+quote(w.Text), "Only a file that acquires a single lock may leave it undeclared.",
				"declare it: `lock "+w.Text+"`; an owner id is written `as "+w.Text+"`")
		case it.To != nil && len(c.script.Locks) == 0:
			c.fault(CodeUnknownSuffix, c.f.wordSpan(w), "there is one resource, and it has no name", "", "leave `to "+w.Text+"` out, or declare it: `lock "+w.Text+"`")
		case w == nil || len(c.script.Locks) == 0, it.Unknown != "" && len(c.f.named) == 0 && it.Unknown != c.script.Locks[0].Name:
			rest = append(rest, it)
		case it.To == nil && rule.of == toResource:
			s.Of = w.bare()
			meant := w.Text
			if !slices.Contains(c.resourceNames(), meant) {
				meant = Nearest(meant, c.resourceNames())
			}
			if meant != "" {
				c.fault(CodeUnknownSuffix, c.f.wordSpan(w), quote(w.Text)+" means nothing after the text", "", "write `to "+meant+"`")
				continue
			}
			rest = append(rest, it)
		case it.To != nil && rule.of != toResource:
			c.fault(CodeUnknownSuffix, c.f.wordSpan(w), quote(string(rule.verb))+" names what it is about without `to`", "", "write `"+string(rule.verb)+" "+w.Text+"`")
		case rule.of == ofLock || rule.of == ofLocks:
			c.nameLock(s, rule, w)
		default:
			c.nameResource(s, rule, w)
		}
	}
	c.unnamed(s, rule)
	return rest
}

func (c *checker) nameLock(s *Step, rule *verbRule, w *word) {
	switch {
	case !slices.Contains(c.lockNames(), w.bare()):
		c.unknownLock(w)
	case slices.Contains(s.Locks, w.bare()):
		c.fault(CodeRepeatedSuffix, c.f.wordSpan(w), quote(w.Text)+" stands twice on this line", "", "delete one")
	case len(s.Locks) > 0 && rule.of == ofLock:
		c.fault(CodeRepeatedSuffix, c.f.wordSpan(w), quote(string(rule.verb))+" is about one lock", "Only `acquire` takes several.", "write a line for each")
	}
	s.Locks = append(s.Locks, w.bare())
}

func (c *checker) nameResource(s *Step, rule *verbRule, w *word) {
	switch {
	case !slices.Contains(c.resourceNames(), w.bare()):
		c.unknownResource(w)
	case s.Of != "":
		c.fault(CodeRepeatedSuffix, c.f.wordSpan(w), quote(string(rule.verb))+" is about one resource", "", "write a line for each")
	}
	s.Of = w.bare()
}

// unnamed answers a step that does not say which lock or resource it is about.
func (c *checker) unnamed(s *Step, rule *verbRule) {
	if len(c.script.Locks) == 0 || len(s.Locks) > 0 || s.Of != "" {
		return
	}
	if len(c.f.named) == 0 { // the one lock is implied
		if rule.of == ofLock || rule.of == ofLocks {
			s.Locks = c.lockNames()
		} else {
			s.Of = c.script.Locks[0].Name
		}
		return
	}
	verb, names := string(rule.verb), quoteNames(c.lockNames())
	what, write := "lock", verb+" "+names[0]
	switch rule.of {
	case ofResource:
		what, names = "resource", c.resourceNames()
	case toResource:
		what, names, write = "resource", c.resourceNames(), verb+" … to "+names[0]
	}
	c.fault(CodeMissingPart, c.f.rowSpan(c.row), quote(verb)+" does not say which "+what, "The "+what+"s are "+listedAnd(names)+".", "write `"+write+"`")
}

// claimOf reads which resource and lock a claim is about. What several of them have is summed up, but a value, a holder, a belief, a
// token and a wait belong to one.
func (c *checker) claimOf(e *Expect, l *expectLine) {
	w := l.Of
	if at := l.Claim.At; at != nil && at.Of != nil {
		w = &word{Pos: at.Of.Pos, Text: at.Of.Text}
		if e.Kind != ClaimHolds && e.Kind != ClaimBelieves {
			c.fault(CodeUnknownClaim, c.f.wordSpan(w), quote(w.Text)+" means nothing here", "", "write `of "+w.Text+"`")
			return
		}
	}
	switch {
	case w != nil && len(c.script.Locks) == 0:
		c.fault(CodeUnknownName, c.f.wordSpan(w), "no lock is called "+quote(w.Text), "There is one lock, and it has no name.", "leave it out, or declare it: `lock "+w.Text+"`")
	case w != nil && !slices.Contains(c.resourceNames(), w.bare()):
		c.unknownResource(w)
	case w != nil:
		e.Of = w.bare()
	case len(c.script.Resources) > 1:
		switch e.Kind {
		case ClaimFinal, ClaimValue, ClaimBlocked, ClaimToken:
			c.fault(CodeMissingPart, c.f.rowSpan(c.row), "this claim does not say which resource", "The resources are "+listedAnd(c.resourceNames())+".", "write `… of "+QuoteName(c.resourceNames()[0])+"`")
		case ClaimHolds, ClaimBelieves:
			c.fault(CodeMissingPart, c.f.rowSpan(c.row), "this claim does not say which lock", "The locks are "+listedAnd(c.lockNames())+".", "write `… "+l.Claim.At.What.Text+" "+QuoteName(c.lockNames()[0])+"`")
		}
	}
}

// ofAllLocks tells whether a setting cannot be set for one lock.
func ofAllLocks(setting string) bool {
	rule := RuleOfSetting(setting)
	return rule != nil && rule.global
}
