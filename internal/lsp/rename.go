package lsp

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/sourcegraph/jsonrpc2"

	"dlock/dsl"
	"dlock/internal/source/edit"
)

// nameAt returns the name at or just before a position.
func (a *analysis) nameAt(p position) (dsl.Occurrence, bool) {
	for _, o := range a.occurrences() {
		if o.Span.Start.Line-1 != p.Line {
			continue
		}
		if at := a.span(o.Span); at.Start.Character <= p.Character && p.Character <= at.End.Character {
			return o, true
		}
	}
	return dsl.Occurrence{}, false
}

func definition(_ context.Context, a *analysis, p *place) (any, error) {
	name, found := a.nameAt(p.Position)
	if !found || name.Definition < 0 {
		return nil, nil
	}
	return location{a.uri, a.span(a.occurrences()[name.Definition].Span)}, nil
}

func references(_ context.Context, a *analysis, p *place) (any, error) {
	out := []location{}
	name, found := a.nameAt(p.Position)
	for i, o := range a.occurrences() {
		if found && o.Symbol == name.Symbol && (o.Definition != i || p.Context == nil || p.Context.IncludeDeclaration) {
			out = append(out, location{a.uri, a.span(o.Span)})
		}
	}
	return out, nil
}

func prepareRename(_ context.Context, a *analysis, p *place) (any, error) {
	name, found := a.nameAt(p.Position)
	if !found {
		return nil, nil
	}
	return a.span(name.Span), nil
}

// isWord reports whether a text is exactly one name or keyword.
func isWord(s string) bool {
	t := dsl.Tokens("lock " + s) // a lock's name has the most forms
	return len(t) == 2 && t[1].Word && t[1].Text == s
}

func rename(_ context.Context, a *analysis, p *place) (any, error) {
	name, found := a.nameAt(p.Position)
	switch {
	case !found:
		return nil, refuse("there is no name here that can be changed")
	case !isWord(p.NewName):
		return nil, refuse("%q is no name: a name has letters, digits and _, and begins with no digit; clients and locks may also have - and ., and locks quotes", p.NewName)
	case name.InRange:
		return nil, refuse("%s belongs to a range of clients; write the range as a list first", name.Name)
	case p.NewName != name.Name && slices.Contains(a.names(), p.NewName):
		return nil, refuse("%s has a meaning in this file already", p.NewName)
	}
	edits := []textEdit{}
	var renamed []edit.Edit
	for _, o := range a.occurrences() {
		if o.Symbol == name.Symbol {
			edits = append(edits, textEdit{a.span(o.Span), p.NewName})
			renamed = append(renamed, edit.Replace(o.Span, p.NewName))
		}
	}
	if err := a.checkRename(analyse(newText(a.uri, 0, edit.Apply(string(dsl.Normalise([]byte(a.whole))), renamed...))), name.Name, p.NewName); err != nil {
		return nil, err
	}
	return workspaceEdit{map[string][]textEdit{a.uri: edits}}, nil
}

// checkRename refuses a rename that adds an error, changes what any name refers to, or may have missed a use.
func (a *analysis) checkRename(after *analysis, from, to string) error {
	faulty := map[int]bool{}
	for _, d := range a.faults {
		if d.Severity != dsl.Error {
			continue
		}
		line := d.Span.Start.Line
		faulty[line] = true
		if slices.ContainsFunc(after.words(line-1), func(w word) bool {
			return strings.Trim(w.text, `"`) == from || slices.Contains(strings.Split(w.text, "-"), from)
		}) {
			return refuse("line %d has an error and may use %s; fix it first", line, from)
		}
	}
	for _, d := range after.faults {
		if d.Severity == dsl.Error && !faulty[d.Span.Start.Line] {
			return refuse("%s cannot be called %s: %s", from, to, d.Summary)
		}
	}
	if !slices.EqualFunc(a.occurrences(), after.occurrences(), func(x, y dsl.Occurrence) bool { return x.Symbol == y.Symbol }) {
		return refuse("%s has a meaning in this file already", to)
	}
	return nil
}

func refuse(format string, args ...any) error {
	return &jsonrpc2.Error{Code: jsonrpc2.CodeInvalidParams, Message: fmt.Sprintf(format, args...)}
}
