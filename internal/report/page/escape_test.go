package page

import (
	"testing"
)

func TestSafe(t *testing.T) {
	for in, want := range map[string]string{
		"":                    "",
		"plain, 日本語 é":        "plain, 日本語 é",
		"a\nb\tc":             `a\nb\tc`,
		"\x1b[31mred\x1b[0m":  `\x1b[31mred\x1b[0m`,
		"bell\a nul\x00 \x7f": `bell\x07 nul\x00 \x7f`,
		"c1 \u009b31m":        `c1 \u009b31m`,
		"bidi \u202eabc":      `bidi \u202eabc`,
		"zero\u200bwidth":     `zero\u200bwidth`,
		"line\u2028end":       `line\u2028end`,
		"bad \xff\xfe utf8":   `bad \xff\xfe utf8`,
		"tag \U000e0041":      `tag \U000e0041`,
		"replacement \ufffd":  "replacement \ufffd",
	} {
		if got := Safe(in); got != want {
			t.Errorf("safe(%q) = %q, want %q", in, got, want)
		}
		if again := Safe(Safe(in)); again != Safe(in) {
			t.Errorf("safe is not idempotent on %q: %q", in, again)
		}
	}
}

func TestWidth(t *testing.T) {
	for s, want := range map[string]int{"abc": 3, "日本": 4, "é": 1, "e\u0301": 1, "…": 1} {
		if got := Width(s); got != want {
			t.Errorf("width(%q) = %d, want %d", s, got, want)
		}
	}
	if got := Clip("日本語", 5); got != "日本" {
		t.Errorf("clip keeps %q", got)
	}
	if got := ClipLeft("日本語", 3); got != "語" {
		t.Errorf("clipLeft keeps %q", got)
	}
}
