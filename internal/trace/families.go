package trace

import (
	"slices"
	"strconv"
	"strings"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/source/duration"
	"dlock/internal/study"
)

func sweepBlock(s *study.Sweep) Block {
	b := Block{Kind: "sweep", Name: s.Name, Line: s.Line, Setup: settings(s.Settings, false, s.Millis)}
	for _, axis := range s.Axes {
		b.Setup = append(b.Setup, Fact{Kind: "axis", Name: axis.Name, Fields: valueList(axis.Values, study.Value.Text)})
	}
	for _, c := range s.Kept {
		b.result("cell", cellName(c.At...), cellFields(s, &c, c.Blocked))
	}
	for _, c := range s.Stretches {
		b.result("cell", cellName(c.At...)+".."+s.Axes[0].Values[c.To-1].Text(), cellFields(s, &c.Cell, c.Most))
	}
	if len(b.Results) == 0 { // too many cells to keep
		for _, axis := range s.Axes {
			for i := range axis.Broken {
				b.result("slice", axis.Name+":"+axis.Values[i].Text(), lawCounts(&axis.Broken[i]))
			}
		}
	}
	b.result(lawsFact, "", lawCounts(&s.Broken))
	b.claims(s.Claims)
	return b
}

func cellName(at ...study.Value) string {
	parts := make([]string, len(at))
	for i, v := range at {
		parts[i] = v.Name + ":" + v.Text()
	}
	return strings.Join(parts, ",")
}

// cellFields describes one cell, or neighbouring cells in which each client waits from c.Blocked to longest.
func cellFields(s *study.Sweep, c *study.Cell, longest []int64) Fields {
	var waits Fields
	for i, n := range c.Blocked {
		switch key := "waits." + s.Clients[i]; {
		case n < 0:
			waits.text(key, "ungranted")
		case n != longest[i]:
			waits.text(key, duration.Format(n, s.Millis)+".."+duration.Format(longest[i], s.Millis))
		default:
			waits.time(key, engine.Tick(n), s.Millis)
		}
	}
	// Clients are numbered by their first line in the script, which is no result.
	slices.SortFunc(waits, func(a, b Field) int { return strings.Compare(a.Key, b.Key) })
	return slices.Concat(finals(c.Final), lawCounts(&c.Counts), waits)
}

// exploreBlock omits witnesses and state counts, which depend on how the search works.
func exploreBlock(e *study.Explore) Block {
	b := Block{Kind: "explore", Name: e.Name, Line: e.Line, Setup: settings(e.Settings, false, e.Millis)}
	for i, h := range e.Holes { // numbered, because a hole's name may be its line
		values := valueList(h.Values, func(n int64) string { return duration.Format(n, h.Millis) })
		b.Setup = append(b.Setup, Fact{Kind: "hole", Name: strconv.Itoa(i + 1), Fields: values, Line: h.Line})
	}
	if e.Ties {
		b.Setup = append(b.Setup, Fact{Kind: "ties", Name: "any"})
	}
	b.result("members", "", Fields{{"count", e.Members.String()}})
	var laws Fields
	for l := range audit.NumLaws {
		if e.Broken[l].Sign() > 0 {
			laws.text(l.String(), e.Broken[l].String())
		}
	}
	b.result(lawsFact, "", laws)
	for _, c := range e.Classes {
		var name []string
		for _, f := range finals(c.Final) {
			name = append(name, f.Key+":"+quote(f.Value))
		}
		for l := range audit.NumLaws {
			if c.Broken.Has(l) {
				name = append(name, l.String())
			}
		}
		b.result("outcome", strings.Join(name, " "), Fields{{"members", c.Members.String()}})
	}
	b.claims(e.Claims)
	return b
}

func valueList[T any](values []T, format func(T) string) Fields {
	parts := make([]string, len(values))
	for i, v := range values {
		parts[i] = format(v)
	}
	var f Fields
	f.text("values", abbreviate(strings.Join(parts, ",")))
	return f
}

func decimal(n int64) string { return strconv.FormatInt(n, 10) }
