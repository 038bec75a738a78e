package search_test

import (
	"fmt"
	"math/rand/v2"
	"strings"

	"dlock/dsl"
	"dlock/dsl/compile"
)

// fileWriter writes small random files with holes.
type fileWriter struct {
	*rand.Rand
	strings.Builder
	lets  []string
	names []string // of lines that may be there
}

func (w *fileWriter) add(format string, args ...any) {
	_, _ = fmt.Fprintf(w, format, args...) // a Builder has no errors
}

func (w *fileWriter) oneOf(words ...string) string { return words[w.IntN(len(words))] }

func (w *fileWriter) hole() string {
	switch lo := w.IntN(3); w.IntN(5) {
	case 0:
		return fmt.Sprintf("(any %d, %d)", lo+3, lo)
	case 1:
		return fmt.Sprintf("(any %d..%d step 2)", lo, lo+3)
	default:
		return fmt.Sprintf("any %d..%d", lo, lo+1+w.IntN(2))
	}
}

func (w *fileWriter) number(lo int) string {
	if w.IntN(3) > 0 {
		return fmt.Sprint(lo + w.IntN(5))
	}
	l := w.lets[w.IntN(len(w.lets))]
	return w.oneOf(l, l, fmt.Sprintf("%s + %d", l, w.IntN(4)), fmt.Sprintf("%d + %s", w.IntN(4), l), fmt.Sprintf("max(%s, %d)", l, w.IntN(4)),
		"2 * "+l, fmt.Sprintf("%d + %s", w.IntN(3), w.hole()), l+" - 1")
}

func (w *fileWriter) servers() string {
	return w.oneOf("s1", "s2..s3", "any s1..s3", "any s1 s3", "s1 any s2 s3")
}

func (w *fileWriter) message() string {
	return w.oneOf("", "", "", " arrives +"+w.number(0), " reply lost", " arrives "+w.number(6), " arrives +1 reply +"+w.number(0))
}

func (w *fileWriter) line(client string) {
	if w.IntN(4) == 0 {
		name := fmt.Sprintf("line%d", len(w.names))
		w.add("maybe %s ", name)
		w.names = append(w.names, name)
	} else if w.IntN(8) == 0 {
		w.WriteString("maybe ")
	}
	w.add("at %s ", w.number(0))
	switch w.IntN(9) {
	case 0:
		w.add("%s %s\n", w.servers(), w.oneOf("crash", "restart", "revoke", "restart wiped"))
	case 1:
		w.add("cut %s from %s\n", client, w.servers())
	case 2, 3:
		w.add("%s pause %s\n", client, w.oneOf("for "+w.number(0), "until "+w.number(4), "for 3"))
	case 4:
		w.add("%s check%s\n", client, w.oneOf("", " arrives +1 at "+w.servers(), " reply lost from "+w.servers()))
	case 5:
		w.acquire(client)
	default:
		w.add("%s append \"%s\"%s%s\n", client, client, w.oneOf("", "", " guard version"), w.message())
	}
}

func (w *fileWriter) acquire(client string) {
	w.add("%s acquire ttl %s%s%s {\n", client, w.number(2), w.oneOf("", " retry every "+w.number(1)), w.oneOf("", "", " on "+w.servers()))
	w.add("  +%s read%s\n", w.number(0), w.message())
	w.add("  +%s append \"%s\"\n", w.number(1), strings.ToLower(client))
	if w.IntN(2) == 0 {
		w.add("  +%s release\n", w.number(1))
	}
	w.WriteString("}\n")
}

// randomFile gives the schedule of a file, the lines of its explore block, and what its "where" says, of the holes by name.
func randomFile(seed uint64) (schedule, block string, where func(map[string]int64) bool) {
	w := &fileWriter{Rand: rand.New(rand.NewPCG(seed, 5)), lets: []string{"x", "y"}}
	w.WriteString("servers 3\n" + w.oneOf("", "fencing on\n", "horizon 30\n"))
	for _, l := range w.lets {
		w.add("let %s = %s\n", l, w.oneOf(w.hole(), w.hole(), fmt.Sprint(w.IntN(9))))
	}
	for _, c := range []string{"A", "B"} {
		w.add("at %s ", w.number(0))
		w.acquire(c)
	}
	for range 1 + w.IntN(3) {
		w.line(w.oneOf("A", "B"))
	}
	where = func(map[string]int64) bool { return true }
	if len(w.names) > 1 && w.IntN(2) == 0 {
		block = "  where " + w.names[0] + " + " + w.names[1] + " <= 1\n"
		where = func(v map[string]int64) bool { return v[w.names[0]]+v[w.names[1]] <= 1 }
	}
	if w.IntN(2) == 0 {
		block += "  ties any\n"
	}
	return w.String(), block, where
}

// filled writes a member's choices in place of the holes.
func filled(text string, holes []compile.FamilyHole, choice []int64) string {
	lines := strings.SplitAfter(text, "\n")
	for h := len(holes) - 1; h >= 0; h-- { // from the end, so that places in front stay as they are
		hole := &holes[h]
		if choice[h] < 0 {
			continue
		}
		value := hole.Text(hole.Values[choice[h]])
		if hole.Kind == dsl.MaybeHole {
			value = ""
		}
		if hole.Kind == dsl.MaybeHole && hole.Values[choice[h]] == 0 {
			depth := 0
			for i := hole.Line - 1; ; i++ {
				depth += strings.Count(lines[i], "{") - strings.Count(lines[i], "}")
				lines[i] = "\n" // or the lines after it would be counted anew
				if depth == 0 {
					break
				}
			}
			continue
		}
		line := lines[hole.Line-1]
		lines[hole.Line-1] = line[:hole.Span.Start.Col-1] + value + line[hole.Span.End.Col-1:]
	}
	return strings.Join(lines, "")
}
