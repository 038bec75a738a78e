package doctest

import (
	"slices"
	"strings"
	"testing"
)

const example = "# Title\n\n```dlk a.dlk\nat 0 A read\n```\n\n````md\n```console\nnot one\n```\n````\n\n" +
	"```console\n$ dlock run a.dlk\none\n\ntwo\n$ dlock check a.dlk\n…\nend\n```\n"

func TestRead(t *testing.T) {
	for _, text := range []string{example, strings.ReplaceAll(example, "\n", "\r\n")} {
		d, err := Read(text)
		if err != nil {
			t.Fatal(err)
		}
		if len(d.Examples) != 3 || d.Examples[0].File != "a.dlk" || d.Examples[0].Text != "at 0 A read\n" ||
			d.Examples[1].Command != "dlock run a.dlk" || d.Examples[1].Line != 14 || !d.Examples[1].Whole() || d.Examples[2].Whole() {
			t.Errorf("%+v", d.Examples)
		}
		if got, err := d.With(nil); err != nil || got != text {
			t.Errorf("without a change it is written as %q", got)
		}
		want := strings.Replace(text, "one\r\n\r\ntwo", "three", 1)
		want = strings.Replace(want, "one\n\ntwo", "three", 1)
		if got, err := d.With(map[int][]string{1: {"three", ""}}); err != nil || got != want {
			t.Errorf("with a change it is written as %q", got)
		}
	}
}

func TestReadRefuses(t *testing.T) {
	for text, want := range map[string]string{
		"```dlk\nat 0":              "line 1: the block that begins here has no end",
		"> ~~~console\n> $ a\nb\n":  "line 1: the block that begins here has no end",
		"\xff\xfe`\x00":             "UTF-16",
		"a\n```console\nout\n```\n": "line 3: a console block starts with a command",
	} {
		if _, err := Read(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q gives %v, want %q", text, err, want)
		}
	}
}

func TestExcerpt(t *testing.T) {
	tests := []struct {
		want, got string
		ok        bool
	}{
		{"a\nb", "a\nb", true},
		{"a  \nb\n", "\na\nb\n\n", true},
		{"a", "a\nb", false},
		{"b", "a\nb", false},
		{"", "a", false},
		{"", "", true},
		{"…", "", true},
		{"…", "a\nb", true},
		{"a\n…", "a\nb\nc", true},
		{"a\n…", "x\na\nb", false},
		{"…\nc", "a\nb\nc", true},
		{"…\nb", "a\nb\nc", false},
		{"a\n…\nc", "a\nc", true},
		{"a\n…\na", "a", false},
		{"a\n…\nb\n…\nc", "a\nx\nb\ny\nc", true},
		{"a\n…\nb\nc\n…\nd", "a\nb\nx\nb\nc\nd", true},
		{"a\n…\nc\n…\nb\n…", "a\nb\nc", false},
		{"…\nb", "b\na\nb", true},
	}
	for _, tt := range tests {
		if err := excerpt(strings.Split(tt.want, "\n"), strings.Split(tt.got, "\n")); (err == nil) != tt.ok {
			t.Errorf("%q in %q: %v, want ok %v", tt.want, tt.got, err, tt.ok)
		}
	}
}

func TestWords(t *testing.T) {
	tests := []struct {
		line string
		want []string // nil: refused
	}{
		{"dlock run a.dlk", []string{"dlock", "run", "a.dlk"}},
		{"dlock  run --run 'it forgets'", []string{"dlock", "run", "--run", "it forgets"}},
		{`dlock run --run="it's"`, []string{"dlock", "run", "--run=it's"}},
		{"dlock run ''", []string{"dlock", "run", ""}},
		{"dlock run 'a", nil},
		{"dlock run a.dlk | head", nil},
		{"dlock run *.dlk", nil},
	}
	for _, tt := range tests {
		got, err := Words(tt.line)
		if !slices.Equal(got, tt.want) || (err != nil) != (tt.want == nil) {
			t.Errorf("%q: %q, %v, want %q", tt.line, got, err, tt.want)
		}
	}
}
