package web

import (
	"bytes"
	"compress/gzip"
	"encoding/ascii85"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// WriteWith writes the page and its core, the content of CoreFile, as one HTML file that unpacks itself. It returns the first error of w.
func (p *Playground) WriteWith(w io.Writer, core []byte) error {
	unpack := played("unpack.js")
	head, rest, err := p.page(unpack)
	if err != nil {
		return err
	}
	var page bytes.Buffer
	packer, err := gzip.NewWriterLevel(&page, gzip.BestCompression)
	if err != nil {
		return err
	}
	_, err = io.WriteString(packer, head+rest)
	if err := errors.Join(err, packer.Close()); err != nil {
		return err
	}
	_, err = fmt.Fprintf(w, "%s<body><noscript>The playground needs JavaScript.</noscript>\n%s%s<script>%s</script>\n</html>\n",
		head, holder("page", page.Bytes()), holder("core", core), unpack)
	return err
}

// holder gives an element that holds bytes in Ascii85, which adds a quarter where base64 adds a third. Every group has five letters, and
// "v" stands for "<", which could end the element.
func holder(id string, content []byte) string {
	whole := slices.Concat(content, make([]byte, (4-len(content)%4)%4))
	letters := make([]byte, ascii85.MaxEncodedLen(len(whole)))
	letters = letters[:ascii85.Encode(letters, whole)]
	return fmt.Sprintf("<script type=\"text/plain\" id=%q data-size=\"%d\">%s</script>\n", id, len(content),
		strings.NewReplacer("z", "!!!!!", "<", "v").Replace(string(letters)))
}
