package walk

import "encoding/binary"

// ranks replaces versions, and tokens where that is sound, by their order: rules compare them and give out higher ones,
// so only the order tells states apart. Numbers below 1 stay as they are.
type ranks struct {
	values []int64 // in the order in which they are encoded; while saving, with their domain in the high bits
	next   int     // to load
	sorted []int64
}

// domainShift keeps the numbers of different locks and resources apart: none is as large.
const domainShift = 48

// token encodes a token. Tokens keep their numbers where several counters run, or where one can start again: there their distances matter.
func (c *codec) token(lock int32, p *int64) {
	if c.uses.counters {
		*p = c.num(*p)
		return
	}
	c.rank(lock, p, *p)
}

// version encodes a version. Version 0 is special only if a restarted client can have it again.
func (c *codec) version(resource int32, p *int64) {
	c.rank(c.locks+resource, p, *p+flag(!c.uses.restarts, 1))
}

func (c *codec) rank(domain int32, p *int64, n int64) {
	r := &c.ranks
	if c.load {
		*p = r.values[r.next]
		r.next++
		return
	}
	if n > 0 {
		n |= int64(domain) << domainShift
	}
	r.values = append(r.values, n)
}

// appendTo appends the number of values and their ranks. Those of one domain come behind all of the one before.
func (r *ranks) appendTo(dst []byte) []byte {
	sorted := r.sorted[:0]
	for _, n := range r.values {
		if n > 0 {
			sorted = insert(sorted, n)
		}
	}
	r.sorted, dst = sorted, binary.AppendVarint(dst, int64(len(r.values)))
	for _, n := range r.values {
		if n > 0 {
			rank := 0
			for sorted[rank] != n {
				rank++
			}
			n = int64(rank) + 1
		}
		dst = binary.AppendVarint(dst, n)
	}
	return dst
}

// insert keeps a short list sorted and without repetition.
func insert(sorted []int64, n int64) []int64 {
	i := len(sorted)
	for i > 0 && sorted[i-1] >= n {
		if sorted[i-1] == n {
			return sorted
		}
		i--
	}
	sorted = append(sorted, n)
	for k := len(sorted) - 1; k > i; k-- {
		sorted[k] = sorted[k-1]
	}
	sorted[i] = n
	return sorted
}
