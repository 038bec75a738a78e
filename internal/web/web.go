// Package web holds the pages that people open in a browser, and writes them. It finds nothing out and chooses no words: what is shown
// comes from internal/report.
package web

import (
	"embed"
	"regexp"
	"strings"
)

//go:embed *.js *.css playground/*.js playground/*.css playground/*.html
var assets embed.FS

// The viewer's modules, each behind those that it imports.
var modules = []string{"time.js", "moments.js", "parts.js", "ask.js", "maps.js", "viewer.js"}

// replaced replaces what a regular expression finds. It is built here and not at the start, which every command would wait for.
func replaced(text, found, by string) string {
	return regexp.MustCompile(found).ReplaceAllString(text, by)
}

// Viewer returns the viewer's modules joined into one script, which has the function mount, and its style sheet.
func Viewer() (script, style string) {
	var b strings.Builder
	for _, name := range modules {
		b.WriteString(joined(asset(name)))
	}
	return lean(b.String()), sheet(asset("viewer.css"))
}

// joined takes the words out of a module that tie it to others.
func joined(module string) string { return replaced(module, `(?m)^(import .*\n|export )`, "") }

// What only a reader of the source needs is left out: a report is mailed around. No text of a script or a sheet holds the signs of a
// remark, and none a quote of its own kind. The browsers' tests run what is left.
const remarks = `(?m)/\*[^*]*(\*+[^*/][^*]*)*\*+/ ?|^[ \t]*//.*|[ \t]+// .*$`

// lean takes the remarks and the spaces out of a script, and the ends of lines where a statement goes on or has its semicolon.
func lean(script string) string {
	lines := replaced(replaced(script, remarks, ""), `\n\s+`, "\n")
	return replaced(replaced(lines, "('[^'\n]*'|`[^`]*`)| *([=,;:?{}()<>|&+*%!]+) *", "$1$2"), `;?\n(})|([{(,;])\n`, "$1$2")
}

// sheet takes the remarks and the spaces out of a style sheet.
func sheet(style string) string {
	return replaced(replaced(style, remarks, ""), `;\s*(})\s*|\s*([{};,])\s*|(:) `, "$1$2$3")
}

func asset(name string) string {
	b, err := assets.ReadFile(name)
	if err != nil {
		panic(err) // the build embeds it
	}
	return string(b)
}
