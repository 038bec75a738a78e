package dsl

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"dlock/internal/source/charset"
	"dlock/internal/source/lineend"
)

// Normalise returns a script as the parser sees it. It decodes UTF-16, Windows-1252 and CR line ends, blanks a surrounding Markdown
// fence and trailing semicolons, and replaces no-break spaces, curly quotes, `//` and capitalised keywords. The contents of strings
// and comments stay, and so does every token's line and column. Ambiguous input is left for Parse to report.
//
// Parse and Format call it themselves. The byte offsets of their results refer to the normalised text.
func Normalise(src []byte) []byte {
	if len(src) > MaxFileSize {
		return src
	}
	src = charset.Decode(src)
	text := string(src)
	if !irregular(text) || !utf8.Valid(src) {
		return src
	}
	body := strings.TrimPrefix(text, lineend.BOM)
	lines := slices.Collect(strings.Lines(body))
	lets := map[string]bool{}
	for _, line := range lines {
		if words := strings.Fields(line); len(words) > 1 && strings.EqualFold(words[0], "let") {
			lets[words[1][:nameLength(words[1])]] = true
		}
	}
	for i, line := range lines {
		end := lineEnd(line)
		lines[i] = plainSigns(line[:end], lets) + line[end:]
	}
	blankFence(lines)
	return lowerKeywords(text[:len(text)-len(body)] + strings.Join(lines, ""))
}

// irregular is a quick test for signs and capitalised keywords that may need normalising.
func irregular(text string) bool {
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '#':
			i += lineEnd(text[i:])
		case c == '"':
			kind, size := scanString(text[i:])
			if kind == tokOpenString {
				return true
			}
			i += size - 1
		case c >= '~' || c == ';' || c == '`' || c == '/' && strings.HasPrefix(text[i:], "//"):
			return true
		case 'A' <= c && c <= 'Z':
			start := i
			for start > 0 && nameByte(text[start-1]) {
				start--
			}
			i += nameLength(text[i:]) - 1
			if i > start && mayBeKeyword(text[start:i+1]) {
				return true
			}
		}
	}
	return false
}

// blankFence empties the lines of a Markdown fence that surrounds all other lines.
func blankFence(lines []string) {
	var used, fences []int
	for i, line := range lines {
		if line = strings.TrimSpace(line); line != "" {
			used = append(used, i)
		}
		if isFence(line) {
			fences = append(fences, i)
		}
	}
	if len(fences) != 2 || fences[0] != used[0] || fences[1] != used[len(used)-1] {
		return
	}
	// A language and a file name may follow the opening fence. More would be a statement, which must not get lost.
	info := func(i int) int { return len(strings.Fields(strings.TrimLeft(lines[i], "`~ \t"))) }
	if n := info(fences[0]); info(fences[1]) == 0 && (n < 2 || strings.Contains(lines[fences[0]], "dlk")) {
		for _, i := range fences {
			lines[i] = lines[i][lineEnd(lines[i]):]
		}
	}
}

func isFence(line string) bool {
	return strings.HasPrefix(line, "```") || strings.HasPrefix(line, "~~~")
}

const doubleQuotes = `"“”„`

// plainSigns normalises the spaces, quotes, comment sign and trailing semicolon of a line.
func plainSigns(rest string, lets map[string]bool) string {
	var b strings.Builder
	for rest != "" && rest[0] != '#' && !strings.HasPrefix(rest, "//") {
		r, size := utf8.DecodeRuneInString(rest)
		part := rest[:size]
		if unicode.Is(unicode.Zs, r) {
			part = " "
		} else if strings.ContainsRune(doubleQuotes, r) {
			if part, size = straightString(rest); size == 0 {
				return b.String() + rest
			}
		}
		b.WriteString(part)
		rest = rest[size:]
	}
	code := b.String()
	if comment, ok := strings.CutPrefix(rest, "//"); ok && !mayDivide(code, comment, lets) {
		rest = "#" + comment
	}
	end := len(strings.TrimRight(code, "; \t"))
	return code[:end] + strings.ReplaceAll(code[end:], ";", " ") + rest
}

// straightString returns the string that s starts with in straight quotes, and its size in s, which is 0 if it is not closed.
func straightString(s string) (text string, size int) {
	if s[0] == '"' {
		if kind, size := scanString(s); kind == tokString {
			return s[:size], size
		}
	}
	var b strings.Builder
	escaped := false
	for i, r := range s {
		if !strings.ContainsRune(doubleQuotes, r) {
			b.WriteRune(r)
		} else if b.WriteByte('"'); i > 0 && !escaped {
			return b.String(), i + utf8.RuneLen(r)
		}
		escaped = r == '\\' && !escaped
	}
	return "", 0
}

// mayDivide reports whether the `//` between two parts of a line could be Python's integer division, as in `lease // 2`.
func mayDivide(code, comment string, lets map[string]bool) bool {
	left, right := Tokens(code), Tokens(comment)
	if len(left) == 0 || len(right) == 0 {
		return false
	}
	last := left[len(left)-1]
	if !last.Number && last.Text != ")" && !lets[last.Text] {
		return false
	}
	complete := false // the tokens so far are a formula
	for _, t := range right {
		switch {
		case !complete && (strings.Trim(t.Text, "0123456789_") == "" || lets[t.Text] && !last.Number):
			complete = true
		case complete && len(t.Text) == 1 && strings.ContainsAny(t.Text, "+-*/%"):
			complete = false
		case t.Text != "(" && t.Text != ")":
			return complete && (t.Text[0] == '#' || t.Text == "{" || t.Text == ";" || !last.Number && slices.Contains(suffixWords(), t.Text))
		}
	}
	return complete
}
