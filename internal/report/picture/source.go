package picture

import (
	"bytes"
	"encoding/json"
	"strings"
)

// Embed writes the text of a schedule into its picture, where no reader shows it. JSON keeps it whole: other programs may change line
// ends and blanks between elements, and XML has no place for some characters.
func Embed(image []byte, source string) []byte {
	text, err := json.Marshal(struct { // it spells out what is markup
		Version int    `json:"dlock"`
		Source  string `json:"source"`
	}{1, source})
	if err != nil {
		panic(err) // a string can always be written
	}
	safe := strings.NewReplacer("\ufffe", `\ufffe`, "\uffff", `\uffff`).Replace(string(text))
	end := []byte("</svg>")
	return bytes.Replace(image, end, []byte("<metadata>"+safe+"</metadata>\n</svg>"), 1)
}
