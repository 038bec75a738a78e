package share

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"dlock/internal/report"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/scripttest"
	"dlock/internal/scripttest/golden/legacy"
	"dlock/internal/share/enclosure"
	"dlock/internal/study"
	"dlock/internal/trace"
)

// maxQuoted is how many columns of a differing line are shown.
const maxQuoted = 200

// Verify compares the saved lines of the transcript called name with file, the result of rerunning its enclosure e.
// It returns a verdict for the user and whether the two agree, or an error if they cannot be compared.
func Verify(name string, saved []string, e *enclosure.Enclosure, file *study.File) (verdict string, agrees bool, err error) {
	var b strings.Builder
	if err := report.Transcript(&b, file, words.Options{Terminal: page.Terminal{Width: e.Width}, Quiet: e.Quiet, Full: e.Full}); err != nil {
		return "", false, err
	}
	now := enclosure.Lines(b.String())
	if slices.Equal(saved, now) {
		return fmt.Sprintf("ok    %s is what its schedule prints\n", name), true, nil
	}
	if more := len(saved) - len(now); more > 0 && slices.Equal(saved[more:], now) {
		return fmt.Sprintf("FAIL  %s has %s above the transcript, such as a command or a warning; the rest is what its schedule prints\n", name, words.Count(more, "line")), false, nil
	}
	at := 0
	for at < min(len(saved), len(now)) && saved[at] == now[at] {
		at++
	}
	lines := fmt.Sprintf("first in line %d\n      saved  %s\n      now    %s", at+1, lineOf(saved, at), lineOf(now, at))
	if e.Wording < scripttest.Wording {
		return verifyOlder(name, strings.Join(saved, "\n")+"\n", e, file, lines)
	}
	return fmt.Sprintf("FAIL  %s differs from what its schedule prints, %s\n"+
		"      Somebody changed it, or another version of dlock printed it.\n", name, lines), false, nil
}

// verifyOlder compares the results in a transcript whose wording may be outdated. lines shows the first difference of the texts.
func verifyOlder(name, saved string, e *enclosure.Enclosure, file *study.File, lines string) (verdict string, agrees bool, err error) {
	var d *trace.Difference
	what, checked := "settings, events, final values and law counts", true
	if e.Quiet || e.Width < legacy.MinWidth {
		if what = "final values"; e.Quiet {
			what += " and sweep counts"
		}
		d, checked = legacy.CompareVerdicts(saved, e.Quiet, file, trace.Of(file))
	} else {
		d, _ = legacy.Compare(saved, file, trace.Of(file))
	}
	switch {
	case d != nil:
		return fmt.Sprintf("FAIL  %s differs from what its schedule prints, %s\n      Read as a golden: %s\n"+
			"      Somebody changed it, or dlock has corrected this result since (docs/upgrading.md).\n", name, lines, page.Safe(d.What)), false, nil
	case !checked:
		return "", false, fmt.Errorf("%s is in an older format and states no result that can be compared; its text differs %s", name, lines)
	default:
		return fmt.Sprintf("ok    %s is in an older format; its %s agree with its schedule\n"+
			"      Its other text, with verdicts and claims, was not checked. It differs %s\n", name, what, lines), true, nil
	}
}

func lineOf(lines []string, at int) string {
	if at == len(lines) {
		return "(the end)"
	}
	return cmp.Or(page.Shorten(page.Safe(lines[at]), maxQuoted), "(an empty line)")
}
