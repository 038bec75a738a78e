package study

import (
	"math"
	"slices"
)

// atom is a comparison that is right in all cells of one kind, with the set of those of the other kind in which it is right too.
type atom struct {
	text  string
	right []uint64
}

// joined offers two comparisons joined by `and` or by `or`, where one of the two is right in each cell in which not both have to be.
func (p *proposer) joined(of []difference, said []bool, take func(text string) bool) {
	and, or := p.atoms(of, said, true), p.atoms(of, said, false)
	for _, way := range []struct {
		atoms []atom
		word  string
		kind  bool // of the cells in which one is enough
	}{{and, " and ", false}, {or, " or ", true}} {
		all := make([]uint64, (len(said)+63)/64)
		for i, t := range said {
			if t == way.kind {
				all[i/64] |= 1 << (i % 64)
			}
		}
		for j := range way.atoms {
			for i := range j {
				if p.looks += len(all); p.looks > maxLooks {
					return
				}
				if covers(way.atoms[i].right, way.atoms[j].right, all) && take(way.atoms[i].text+way.word+way.atoms[j].text) {
					return
				}
			}
		}
	}
}

func covers(a, b, all []uint64) bool {
	for i := range all {
		if all[i]&^(a[i]|b[i]) != 0 {
			return false
		}
	}
	return true
}

// atoms lists what is joined: with whole, the narrowest comparisons that are true in all cells in which the claim is so, each with
// the cells that it leaves out; else the widest that are false in all other cells, each with those that it takes in.
func (p *proposer) atoms(of []difference, said []bool, whole bool) []atom {
	var list []atom
	add := func(d difference, op string, c int64, is func(n int64) bool) {
		a := atom{text: d.write(op, c), right: make([]uint64, (len(said)+63)/64)}
		some := false
		for i, t := range said {
			if t != whole && is(d.at(i)) != whole {
				a.right[i/64] |= 1 << (i % 64)
				some = true
			}
		}
		p.looks += len(said)
		if some {
			list = append(list, a)
		}
	}
	for _, d := range of {
		if len(list) >= maxAtoms || p.looks > maxLooks {
			break
		}
		lo, hi := int64(math.MaxInt64), int64(math.MinInt64)
		for i, t := range said {
			if t == whole {
				lo, hi = min(lo, d.at(i)), max(hi, d.at(i))
			}
		}
		p.looks += len(said)
		for _, n := range p.own(d, said, !whole) {
			op := "=="
			if whole {
				op = "!="
			}
			add(d, op, n, func(v int64) bool { return (v == n) != whole })
		}
		if whole {
			if d.right != "" && lo == 1 {
				add(d, ">", 0, func(n int64) bool { return n > 0 })
			} else {
				add(d, ">=", lo, func(n int64) bool { return n >= lo })
			}
			if d.right != "" && hi == -1 {
				add(d, "<", 0, func(n int64) bool { return n < 0 })
			} else {
				add(d, "<=", hi, func(n int64) bool { return n <= hi })
			}
			if lo == hi {
				add(d, "==", lo, func(n int64) bool { return n == lo })
			}
			continue
		}
		if d.right != "" && hi == -1 {
			add(d, ">=", 0, func(n int64) bool { return n >= 0 })
		} else {
			add(d, ">", hi, func(n int64) bool { return n > hi })
		}
		if d.right != "" && lo == 1 {
			add(d, "<=", 0, func(n int64) bool { return n <= 0 })
		} else {
			add(d, "<", lo, func(n int64) bool { return n < lo })
		}
		if lo == hi {
			add(d, "!=", lo, func(n int64) bool { return n != lo })
		}
	}
	return list
}

// own lists the smallest few values that a difference has in cells of one kind only.
func (p *proposer) own(d difference, said []bool, kind bool) []int64 {
	if d.ofMax {
		return nil // few borders look like that
	}
	var mine, others []int64
	for i, t := range said {
		if t == kind {
			mine = append(mine, d.at(i))
		} else {
			others = append(others, d.at(i))
		}
	}
	p.looks += len(said)
	slices.Sort(mine)
	slices.Sort(others)
	mine = slices.DeleteFunc(slices.Compact(mine), func(n int64) bool {
		_, has := slices.BinarySearch(others, n)
		return has
	})
	return mine[:min(len(mine), maxOwn)]
}
