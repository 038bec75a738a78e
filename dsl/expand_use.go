package dsl

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/alecthomas/participle/v2/lexer"
)

// scene is what there is to know where some lines stand.
type scene struct {
	client string                   // who acts; "" where that is not one client
	listed bool                     // one of several, for whom these lines stand
	inner  bool                     // they stand in a block
	lost   bool                     // they belong to a line with a fault
	args   map[string][]lexer.Token // what parameters stand for
	root   *start                   // of the lines of a use that has a time of the schedule; nil for `+N`
	after  []lexer.Token            // what is added to their `+N`
	use    int                      // the line of the schedule whose use it is, 0 for none
	depth  int                      // uses inside one another
}

// start is how a line of the schedule begins: at T A, every K from T to T A.
type start struct {
	head     []lexer.Token // at, every K from
	from, to []lexer.Token // to is nil after at
	toWord   lexer.Token
	who      lexer.Token
	plus     []lexer.Token // in a block: the sign before from and to; there is no who then
}

// named gives the client whose line this is, if others may have the same one.
func (at *scene) named() string {
	if at.use > 0 || at.listed {
		return at.client
	}
	return ""
}

// within is the scene in the blocks of a line.
func (at scene) within(client string) scene {
	at.client, at.inner, at.root, at.after = client, true, nil, nil
	return at
}

// begin writes how a line of steps starts. Its N tokens come after those of the uses.
func (at *scene) begin(r *row, n []lexer.Token) []lexer.Token {
	n = sum(at.after, n)
	first := r.tokens[0]
	if at.root == nil {
		return slices.Concat([]lexer.Token{first}, n)
	}
	head := slices.Clone(at.root.head)
	head[0].Pos = first.Pos // the line is the one that is used
	out := slices.Concat(head, at.root.plus, sum(at.root.from, n))
	if at.root.to != nil {
		out = slices.Concat(out, []lexer.Token{at.root.toWord}, at.root.plus, sum(at.root.to, n))
	}
	if at.root.plus != nil {
		return out
	}
	return append(out, at.root.who)
}

// sum adds two formulas.
func sum(a, b []lexer.Token) []lexer.Token {
	zero := func(x []lexer.Token) bool {
		return len(x) == 0 || len(x) == 1 && (strings.Trim(x[0].Value, "0") == "" || x[0].Value == "0s")
	}
	switch {
	case len(a) == 0 || zero(a) && !zero(b):
		return b
	case zero(b):
		return a
	}
	return slices.Concat(held(a), []lexer.Token{{Type: tokOp, Value: "+", Pos: b[0].Pos}}, held(b))
}

// held puts parentheses around a hole, so that its values end there.
func held(x []lexer.Token) []lexer.Token {
	if x[0].Value != "any" {
		return x
	}
	return inParens(x)
}

func inParens(x []lexer.Token) []lexer.Token {
	last := x[len(x)-1]
	return slices.Concat([]lexer.Token{{Type: tokSign, Value: "(", Pos: x[0].Pos}}, x, []lexer.Token{{Type: tokSign, Value: ")", Pos: after(last.Pos, last.Value)}})
}

// pos is where the verb or the use begins.
func (d *doing) pos() lexer.Position {
	if d.Use != nil {
		return d.Use.Word.Pos
	}
	return d.Verb.Pos
}

// list writes the lines of a block.
func (w *writer) list(all []*statement, at scene) {
	for _, s := range all {
		if w.full {
			return
		}
		w.statement(s, at)
	}
}

func (w *writer) statement(s *statement, at scene) {
	r, t := s.row, s.row.tree
	switch {
	case t == nil:
		w.copy(s, r.tokens, at, len(r.tokens) > 0)
	case t.Steps != nil && !at.inner: // its lines stand where it is used
	case t.Steps != nil:
		w.f.fault(CodeMisplaced, w.f.wordSpan(t.Steps.Word), "`steps` stands at the top level", "Every block of the file can use it.", "move it out of the block")
	case t.Use != nil:
		w.use(s, t.Use, nil, at)
	case t.After != nil && w.f.repeats(r, t.After):
		w.repeated(s, t.After, at)
	case t.After != nil:
		to := r.index(t.After.Doing.pos())
		n := w.fill(r, 1, to, &at)
		if call := t.After.Doing.Use; call != nil {
			w.useAlone(r, t.After.Doing)
			w.use(s, call, n, at)
			return
		}
		w.copy(s, slices.Concat(at.begin(r, n), w.fill(r, to, len(r.tokens), &at)), at.within(at.client), false)
	case t.Step != nil && t.Step.Actor != nil && t.Step.Actor.Client != nil:
		w.clients(s, t.Step, at)
	case t.Step != nil && t.Step.Doing != nil && t.Step.Doing.Use != nil:
		w.use(s, t.Step.Doing.Use, nil, at)
	default:
		w.copy(s, w.fill(r, 0, len(r.tokens), &at), at.within(""), false)
	}
}

// copy writes a line with its blocks, whose scene is in.
func (w *writer) copy(s *statement, tokens []lexer.Token, in scene, bad bool) {
	w.put(s.row, tokens, &in, bad)
	in.lost = in.lost || bad
	for _, p := range s.parts {
		w.list(p.list, in)
		if p.end != nil && !w.full {
			w.put(p.end, p.end.tokens, &in, p.end.bad)
		}
	}
}

// lose writes a line with a fault that has been reported.
func (w *writer) lose(s *statement, at scene) { w.copy(s, s.row.tokens, at.within(""), true) }

// clients writes a line of the schedule once for each of its clients.
func (w *writer) clients(s *statement, t *stepLine, at scene) {
	r := s.row
	from, to := r.index(t.Actor.Client.Pos), r.index(t.Doing.pos())
	names := []string{t.Actor.Client.Text}
	if t.Actor.many() {
		if names = w.clientNames(t); names == nil {
			w.lose(s, at)
			return
		}
	}
	if t.Doing.Use != nil {
		w.useAlone(r, t.Doing)
		if open := slices.IndexFunc(r.tokens[:from], func(t lexer.Token) bool { return t.Value == "any" || t.Value == "maybe" }); open >= 0 {
			w.open(r.tokens[open])
			w.lose(s, at)
			return
		}
	}
	for _, name := range names {
		if w.full {
			return
		}
		in := at
		in.client, in.listed = name, len(names) > 1
		who := r.tokens[from]
		who.Value = name
		if t.Doing.Use == nil {
			w.copy(s, slices.Concat(w.fill(r, 0, from, &in), []lexer.Token{who}, w.fill(r, to, len(r.tokens), &in)), in.within(name), false)
			continue
		}
		in.root = &start{head: r.tokens[:1], from: r.tokens[1:from], who: who}
		if e := t.Every; e != nil {
			first, last := r.index(e.From.First.Pos), r.index(e.To.First.Pos)
			in.root = &start{head: r.tokens[:first], from: r.tokens[first : last-1], toWord: r.tokens[last-1], to: r.tokens[last:from], who: who}
		}
		w.use(s, t.Doing.Use, nil, in)
	}
}

// open refuses a hole where its line becomes several.
func (w *writer) open(t lexer.Token) {
	hint := "make it a let, and name the let here"
	if t.Value == "maybe" {
		hint = "write `maybe` before an acquire or a read, and the `use` into its block"
	}
	w.f.fault(CodeHolePlace, w.f.tokenSpan(t), "nothing can be left open in the line of a `use`", "It stands for several lines, and each would choose for itself.", hint)
}

// useAlone finds what cannot follow a use.
func (w *writer) useAlone(r *row, d *doing) {
	switch {
	case len(d.Items) > 0:
		at := d.Items[0]
		w.f.fault(CodeUnknownSuffix, w.f.span(at.Pos, at.EndPos), "nothing can follow a `use`", "Its lines say what is done, and how.", "make it a parameter: `use "+d.Use.Name.Text+"(…)`")
	case d.When != nil || d.Open != nil:
		w.f.fault(CodeNoOutcomes, w.f.lastToken(r), "`use "+d.Use.Name.Text+"` takes no block", "A block runs after the outcome of one step, and a `use` may stand for several.", "put the block after a step of "+quote(d.Use.Name.Text))
	}
}

// clientNames lists the clients of a list; nil if it has a fault.
func (w *writer) clientNames(t *stepLine) []string {
	list := append([]*clients{{t.Actor.Client, t.Actor.To}}, t.Actor.More...)
	var names []string
	for _, c := range list {
		some := w.clientRange(c)
		if some == nil {
			return nil
		}
		for _, name := range some {
			if slices.Contains(names, name) {
				w.f.fault(CodeClientList, w.listSpan(c), quote(name)+" stands twice in this list", "", "name each client once")
				return nil
			}
			names = append(names, name)
		}
		if len(names) > MaxClients {
			w.f.fault(CodeTooManyClients, w.listSpan(c), fmt.Sprintf("more than %d clients in one file", MaxClients), "", "")
			return nil
		}
	}
	if t.Maybe != nil && t.Maybe.Name != "" && len(names) > 1 {
		w.f.fault(CodeClientList, w.f.wordSpan(t.Actor.Client), fmt.Sprintf("%d lines cannot all be called %s", len(names), quote(t.Maybe.Name)),
			"A list of clients stands for a line of each.", "leave the name out, or write a line for each client")
		return nil
	}
	return names
}

func (w *writer) listSpan(c *clients) Span {
	last := cmp.Or(c.Hi, c.Lo)
	return w.f.span(c.Lo.Pos, after(last.Pos, last.Text))
}

// clientRange lists W1, W2, … of W1..W5.
func (w *writer) clientRange(c *clients) []string {
	at := w.listSpan(c)
	lo := c.Lo.Text
	if c.Hi == nil {
		if isServerName(lo) {
			w.f.fault(CodeClientList, at, quote(lo)+" is a server", "A line has clients or servers, not both.", "write a line for each")
			return nil
		}
		return []string{lo}
	}
	hi := c.Hi.Text
	digits := func(s string) string { return s[len(strings.TrimRight(s, "0123456789")):] }
	a, b := digits(lo), digits(hi)
	from, okLo := parseDecimal(a)
	to, okHi := parseDecimal(b)
	stem := strings.TrimSuffix(lo, a)
	switch {
	case isServerName(lo) != isServerName(hi):
		w.f.fault(CodeClientList, at, "this range has a client and a server", "", "write `W1..W5` for clients, `s1..s5` for servers")
	case a == "" || b == "":
		w.f.fault(CodeClientList, at, "these names have no number to count by", "A range counts: W1..W5 is W1, W2, W3, W4, W5.", "write a list: `"+lo+", "+hi+"`")
	case stem != strings.TrimSuffix(hi, b):
		w.f.fault(CodeClientList, at, quote(lo)+" and "+quote(hi)+" do not have the same name before their number", "", "write `"+lo+".."+stem+b+"`")
	case !okLo || !okHi || to-from >= MaxClients:
		w.f.fault(CodeTooManyClients, at, fmt.Sprintf("more than %d clients in one file", MaxClients), "", "")
	case from > to:
		w.f.fault(CodeClientList, at, "this range of clients is empty", "It counts upwards, both ends included.", "write `"+hi+".."+lo+"`")
	case a[0] == '0' && len(a) != len(b) && len(a) > 1:
		w.f.fault(CodeClientList, at, "these numbers have different lengths", "With zeros in front, W01..W12 is W01, W02 and so on.", fmt.Sprintf("write `%s%0*d..%s`", stem, len(b), from, hi))
	default:
		names := make([]string, 0, to-from+1)
		for n := from; n <= to; n++ {
			names = append(names, fmt.Sprintf("%s%0*d", stem, len(a), n))
		}
		return names
	}
	return nil
}

// use writes the lines that a use stands for. own is its `+N`, if it has one.
func (w *writer) use(s *statement, call *useCall, own []lexer.Token, at scene) {
	r, name := s.row, call.Name.Text
	d := w.steps[name]
	if !w.room(r, &at) {
		return
	}
	switch {
	case at.client == "" && at.lost: // whose block it is cannot be known
	case at.client == "":
		w.f.fault(CodeMisplaced, w.f.wordSpan(call.Word), "no client acts here", "The lines of steps are done by one client.", "write `at T CLIENT use "+name+"`, or put it into a block")
	case d == nil && w.lost[name], d != nil && d.circle:
	case d == nil:
		w.unknown(call)
	case at.depth == MaxNesting:
		w.f.fault(CodeNestingTooDeep, w.f.wordSpan(call.Name), fmt.Sprintf("more than %d uses inside one another", MaxNesting), "", "")
	default:
		if args := w.arguments(r, call, d, &at); args != nil {
			at.args, at.after, at.use = args, sum(at.after, own), cmp.Or(at.use, r.number)
			at.depth++
			w.list(d.body, at)
			return
		}
	}
	w.lose(s, at)
}

func (w *writer) unknown(call *useCall) {
	var names []string
	for _, r := range w.f.rows {
		if r.tree != nil && r.tree.Steps != nil {
			names = append(names, r.tree.Steps.Name.Text)
		}
	}
	name := call.Name.Text
	hint := "name the lines: `steps " + name + " {`"
	if len(names) > 0 {
		hint = "the file has the steps " + listedAnd(names[:min(len(names), 10)])
	}
	w.f.faultWith(CodeUnknownSteps, w.f.wordSpan(call.Name), "no steps are called "+quote(name), "", didYouMean(name, names, hint))
}

// arguments gives what the parameters stand for; nil if there is a fault.
func (w *writer) arguments(r *row, call *useCall, d *steps, at *scene) map[string][]lexer.Token {
	form := call.Name.Text
	if len(d.params) > 0 {
		form += "(" + strings.Join(d.params, ", ") + ")"
	}
	if numbers := r.groupedNumbers(); len(numbers) > 0 && len(call.Args) > len(d.params) {
		w.f.fault(CodeArguments, w.f.numberSpan(r, numbers[0]), fmt.Sprintf("%s takes %s, not %d", quote(form), takes(len(d.params)), len(call.Args)),
			commaRule, "write "+quote(numbers[0].Plain())+" if it is one number")
		return nil
	}
	if len(call.Args) != len(d.params) {
		w.f.fault(CodeArguments, w.f.wordSpan(call.Name), fmt.Sprintf("%s takes %s, not %d", quote(form), takes(len(d.params)), len(call.Args)), fmt.Sprintf("Line %d has these steps.", d.row.number), "write "+d.example(r.given(call)))
		return nil
	}
	args := map[string][]lexer.Token{}
	for i, a := range call.Args {
		lo, hi := r.index(a.Pos), r.index(a.EndPos)
		if open := slices.IndexFunc(r.tokens[lo:hi], func(t lexer.Token) bool { return t.Value == "any" }); open >= 0 {
			w.open(r.tokens[lo+open])
			return nil
		}
		value := w.fill(r, lo, hi, at)
		text, param, span := len(value) == 1 && value[0].Type == tokString, d.params[i], w.f.span(a.Pos, after(r.tokens[hi-1].Pos, r.tokens[hi-1].Value))
		switch {
		case text && d.counts[param]:
			w.f.fault(CodeArguments, span, quote(param)+" is a number in "+quote(form)+", and this is a text", fmt.Sprintf("Line %d has these steps.", d.row.number), "")
			return nil
		case !text && d.texts[param]:
			hint := ""
			switch {
			case len(value) == 1 && value[0].Value == param:
				hint = "write the text that it stands for: " + d.example(r.given(call))
			case len(value) == 1:
				hint = "put it in quotes: \"" + value[0].Value + "\""
			}
			w.f.fault(CodeArguments, span, quote(param)+" is a text in "+quote(form)+", and this is a number", fmt.Sprintf("Line %d has these steps.", d.row.number), hint)
			return nil
		}
		if len(value) > 1 {
			value = inParens(value)
		}
		args[param] = value
	}
	return args
}

// given lists the arguments of a use as they are written.
func (r *row) given(call *useCall) []string {
	out := make([]string, len(call.Args))
	for i, a := range call.Args {
		last := r.tokens[r.index(a.EndPos)-1]
		out[i] = r.text[a.Pos.Offset-r.start.Offset : last.Pos.Offset+len(last.Value)-r.start.Offset]
	}
	return out
}

func takes(n int) string {
	switch n {
	case 0:
		return "no arguments"
	case 1:
		return "1 argument"
	}
	return fmt.Sprintf("%d arguments", n)
}

// fill gives the tokens of a row from lo up to hi, with what parameters and `me` stand for in their places.
func (w *writer) fill(r *row, lo, hi int, at *scene) []lexer.Token {
	if len(at.args) == 0 && !slices.ContainsFunc(r.tokens[lo:hi], func(t lexer.Token) bool { return t.Value == wordMe }) {
		return r.tokens[lo:hi]
	}
	names := w.names[r]
	if names == nil {
		names = r.names()
		w.names[r] = names
	}
	out := make([]lexer.Token, 0, hi-lo)
	for _, t := range r.tokens[lo:hi] {
		kind, named := names[nameAt{t.Value, t.Pos.Offset}]
		arg := at.args[t.Value]
		mine := t.Value == wordMe && named && arg == nil && (kind == placeOfText || kind == placeOfArgument && !w.f.isLet(wordMe))
		switch {
		case len(out) > MaxLineTokens:
			return out // the line is too long, and will be told so
		case mine && at.client == "" && at.lost: // whose block it is cannot be known
			t.Type, t.Value = tokString, `""`
		case mine && at.client == "":
			w.f.fault(CodeNoClient, w.f.tokenSpan(t), "`me` is the client that acts, and no client acts here", "", "write the name")
		case mine:
			t.Type, t.Value = tokString, `"`+at.client+`"`
		case named && arg != nil:
			out = append(out, arg...)
			continue
		}
		out = append(out, t)
	}
	return out
}
