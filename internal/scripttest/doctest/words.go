package doctest

import (
	"fmt"
	"strings"
)

// Words splits a command line at blanks outside of quotes. Whatever else means something to a shell is refused: a
// reader who pastes the line would see something different.
func Words(line string) ([]string, error) {
	var words []string
	var word strings.Builder
	quote, inside := rune(0), false
	for _, r := range line {
		switch {
		case quote != 0 && r == quote:
			quote = 0
		case quote != 0:
			word.WriteRune(r)
		case r == '\'' || r == '"':
			quote, inside = r, true
		case r == ' ':
			if inside {
				words = append(words, word.String())
			}
			word.Reset()
			inside = false
		case strings.ContainsRune("|&;<>()$`\\*?[]#~{}!", r):
			return nil, fmt.Errorf("%q means something to a shell", r)
		default:
			word.WriteRune(r)
			inside = true
		}
	}
	if quote != 0 {
		return nil, fmt.Errorf("the quote %q has no end", quote)
	}
	if inside {
		words = append(words, word.String())
	}
	return words, nil
}
