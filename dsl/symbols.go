package dsl

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"github.com/alecthomas/participle/v2/lexer"
)

// Occurrence is one place where a file declares or uses a name: of a let, a `maybe` line, a client, a lock, a resource, steps or a
// parameter.
type Occurrence struct {
	Name string
	Span Span
	// Symbol is equal for the occurrences that must be renamed together. A let of a block shares it with the let that it overrides.
	Symbol int
	// Definition is the index of the occurrence that declares the name as seen from here, or -1. A client's first step declares it.
	Definition int
	// InRange is set for a client that a range such as W1..W5 includes.
	InRange bool
}

// Occurrences resolves the names of a text and returns them in text order. Keywords of the same spelling are not among them, nor
// are the names on lines that do not parse.
func Occurrences(src []byte) []Occurrence {
	r := &resolver{f: readFile("", src), inSteps: map[string]bool{}}
	depth := 0
	for _, line := range r.f.rows {
		if depth == 0 {
			r.block, r.steps = 0, nil
		}
		if t := line.tree; t != nil {
			if t.Run != nil || t.Sweep != nil || t.Explore != nil || t.Steps != nil {
				r.block, r.steps = line.number, t.Steps
			}
			r.row = line
			walkTree(reflect.ValueOf(t), r.visit)
		}
		depth = max(depth+braces(line.tokens), 0)
	}
	return r.resolve()
}

type namespace uint8

const (
	numberNames namespace = iota
	clientNames
	lockNames
	stepsNames
	parameterNames
)

type symbolKey struct {
	space namespace
	name  string
	block int // the first line of the block that scopes it; 0 for the whole file
}

type nameUse struct {
	symbolKey
	pos      lexer.Position
	spelled  string // with its quotes, if it has any
	declares bool
}

type resolver struct {
	f       *file
	row     *row
	block   int
	steps   *stepsLine
	uses    []nameUse
	ranges  []*clients
	inSteps map[string]bool // lets that steps read: any block that uses the steps may supply them
}

// walkTree calls visit for each node of a parse tree, and descends into it if visit returns true.
func walkTree(v reflect.Value, visit func(node any) bool) {
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() && visit(v.Interface()) {
			walkTree(v.Elem(), visit)
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[lexer.Position]() {
			return
		}
		for i := range v.NumField() {
			walkTree(v.Field(i), visit)
		}
	case reflect.Slice:
		for i := range v.Len() {
			walkTree(v.Index(i), visit)
		}
	}
}

func (r *resolver) add(space namespace, declares bool, words ...*word) {
	for _, w := range words {
		if w == nil || w.Text == "" {
			continue
		}
		key := symbolKey{space: space, name: w.bare()}
		if space == numberNames || space == parameterNames {
			key.block = r.block
		}
		r.uses = append(r.uses, nameUse{key, w.Pos, w.Text, declares})
	}
}

// operand records a use in a place where a parameter can stand too.
func (r *resolver) operand(space namespace, name string, pos lexer.Position) {
	if r.steps != nil {
		if slices.ContainsFunc(r.steps.Params, func(p *word) bool { return p.Text == name }) {
			space = parameterNames
		}
		r.inSteps[name] = r.inSteps[name] || space == numberNames
	}
	r.add(space, false, &word{pos, name})
}

func (r *resolver) visit(node any) bool {
	switch n := node.(type) {
	case *letLine:
		r.add(numberNames, true, n.Name)
	case *maybe:
		r.add(numberNames, true, &word{r.row.tokens[1].Pos, n.Name})
	case *term:
		r.operand(numberNames, n.Name, operandPos(n))
	case *bound:
		r.operand(numberNames, n.Name, r.row.tokens[r.row.index(n.EndPos)-1].Pos)
	case *settingLine:
		return takesNumber(n.Name.Text)
	case *axis:
		r.add(numberNames, false, n.Name)
		return !r.f.meansSetting(n.Name.Text) || takesNumber(n.Name.Text)
	case *subject:
		r.visitClients(n)
		return !n.claimsOutcome()
	case *stepsLine:
		r.add(stepsNames, true, n.Name)
		r.add(parameterNames, true, n.Params...)
	case *useCall:
		r.add(stepsNames, false, n.Name)
	default:
		r.visitLocks(node)
		r.visitClients(node)
	}
	return true
}

func (r *resolver) visitLocks(node any) {
	switch n := node.(type) {
	case *lockLine:
		r.add(lockNames, true, n.Name)
	case *guardedLine:
		r.add(lockNames, true, n.Name)
		r.add(lockNames, false, n.Lock)
	case *doing:
		r.visitQuotedLocks(n)
	case *item:
		r.operand(lockNames, n.Unknown, n.Pos)
		r.add(lockNames, false, n.To)
	case *expectLine:
		r.add(lockNames, false, n.Of)
	case *name:
		r.add(lockNames, false, (*word)(n))
	}
}

func (r *resolver) visitQuotedLocks(d *doing) {
	if d.Verb == nil {
		return
	}
	if rule, known := ruleOf(d.Verb.Text); known && rule.of.quotable() {
		for _, it := range d.Items {
			r.add(lockNames, len(r.f.named) == 0 && rule.verb == Acquire, (*word)(it.Text))
		}
	}
}

func (r *resolver) visitClients(node any) {
	switch n := node.(type) {
	case *actor:
		r.visitClients(&clients{n.Client, n.To})
	case *clients:
		r.add(clientNames, true, n.Lo, n.Hi)
		if n.Hi != nil {
			r.ranges = append(r.ranges, n)
		}
	case *netPart:
		r.add(clientNames, false, n.Client)
	case *askLine:
		r.add(clientNames, false, n.Who)
	case *atClaim:
		r.add(clientNames, false, n.Who)
	case *subject:
		if n.Never != nil || n.Blocked != nil || n.Token != nil || n.Lost != "" || n.claimsOutcome() {
			r.add(clientNames, false, n.Name)
		}
	case *ownerID:
		if n.Text[0] == '"' { // a client's name is its default owner id
			r.add(clientNames, false, &word{after(n.Pos, `"`), unquote(n.Text)})
		} else {
			r.operand(parameterNames, n.Text, n.Pos)
		}
	}
}

// claimsOutcome tells `expect A granted` from `expect overlap n`, which have the same parse tree.
func (s *subject) claimsOutcome() bool {
	return slices.Contains(OutcomeWords(), s.N.name()) && !isMeasure(s.Name.Text) && !slices.Contains(LawWords(), s.Name.Text)
}

func (r *resolver) resolve() []Occurrence {
	slices.SortFunc(r.uses, func(a, b nameUse) int { return cmp.Compare(a.pos.Offset, b.pos.Offset) })
	declared := map[symbolKey]bool{}
	for _, u := range r.uses {
		declared[u.symbolKey] = declared[u.symbolKey] || u.declares
	}
	var out []Occurrence
	var keys []symbolKey
	symbols, definitions := map[symbolKey]int{}, map[symbolKey]int{}
	for _, u := range r.uses {
		symbol := u.symbolKey
		shared := u.space == numberNames && r.inSteps[u.name] && r.f.numbers[u.name]
		if outer := (symbolKey{u.space, u.name, 0}); declared[outer] || shared {
			symbol = outer
		}
		inRange := u.space == clientNames && slices.ContainsFunc(r.ranges, func(c *clients) bool { return c.includes(u.name) })
		if !declared[symbol] && !shared && !inRange {
			continue // a setting, `me`, `nobody`, an owner id or a mistake
		}
		if _, ok := symbols[symbol]; !ok {
			symbols[symbol] = len(symbols)
		}
		if _, ok := definitions[u.symbolKey]; !ok && u.declares {
			definitions[u.symbolKey] = len(out)
		}
		out = append(out, Occurrence{Name: u.name, Span: r.f.textSpan(u.pos, u.spelled), Symbol: symbols[symbol], Definition: -1, InRange: inRange})
		keys = append(keys, u.symbolKey)
	}
	for i, key := range keys {
		if !declared[key] {
			key.block = 0
		}
		if at, ok := definitions[key]; ok {
			out[i].Definition = at
		}
	}
	return out
}

// includes reports whether a range of clients has the name.
func (c *clients) includes(name string) bool {
	stem := strings.TrimRight(c.Lo.Text, "0123456789")
	order := func(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }
	return strings.TrimRight(name, "0123456789") == stem && order(c.Lo.Text, name) <= 0 && order(name, c.Hi.Text) <= 0
}
