package web

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"net/url"
	"slices"
	"strings"

	"dlock/internal/report/picture"
	"dlock/internal/report/show"
)

// File is what a report has of one schedule.
type File struct {
	Show       *show.Show
	Transcript string // as a part of an HTML document, which nobody escapes any more
}

// Begins is how every report begins: it tells one from other people's files.
const Begins = "<!doctype html><!-- dlock report -->"

// Report writes one HTML file that needs nothing else: no network, no other file. With ask it begins with questions. It returns the
// first error of w.
func Report(w io.Writer, files []File, ask bool) error {
	script, style := Viewer()
	script, style = "'use strict';{\n"+script+lean(asset("report.js"))+"}", sheet(picture.Sheet())+style
	title := fmt.Sprintf("%d schedules", len(files))
	if len(files) == 1 {
		title = files[0].Show.Title
	}
	body := "<body>"
	if ask {
		body = "<body data-ask>"
	}
	var b bytes.Buffer
	fmt.Fprintf(&b, Begins+`
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src '%s'; style-src '%s'; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>%s</title>
<style>%s</style>
%s<main class="page">
`, hash(script), hash(style), html.EscapeString(title), style, body)
	if len(files) > 1 {
		index(&b, title, files)
	}
	for _, f := range files {
		if err := article(&b, f, len(files) > 1); err != nil {
			return err
		}
	}
	fmt.Fprintf(&b, "</main>\n<script>%s</script>\n</html>\n", script)
	_, err := w.Write(b.Bytes())
	return err
}

// hash names a text for a security policy: nothing else runs or has a style.
func hash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}

// index lists the files, each with the beginning of what it says about itself.
func index(b *bytes.Buffer, title string, files []File) {
	fmt.Fprintf(b, "<nav aria-label=\"schedules\"><h1>%s</h1><ul>\n", title)
	for _, f := range files {
		about, _, _ := strings.Cut(f.Show.About, "\n")
		fmt.Fprintf(b, "<li><a href=\"#%s\">%s</a><p>%s</p><p class=\"dim\">%s</p>\n",
			url.PathEscape(f.Show.File), html.EscapeString(f.Show.Title), html.EscapeString(about), html.EscapeString(f.Show.File))
	}
	b.WriteString("</ul></nav>\n")
}

func article(b *bytes.Buffer, f File, several bool) error {
	fmt.Fprintf(b, "<article id=\"%s\">\n", html.EscapeString(f.Show.File))
	if several {
		b.WriteString("<p class=\"up\"><a href=\"#\">All schedules</a></p>\n")
	}
	fmt.Fprintf(b, "<h1>%s</h1>\n<div class=\"steps\"></div>\n<section class=\"transcript\">\n<h2>Transcript</h2>\n", html.EscapeString(f.Show.Title))
	for _, par := range strings.Split(f.Show.About, "\n") {
		if par != "" {
			fmt.Fprintf(b, "<p>%s</p>\n", html.EscapeString(par))
		}
	}
	b.WriteString(f.Transcript + "</section>\n<script type=\"application/json\">")
	shown := *f.Show
	if !slices.ContainsFunc(shown.Maps, func(m show.Map) bool { return len(m.Runs) > 0 }) {
		shown.Maps = nil // the transcript has them, and they lead nowhere
	}
	if err := data(b, shown); err != nil {
		return err
	}
	b.WriteString("</script>\n</article>\n")
	return nil
}

// data writes a value as JSON that ends no script element and begins no comment in one. Only strings have these signs.
func data(b *bytes.Buffer, value any) error {
	var text bytes.Buffer
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false) // it would write six letters for each bracket of a drawing
	if err := e.Encode(value); err != nil {
		return err
	}
	_, err := strings.NewReplacer("</", `<\/`, "<!--", `\u003c!--`).WriteString(b, strings.TrimSpace(text.String()))
	return err
}
