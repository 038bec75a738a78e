// Package lineend carries a file's line ends and byte order mark over to a rewritten text.
package lineend

import "bytes"

// BOM is the UTF-8 byte order mark.
const BOM = "\ufeff"

// Like converts text, which has LF line ends and no byte order mark, to the conventions of original. If original mixes LF and CRLF,
// the more frequent one wins, and LF on a tie.
func Like(original, text []byte) []byte {
	lf, crlf := []byte("\n"), []byte("\r\n")
	if 2*bytes.Count(original, crlf) > bytes.Count(original, lf) {
		text = bytes.ReplaceAll(text, lf, crlf)
	}
	if bytes.HasPrefix(original, []byte(BOM)) {
		text = append([]byte(BOM), text...)
	}
	return text
}
