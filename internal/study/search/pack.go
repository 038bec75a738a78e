package search

import (
	"encoding/binary"

	"dlock/audit"
	"dlock/engine"
)

// pack appends futures in the form in which the table and checkpoints keep them: varints, with final values by their shared numbers.
func (s *Search) pack(b []byte, f *futures) []byte {
	b = appendNumbers(b, int64(f.last), int64(len(f.outcomes)), int64(len(f.breaches)))
	for i := range f.outcomes {
		o := &f.outcomes[i]
		b = appendNumbers(b, int64(o.broken), int64(s.shareFinal(o.final)), int64(o.away), int64(o.events), int64(len(o.members)))
		for _, w := range o.members[:len(o.members)-1] {
			b = binary.LittleEndian.AppendUint64(b, w)
		}
		b = binary.AppendVarint(b, int64(o.members[len(o.members)-1]))
	}
	for _, r := range f.breaches {
		b = appendNumbers(b, int64(r.law), int64(r.cost.Away), int64(r.cost.Harm), int64(r.cost.Events))
	}
	return b
}

// unpack returns packed futures, in memory that the next call reuses.
func (s *Search) unpack(packed []byte) *futures {
	f, r := &s.unpacked, numbers{b: packed}
	f.reset(0)
	f.last = engine.Tick(r.next())
	outcomes, breaches := r.next(), r.next()
	for range outcomes {
		o := f.addOutcome()
		o.broken, o.final, o.away, o.events = Laws(r.next()), s.ownFinal(int32(r.next())), int32(r.next()), int32(r.next())
		for range r.next() - 1 {
			o.members = append(o.members, binary.LittleEndian.Uint64(r.take(8)))
		}
		o.members = append(o.members, uint64(r.next()))
	}
	for range breaches {
		f.breaches = append(f.breaches, breach{audit.Law(r.next()), Cost{Away: int32(r.next()), Harm: engine.Tick(r.next()), Events: int32(r.next())}})
	}
	return f
}

func appendNumbers(b []byte, ns ...int64) []byte {
	for _, n := range ns {
		b = binary.AppendVarint(b, n)
	}
	return b
}

// numbers reads varints. It panics at the end of its input.
type numbers struct {
	b  []byte
	at int
}

func (r *numbers) next() int64 {
	var u uint64
	for shift := 0; ; shift += 7 {
		b := r.b[r.at]
		r.at++
		if u |= uint64(b&0x7f) << (shift & 63); b < 0x80 {
			return int64(u>>1) ^ -int64(u&1)
		}
	}
}

func (r *numbers) take(n int) []byte {
	r.at += n
	return r.b[r.at-n : r.at : len(r.b)]
}
