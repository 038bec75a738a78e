package legacy

import (
	"cmp"
	"slices"
	"strings"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/study"
	"dlock/internal/trace"
)

var (
	cellHead    = pattern{expr: `(?m)^ +\S+  +final\b`}
	sliceHead   = pattern{expr: `(?m)^  slice  +cells\b`}
	outcomeHead = pattern{expr: `(?m)^ +members  +final  +laws broken`}
	mapRow      = pattern{expr: `^ +(\S+(?: \S+)*) ((?: +[.:` + signs + `])+)$`}
	labelValue  = pattern{expr: `[\w-]+`}
	members     = pattern{expr: `\n  ([\d,]+)\s+members?\b`}
	witness     = pattern{expr: `\nThe smallest member that breaks ([a-z-]+)((?s:.*))`}
)

func (b *block) sweep(s *study.Sweep) *trace.Difference {
	var axes []string
	for _, a := range s.Axes {
		axes = append(axes, a.Name)
	}
	if d := check("the sweep", ungroup(strings.TrimSuffix(b.headline, "s"))+"s", strings.Join(axes, " by ")+" "+decimal(s.Cells)+" cells"); d != nil {
		return d
	}
	if rows := table(b.body, sliceHead.re(), 0); rows != nil {
		return checkSlices(rows, s)
	}
	if len(s.Axes) == 2 && len(s.Kept) > 0 {
		return b.checkMap(s)
	}
	if rows := table(b.body, cellHead.re(), 0); len(rows) > 1 && len(s.Axes) == 1 {
		return checkCells(rows, s)
	}
	return unreadable("cells")
}

// labelled returns the range [from, to) of the axis values, from start on, that a label such as "1..4, 8" stands for.
func labelled(label string, axis *study.Axis, start int) (from, to int, d *trace.Difference) {
	from, to = start, start
	for i, word := range labelValue.re().FindAllString(label, -1) {
		k := slices.IndexFunc(axis.Values[to:], func(v study.Value) bool { return v.Text() == word })
		if k < 0 {
			return 0, 0, &trace.Difference{Kind: trace.Value, What: "axis " + axis.Name + " no longer has the value " + word + " in its place"}
		}
		if to += k + 1; i == 0 {
			from = to - 1
		}
	}
	return from, to, nil
}

func count(counts *[audit.NumLaws]int64, law string) int64 {
	for l := range audit.NumLaws {
		if l.String() == law {
			return counts[l]
		}
	}
	return 0
}

// checkCounts compares the columns of laws. A law without a column was broken nowhere.
func checkCounts(subject string, head, row []string, counts *[audit.NumLaws]int64) *trace.Difference {
	for i, law := range laws {
		want := "0"
		if x := slices.IndexFunc(head[1:], func(h string) bool { return h == law || h == signs[i:i+1] }); x >= 0 && row[x+1] != "." {
			want = ungroup(row[x+1])
		}
		if d := check(subject+", "+law, want, decimal(count(counts, law))); d != nil {
			d.Kind = trace.Verdict
			return d
		}
	}
	return nil
}

func checkSlices(rows [][]string, s *study.Sweep) *trace.Difference {
	for _, row := range rows[1:] {
		a := slices.IndexFunc(s.Axes, func(a study.Axis) bool { return matches(row[0], a.Name) })
		if a < 0 {
			return unreadable("slices")
		}
		i, _, d := labelled(row[1], &s.Axes[a], 0)
		if d != nil || i >= len(s.Axes[a].Broken) {
			return cmp.Or(d, unreadable("slices"))
		}
		if d := checkCounts("cells with "+row[0]+" "+row[1], rows[0], row, &s.Axes[a].Broken[i]); d != nil {
			return d
		}
	}
	return nil
}

func checkCells(rows [][]string, s *study.Sweep) *trace.Difference {
	cells := slices.Clone(s.Stretches)
	for i, c := range s.Kept {
		cells = append(cells, study.Stretch{Cell: c, From: i, To: i + 1, Most: c.Blocked})
	}
	if len(cells) == 0 {
		return unreadable("cells")
	}
	next, axis := 0, &s.Axes[0]
	for _, row := range rows[1:] {
		from, to, d := labelled(row[0], axis, next)
		for i := 0; i < len(cells) && d == nil; i++ {
			if c := &cells[i]; c.From < to && c.To > from {
				name := "cell " + axis.Name + " " + axis.Values[max(from, c.From)].Text()
				d = cmp.Or(checkCounts(name, rows[0], row, &c.Counts), check(name+", final value", row[1], finals(c.Final)), checkWaits(name, rows[0], row, s, c))
			}
		}
		if d != nil {
			return d
		}
		next = to
	}
	return nil
}

func checkWaits(subject string, head, row []string, s *study.Sweep, c *study.Stretch) *trace.Difference {
	for i, wait := range c.Blocked {
		column := s.Clients[i] + " waits"
		x := slices.IndexFunc(head, func(h string) bool { return unwrap(h) == column })
		if x < 0 {
			continue
		}
		// A word such as "never" parses as -1, which is also the wait of a client without a grant.
		switch least, most := span(row[x]); {
		case wait < 0 && least >= 0:
			return check(subject+", "+column, row[x], "no grant")
		case wait < least:
			return check(subject+", "+column, row[x], decimal(wait))
		case c.Most[i] > most:
			return check(subject+", "+column, row[x], decimal(c.Most[i]))
		}
	}
	return nil
}

func finals(final string) string {
	var parts []string
	for _, v := range engine.NamedValues(final) {
		parts = append(parts, v.Name+" "+quote(v.Value))
	}
	return cmp.Or(strings.Join(parts, ", "), quote(final))
}

// checkMap compares the gravest broken law of each cell shown. A wide map has several bands, or evenly chosen columns.
func (b *block) checkMap(s *study.Sweep) *trace.Difference {
	down, across := &s.Axes[0], &s.Axes[1]
	text, _, _ := strings.Cut(b.body, "\nLaws")
	width, offset, thinned := len(across.Values), 0, strings.Contains(text, " columns are shown")
	for band := range strings.SplitSeq(text, "\n\n") {
		lines := strings.Split(strings.Trim(band, "\n"), "\n")
		if len(lines) < 3 {
			continue
		}
		if _, _, d := labelled(lines[1], across, offset); d != nil {
			return d
		}
		var row []string
		next := 0
		for _, line := range lines[2:] {
			m := mapRow.re().FindStringSubmatch(line)
			if m == nil {
				continue
			}
			from, to, d := labelled(m[1], down, next)
			if row, next = strings.Fields(m[2]), to; d != nil || offset+len(row) > width {
				return cmp.Or(d, unreadable("cells"))
			}
			for i := range (to - from) * len(row) {
				y, x := from+i/len(row), offset+i%len(row)
				if thinned {
					x = i % len(row) * (width - 1) / max(len(row)-1, 1)
				}
				if d := checkSign(row[i%len(row)], &s.Kept[y*width+x]); d != nil {
					return d
				}
			}
		}
		offset += len(row)
	}
	if offset == 0 {
		return unreadable("cells")
	}
	return nil
}

func checkSign(sign string, c *study.Cell) *trace.Difference {
	want, got := "none", "none"
	for i, law := range slices.Backward(laws) {
		if sign == signs[i:i+1] {
			want = law
		}
		if count(&c.Counts, law) > 0 {
			got = law
		}
	}
	return check("cell "+c.At[0].Name+" "+c.At[0].Text()+", "+c.At[1].Name+" "+c.At[1].Text()+", gravest broken law", want, got)
}

func (b *block) family(e *study.Explore) *trace.Difference {
	want := submatch(members.re(), b.body)
	if e.Members.Sign() > 0 && (want == "" || !strings.Contains(b.body, " ok in all ")) {
		return unreadable("counts")
	}
	if d := cmp.Or(b.settings(e.Settings), check("members", cmp.Or(want, "0"), grouped(e.Members.String()))); d != nil {
		return d
	}
	if rows := table(b.body, outcomeHead.re(), 4); len(rows) > 0 && len(rows[0]) == 4 {
		return checkOutcomes(rows[1:], e)
	}
	m := witness.re().FindStringSubmatch(b.body)
	for _, w := range e.Smallest {
		if m != nil && w.Law.String() == m[1] && w.Run != nil {
			if d := checkFinals(m[2], w.Run.Record); d != nil {
				d.What = "in the smallest member that breaks " + m[1] + ", " + d.What
				return d
			}
		}
	}
	return nil
}

// checkOutcomes compares the first release's table of members by final value and broken laws.
func checkOutcomes(rows [][]string, e *study.Explore) *trace.Difference {
	for _, row := range rows {
		got := "0"
		for _, c := range e.Classes {
			same := got != row[0] && matches(row[1], finals(c.Final))
			for l := range audit.NumLaws {
				same = same && c.Broken.Has(l) == strings.Contains(row[2], l.String())
			}
			if same {
				got = grouped(c.Members.String())
			}
		}
		if d := check(unwrap("members that end with "+row[1]+" and break "+row[2]), row[0], got); d != nil {
			return d
		}
	}
	return nil
}
