package words

import (
	"strings"
	"testing"

	"dlock/internal/report/page"
)

func TestQuote(t *testing.T) {
	for in, want := range map[string]string{
		``:         `""`,
		`say "hi"`: `"say \"hi\""`,
		`back\s`:   `"back\\s"`,
		"a\nb":     `"a\nb"`,
		"\x1b]0;x": `"\x1b]0;x"`,
	} {
		if got := Quote(in); got != want {
			t.Errorf("quote(%q) = %s, want %s", in, got, want)
		}
	}
	long := Value(strings.Repeat("a", 500) + strings.Repeat("日", 500))
	if w := page.Width(long); w > maxShownValue || !strings.Contains(long, "…") || !strings.HasSuffix(long, `日"`) {
		t.Errorf("a long value is shown as %s, %d columns", long, w)
	}
}
