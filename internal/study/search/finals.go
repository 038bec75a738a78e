package search

import "encoding/binary"

// finals gives what several resources end with a number, so that an outcome has one. Of a single resource it is the value itself.
type finals struct {
	n       int // resources
	rows    []int32
	numbers map[string]int32
	row     []int32 // scratch
	key     []byte

	shared, own []int32 // caches of shareFinal and ownFinal
}

func (f *finals) begin(resources int) {
	f.n, f.rows, f.numbers, f.shared, f.own = resources, f.rows[:0], nil, f.shared[:0], f.own[:0]
	if resources > 1 {
		f.numbers = map[string]int32{}
	}
}

// number gives the values of f.row their number.
func (f *finals) number() int32 {
	f.key = f.key[:0]
	for _, v := range f.row {
		f.key = binary.LittleEndian.AppendUint32(f.key, uint32(v))
	}
	if n, known := f.numbers[string(f.key)]; known {
		return n
	}
	n := int32(len(f.rows) / f.n)
	f.rows = append(f.rows, f.row...)
	f.numbers[string(f.key)] = n
	return n
}

// each turns every value of a final one into another.
func (f *finals) each(final int32, turn func(v int32) int32) int32 {
	if f.n == 1 {
		return turn(final)
	}
	f.row = append(f.row[:0], f.rows[int(final)*f.n:int(final+1)*f.n]...)
	for i, v := range f.row {
		f.row[i] = turn(v)
	}
	return f.number()
}

// final is what the machine's resources have.
func (s *Search) final() int32 {
	f := &s.ends
	if f.n == 1 {
		return s.m.Final(0)
	}
	f.row = f.row[:0]
	for i := range f.n {
		f.row = append(f.row, s.m.Final(i))
	}
	return f.number()
}

// finalText gives what the resources end with as Record.FinalText does.
func (s *Search) finalText(final int32) string {
	if len(s.p.Resources) == 0 {
		return s.rec.Value(final)
	}
	return s.rec.ValuesText(func(i int) int32 {
		if s.ends.n == 1 {
			return final
		}
		return s.ends.rows[int(final)*s.ends.n+i]
	})
}

// values gives what a final one is made of.
func (f *finals) values(final int32) []int32 {
	if f.n == 1 {
		return []int32{final}
	}
	return f.rows[int(final)*f.n : int(final+1)*f.n]
}
