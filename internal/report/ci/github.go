package ci

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"sort"
	"strings"

	"dlock/engine"
	"dlock/internal/report"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/share/link"
)

// Annotations writes GitHub's workflow commands, which mark the lines of the scripts that fail. Path says how a file is called from
// the root of the repository. It returns the first error of w.
func Annotations(w io.Writer, r *Results, path func(string) string) error {
	var b bytes.Buffer
	r.each(func(name string, points []point) {
		for _, p := range points {
			if !p.state.bad() {
				continue
			}
			b.WriteString("::error file=" + property(path(name)))
			if p.line > 0 {
				fmt.Fprintf(&b, ",line=%d", p.line)
			}
			fmt.Fprintf(&b, ",title=%s::%s\n", property(p.name), message(p.says+"\n"+p.more))
		}
	})
	_, err := w.Write(b.Bytes())
	return err
}

// message escapes the text of a workflow command, which is one line.
func message(text string) string {
	return strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A").Replace(strings.TrimSpace(safeLines(text)))
}

func property(text string) string {
	return strings.NewReplacer(":", "%3A", ",", "%2C").Replace(message(page.Safe(text)))
}

// Limits of the summary.
const (
	maxSummary = 1 << 20 // bytes; GitHub drops a step's whole summary if it is larger
	mostRows   = 500
	maxCell    = 200 // characters
	mostLinks  = 40
	maxLink    = 8000 // characters
)

// Summary writes the result as Markdown for the page of a workflow's run. What fails comes first. With the address of a playground, a
// failure has a link to its moment there. Used is the size of what the step has written before; rows that do not fit after it are
// only counted. It returns the first error of w.
func Summary(w io.Writer, r *Results, site string, used int64) error {
	var bad, good [][]page.Span
	r.each(func(name string, points []point) {
		total := len(points)
		points = slices.DeleteFunc(points, func(p point) bool { return p.state == skipped })
		row := []page.Span{short(name), page.Say(fmt.Sprintf("0 of %d", len(points)))}
		broken := 0
		for _, p := range points {
			if p.state == holds {
				continue
			}
			if broken++; broken > 1 {
				continue
			}
			if p.line > 0 {
				row[0] = short(fmt.Sprintf("%s, line %d", name, p.line))
			}
			row = append(row, short(p.name), short(p.says))
			if site != "" && len(bad) < mostLinks {
				row = append(row, r.moment(site, name, &p))
			}
		}
		if broken == 0 {
			if n := total - len(points); n > 0 {
				row[1] = page.Say(fmt.Sprintf("0 of %d; %d skipped", len(points), n))
			}
			good = append(good, row)
			return
		}
		row[1] = page.Bad.Say(fmt.Sprintf("%d of %d", broken, len(points)))
		bad = append(bad, row)
	})
	all := slices.Concat(bad, good)
	// Escaping can multiply the size of a cell, so the rendered text is measured.
	var fitting []byte
	tooLarge := func(rows int) bool {
		text := summaryText(all, len(bad), rows)
		if used+int64(len(text)) > maxSummary {
			return true
		}
		fitting = text
		return false
	}
	if rows := min(len(all), mostRows); tooLarge(rows) {
		_ = sort.Search(rows, tooLarge) // the last text that fits is the longest
	}
	_, err := w.Write(fitting)
	return err
}

// summaryText renders the heading and the first n rows.
func summaryText(rows [][]page.Span, failed, n int) []byte {
	p := &page.Page{}
	if failed > 0 {
		p.Section(page.Say(fmt.Sprintf("dlock: %d of %d files fail", failed, len(rows))))
	} else {
		p.Section(page.Say(fmt.Sprintf("dlock: none of %d files fails", len(rows))))
	}
	table := p.Table("file", "fail", "the first that fails", "why", "")
	for _, row := range rows[:n] {
		table.Row(row...)
	}
	if more := len(rows) - n; more > 0 {
		p.Para(page.Say(fmt.Sprintf("and %d more", more)))
	}
	var b bytes.Buffer
	_ = p.Markdown(&b) // writing to a buffer cannot fail
	return b.Bytes()
}

// moment leads to where a point of a script fails. A document has no link, nor has a script that is too long for one.
func (r *Results) moment(site, name string, p *point) page.Span {
	i := slices.IndexFunc(r.Files, func(f report.Tested) bool { return f.File == name })
	if i < 0 || r.Files[i].Source == nil {
		return page.Span{}
	}
	to, says := link.Link{Text: r.Files[i].Source, Tick: link.NoTick, Run: p.run}, "open the file"
	if p.tick != nil {
		to.Tick, says = *p.tick, "open at "+words.UnitNamed(r.Files[i].Unit).Instant(engine.Tick(*p.tick))
	}
	if address := site + to.String(); len(address) <= maxLink {
		return page.Link(says, address)
	}
	return page.Span{}
}

func short(text string) page.Span { return page.Say(page.Shorten(page.Safe(oneLine(text)), maxCell)) }
