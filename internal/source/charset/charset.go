// Package charset decodes text files as editors and shells save them.
package charset

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// Decode converts UTF-16 with a byte order mark and Windows-1252 to UTF-8, and the line ends of a file that uses only CR to LF.
// It leaves damaged and ambiguous input alone, for the parser to report.
func Decode(src []byte) []byte {
	switch {
	case bytes.HasPrefix(src, []byte("\xff\xfe")):
		src = fromUTF16(src, binary.LittleEndian)
	case bytes.HasPrefix(src, []byte("\xfe\xff")):
		src = fromUTF16(src, binary.BigEndian)
	case !utf8.Valid(src):
		src = fromWindows1252(src)
	}
	// Tools add a final LF to any file.
	body := bytes.TrimSuffix(src, []byte("\r\n"))
	if bytes.IndexByte(bytes.TrimSuffix(body, []byte("\n")), '\n') < 0 && bytes.IndexByte(body, '\r') >= 0 && utf8.Valid(src) {
		return []byte(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(src)))
	}
	return src
}

func fromUTF16(src []byte, order binary.ByteOrder) []byte {
	units := make([]uint16, len(src)/2-1)
	for i := range units {
		units[i] = order.Uint16(src[2+2*i:])
	}
	text := utf16.Decode(units)
	if len(src)%2 != 0 || slices.Contains(units, 0) || !slices.Equal(utf16.Encode(text), units) {
		return src
	}
	return []byte(string(text))
}

// windows1252 holds the characters 0x80 to 0x9F, with 0 for the unassigned ones. The rest equals Unicode.
const windows1252 = "€\x00‚ƒ„…†‡ˆ‰Š‹Œ\x00Ž\x00\x00‘’“”•–—˜™š›œ\x00žŸ"

// maxAccented is the longest plausible run of accented letters. A longer one indicates another code page, such as a Cyrillic one.
const maxAccented = 4

func fromWindows1252(src []byte) []byte {
	table := []rune(windows1252)
	out := make([]byte, 0, len(src))
	accented := 0
	for i, b := range src {
		r := rune(b)
		if 0x80 <= b && b < 0xA0 {
			r = table[b-0x80]
		}
		if accented++; b < 0xC0 {
			accented = 0
		}
		// A letter before a closing quote or a no-break space, as in “CAFÉ”, is valid UTF-8 by accident.
		_, size := utf8.DecodeRune(src[i:])
		mixed := size > 1 && (b <= 0xC3 || b == 0xE2 || src[i+1] != 0x94 && src[i+1] != 0xA0)
		control := r < ' ' && r != '\t' && r != '\n' && r != '\r' // a binary file
		if control || mixed || accented > maxAccented {
			return src
		}
		out = utf8.AppendRune(out, r)
	}
	return out
}
