package shrink

import (
	"strings"

	"dlock/dsl"
	"dlock/internal/source/edit"
)

// attachComments removes the comments of a formatted text that belong to no statement, and the blank lines between a statement and
// its comments.
func attachComments(d *edit.Doc) *edit.Doc {
	d = d.With(d.Header())
	edits := []edit.Edit{d.Above(len(d.Text))}
	for _, n := range d.All {
		if above := d.Above(n.Lo); strings.Contains(d.Old(above), "\n\n") {
			above.Text = strings.ReplaceAll("\n"+d.Old(above), "\n\n", "\n")
			edits = append(edits, above)
		}
		for _, block := range n.Spans {
			edits = append(edits, d.Above(strings.LastIndexByte(d.Text[:block.End.Offset], '\n')+1))
		}
		if len(n.Blocks) > 0 {
			edits = append(edits, d.Comment(n.Last))
		}
	}
	return d.With(edits...)
}

// drop removes a statement with the comments and the blank line above it.
func drop(d *edit.Doc, n *dsl.Statement) edit.Edit { return edit.Delete(d.Above(n.Lo).Lo, n.Hi) }

// uncomment removes the comments above and behind a statement, and keeps a blank line.
func uncomment(d *edit.Doc, n *dsl.Statement) []edit.Edit {
	above := d.Above(n.Lo)
	if strings.HasPrefix(d.Old(above), "\n") {
		above.Lo++
	}
	return []edit.Edit{above, d.Comment(n.Lo)}
}

// outdated removes the comments of changed statements that mention a number: it may no longer be there.
func outdated(d *edit.Doc, changed ...*dsl.Statement) []edit.Edit {
	var edits []edit.Edit
	for _, n := range changed {
		for _, e := range uncomment(d, n) {
			if strings.ContainsAny(d.Old(e), "0123456789") {
				edits = append(edits, e)
			}
		}
	}
	return edits
}
