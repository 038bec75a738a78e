package page

import (
	"slices"
	"strings"
)

// Fold breaks a text at blanks into lines of at most n columns; a word that is longer is broken where the line ends.
func Fold(s string, n int) []string {
	var lines []string
	for _, line := range wrap(Cell{Say(s)}, n) {
		lines = append(lines, Cell(line).String())
	}
	return lines
}

// wrap breaks spans at blanks into lines of at most n columns; a word that is longer is broken where the line ends.
func wrap(spans []Span, n int) [][]Span {
	n = max(n, 1)
	if len(spans) == 1 && spans[0].text != "" && len(spans[0].text) <= n && Width(spans[0].text) <= n { // most cells of a table
		return [][]Span{{{text: spans[0].text, tone: spans[0].tone}}}
	}
	var lines [][]Span
	var line []Span
	used := 0
	flush := func() {
		lines = append(lines, line)
		line, used = nil, 0
	}
	put := func(s string, t Tone) {
		if k := len(line); k > 0 && line[k-1].tone == t {
			line[k-1].text += s
		} else {
			line = append(line, Span{text: s, tone: t})
		}
		used += Width(s)
	}
	for _, s := range spans {
		for rest := s.text; rest != ""; {
			word := rest[:wordEnd(rest)]
			glued := len(rest) == len(s.text) && strings.ContainsRune(".,;:)", rune(word[0]))
			rest = rest[len(word):]
			if used > 0 && used+Width(word) > n {
				var begun []Span
				if glued { // a full stop after a coloured word belongs to that word
					line, begun = lastWord(line)
				}
				flush()
				for _, b := range begun {
					put(b.text, b.tone)
				}
				word = strings.TrimLeft(word, " ")
			}
			for Width(word) > n {
				head := wholeGroups(Clip(word, n-used), word)
				if head == "" && used == 0 {
					break // one character is wider than the line
				}
				if head != "" {
					put(head, s.tone)
				}
				flush()
				word = word[len(head):]
			}
			if word != "" {
				put(word, s.tone)
			}
		}
	}
	if line != nil || lines == nil {
		flush()
	}
	return lines
}

// wholeGroups shortens the head of a word that ends within a group of three digits: a number goes on below after a comma.
func wholeGroups(head, word string) string {
	n := len(head)
	if n == 0 || n == len(word) || !isDigit(word[n-1]) || !isDigit(word[n]) && (word[n] != ',' || n+1 == len(word) || !isDigit(word[n+1])) {
		return head
	}
	if i := strings.LastIndexByte(head, ','); i > 0 && n-i <= 4 && isDigit(head[i-1]) {
		return head[:i+1]
	}
	return head
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

// lastWord splits a line before its last word. A line that ends with a blank, or is of one word, is not split.
func lastWord(line []Span) (before, word []Span) {
	k := len(line) - 1
	cut := strings.LastIndexByte(line[k].text, ' ')
	switch {
	case cut > 0 && cut+1 < len(line[k].text):
		word = []Span{{text: line[k].text[cut+1:], tone: line[k].tone}}
		before = slices.Clone(line)
		before[k].text = line[k].text[:cut]
		return before, word
	case cut < 0 && k > 0 && strings.HasSuffix(line[k-1].text, " "):
		return line[:k], []Span{line[k]}
	}
	return line, nil
}

// wordEnd gives where the first word of a text ends, which the blanks before it belong to. An interval is one word, and so
// are a few servers and a name with its value: broken in the middle they can be taken for something else.
func wordEnd(s string) int {
	for i := 1; i < len(s); i++ {
		if s[i] != ' ' || s[i-1] == ' ' {
			continue
		}
		before, after := s[strings.LastIndexByte(s[:i], ' ')+1:i], s[i+1:]
		switch {
		case strings.HasPrefix(before, "[") && strings.HasSuffix(before, ","):
		case before == "=" || strings.HasPrefix(after, "= "):
		case isNumbered(after) && (before == "at" || before == "from" || isNumbered(before) && i < 2*minColumn):
		default:
			return i
		}
	}
	return len(s)
}

// isNumbered tells whether a text starts with a name like s1.
func isNumbered(s string) bool { return len(s) > 1 && s[0] == 's' && isDigit(s[1]) }
