package lsp

import (
	"context"

	"dlock/dsl"
	"dlock/internal/report/words"
	"dlock/internal/source/lineend"
)

func (a *analysis) diagnostics() []diagnostic {
	out := make([]diagnostic, len(a.faults))
	for i := range a.faults {
		out[i] = a.diagnostic(&a.faults[i])
	}
	return out
}

func (a *analysis) diagnostic(d *dsl.Diagnostic) diagnostic {
	severity := severityError
	if d.Severity == dsl.Warning {
		severity = severityWarning
	}
	says := words.Join([]string{d.Summary, d.Detail, d.Hint}, "\n")
	return diagnostic{Range: a.span(d.Span), Severity: severity, Code: d.Code, Source: "dlock", Message: says}
}

// actions are the fixes of faults in a range.
func actions(_ context.Context, a *analysis, p *place) (any, error) {
	out := []codeAction{}
	for i := range a.faults {
		d := &a.faults[i]
		fix, fixes := d.Fix()
		if at := a.span(d.Span); fixes && at.Start.Line <= p.Range.End.Line && p.Range.Start.Line <= at.End.Line {
			out = append(out, codeAction{
				Title: "Write `" + fix + "`", Kind: "quickfix", Diagnostics: []diagnostic{a.diagnostic(d)}, IsPreferred: true,
				Edit: workspaceEdit{map[string][]textEdit{a.uri: {{at, fix}}}},
			})
		}
	}
	return out, nil
}

func format(_ context.Context, a *analysis, _ *place) (any, error) {
	laidOut, ds := dsl.Format([]byte(a.whole), "")
	laidOut = lineend.Like([]byte(a.whole), laidOut)
	if ds.HasErrors() || string(laidOut) == a.whole {
		return []textEdit{}, nil
	}
	return []textEdit{{span{End: a.end()}, string(laidOut)}}, nil
}
