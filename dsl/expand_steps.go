package dsl

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/alecthomas/participle/v2/lexer"
)

// wordMe is the name of the client that acts, as a text.
const wordMe = "me"

// short tells whether a line stands for several, or for none by itself.
func (r *row) short() bool {
	l := r.tree
	return l.Steps != nil || r.use() != nil || l.Step != nil && l.Step.Actor != nil && l.Step.Actor.many()
}

// use returns the `use` of a line, with or without a time; nil if it has none.
func (r *row) use() *useCall {
	if d := r.doing(); d != nil {
		return d.Use
	}
	if r.tree != nil {
		return r.tree.Use
	}
	return nil
}

// usesMe reports whether `me` stands in the place of a text. Elsewhere it is an ordinary name.
func (r *row) usesMe() bool {
	if !slices.ContainsFunc(r.tokens, func(t lexer.Token) bool { return t.Value == wordMe }) {
		return false
	}
	for name, kind := range r.names() {
		if name.text == wordMe && kind == placeOfText {
			return true
		}
	}
	return false
}

const meHint = "`me` is the name of the client that acts, as a text of its step"

// many tells whether the actor is a list of clients.
func (a *actor) many() bool { return a.To != nil || len(a.More) > 0 }

// bareOwner finds an owner id without quotes, 0 if there is none.
func (r *row) bareOwner() int {
	for i := 1; i < len(r.tokens); i++ {
		if t := r.tokens[i]; r.tokens[i-1].Value == "as" && t.Type == tokIdent && t.Value != wordMe && (r.tree.Step != nil || r.tree.After != nil) {
			return i
		}
	}
	return 0
}

// steps is a block that has a name.
type steps struct {
	row    *row
	params []string
	texts  map[string]bool // parameters in the place of a text
	counts map[string]bool // parameters in the place of a number
	body   []*statement
	calls  []*useCall
	used   bool
	circle bool // it leads back to itself
}

// define finds the steps of a file.
func (w *writer) define(all []*statement) {
	var order []*steps
	for _, s := range all {
		switch r := s.row; {
		case r.tree == nil && len(r.tokens) > 1 && r.tokens[0].Value == "steps":
			w.lost[r.tokens[1].Value] = true
		case r.tree == nil || r.tree.Steps == nil:
		default:
			d := w.definition(s, r.tree.Steps)
			name := r.tree.Steps.Name.Text
			if first := w.steps[name]; first != nil {
				w.f.fault(CodeDuplicate, w.f.wordSpan(r.tree.Steps.Name), "two steps are called "+quote(name), fmt.Sprintf("Line %d has the first ones.", first.row.number), "give them another name")
				continue
			}
			w.steps[name] = d
			order = append(order, d)
		}
	}
	state := map[*steps]int{} // 1: on the path, 2: done
	var path []*steps
	var visit func(d *steps)
	visit = func(d *steps) {
		state[d] = 1
		path = append(path, d)
		for _, call := range d.calls {
			next := w.steps[call.Name.Text]
			if next == nil {
				continue
			}
			switch state[next] {
			case 0:
				visit(next)
			case 1:
				w.circle(path[slices.Index(path, next):])
			}
			d.handOn(call, next)
		}
		path = path[:len(path)-1]
		state[d] = 2
	}
	for _, d := range order {
		if state[d] == 0 {
			visit(d)
		}
	}
}

// handOn makes a parameter that a use gives to other steps what it is there.
func (d *steps) handOn(call *useCall, to *steps) {
	for i, a := range call.Args[:min(len(call.Args), len(to.params))] {
		if name := a.N.name(); name != "" {
			d.texts[name] = d.texts[name] || to.texts[to.params[i]]
			d.counts[name] = d.counts[name] || to.counts[to.params[i]]
		}
	}
}

// example writes a use of the steps, with a text for each parameter that is one. What given has for a parameter stays.
func (d *steps) example(given []string) string {
	args := make([]string, len(d.params))
	for i, p := range d.params {
		args[i] = "1"
		if d.texts[p] {
			args[i] = `"…"`
		}
		const most = 20 // characters: a hint is a line or two
		if i < len(given) && len(given[i]) <= most && (!d.texts[p] || given[i][0] == '"' || given[i] == wordMe) {
			args[i] = given[i]
		}
	}
	use := "use " + d.row.tree.Steps.Name.Text
	if len(args) > 0 {
		use += "(" + strings.Join(args, ", ") + ")"
	}
	return "`" + use + "`"
}

// circle reports steps that lead back to themselves, once, at the first of them.
func (w *writer) circle(way []*steps) {
	said := slices.ContainsFunc(way, func(d *steps) bool { return d.circle })
	first := 0
	for i, d := range way {
		d.circle = true
		if d.row.number < way[first].row.number {
			first = i
		}
	}
	if said {
		return
	}
	var names []string
	for i := range way {
		names = append(names, way[(first+i)%len(way)].row.tree.Steps.Name.Text)
	}
	const most = 6 // names shown
	if len(names) > most {
		names = append(names[:most], "…")
	}
	name := way[first].row.tree.Steps.Name
	detail := "The lines that it stands for would never end."
	if len(way) > 1 {
		detail = strings.Join(append(names, name.Text), " → ") + ". " + detail
	}
	w.f.fault(CodeStepsCycle, w.f.wordSpan(name), "the steps "+quote(name.Text)+" use themselves", detail, "write the lines out, or repeat them with `every K from T to T` or `retry every K`")
}

// definition reads the first line of steps and looks at the lines below it.
func (w *writer) definition(s *statement, l *stepsLine) *steps {
	d := &steps{row: s.row, texts: map[string]bool{}, counts: map[string]bool{}}
	if at := w.f.wordSpan(l.Name); isKeyword(l.Name.Text) || isServerName(l.Name.Text) || hyphenated(l.Name.Text) != "" {
		w.f.fault(CodeReservedName, at, "no steps can be called "+quote(l.Name.Text)+", which is a word of the language", "", "give them another name")
	}
	for _, p := range l.Params {
		at := w.f.wordSpan(p)
		switch {
		case isKeyword(p.Text) || isServerName(p.Text) || hyphenated(p.Text) != "":
			w.f.fault(CodeReservedName, at, quote(p.Text)+" is a word of the language", "It can start or follow a number, so a parameter of that name could not be told from it.", "give the parameter another name")
		case slices.Contains(d.params, p.Text):
			w.f.fault(CodeDuplicate, at, "two parameters are called "+quote(p.Text), "", "give one of them another name")
		}
		d.params = append(d.params, p.Text)
	}
	if len(d.params) > MaxParameters {
		w.f.fault(CodeArguments, w.f.rowSpan(s.row), fmt.Sprintf("steps have at most %d parameters", MaxParameters), "", "use a let for what is the same everywhere")
	}
	for _, p := range s.parts {
		if p.end == nil {
			w.f.broken = true
			w.f.fault(CodeUnclosedBlock, w.f.lastToken(s.row), "this block is never closed", "", "put a } on a line of its own after the block's last line")
		}
		if p.end != nil && p.end.opens() {
			w.f.fault(CodeMisplaced, w.f.rowSpan(p.end), "`when` belongs to a step", "What closes here is a block with a name; it has no outcome.", "put the block after a step")
		}
		d.body = append(d.body, p.list...)
	}
	w.body(d, d.body, false)
	return d
}

// body looks at the lines of steps: what they use, what their parameters are, and which of them cannot stand there.
func (w *writer) body(d *steps, list []*statement, deeper bool) {
	for _, s := range list {
		t := s.row.tree
		switch {
		case t == nil:
		case t.Use != nil:
			d.calls = append(d.calls, t.Use)
		case t.After == nil && !deeper:
			first := s.row.tokens[0]
			w.f.fault(CodeNeedsPlus, w.f.tokenSpan(first), quote(first.Value)+" cannot stand in steps", "A line there starts with `+N`, ticks after the `use`, and has the client that uses it.", "write `+1 …`, or move the line out of the block")
		case t.After != nil && t.After.Doing.Use != nil:
			d.calls = append(d.calls, t.After.Doing.Use)
		}
		for name, text := range s.row.names() {
			d.texts[name.text] = d.texts[name.text] || text == placeOfText
			d.counts[name.text] = d.counts[name.text] || text == placeOfNumber
		}
		for _, p := range s.parts {
			w.body(d, p.list, true)
		}
	}
}

// nameAt is a name that a parameter could have, and its offset in the file.
type nameAt struct {
	text   string
	offset int
}

// What stands in the place of a name.
type placeKind uint8

const (
	placeOfText placeKind = iota
	placeOfNumber
	placeOfArgument // either
)

// names lists what in a row a parameter, or `me`, can stand for.
func (r *row) names() map[nameAt]placeKind {
	found := map[nameAt]placeKind{}
	walkTree(reflect.ValueOf(r.tree), func(node any) bool {
		switch n := node.(type) {
		case *term:
			if n.Name != "" {
				found[nameAt{n.Name, operandPos(n).Offset}] = placeOfNumber
			}
		case *bound:
			if n.Name != "" {
				found[nameAt{n.Name, n.EndPos.Offset - len(n.Name)}] = placeOfNumber
			}
		case *item:
			if n.Unknown != "" {
				found[nameAt{n.Unknown, n.Pos.Offset}] = placeOfText
			}
		case *ownerID:
			found[nameAt{n.Text, n.Pos.Offset}] = placeOfText
		case *useItem:
			if n.N.name() != "" {
				found[nameAt{n.N.name(), n.N.First.Pos.Offset}] = placeOfArgument
				return false
			}
		}
		return true
	})
	return found
}

// unused suspects steps that nothing uses, and used ones that are empty. It tells whether there are empty ones.
func (w *writer) unused() (empty bool) {
	use := func(name string) {
		if d := w.steps[name]; d != nil {
			d.used = true
		}
	}
	for _, r := range w.f.rows {
		switch {
		case r.bad: // nobody knows what it might have meant
			for _, t := range r.tokens {
				use(t.Value)
			}
		case r.use() != nil:
			use(r.use().Name.Text)
		}
	}
	for _, r := range w.f.rows {
		if r.tree == nil || r.tree.Steps == nil {
			continue
		}
		name := r.tree.Steps.Name
		d := w.steps[name.Text]
		switch {
		case d == nil || d.row != r:
		case !d.used:
			w.f.fault(CodeUnusedSteps, w.f.wordSpan(name), "nothing uses the steps "+quote(name.Text), "", "delete them, or write "+d.example(nil)+" in a block")
		case !slices.ContainsFunc(d.body, func(s *statement) bool { return len(s.row.tokens) > 0 }):
			empty = true
			w.f.fault(CodeNoStep, w.f.wordSpan(name), "the steps "+quote(name.Text)+" are empty", "A `use` of them does nothing.", "put lines such as `+1 read` into them")
		}
	}
	return empty
}
