package page

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rivo/uniseg"
)

// Safe returns s with everything spelled out that could move a cursor, change a colour, turn the reading direction or
// hide: control and format characters, separators other than the blank, and bytes that are no UTF-8.
func Safe(s string) string {
	i := unsafeAt(s)
	if i < 0 {
		return s
	}
	var b strings.Builder
	b.WriteString(s[:i])
	for i < len(s) {
		r, n := utf8.DecodeRuneInString(s[i:])
		if isSafe(r, n) {
			b.WriteString(s[i : i+n])
		} else {
			spell(&b, s[i:i+n], r, n)
		}
		i += n
	}
	return b.String()
}

func unsafeAt(s string) int {
	for i := 0; i < len(s); {
		r, n := utf8.DecodeRuneInString(s[i:])
		if !isSafe(r, n) {
			return i
		}
		i += n
	}
	return -1
}

func isSafe(r rune, size int) bool {
	return (r != utf8.RuneError || size > 1) && unicode.IsPrint(r)
}

// spell writes an unsafe character as the language's and Go's string literals do.
func spell(b *strings.Builder, raw string, r rune, size int) {
	switch {
	case r == '\n':
		b.WriteString(`\n`)
	case r == '\t':
		b.WriteString(`\t`)
	case r == utf8.RuneError && size <= 1, r < utf8.RuneSelf:
		b.WriteString(`\x`)
		b.WriteByte("0123456789abcdef"[raw[0]>>4])
		b.WriteByte("0123456789abcdef"[raw[0]&15])
	default:
		q := strconv.QuoteRuneToASCII(r)
		b.WriteString(q[1 : len(q)-1])
	}
}

// Shorten cuts safe text to n columns.
func Shorten(s string, n int) string {
	if Width(s) <= n {
		return s
	}
	return Clip(s, n-1) + "…"
}

// Width counts the columns that safe text takes in a terminal.
func Width(s string) int {
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			return uniseg.StringWidth(s)
		}
	}
	return len(s)
}

// Clip keeps the longest beginning of s that fits into n columns.
func Clip(s string, n int) string {
	rest, state, cols, kept := s, -1, 0, 0
	for rest != "" {
		var c string
		var w int
		c, rest, w, state = uniseg.FirstGraphemeClusterInString(rest, state)
		if cols += w; cols > n {
			break
		}
		kept += len(c)
	}
	return s[:kept]
}

// ClipLeft keeps the longest end of s that fits into n columns.
func ClipLeft(s string, n int) string {
	total := Width(s)
	rest, state := s, -1
	for total > n && rest != "" {
		var w int
		_, rest, w, state = uniseg.FirstGraphemeClusterInString(rest, state)
		total -= w
	}
	return rest
}
