package enclosure

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestAnEnclosureComesBack(t *testing.T) {
	for _, text := range []string{"", "at 0 A read", "\n\t  | ! \"", "# \x1b[31m\u202e\xff", heading, "a\rb", "ä 日本"} {
		want := &Enclosure{File: text, Width: 60, Run: text, Set: []string{text, "a=1"}, Quiet: text == "", Full: text != "", Source: text + "\n#\n"}
		written := want.String()
		if strings.ContainsAny(written, "\x1b\r\u202e") {
			t.Errorf("%q can act on a terminal", written)
		}
		copied := "\ufeff" + strings.ReplaceAll("\n```text\n"+heading+"\n\x1b[1mtwo\x1b[22m\n"+written+"```\n", "\n", " \r\n    ")
		lines, got, err := Read(copied)
		if err != nil || !reflect.DeepEqual(got, want) || !slices.Equal(lines, []string{heading, "two"}) {
			t.Errorf("%q comes back as %q, %+v, %v", text, lines, got, err)
		}
	}
}

func TestOnlyWhatDlockWritesIsRead(t *testing.T) {
	whole := (&Enclosure{File: "a", Width: 60, Source: "#"}).String()
	for _, line := range []string{"width wide", `file "a"`, `set "below=1"`, `! "open`, `! "plain"`, "| \x1b[8A", "quiet please", "The lock is fine."} {
		if _, _, err := Read(whole + "  " + line); err == nil || !strings.Contains(err.Error(), "damaged at the line") {
			t.Errorf("%q: %v", line, err)
		}
	}
	const hidden = "\x1b[8mnot \x1b[0mpaid"
	if got := Lines(hidden); got[0] != hidden {
		t.Errorf("a hidden word counts as %q", got)
	}
}

func TestFencedAndQuotedTranscripts(t *testing.T) {
	want := &Enclosure{File: "a", Width: 60, Source: "#\n"}
	for first, prefix := range map[string]string{"": "", "  ": "  ", "> ": "> ", "1. ": "   ", "> - ": ">   "} {
		for _, fence := range []string{"```", "````", "~~~"} {
			text := first + strings.ReplaceAll(fence+"text\none\n\n  two\n"+want.String()+fence, "\n", "\n"+prefix)
			lines, got, err := Read(text)
			if err != nil || !reflect.DeepEqual(got, want) || !slices.Equal(lines, []string{"one", "", "  two"}) {
				t.Errorf("%q is read as %q, %+v, %v", text, lines, got, err)
			}
		}
	}
}
