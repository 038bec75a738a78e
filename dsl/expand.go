package dsl

import (
	"fmt"
	"slices"
	"sort"
	"strings"

	"github.com/alecthomas/participle/v2/lexer"
)

// A file may say things once: with steps and use, and with a list of clients that do the same. Before it is checked, it is
// written out: every such line becomes the lines that it stands for. All that comes after sees ordinary lines. The tokens of
// the written-out text have their offsets in it, so that they have an order, and the lines and columns at which they were read.

// written leads from a text that was written out back to the file.
type written struct {
	rows []*row   // of the file
	from []origin // by row of the written-out text
}

// origin is where a row of the written-out text comes from.
type origin struct {
	offset int    // of the row in the written-out text
	line   int    // at which it was read
	use    int    // the line of the schedule whose use put it there; 0 for a line that stands for itself
	client string // who acts, if others may have the same line
}

// Line gives the line at which a step was read, by its Row, and the line of the schedule whose use put it there, or 0.
func (s *Script) Line(row int) (line, use int) {
	if s.written == nil || row < 1 || row > len(s.written.from) {
		return row, 0
	}
	from := s.written.from[row-1]
	return from.line, from.use
}

// Shared tells whether other steps may have the same line of the file.
func (s *Script) Shared(row int) bool {
	return s.written != nil && row >= 1 && row <= len(s.written.from) && s.written.from[row-1].client != ""
}

// Rows gives how many rows the written-out text has; 0 if there is none.
func (s *Script) Rows() int {
	if s.written == nil {
		return 0
	}
	return len(s.written.from)
}

// Home gives diagnostics that were found in the tree of a script their places in the file. What is wrong with a line that
// another one uses names both.
func (s *Script) Home(ds Diagnostics) Diagnostics {
	if s == nil || s.written == nil {
		return ds
	}
	return s.written.home(ds)
}

func (w *written) home(ds Diagnostics) Diagnostics {
	type place struct {
		code string
		at   Span
	}
	seen := map[place]bool{}
	out := make(Diagnostics, 0, len(ds))
	for _, d := range ds {
		if d.Span.Start.Line > 0 {
			from := origin{}
			if i := sort.Search(len(w.from), func(i int) bool { return w.from[i].offset > d.Span.Start.Offset }); i > 0 {
				from = w.from[i-1]
			}
			d.Span = w.span(d.Span)
			if from.use > 0 && from.use != d.Span.Start.Line {
				d.Detail = strings.TrimLeft(fmt.Sprintf("%s Line %d uses it.", d.Detail, from.use), " ")
			}
		}
		if at := (place{d.Code, d.Span}); d.Span.Start.Line == 0 || !seen[at] {
			seen[at] = true
			out = append(out, d)
		}
	}
	return out
}

// span gives a span its offsets in the file. One that begins in a line and ends in what stands for a parameter goes to the
// end of its line.
func (w *written) span(at Span) Span {
	r := w.rows[at.Start.Line-1]
	if len(r.tokens) > 0 && (at.End.Line != at.Start.Line || at.End.Col < at.Start.Col) {
		last := r.tokens[len(r.tokens)-1]
		at.End = toPos(after(last.Pos, last.Value))
	}
	for _, p := range [...]*Pos{&at.Start, &at.End} {
		p.Offset = r.start.Offset + len(r.text)
		col := r.start.Column
		for i := range r.text {
			if col == p.Col {
				p.Offset = r.start.Offset + i
				break
			}
			col++
		}
	}
	return at
}

// writer writes a file out.
type writer struct {
	f      *file
	steps  map[string]*steps
	lost   map[string]bool // names of steps whose first line has a fault
	text   strings.Builder
	tokens []lexer.Token
	from   []origin
	bad    []bool        // by row: it has a fault, which has been reported
	said   map[*row]bool // whose comment has been written
	names  map[*row]map[nameAt]placeKind
	work   int // lines and uses so far
	full   bool
}

// writeOut checks a file in which some lines stand for several.
func (f *file) writeOut() (*Script, Diagnostics) {
	w := &writer{f: f, steps: map[string]*steps{}, lost: map[string]bool{}, said: map[*row]bool{}, names: map[*row]map[nameAt]placeKind{}}
	all, _ := statements(f.rows, false)
	w.define(all)
	w.list(all, scene{})
	if w.full {
		return check(&file{name: f.name}), f.diagnostics()
	}
	empty := w.unused()
	out := &file{name: f.name, misnamed: map[string]bool{}, named: f.named, numbers: f.numbers, params: f.params, emptySteps: empty, broken: f.broken || f.faults.HasErrors(), written: &written{rows: f.rows, from: w.from}}
	out.firstUnit = f.firstUnit
	text := w.text.String()
	w.tokens = append(w.tokens, lexer.EOFToken(lexer.Position{Offset: len(text)}))
	out.split(text, w.tokens)
	for i := range w.from {
		r := out.rows[i]
		r.start.Line, r.bad = w.from[i].line, w.bad[i]
	}
	out.parse(w.tokens)
	script := check(out)
	script.Written, script.written = text, out.written
	f.faults = slices.Concat(f.faults, out.written.home(out.faults))
	return script, f.diagnostics()
}

// put writes a row that was made of one of the file.
func (w *writer) put(r *row, tokens []lexer.Token, at *scene, bad bool) {
	if at.named() != "" && !w.room(r, at) {
		return
	}
	w.from = append(w.from, origin{offset: w.text.Len(), line: r.number, use: at.use, client: at.named()})
	w.bad = append(w.bad, bad)
	add := func(kind lexer.TokenType, value string, pos lexer.Position) lexer.Position {
		pos.Offset = w.text.Len()
		w.tokens = append(w.tokens, lexer.Token{Type: kind, Value: value, Pos: pos})
		w.text.WriteString(value)
		return after(pos, value)
	}
	end := lexer.Position{Line: r.number, Column: 1}
	for i, t := range tokens {
		if i > 0 {
			before := tokens[i-1]
			if gap := w.between(before, t); gap != "" {
				add(tokWhitespace, gap, end)
			}
		}
		end = add(t.Type, t.Value, t.Pos)
	}
	if r.comment != "" && !w.said[r] {
		w.said[r] = true
		if len(tokens) > 0 {
			end = add(tokWhitespace, " ", end)
		}
		end = add(tokComment, r.comment, end)
	}
	add(tokNewline, "\n", end)
}

// between gives the white space between two tokens: that of the file if they stand side by side there.
func (w *writer) between(a, b lexer.Token) string {
	end := after(a.Pos, a.Value).Offset
	if a.Pos.Line != b.Pos.Line || b.Pos.Offset < end {
		return " "
	}
	r := w.f.rows[a.Pos.Line-1]
	gap := r.text[end-r.start.Offset : b.Pos.Offset-r.start.Offset]
	if strings.Trim(gap, " \t") != "" {
		return " "
	}
	return gap
}

// room tells whether one more line fits that a use or a list of clients stands for, or one more use: it counts even if it
// stands for nothing.
func (w *writer) room(r *row, at *scene) bool {
	if w.work++; w.full || w.work <= MaxWritten && w.text.Len() <= MaxFileSize {
		return !w.full
	}
	w.full = true
	if at.use > 0 {
		r = w.f.rows[at.use-1]
	}
	w.f.fault(CodeTooManyStatements, w.f.rowSpan(r), fmt.Sprintf("uses and lists of clients stand for more than %d lines or %d bytes", MaxWritten, MaxFileSize),
		"Each `use` counts too.", "use them less often, or split the file")
	return false
}

// statement is a line with the blocks that belong to it.
type statement struct {
	row   *row
	parts []part
}

// part is a block of a statement.
type part struct {
	list []*statement
	end  *row // its closing brace, after which the next block may open; nil if the file ends before
}

// statements groups rows by their braces. Inside of a block it stops at the brace that closes it.
func statements(rows []*row, inside bool) (list []*statement, rest []*row) {
	for len(rows) > 0 {
		r := rows[0]
		if inside && r.closes() {
			return list, rows
		}
		s := &statement{row: r}
		list, rows = append(list, s), rows[1:]
		for open := r.opens(); open; {
			p := part{}
			p.list, rows = statements(rows, true)
			if open = len(rows) > 0; open {
				p.end, rows = rows[0], rows[1:]
				open = p.end.opens()
			}
			s.parts = append(s.parts, p)
		}
	}
	return list, nil
}
