package legacy

import (
	"regexp"
	"strconv"
	"strings"
	"sync"

	"github.com/rivo/uniseg"

	"dlock/internal/report/page"
)

// literal matches a quoted text, which may be wrapped.
const literal = `"(?:[^"\\]|\\[\s\S])*"`

var (
	lineBreak = pattern{expr: `\n *`}
	literals  = pattern{expr: literal}
	footnote  = pattern{expr: `^  (and [\d,]+ more |[\d,]+ of [\d,]+ (rows|columns) |Nobody waits )`}
)

// pattern compiles on first use, to keep it out of the start-up of every command.
type pattern struct {
	expr     string
	once     sync.Once
	compiled *regexp.Regexp
}

func (p *pattern) re() *regexp.Regexp {
	p.once.Do(func() { p.compiled = regexp.MustCompile(p.expr) })
	return p.compiled
}

func submatch(re *regexp.Regexp, text string) string {
	if m := re.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}

// matches reports whether old can be how now was printed: wrapped at any place, and shortened with "…".
func matches(old, now string) bool {
	if old == now || !strings.ContainsAny(old, "\n…") {
		return old == now
	}
	if unwrap(old) == now {
		return true
	}
	expr := strings.ReplaceAll(lineBreak.re().ReplaceAllString(regexp.QuoteMeta(old), " *"), "…", ".*")
	ok, err := regexp.MatchString("^"+expr+"$", now)
	return ok && err == nil
}

func unwrap(s string) string { return lineBreak.re().ReplaceAllString(s, " ") }

func quote(s string) string {
	return `"` + page.Safe(strings.ReplaceAll(strings.ReplaceAll(s, `\`, `\\`), `"`, `\"`)) + `"`
}

func ungroup(s string) string { return strings.ReplaceAll(s, ",", "") }

func grouped(digits string) string {
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}

// number returns -1 for what is not a number, which equals no tick or count.
func number(s string) int64 {
	n, err := strconv.ParseInt(ungroup(s), 10, 64)
	if err != nil {
		return -1
	}
	return n
}

func decimal(n int64) string { return strconv.FormatInt(n, 10) }

// span parses "8" or "8..12".
func span(s string) (from, to int64) {
	first, last, several := strings.Cut(s, "..")
	if !several {
		last = first
	}
	return number(first), number(last)
}

// table returns the rows, header included, of the table whose header matches head. All rows have the same number of cells, at least
// two, and a wrapped cell keeps its line breaks. Columns beyond limit stay in the last cell.
func table(text string, head *regexp.Regexp, limit int) [][]string {
	at := head.FindStringIndex(text)
	if at == nil {
		return nil
	}
	var grid [][]string // by line and display column
	used := map[int]bool{}
	width := 0
	for line := range strings.SplitSeq(text[at[0]:], "\n") {
		if line == "" || footnote.re().MatchString(line) {
			break
		}
		var cells []string
		for g := uniseg.NewGraphemes(line); g.Next(); {
			for s, n := g.Str(), max(g.Width(), 1); n > 0; s, n = "", n-1 {
				used[len(cells)] = used[len(cells)] || s != " "
				cells = append(cells, s)
			}
		}
		grid, width = append(grid, cells), max(width, len(cells))
	}
	var columns [][]string
	for from, x := 0, 1; x <= width; x++ {
		if x < width && (!used[x-1] || used[x] || used[x+1] || len(columns) == limit-1) {
			continue
		}
		column := make([]string, len(grid))
		for y, cells := range grid {
			column[y] = strings.Trim(strings.Join(cells[min(from, len(cells)):min(x, len(cells))], ""), " ")
		}
		if x == width || !cutsLiteral(column) {
			columns, from = append(columns, column), x
		}
	}
	if len(columns) < 2 {
		return nil
	}
	return joinWrapped(columns)
}

// cutsLiteral reports whether a column ends inside a quoted text, at two blanks that belong to the text.
func cutsLiteral(column []string) bool {
	return strings.Contains(literals.re().ReplaceAllString(strings.Join(column, "\n"), ""), `"`)
}

func joinWrapped(columns [][]string) [][]string {
	var rows [][]string
	for y := range columns[0] {
		if y == 0 || columns[0][y] != "" && columns[1][y] != "" {
			rows = append(rows, make([]string, len(columns)))
		}
		row := rows[len(rows)-1]
		for x := range columns {
			row[x] = strings.Trim(row[x]+"\n"+columns[x][y], "\n")
		}
	}
	return rows
}
