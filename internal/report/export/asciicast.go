package export

import (
	"encoding/json"
	"io"
	"strings"

	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

const (
	castWidth = 100
	// castHeight is how many rows a player shows at most; a longer run scrolls.
	castHeight = 40
)

// cast is a recording as asciicast v2 has it: a header, and then events, each a JSON text on a line of its own.
type cast struct {
	out    *json.Encoder
	err    error
	second int
}

func (c *cast) put(v any) {
	if c.err == nil {
		c.err = c.out.Encode(v)
	}
}

func (c *cast) show(text string) {
	c.put([]any{c.second, "o", strings.ReplaceAll(text, "\n", "\r\n")})
}

func (c *cast) mark(label string) { c.put([]any{c.second, "m", label}) }

// Asciicast writes a run as a recording for asciinema: the transcript, a tick each second, with a marker at each tick. It returns the first
// error of w.
func Asciicast(w io.Writer, title string, r *study.Run) error {
	t := run.Tell(r)
	told, _ := t.Story(run.MaxLines)
	head, rows, end := printed(title, t, r)
	c := &cast{out: json.NewEncoder(w)}
	c.out.SetEscapeHTML(false)
	height := strings.Count(head+strings.Join(rows, "")+end, "\n") + 1
	c.put(page.Object{{Key: "version", Value: 2}, {Key: "width", Value: castWidth}, {Key: "height", Value: min(height, castHeight)}, {Key: "title", Value: title}})
	c.show(head)
	at := engine.Tick(-1)
	for i, row := range rows {
		if i < len(told) && told[i].From != at {
			if at >= 0 {
				c.mark(t.Instant(at))
			}
			at = told[i].From
			c.second++
		}
		c.show(row)
	}
	if at >= 0 {
		c.mark(t.Instant(at))
	}
	c.second++
	c.show(end)
	c.mark("the end")
	return c.err
}

// printed gives a run as a terminal shows it: what stands above its events, each of them, and what comes below.
func printed(title string, t *run.Teller, r *study.Run) (head string, rows []string, end string) {
	on := page.Terminal{Width: castWidth, Palette: page.NewPalette(true)}
	var events, below page.Page
	events.Title(page.Bold.Say(title))
	events.Para(page.Say(words.Headline(r)))
	events.Space()
	run.Events(&events, t)
	below.Space()
	for _, said := range t.Verdicts() {
		below.Para(page.Say(said))
	}
	chunks := events.Chunks(on)
	return chunks[0], chunks[1:], strings.Join(below.Chunks(on), "")
}
