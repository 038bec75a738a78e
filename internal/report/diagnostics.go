package report

import (
	"bytes"
	"io"
	"strings"
	"unicode/utf8"

	"dlock/dsl"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
)

// Diagnostics writes faults and suspicions about scripts, each with its source line and a caret under the span, and a
// last line that counts them. Of very many, only the first are written. Sources holds the texts by the names in the spans; a
// diagnostic of another file is written without its line. It returns the first error of w, and writes nothing if there is
// nothing to say.
func Diagnostics(w io.Writer, ds dsl.Diagnostics, sources map[string][]byte, on page.Terminal) error {
	if len(ds) == 0 {
		return nil
	}
	p, few := &page.Page{}, ds[:min(len(ds), maxDiagnostics)]
	said := total(ds)
	switch {
	case len(few) == len(ds):
	case noScript(few):
		few = ds[:fewDiagnostics]
		said += ". Only the first " + words.Number(len(few)) + " are shown: this does not look like a schedule. `dlock examples` has some."
	default:
		said += ". Only the first " + words.Number(len(few)) + " are shown; `dlock check --format json` lists all."
	}
	for i := range few {
		diagnostic(p, &few[i], sources, on)
	}
	p.Prose(page.Say(said))
	return p.Print(w, on)
}

// Of more diagnostics than maxDiagnostics nobody reads the rest before the first are mended. fewDiagnostics are enough to see that
// a file is something else than a schedule.
const (
	maxDiagnostics = 20
	fewDiagnostics = 3
)

// noScript tells whether hardly one of the first diagnostics is about a line that could be understood.
func noScript(first dsl.Diagnostics) bool {
	understood := 0
	for _, d := range first {
		if d.Code > dsl.CodeUnknownWord {
			understood++
		}
	}
	return 10*understood <= len(first)
}

func diagnostic(p *page.Page, d *dsl.Diagnostic, sources map[string][]byte, on page.Terminal) {
	word := page.Bad.Say(d.Severity.String())
	if d.Severity == dsl.Warning {
		word = page.Bold.Say(d.Severity.String())
	}
	at := page.Safe(d.Span.File)
	if d.Span.Start.Line > 0 {
		at += ":" + words.Number(d.Span.Start.Line) + ":" + words.Number(d.Span.Start.Col)
	}
	p.Section(page.Say(at+": "), word, page.Say("["+d.Code+"]: "), page.Bold.Say(d.Summary))
	if source, ok := sources[d.Span.File]; ok && d.Span.Start.Line > 0 {
		excerpt(p, source, d.Span, on)
	}
	if d.Detail != "" {
		p.Para(page.Say(d.Detail))
	}
	if d.Hint != "" {
		hint(p, d, on)
	}
}

// hint adds a hint. Its snippet stands on a line of its own, in one piece, unless all of the hint fits on one.
func hint(p *page.Page, d *dsl.Diagnostic, on page.Terminal) {
	text := "hint: " + d.Hint
	if d.Snippet == "" || page.Width(text) <= on.Room() {
		p.Hint(page.Say(text))
		return
	}
	p.Hint(page.Say(strings.TrimSuffix(text, " "+d.Snippet)))
	p.Draw(page.Say("      " + d.Snippet))
}

// tabColumns is what a tab becomes in an excerpt: the caret's place must not depend on a terminal's tab stops.
const tabColumns = 4

// minExcerpt is how many columns of a source line are shown on the narrowest page.
const minExcerpt = 24

// excerpt shows the source line with a caret under the span. A line that is too long is shown around the span.
func excerpt(p *page.Page, source []byte, sp dsl.Span, on page.Terminal) {
	line, col := lineAt(source, sp.Start)
	end := len(line)
	if sp.End.Line == sp.Start.Line {
		end = min(end, col+max(sp.End.Offset-sp.Start.Offset, 0))
	}
	before, inside, after := shown(line[:col]), shown(line[col:end]), shown(line[end:])
	gutter := words.Number(sp.Start.Line) + " | "
	room := max(on.Room()-len(gutter), minExcerpt)
	under := max(page.Width(inside), 1)
	if page.Width(before)+under+page.Width(after) > room {
		// Keep what stands before the span only as far as half the room, so that the span itself is seen.
		if page.Width(before) > room/2 {
			before = "…" + page.ClipLeft(before, room/2-1)
		}
		if left := room - page.Width(before); page.Width(inside) > left {
			inside, after = page.Clip(inside, left-1)+"…", ""
			under = left
		} else if page.Width(inside)+page.Width(after) > left {
			after = page.Clip(after, left-page.Width(inside)-1) + "…"
		}
	}
	p.Draw(page.Dim.Say(gutter), page.Say(before+inside+after))
	p.Draw(page.Dim.Say(strings.Repeat(" ", len(gutter)-2)+"| "), page.Say(strings.Repeat(" ", page.Width(before))), page.Bad.Say("^"+strings.Repeat("~", under-1)))
}

// lineAt cuts a position's line out of a source, without its line break, and gives the position's offset in it.
func lineAt(source []byte, pos dsl.Pos) (line string, at int) {
	offset := min(max(pos.Offset, 0), len(source))
	from := bytes.LastIndexByte(source[:offset], '\n') + 1
	to := len(source)
	if n := bytes.IndexByte(source[offset:], '\n'); n >= 0 {
		to = offset + n
	}
	line = strings.TrimSuffix(string(source[from:to]), "\r")
	at = min(offset-from, len(line))
	if from == 0 && strings.HasPrefix(line, "\ufeff") && at >= len("\ufeff") {
		line, at = strings.TrimPrefix(line, "\ufeff"), at-len("\ufeff")
	}
	for at > 0 && at < len(line) && !utf8.RuneStart(line[at]) {
		at--
	}
	return line, at
}

// shown is a piece of source as an excerpt shows it: blanks for tabs, everything unsafe spelled out.
func shown(s string) string {
	return page.Safe(strings.ReplaceAll(s, "\t", strings.Repeat(" ", tabColumns)))
}

// total counts errors and warnings, and names the command that explains the first error.
func total(ds dsl.Diagnostics) string {
	var errors, warnings int
	code := ds[0].Code
	for i := range ds {
		if ds[i].Severity == dsl.Warning {
			warnings++
			continue
		}
		if errors == 0 {
			code = ds[i].Code
		}
		errors++
	}
	var parts []string
	if errors > 0 {
		parts = append(parts, words.Count(errors, "error"))
	}
	if warnings > 0 {
		parts = append(parts, words.Count(warnings, "warning"))
	}
	return words.List(parts, "and") + "; `dlock explain " + code + "` says more about " + code
}
