// Package grade puts the claims of one schedule, the key, to the schedules of others, the answers. It words nothing and reads no file.
package grade

import (
	"fmt"
	"slices"

	"dlock/dsl"
)

// Key is a checked schedule whose claims are put to answers.
type Key struct {
	Script *dsl.Script
	Claims []Claim // the top level's, then those of each block, in the order of the file
}

// Claim is a claim of the key with the block that it stands in, nil for the top level.
type Claim struct {
	*dsl.Expect
	Block *dsl.Block
}

// NewKey takes a script whose values are sound. The error says why it cannot be a key.
func NewKey(s *dsl.Script) (*Key, error) {
	k := &Key{Script: s}
	add := func(b *dsl.Block, body *dsl.Body) {
		for _, e := range body.Expects {
			k.Claims = append(k.Claims, Claim{e, b})
		}
	}
	add(nil, &s.Body)
	for _, b := range s.Blocks {
		if b.Kind == dsl.ExploreBlock {
			return nil, fmt.Errorf("%q is an explore block, whose claims are about the members of its own family; make it a sweep", b.Name)
		}
		add(b, &b.Body)
	}
	if len(k.Claims) == 0 {
		return nil, fmt.Errorf("it claims nothing, so there is nothing to grade by; add a line such as `expect final \"AB\"`")
	}
	return k, nil
}

// block gives the block of a script that has a kind and a name, nil if there is none.
func block(s *dsl.Script, kind dsl.BlockKind, name string) *dsl.Block {
	i := slices.IndexFunc(s.Blocks, func(b *dsl.Block) bool { return b.Kind == kind && b.Name == name })
	if i < 0 {
		return nil
	}
	return s.Blocks[i]
}

// claims lists, by place, the claims that a block of the key makes: its own and those of the top level. Without a block it is those.
func (k *Key) claims(b *dsl.Block) []int {
	var places []int
	for i := range k.Claims {
		if of := k.Claims[i].Block; of == nil || of == b {
			places = append(places, i)
		}
	}
	return places
}

// names gives names of the key a meaning in an answer. A name that is swept is the answer's own: the sweep sets it there. All others are
// the key's, so that an answer cannot choose what is asked of it. What comes from the key has no place in the answer's text.
type names struct{ swept []string }

// own marks a name as the key's. No name that a file can have looks so.
func own(name string) string { return "key " + name }

func (n *names) lets(lists ...[]*dsl.Let) []*dsl.Let {
	var out []*dsl.Let
	for _, list := range lists {
		for _, l := range list {
			if !slices.Contains(n.swept, l.Name) {
				out = append(out, &dsl.Let{Name: own(l.Name), Expr: n.expr(l.Expr)})
			}
		}
	}
	return out
}

func (n *names) expect(e *dsl.Expect) *dsl.Expect {
	out := *e
	out.Span, out.At, out.N, out.Iff = dsl.Span{}, n.expr(e.At), n.expr(e.N), n.expr(e.Iff)
	return &out
}

func (n *names) axes(list []*dsl.Axis) []*dsl.Axis {
	var out []*dsl.Axis
	for _, a := range list {
		axis := &dsl.Axis{Name: a.Name, Setting: a.Setting, Step: n.expr(a.Step)}
		for _, it := range a.Items {
			axis.Items = append(axis.Items, dsl.AxisItem{Word: it.Word, Lo: n.expr(it.Lo), Hi: n.expr(it.Hi), Unit: it.Unit})
		}
		out = append(out, axis)
	}
	return out
}

func (n *names) expr(e dsl.Expr) dsl.Expr {
	switch x := e.(type) {
	case *dsl.Num:
		return &dsl.Num{Value: x.Value, Unit: x.Unit}
	case *dsl.Ref:
		if x.Setting || slices.Contains(n.swept, x.Name) {
			return &dsl.Ref{Name: x.Name, Setting: x.Setting}
		}
		return &dsl.Ref{Name: own(x.Name)}
	case *dsl.Unary:
		return &dsl.Unary{Op: x.Op, X: n.expr(x.X)}
	case *dsl.Binary:
		return &dsl.Binary{Op: x.Op, X: n.expr(x.X), Y: n.expr(x.Y)}
	case *dsl.Call:
		call := &dsl.Call{Fn: x.Fn}
		for _, arg := range x.Args {
			call.Args = append(call.Args, n.expr(arg))
		}
		return call
	}
	return e
}
