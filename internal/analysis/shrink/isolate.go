package shrink

import (
	"slices"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/source/edit"
)

// isolate makes the run-th block, or with -1 the top level, the whole schedule. The block's statements take its place; the
// definitions that it overrides, other blocks and all claims go.
func isolate(d *edit.Doc, run int) *edit.Doc {
	var edits []edit.Edit
	var body []*dsl.Statement
	for _, n := range d.All {
		switch {
		case edit.IsBlock(n) && run == 0:
			body = n.Blocks[0]
			edits = append(edits, d.Above(n.Lo), d.Line(n.Lo, ""), d.Line(n.Last, ""))
		case edit.IsBlock(n), edit.IsMeta(n):
			edits = append(edits, drop(d, n))
		}
		if edit.IsBlock(n) {
			run--
		}
	}
	for _, n := range d.Top {
		if name := defines(n); name != "" && findDefinition(body, name) != nil {
			edits = append(edits, drop(d, n))
		}
	}
	return d.With(edits...)
}

// defines returns "let NAME", "maybe NAME", "scenario", the name of a setting, or "". A let may have the name of a setting.
func defines(n *dsl.Statement) string {
	switch {
	case edit.Is(n, "let"), edit.Is(n, "maybe") && n.Tokens[1].Text != "at" && n.Tokens[1].Text != "every":
		return n.Tokens[0].Text + " " + n.Tokens[1].Text
	case edit.Is(n, "scenario"), edit.Is(n, dsl.SettingNames()...):
		return n.Tokens[0].Text
	}
	return ""
}

func findDefinition(list []*dsl.Statement, name string) *dsl.Statement {
	if i := slices.IndexFunc(list, func(n *dsl.Statement) bool { return defines(n) == name }); i >= 0 {
		return list[i]
	}
	return nil
}

// override writes a value from the command line into the schedule.
func override(d *edit.Doc, o compile.Override) *edit.Doc {
	if n := findDefinition(d.Top, "let "+o.Name); n != nil {
		return d.With(append(outdated(d, n), edit.Tokens(n.Tokens[3:], o.Value))...)
	}
	if n := findDefinition(d.Top, "maybe "+o.Name); n != nil {
		if o.Value == "0" {
			return d.With(drop(d, n))
		}
		return d.With(edit.DropTokens(n, 0, 2))
	}
	if !slices.Contains(dsl.SettingNames(), o.Name) {
		return d // a let of another block
	}
	if o.Name == "initial" {
		o.Value = compile.Quote(o.Value)
	}
	if n := findDefinition(d.Top, o.Name); n != nil {
		return d.With(append(outdated(d, n), edit.Tokens(n.Tokens[1:], o.Value))...)
	}
	at := 0
	if title := findDefinition(d.Top, "scenario"); title != nil {
		at = title.Hi
	}
	return d.With(edit.Insert(at, "\n"+o.Name+" "+o.Value+"\n"))
}
