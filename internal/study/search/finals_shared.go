package search

import "sync"

// sharedFinals numbers final values for all workers, whose machines each have their own indices for values.
type sharedFinals struct {
	sync.Mutex
	texts   []string // for each resource: the length of its value's chain, what the chain starts from, and its texts
	numbers map[string]int32
}

func (f *sharedFinals) reset() {
	f.texts, f.numbers = f.texts[:0], map[string]int32{}
}

func (f *sharedFinals) number(text string) int32 {
	f.Lock()
	defer f.Unlock()
	n, known := f.numbers[text]
	if !known {
		n = int32(len(f.texts))
		f.texts, f.numbers[text] = append(f.texts, text), n
	}
	return n
}

func (f *sharedFinals) text(n int32) string {
	f.Lock()
	defer f.Unlock()
	return f.texts[n]
}

// remember stores 1 plus a value in a cache, in which 0 means unknown, and returns the value.
func remember(cache *[]int32, key, value int32) int32 {
	for len(*cache) <= int(key) {
		*cache = append(*cache, 0)
	}
	(*cache)[key] = value + 1
	return value
}

// shareFinal returns the shared number of one of this worker's final values.
func (s *Search) shareFinal(final int32) int32 {
	if cache := s.ends.shared; int(final) < len(cache) && cache[final] != 0 {
		return cache[final] - 1
	}
	var text []byte
	for _, v := range s.ends.values(final) {
		text = s.appendValue(text, v, 0)
	}
	return remember(&s.ends.shared, final, s.table.finals.number(string(text)))
}

func (s *Search) appendValue(b []byte, v int32, following int64) []byte {
	if v < 0 {
		return appendNumbers(b, following, int64(v))
	}
	n := s.rec.Values[v]
	return append(appendNumbers(s.appendValue(b, n.Prev, following+1), int64(len(n.Text))), n.Text...)
}

// maxSlots bounds what a chain from a checkpoint may start from: a state cannot hold more values.
const maxSlots = 1 << 20

// ownFinal is the inverse of shareFinal.
func (s *Search) ownFinal(shared int32) int32 {
	f := &s.ends
	if int(shared) < len(f.own) && f.own[shared] != 0 {
		return f.own[shared] - 1
	}
	r := numbers{b: []byte(s.table.finals.text(shared))}
	f.row = f.row[:0]
	for range f.n {
		length, v := r.next(), int32(min(max(r.next(), -maxSlots), -1))
		for range max(length, 1) {
			v = s.m.Intern(v, string(r.take(int(r.next()))))
		}
		f.row = append(f.row, v)
	}
	if f.n == 1 {
		return remember(&f.own, shared, f.row[0])
	}
	return remember(&f.own, shared, f.number())
}
