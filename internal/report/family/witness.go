package family

import (
	"fmt"
	"slices"
	"strings"

	"dlock/audit"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// shownWitnesses picks the witnesses to tell: of the laws that were asked for, or of the gravest one that is broken.
func shownWitnesses(e *study.Explore, only []audit.Law) []*study.Witness {
	var shown []*study.Witness
	for _, l := range words.Gravest() {
		at := slices.IndexFunc(e.Smallest, func(w study.Witness) bool { return w.Law == l })
		switch {
		case at < 0, len(only) > 0 && !slices.Contains(only, l):
		default:
			if shown = append(shown, &e.Smallest[at]); len(only) == 0 {
				return shown
			}
		}
	}
	return shown
}

// GravestWitness gives the smallest witness of the gravest of some laws that is broken, or of all laws if there are none of
// them; nil if no member breaks one.
func GravestWitness(e *study.Explore, only []audit.Law) *study.Witness {
	if all := shownWitnesses(e, only); len(all) > 0 {
		return all[0]
	}
	return nil
}

// witness tells what happens in the smallest member that breaks a law; with --full also its events, and its text as a file.
func witness(p *page.Page, e *study.Explore, w *study.Witness, o words.Options) {
	which := "The smallest member"
	if e.Stopped != "" {
		which = "The smallest member so far"
	}
	p.Section(page.Bold.Say(which+" that breaks "+w.Law.String()), page.Say("  "+choicesText(e, w.Choices)))
	t := run.Tell(w.Run)
	p.Para(page.Say(t.Verdict()))
	if !o.Full {
		return
	}
	run.Events(p, t)
	p.Para(page.Say(smallness(e, w)))
	if w.Source == "" {
		p.Para(page.Dim.Say("It has no text as a file: lines of a file cannot say in which order things happen within its " + tickWord(e) + "s."))
		return
	}
	p.Section(page.Bold.Say("As a file"), page.Say("  --emit FILE writes it, and `dlock run FILE` gives the same result"))
	for _, line := range strings.Split(strings.TrimRight(w.Source, "\n"), "\n") {
		for _, part := range foldSource(strings.ReplaceAll(line, "\t", "    "), o.Room()) {
			p.Draw(page.Say(part))
		}
	}
}

// foldSource breaks a line of a file that is wider than the page: a comment into comments, any other line with an indent.
func foldSource(line string, n int) []string {
	before := line[:len(line)-len(strings.TrimLeft(line, " "))] + "    "
	if body, ok := strings.CutPrefix(strings.TrimLeft(line, " "), "#"); ok {
		before = line[:len(line)-len(body)] + body[:len(body)-len(strings.TrimLeft(body, " "))]
	}
	if line = page.Safe(line); page.Width(line) <= n || page.Width(before) > n/2 {
		return []string{line}
	}
	first := page.Fold(line, n)[0]
	parts := []string{first}
	for _, l := range page.Fold(strings.TrimLeft(line[len(first):], " "), n-page.Width(before)) {
		parts = append(parts, before+l)
	}
	return parts
}

// smallness says in which order no smaller member breaks the law.
func smallness(e *study.Explore, w *study.Witness) string {
	sure, harm := "No member", unitOf(e).Instant(w.Harm)
	if e.Stopped != "" {
		sure = "No member so far"
	}
	switch {
	case len(e.Holes) == 0 && !e.Ties:
		return ""
	case len(e.Holes) == 0:
		return fmt.Sprintf("%s breaks it before %s.", sure, harm)
	case w.Away == 0 && !e.Ties:
		return "Every hole has its first value."
	case w.Away == 0:
		return fmt.Sprintf("Every hole has its first value. %s like that breaks it before %s.", sure, harm)
	}
	if w.Away == 1 {
		return fmt.Sprintf("It changes 1 hole from its first value. %s that changes none breaks the law, and none that changes 1 breaks it before %s.", sure, harm)
	}
	return fmt.Sprintf("It changes %d holes from their first values. %s that changes fewer breaks the law, and none that changes %d breaks it before %s.",
		w.Away, sure, w.Away, harm)
}
