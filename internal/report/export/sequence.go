package export

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// maxSequence is how long a diagram gets, in bytes. Mermaid refuses 50,000, and nobody reads so much.
const maxSequence = 40_000

// folded is the width of a text in a diagram. Hosts stand as far apart as the longest text between them.
const folded = 44

// notation is how a tool writes a sequence diagram.
type notation struct {
	begin, end       string
	title, host      string // with the title; with the place of the host and its name
	ask, answer, die string // with the places of two hosts and a text; die is an answer that is lost
	note             string // with the place of a host and a text
	newline          string
	spell            func(r rune) string
}

// Mermaid writes a run as a sequence diagram for Mermaid. It returns the first error of w.
func Mermaid(w io.Writer, title string, r *study.Run) error {
	return (&notation{
		begin: "sequenceDiagram\n", title: "  title %s\n", host: "  participant h%d as %s\n",
		ask: "  h%d->>h%d: %s\n", answer: "  h%d-->>h%d: %s\n", die: "  h%d--xh%d: %s\n", note: "  Note over h%d: %s\n",
		newline: "<br/>", spell: func(r rune) string { return fmt.Sprintf("#%d;", r) },
	}).write(w, talkOf(title, r))
}

// PlantUML writes a run as a sequence diagram for PlantUML. It returns the first error of w.
func PlantUML(w io.Writer, title string, r *study.Run) error {
	return (&notation{
		begin: "@startuml\n", end: "@enduml\n", title: "title %s\n", host: "participant h%d as \"%[2]s\"\n",
		ask: "h%d -> h%d : %s\n", answer: "h%d --> h%d : %s\n", die: "h%d -->x h%d : %s\n", note: "note over h%d : %s\n",
		newline: `\n`, spell: func(r rune) string { return fmt.Sprintf("<U+%04X>", r) },
	}).write(w, talkOf(title, r))
}

func (n *notation) write(w io.Writer, t *talk) error {
	var b strings.Builder
	b.WriteString(n.begin)
	fmt.Fprintf(&b, n.title, n.text(t.title))
	for i, h := range t.hosts {
		fmt.Fprintf(&b, n.host, i+1, spell(h, n.spell))
	}
	left := t.left
	for i := range t.lines {
		l := &t.lines[i]
		said := n.line(t, l)
		if b.Len()+len(said) > maxSequence {
			left += len(t.lines) - i
			break
		}
		b.WriteString(said)
	}
	if left > 0 {
		fmt.Fprintf(&b, n.note, 1, n.text("and "+words.Count(left, "more event")))
	}
	b.WriteString(n.end)
	_, err := io.WriteString(w, b.String())
	return err
}

// line writes a request and its answer, or a note where nobody is asked.
func (n *notation) line(t *talk, l *line) string {
	from, to := slices.Index(t.hosts, l.from)+1, slices.Index(t.hosts, l.to)+1
	if to == 0 {
		return fmt.Sprintf(n.note, from, n.text(words.Join([]string{l.ask(), l.answer()}, " ")))
	}
	ask, answer, how := fmt.Sprintf(n.ask, from, to, n.text(l.ask())), l.answer(), n.answer
	if l.began >= 0 {
		ask, answer = "", l.ask()+" "+answer
	}
	switch {
	case l.underway():
		return ask
	case l.unheard():
		how = n.die
	}
	return ask + fmt.Sprintf(how, to, from, n.text(answer))
}

func (n *notation) text(s string) string {
	lines := page.Fold(page.Safe(s), folded)
	for i := range lines {
		lines[i] = spell(lines[i], n.spell)
	}
	return strings.Join(lines, n.newline)
}
