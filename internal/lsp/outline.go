package lsp

import (
	"cmp"
	"context"

	"dlock/dsl"
)

// symbols lists the lets and the blocks of the file.
func symbols(_ context.Context, a *analysis, _ *place) (any, error) {
	out := []symbol{}
	if a.script == nil {
		return out, nil
	}
	lets := func(b *dsl.Body) []symbol {
		var all []symbol
		for _, l := range b.Lets {
			at := a.span(l.Span)
			all = append(all, symbol{Name: l.Name, Kind: kindVariable, Range: at, SelectionRange: at})
		}
		return all
	}
	out = append(out, lets(&a.script.Body)...)
	ends := map[int]int{} // the last line of a block by its first
	for _, s := range dsl.Outline([]byte(a.whole)) {
		for _, block := range s.Spans {
			ends[block.Start.Line] = block.End.Line
		}
	}
	for _, b := range a.script.Blocks {
		head, until := a.span(b.Span), cmp.Or(ends[b.Span.Start.Line], len(a.lines))-1
		name := cmp.Or(b.Name, b.Kind.String())
		out = append(out, symbol{Name: name, Detail: b.Kind.String(), Kind: kindFunction, Range: span{head.Start, a.lineSpan(until).End}, SelectionRange: head, Children: lets(&b.Body)})
	}
	return out, nil
}

// lenses offer above each block what can be done with it.
func lenses(_ context.Context, a *analysis, _ *place) (any, error) {
	out := []codeLens{}
	if a.script == nil {
		return out, nil
	}
	for _, b := range a.script.Blocks {
		verbs := []string{"run", "why"}
		switch b.Kind {
		case dsl.SweepBlock:
			verbs = []string{"run"}
		case dsl.ExploreBlock:
			verbs = []string{"explore"}
		}
		for _, v := range verbs {
			out = append(out, codeLens{a.span(b.Span), command{v, "dlock." + v, []any{a.uri, b.Name}}})
		}
	}
	return out, nil
}
