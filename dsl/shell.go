package dsl

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
)

// ShellWord writes one word of a suggested command for a shell: quoted if it has to be, and without a character that a terminal
// would obey.
func ShellWord(s string) string {
	odd := func(r rune) bool {
		return !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune("_-./=,:+", r))
	}
	switch {
	case s != "" && !strings.ContainsFunc(s, odd):
		return s
	case strings.ToValidUTF8(s, "") == s && !strings.ContainsFunc(s, func(r rune) bool { return !strconv.IsPrint(r) }):
		return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
	}
	var b strings.Builder
	for i := range len(s) {
		switch c := s[i]; {
		case c == '\'' || c == '\\':
			b.WriteString(`\` + string(c))
		case c < ' ' || c > '~':
			fmt.Fprintf(&b, `\x%02x`, c)
		default:
			b.WriteByte(c)
		}
	}
	return "$'" + b.String() + "'"
}

// ShellFile writes the name of a file in a suggested command. One that begins with a dash would be taken for a flag; a mere dash is
// standard input.
func ShellFile(name string) string {
	if len(name) > 1 && name[0] == '-' {
		name = "./" + name
	}
	return ShellWord(filepath.ToSlash(name))
}
