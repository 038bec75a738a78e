package trace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Kind classifies a difference. The values appear in the JSON of dlock test and must not change.
type Kind string

// The kinds of difference.
const (
	Extra   Kind = "the events differ" // an event or a block is on one side only
	Outcome Kind = "an outcome differs"
	Order   Kind = "the order of events differs"
	Timing  Kind = "a tick differs"
	Value   Kind = "a value differs"
	Verdict Kind = "a verdict differs" // a law count, the blame or the result of a claim
	Claims  Kind = "the claims differ"
)

// Difference is one difference between a recorded trace and a new one.
type Difference struct {
	Kind      Kind
	What      string // one sentence
	Block     *Block // of the new trace; nil if it has no such block
	Event     *Event // of the new trace: the event that differs or, if Got is empty, the one nearest to the missing event
	Line      int    // of the script; 0 if unknown
	Want, Got string // the recorded line and the new one; empty where a side has none
}

// Diff compares the blocks of two traces and returns nil if they are equal. For the first block that differs it returns the first
// difference in the events, the first in the setup and the first in the results, as far as there are any.
func Diff(want, got *Trace) []Difference {
	switch {
	case got.Millis && !want.Millis:
		return []Difference{{Kind: Timing, What: "the script has units now, and the golden has none"}}
	case want.Millis && !got.Millis:
		return []Difference{{Kind: Timing, What: "the golden has units, and the script has none now"}}
	}
	for i := range max(len(want.Blocks), len(got.Blocks)) {
		if i >= len(want.Blocks) || i >= len(got.Blocks) || !want.Blocks[i].sameName(got.Blocks[i]) {
			return []Difference{diffBlockLists(want.Blocks[i:], got.Blocks[i:])}
		}
		w, g := &want.Blocks[i], &got.Blocks[i]
		var all []Difference
		for _, d := range []*Difference{DiffEvents(w.Events, g.Events), diffFacts(w.Setup, g.Setup), diffFacts(w.Results, g.Results)} {
			if d != nil {
				d.Block, d.Line = g, cmp.Or(d.Line, g.Line)
				all = append(all, *d)
			}
		}
		if all != nil {
			return all
		}
	}
	return nil
}

func (b *Block) sameName(o Block) bool { return b.Kind == o.Kind && b.Name == o.Name }

// diffBlockLists explains lists that start with different blocks.
func diffBlockLists(want, got []Block) Difference {
	if len(want) > 0 && !slices.ContainsFunc(got, want[0].sameName) {
		return Difference{Kind: Extra, What: want[0].String() + " is only in the golden", Want: want[0].String()}
	}
	g := &got[0]
	d := Difference{Kind: Extra, What: g.String() + " is not in the golden", Block: g, Line: g.Line, Got: g.String()}
	if slices.ContainsFunc(want, g.sameName) {
		d.Kind, d.What, d.Want = Order, fmt.Sprintf("%s now comes before %s", g, &want[0]), want[0].String()
	}
	return d
}

// diffFacts pairs facts by kind and name. Their order does not count.
func diffFacts(want, got []Fact) *Difference {
	unpaired := map[string][]Fact{}
	for _, w := range want {
		unpaired[w.label()] = append(unpaired[w.label()], w)
	}
	for _, g := range got {
		label := g.label()
		if len(unpaired[label]) == 0 {
			return &Difference{Kind: g.kindOfChange(Claims), What: g.String() + " was added", Line: g.Line, Got: g.String()}
		}
		w := unpaired[label][0]
		if unpaired[label] = unpaired[label][1:]; !slices.Equal(w.Fields, g.Fields) {
			return &Difference{Kind: g.kindOfChange(Verdict), What: label + ": " + changes(w.Fields, g.Fields), Line: g.Line, Want: w.String(), Got: g.String()}
		}
	}
	for _, w := range want {
		if left := unpaired[w.label()]; len(left) > 0 {
			return &Difference{Kind: w.kindOfChange(Claims), What: left[0].String() + " was removed", Want: left[0].String()}
		}
	}
	return nil
}

func (f Fact) kindOfChange(ofClaim Kind) Kind {
	switch f.Kind {
	case claimFact:
		return ofClaim
	case lawsFact, blameFact:
		return Verdict
	}
	return Value
}

// changes shows the fields that differ between two unequal lists.
func changes(want, got Fields) string {
	w, g := want.without(got), got.without(want)
	switch {
	case w == "" && g == "": // only the order differs
		w, g = want.without(nil), got.without(nil)
	case w == "":
		return g + " was added"
	case g == "":
		return w + " was removed"
	}
	return w + " in the golden, " + g + " now"
}

func (f Fields) without(other Fields) string {
	rest := slices.DeleteFunc(slices.Clone(f), func(field Field) bool { return slices.Contains(other, field) })
	return strings.TrimSpace(rest.encode())
}

// Flip is a law whose count changed. Sweeps count cells, and explore blocks count members.
type Flip struct {
	Block          *Block
	Law, Want, Got string
}

// String returns the flip as one line.
func (f Flip) String() string {
	s := fmt.Sprintf("%s %s -> %s", quote(f.Law), quote(f.Want), quote(f.Got))
	if f.Block.Name != "" {
		s = f.Block.String() + ": " + s
	}
	return s + map[string]string{"sweep": " cells", "explore": " members"}[f.Block.Kind]
}

// Flips returns the changed law counts of the blocks that both traces have.
func Flips(want, got *Trace) []Flip {
	var flips []Flip
	for i := range got.Blocks {
		g := &got.Blocks[i]
		k := slices.IndexFunc(want.Blocks, g.sameName)
		if k < 0 {
			continue
		}
		before, after := want.Blocks[k].Laws(), g.Laws()
		seen := map[string]bool{}
		for _, law := range slices.Concat(before, after) {
			if old, now := cmp.Or(before.Get(law.Key), "0"), cmp.Or(after.Get(law.Key), "0"); old != now && !seen[law.Key] {
				seen[law.Key] = true
				flips = append(flips, Flip{g, law.Key, old, now})
			}
		}
	}
	return flips
}

// Laws returns the count of each broken law.
func (b *Block) Laws() Fields {
	for _, f := range b.Results {
		if f.Kind == lawsFact {
			return f.Fields
		}
	}
	return nil
}
