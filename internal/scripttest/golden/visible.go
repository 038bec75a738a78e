package golden

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// colourName gives the name of an SGR code, or the code where it has none.
func colourName(code string) string {
	names := [...]string{"black", "red", "green", "yellow", "blue", "magenta", "cyan", "white"}
	styles := map[int]string{1: "bold", 2: "faint", 3: "italic", 4: "underline", 7: "reverse"}
	n, err := strconv.Atoi(code)
	switch {
	case code == "", err == nil && (n == 0 || n >= 22 && n <= 29 || n == 39 || n == 49):
		return "/"
	case err != nil:
		return code
	case styles[n] != "":
		return styles[n]
	case n >= 30 && n <= 37:
		return names[n-30]
	case n >= 40 && n <= 47:
		return "on-" + names[n-40]
	case n >= 90 && n <= 97:
		return "bright-" + names[n-90]
	}
	return code
}

// Visible returns a text in which colours are names, as in "<red>rejected</>", and every other control character is
// escaped, so that a difference can be read wherever it is printed and a hostile golden can do nothing to a terminal.
func Visible(text string) string { return rewrite(text, sgrName) }

// plain gives a text without its colours; other control characters are escaped as in Visible.
func plain(text string) string { return rewrite(text, func(string) string { return "" }) }

// spelled gives a text in which every line is quoted: two texts that differ still do.
func spelled(text string) string {
	lines := strings.Split(text, "\n")
	for i, l := range lines {
		lines[i] = escaped(l)
	}
	return strings.Join(lines, "\n")
}

func escaped(text string) string {
	q := strconv.Quote(text)
	return q[1 : len(q)-1]
}

func rewrite(text string, sgr func(params string) string) string {
	if !strings.ContainsFunc(text, func(r rune) bool { return r < ' ' && r != '\n' || r >= 0x7f }) {
		return text
	}
	var b strings.Builder
	for i := 0; i < len(text); {
		if strings.HasPrefix(text[i:], "\x1b[") {
			end := i + 2
			for end < len(text) && (text[end] >= '0' && text[end] <= '9' || text[end] == ';') {
				end++
			}
			if end < len(text) && text[end] == 'm' {
				b.WriteString(sgr(text[i+2 : end]))
				i = end + 1
				continue
			}
		}
		r, size := utf8.DecodeRuneInString(text[i:])
		if r == '\n' || r != utf8.RuneError && strconv.IsPrint(r) {
			b.WriteRune(r)
		} else {
			b.WriteString(escaped(text[i : i+size]))
		}
		i += size
	}
	return b.String()
}

func sgrName(params string) string {
	codes := strings.Split(params, ";")
	var names []string
	for i := 0; i < len(codes); i++ {
		name := colourName(codes[i])
		if len(codes) > i+2 && codes[i] == "38" && codes[i+1] == "5" {
			name = shade(codes[i+2])
			i += 2
		}
		if name != "/" {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return "</>"
	}
	return "<" + strings.Join(names, " ") + ">"
}

// shade names an entry of the 256-colour table: those that transcripts use by the colour that people see.
func shade(n string) string {
	switch n {
	case "32":
		return "blue"
	case "166":
		return "orange"
	}
	return "colour-" + n
}
