package page

import (
	"strings"
	"testing"
)

func TestMarkdownEscapes(t *testing.T) {
	for in, want := range map[string]string{
		"a|b":                 `a\|b`,
		"<script>&":           `&lt;script&gt;&amp;`,
		"*bold* _it_ `code`":  "\\*bold\\* \\_it\\_ \\`code\\`",
		"[x](http://e.com)":   `\[x\](http\://e.com)`,
		"www.example.com":     `www\.example.com`,
		"# no heading":        `\# no heading`,
		"1. no list":          `1\. no list`,
		"2) no list":          `2\) no list`,
		"- no list":           `\- no list`,
		"version 1.2 - a + b": "version 1.2 - a + b",
		"me@example.com $x$":  `me\@example.com \$x\$`,
	} {
		if got := escaped(in); got != want {
			t.Errorf("escaped(%q) = %s, want %s", in, got, want)
		}
	}
}

// The last columns of a table are for remarks: without any they are left out, and one remark keeps those before it.
func TestMarkdownColumnsWithoutRemarks(t *testing.T) {
	for want, c := range map[string]struct {
		head []string
		rows [][]Span
	}{
		"| n | |---:| | 1 |": {[]string{">n", "", ""}, [][]Span{{Say("1"), Say(""), {}}}},
		"":                   {[]string{"", ""}, nil},
		"| n |  |  | |---|---|---| | 1 |  |  | | 2 |  | x |": {[]string{"n", "", ""}, [][]Span{{Say("1")}, {Say("2"), Say(""), Say("x")}}},
		"| n | m | |---|---| | 1 |  |":                       {[]string{"n", "m"}, [][]Span{{Say("1"), Say("")}}},
		"|  | |---| |  |":                                    {[]string{"", ""}, [][]Span{{Say(""), Say("")}}},
	} {
		p := &Page{}
		g := p.Table(c.head...)
		for _, r := range c.rows {
			g.Row(r...)
		}
		if got := strings.TrimSpace(strings.ReplaceAll(markdownTable(g), "\n", " ")); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}
