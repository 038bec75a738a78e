package doctest

import (
	"slices"
	"strings"
	"testing"
)

// containers hold the text before an opening fence, and before each later line of its block.
var containers = [][2]string{
	{"", ""}, {bom, ""}, {"   ", "   "}, {"  ", ""}, {"> ", "> "}, {">", ">"}, {">> ", "> > "}, {"- ", "  "}, {"10. ", "    "}, {">- ", ">   "},
	{"1. a\n   - b\n\n     ", "     "}, {"- > ", "  > "}, {"-\t", "\t"}, {"- a\n\n\t", "\t"}, {"1. a\n\n\t", "\t"}, {">\t", ">\t"},
	{"<!--\n", ""}, {"<details>\n", ""}, {"\n\n```inline``` code\n\n\n", ""},
}

func TestFencesInContainers(t *testing.T) {
	output := []string{"new", "", "  indented", "```", "~~~~", "> quoted"}
	for _, c := range containers {
		for _, marker := range []string{"```", "~~~", "`````"} {
			for _, end := range []string{"\n", "\r\n"} {
				text := c[0] + strings.Join([]string{marker + " console\ttitle", "$ one", "old", "$ two", "kept", marker}, end+c[1])
				d, err := Read(text)
				if err != nil || len(d.Examples) != 2 || d.Examples[0].Line != strings.Count(c[0], "\n")+2 || !slices.Equal(d.Examples[0].Want, []string{"old"}) {
					t.Errorf("%q: %+v, %v", text, d, err)
					continue
				}
				updated, err := d.With(map[int][]string{0: output})
				if err != nil || !strings.HasPrefix(updated, c[0]+marker) || !strings.Contains(updated, "new"+end) {
					t.Errorf("%q is updated to %q, %v", text, updated, err)
					continue
				}
				d, err = Read(updated)
				if err != nil || len(d.Examples) != 2 || !slices.Equal(d.Examples[0].Want, output) || !slices.Equal(d.Examples[1].Want, []string{"kept"}) {
					t.Errorf("%q: %+v, %v", updated, d, err)
				}
			}
		}
	}
}

func TestLiteralFencesAreNoExamples(t *testing.T) {
	for _, text := range []string{"~~~md\n```console\n$ a\n```\n~~~\n", "    ```console\n    $ a\n    ```\n", "> ```sh\n> $ a\n\ntext\n"} {
		if d, err := Read(text); err != nil || len(d.Examples) != 0 {
			t.Errorf("%q: %+v, %v", text, d, err)
		}
	}
}

func TestOutputNeverBecomesACommand(t *testing.T) {
	d, err := Read("```console\n$ cat a\n```\n")
	if err != nil {
		t.Fatal(err)
	}
	if text, err := d.With(map[int][]string{0: {"$ dlock run"}}); err == nil || !strings.HasPrefix(err.Error(), "line 2:") {
		t.Errorf("%q, %v", text, err)
	}
}

func FuzzUpdate(f *testing.F) {
	for _, c := range containers {
		f.Add(c[0] + strings.Join([]string{"```console", "$ a", "", "b", "```"}, "\n"+c[1]))
	}
	f.Fuzz(func(t *testing.T, text string) {
		d, err := Read(text)
		if err != nil {
			return
		}
		if same, err := d.With(nil); err != nil || same != text {
			t.Fatalf("unchanged, it is written as %q, %v", same, err)
		}
		printed := map[int][]string{}
		for i, e := range d.Examples {
			if e.File == "" {
				printed[i] = []string{" a", "", "```"}
			}
		}
		if _, err := d.With(printed); err != nil {
			t.Fatal(err)
		}
	})
}
