package family

import (
	"fmt"
	"math/big"
	"strings"

	"dlock/dsl"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/source/duration"
	"dlock/internal/study"
)

// holesTable lists what is open, and how many values each hole has.
func holesTable(p *page.Page, e *study.Explore) {
	if len(e.Holes) == 0 && !e.Ties {
		return // checkedMembers says it
	}
	g := p.Table("open", ">values", "")
	for i := range e.Holes {
		h := &e.Holes[i]
		g.Row(page.Say(h.Name), page.Say(words.Grouped(len(h.Values))), page.Say(holeValues(h)))
	}
	if e.Ties {
		g.Row(page.Say("ties"), page.Say(""), page.Say("who goes first, at every "+tickWord(e)+" in which several act"))
	}
}

// holeValues writes the values of a hole as the language does.
func holeValues(h *study.Hole) string {
	text := func(n int64) string { return duration.Format(n, h.Millis) }
	switch v := h.Values; {
	case h.Kind == dsl.MaybeHole:
		return "the line is there or not"
	case h.Kind == dsl.ServerHole:
		servers := make([]int32, len(v))
		for i, n := range v {
			servers[i] = int32(n - 1)
		}
		return words.ServerList(servers)
	case len(v) > 2 && rises(v):
		s := text(v[0]) + ".." + text(v[len(v)-1])
		if step := v[1] - v[0]; step != 1 || h.Millis {
			s += " step " + text(step)
		}
		return s
	default:
		var parts []string
		for _, n := range v[:min(len(v), maxListedValues)] {
			parts = append(parts, text(n))
		}
		if len(v) > maxListedValues {
			parts = append(parts, "…")
		}
		return strings.Join(parts, ", ")
	}
}

// maxListedValues is how many values of a hole are listed that are not a range.
const maxListedValues = 20

func rises(v []int64) bool {
	for i := 2; i < len(v); i++ {
		if v[i]-v[i-1] != v[1]-v[0] {
			return false
		}
	}
	return v[1] > v[0]
}

// checkedMembers says how many members were checked.
func checkedMembers(e *study.Explore) string {
	switch {
	case e.Stopped != "":
		return Members(e.Members) + " checked so far."
	case len(e.Holes) == 0 && !e.Ties:
		return Members(e.Members) + ", checked. Nothing is open."
	}
	return Members(e.Members) + ", all checked."
}

// memberIs says what a member is, and that none was guessed from others.
func memberIs(e *study.Explore) string {
	var values, lines, chosen []string
	for i := range e.Holes {
		h := &e.Holes[i]
		if h.Kind == dsl.MaybeHole {
			lines = append(lines, h.Name)
			continue
		}
		is := h.Name
		if s := holeValues(h); len(s) <= maxHoleValues {
			is += " (" + s + ")"
		}
		values = append(values, is)
	}
	if n := len(values); n > maxListedHoles {
		values = []string{"each of " + words.Count(n, "hole")}
	}
	if n := len(lines); n > maxListedHoles {
		lines = []string{"each of " + words.Count(n, "line")}
	}
	if len(values) > 0 {
		chosen = append(chosen, "a value for "+words.List(values, "and"))
	}
	if len(lines) > 0 {
		chosen = append(chosen, "whether "+words.List(lines, "and")+words.Plural(len(lines), " is", " are")+" there")
	}
	if e.Ties {
		chosen = append(chosen, "the order within each "+tickWord(e))
	}
	if len(chosen) == 0 {
		return ""
	}
	is := "A member is " + chosen[0]
	if rest := chosen[1:]; len(rest) > 0 {
		is += ", plus " + words.List(rest, "and")
	}
	if e.Walked {
		return is + ". Each one was run."
	}
	return is + ". Members that are equal from some " + unitOf(e).TimeWord() + " on were counted together."
}

// maxHoleValues is how many bytes the values of a hole may take in a sentence.
const maxHoleValues = 24

// slicesOf says how many slices the family has, and of what.
func slicesOf(e *study.Explore) string {
	if e.Slices <= 1 {
		return ""
	}
	tried := 0
	for i := range e.Holes {
		if !e.Holes[i].Late {
			tried++
		}
	}
	return study.Grouped(big.NewInt(e.Slices)) + " slices: " + words.Plural(tried, "one for each value of the hole that is tried value by value.",
		"one for each choice of the "+words.Number(tried)+" holes that are tried value by value.")
}

// maxListedHoles is how many holes a sentence names.
const maxListedHoles = 6

// NotAll says that a search did not come to its end.
func NotAll(e *study.Explore) string {
	if e.Partial {
		return fmt.Sprintf("%s after %s; the rest is not known", e.Stopped, Members(e.Members))
	}
	return fmt.Sprintf("%s after %d of %s; the rest is not known", e.Stopped, e.Done, words.Count(int(e.Slices), "slice"))
}
