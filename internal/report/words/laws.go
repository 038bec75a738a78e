package words

import (
	"dlock/audit"
	"dlock/dsl"
	"dlock/internal/report/page"
	"slices"
	"strings"
)

// Meaning says what a law forbids, for people who read a transcript, a map or a table.
func Meaning(l audit.Law) string { return dsl.LawMeaning(l.String()) }

// Gravest orders the laws for a place that has room for one; some may be left out.
func Gravest(without ...audit.Law) []audit.Law {
	all := Laws(without...)
	slices.SortFunc(all, func(a, b audit.Law) int { return a.Rank() - b.Rank() })
	return all
}

// Laws lists the laws in the order in which people see them; some may be left out.
func Laws(without ...audit.Law) []audit.Law {
	all := make([]audit.Law, 0, audit.NumLaws)
	for l := range audit.NumLaws {
		if !slices.Contains(without, l) {
			all = append(all, l)
		}
	}
	return all
}

// LawNames lists the names of laws.
func LawNames(laws []audit.Law) []string {
	names := make([]string, len(laws))
	for i, l := range laws {
		names[i] = l.String()
	}
	return names
}

// LawList writes the names of laws.
func LawList(laws []audit.Law) string { return strings.Join(LawNames(laws), ", ") }

// BrokenWord says that a law is broken, and how often. A belief does no harm by itself: it is noted.
func BrokenWord(l audit.Law, often string) page.Span {
	if l.Kind() == audit.BeliefKind {
		return page.Say("noted" + often)
	}
	return page.Bad.Say("BROKEN" + often)
}

// FaultWord is the word for where the fault lies.
func FaultWord(f audit.Fault) string {
	switch f {
	case audit.FaultLock:
		return "lock"
	case audit.FaultTokens:
		return "tokens"
	case audit.FaultResource:
		return "resource"
	case audit.FaultIntrusion:
		return "intrusion"
	case audit.FaultSnapshot:
		return "snapshot"
	case audit.FaultRepeat:
		return "repetition"
	case audit.FaultBypass:
		return "bypass"
	}
	return "none"
}
