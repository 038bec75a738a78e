package web

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"sync"

	"dlock/dsl"
	"dlock/internal/report/picture"
	"dlock/internal/share/examples"
)

//go:generate npm --prefix playground/libraries ci --prefer-offline --no-audit --no-fund --ignore-scripts --loglevel=error
//go:generate node playground/libraries/build.js

// The playground's modules, each behind those that it imports.
var playgroundModules = []string{"editor.js", "engine.js", "sharing.js", "search.js", "dialogs.js", "play.js"}

// Text is a schedule with its name.
type Text struct {
	Name string `json:"name"`
	Text string `json:"text"`
}

// Playground says what a playground begins with and who answers it.
type Playground struct {
	Open *Text // the file that it shows; nil for the first example
	// Worker is the script that runs the core in the page; "" if the one who serves the page answers.
	Worker string
	// Answer is what the core says of the first example, so that a page shows it before the core is loaded; it may be nil.
	Answer any
	// Nonce lets the editor write its own styles. Whoever serves the page should take another one each time.
	Nonce string
}

// CoreFile is what a playground calls its core that lies beside it: WASM, packed with xz.
const CoreFile = "dlock.wasm.xz"

// Write writes the page: one HTML file that needs nothing but the core. It returns the first error of w.
func (p *Playground) Write(w io.Writer) error {
	head, rest, err := p.page()
	if err == nil {
		_, err = io.WriteString(w, head+rest)
	}
	return err
}

// page gives the page in two parts. The first has its security policy, which lets the further scripts run too.
func (p *Playground) page(further ...string) (head, rest string, err error) {
	viewer, style := Viewer()
	var script strings.Builder
	script.WriteString("'use strict';{\n" + viewer + "\n{\n") // with a scope of their own, the modules may use the viewer's names for something else
	for _, name := range playgroundModules {
		script.WriteString(joined(played(name)))
	}
	script.WriteString("}}")
	scripts := []string{played("codemirror.js"), script.String()}
	style += sheet(picture.Sheet()) + sheet(played("play.css"))
	runs, reach := "", "connect-src 'self'"
	if p.Worker != "" {
		runs, reach = " 'wasm-unsafe-eval'", "worker-src blob:; "+reach
	}
	for _, s := range slices.Concat(scripts, further) {
		runs += " '" + hash(s) + "'"
	}
	head = fmt.Sprintf(`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src%s; style-src '%s' 'nonce-%s'; %s; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="description" content="Write down what the clients of a distributed lock do, and see what happens.">
<title>dlock playground</title>
`, runs, hash(style), p.Nonce, reach)
	var b bytes.Buffer
	fmt.Fprintf(&b, "<style>%s</style>\n<body class=\"play\">\n%s<script type=\"application/json\" id=\"data\">", style, played("play.html"))
	err = data(&b, map[string]any{"examples": lessons(), "vocabulary": dsl.Vocabulary(), "nonce": p.Nonce, "file": p.Open, "answer": p.Answer})
	if err != nil {
		return "", "", err
	}
	b.WriteString("</script>\n")
	if p.Worker != "" {
		fmt.Fprintf(&b, "<script type=\"text/plain\" id=\"worker\">%s\n%s\n%s</script>\n", p.Worker, played("xz.js"), played("worker.js"))
	}
	for _, s := range scripts {
		fmt.Fprintf(&b, "<script>%s</script>\n", s)
	}
	return head, b.String() + "</html>\n", nil
}

func played(name string) string {
	return asset("playground/" + name)
}

// First is the lesson that a playground begins with.
func First() Text { return lessons()[0].Files[0].Text }

// lessonGroup is a list of examples under one heading.
type lessonGroup struct {
	Name  string   `json:"name"`
	Files []lesson `json:"files"`
}

type lesson struct {
	Text
	Title string `json:"title"`
	About string `json:"about"` // the first paragraph of the file's comment
}

// order has the lesson first that a playground begins with.
func order(e lesson) int {
	if e.Name == "pause.dlk" {
		return 0
	}
	return 1
}

// lessons lists the schedules that dlock brings along.
var lessons = sync.OnceValue(func() []lessonGroup {
	groups := []lessonGroup{{Name: "Lessons"}, {Name: "A lesson in parts"}, {Name: "Infamous schedules"}, {Name: "Every schedule of a kind"}}
	folders := []string{".", "lesson", "incidents", "explore"}
	for _, example := range examples.All() {
		if i := slices.Index(folders, path.Dir(example.Name)); i >= 0 {
			e := lesson{Text: Text{example.Name + ".dlk", string(example.Text)}}
			if s, _ := dsl.Parse(e.Name, example.Text); s != nil {
				about, _, _ := strings.Cut(s.About, "\n\n")
				e.Title, e.About = s.Title, strings.Join(strings.Fields(about), " ")
			}
			groups[i].Files = append(groups[i].Files, e)
		}
	}
	for _, g := range groups {
		slices.SortFunc(g.Files, func(a, b lesson) int { return cmp.Or(order(a)-order(b), strings.Compare(a.Name, b.Name)) })
	}
	return groups
})
