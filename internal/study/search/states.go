package search

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"dlock/audit"
)

// ErrStates says that a text is not what SaveStates wrote of the same family.
var ErrStates = errors.New("the states do not belong to this search")

// ErrOutdated is the ErrStates of intact states that another version of dlock saved. The search can start again without them.
var ErrOutdated = errors.New("another version of dlock made them")

const statesPrefix = "dlock states "

// statesMagic begins what SaveStates writes; its number is that of the form of states and of what SaveStates makes of them.
const statesMagic = statesPrefix + "5\n"

// maxStateText is how long a key or a text of saved states may be, in bytes.
const maxStateText = 1 << 25

// SaveStates writes the states that were worked out to their end, compressed. A search of the same family that loads them
// before it runs gives the same answer as one from the start, and does only what is left. It may be called while the search
// runs, by what Keep names, and after it was stopped.
func (s *Search) SaveStates(w io.Writer) error {
	if s.saved != nil { // interrupted while loading them
		_, err := w.Write(s.saved)
		return err
	}
	z, err := gzip.NewWriterLevel(w, gzip.BestSpeed)
	if err != nil {
		return err
	}
	b := &statesWriter{w: bufio.NewWriter(z)}
	b.text(statesMagic)
	defer s.table.freeze()()
	b.num(int64(len(s.table.finals.texts)))
	for _, text := range s.table.finals.texts {
		b.text(text)
	}
	if s.bound {
		b.num(1)
	} else {
		b.num(0)
	}
	for n := range s.table.finished() {
		b.num(1)
		b.text(string(n.key))
		b.text(string(n.futures))
	}
	b.num(0)
	return errors.Join(b.err, b.w.Flush(), z.Close())
}

type statesWriter struct {
	w   *bufio.Writer
	buf [binary.MaxVarintLen64]byte
	err error
}

func (b *statesWriter) num(n int64) {
	_, err := b.w.Write(b.buf[:binary.PutVarint(b.buf[:], n)])
	b.err = errors.Join(b.err, err)
}

func (b *statesWriter) text(t string) {
	b.num(int64(len(t)))
	_, err := b.w.WriteString(t)
	b.err = errors.Join(b.err, err)
}

// LoadStates has the next run go on from what SaveStates wrote; that must not change before it. If it is damaged, or not of the
// same family, Run gives ErrStates.
func (s *Search) LoadStates(saved []byte) { s.saved = saved }

// checkedStates is how many saved states are worked out again before the others are believed.
const checkedStates = 500

// goOn takes over the saved states.
func (s *Search) goOn() (err error) {
	defer func() {
		if fault := recover(); fault != nil { // a state of another family need not be one of this
			err = fmt.Errorf("%w: they belong to another family", ErrStates)
		}
	}()
	saved := s.saved
	s.saved = nil
	if err := s.loadStates(saved); err != nil {
		if errors.Is(err, s.stop()) {
			s.saved = saved
			return err
		}
		return fmt.Errorf("%w: %w", ErrStates, err)
	}
	s.start()
	states, i := int(s.table.states.Load()), 0
	for n := range s.table.finished() {
		if i%(1+states/checkedStates) == 0 && !s.holds(n) {
			return fmt.Errorf("%w: %w", ErrStates, ErrOutdated)
		}
		i++
	}
	s.branches, s.resumed, s.loaded = 0, states, true
	return nil
}

// holds works a state out again, from those that follow it.
func (s *Search) holds(n *node) bool {
	s.known = true
	defer func() { s.known = false }()
	got := &futures{tick: s.m.SavedTick(n.key, s.bound), last: -1}
	s.restore(n.key, got.tick)
	s.branch(got, n.key, s.m.Look())
	want := s.unpack(n.futures)
	for _, f := range []*futures{got, want} { // their order is that of the worker that found them
		slices.SortFunc(f.outcomes, func(a, b outcome) int { return cmp.Or(cmp.Compare(a.broken, b.broken), cmp.Compare(a.final, b.final)) })
		slices.SortFunc(f.breaches, func(a, b breach) int { return cmp.Compare(a.law, b.law) })
	}
	return s.err == nil && bytes.Equal(s.pack(nil, got), s.pack(nil, want))
}

// loadStates reads saved states. Which of the two ways to count they are of, they say themselves.
func (s *Search) loadStates(saved []byte) error {
	z, err := gzip.NewReader(bytes.NewReader(saved))
	if err != nil {
		return err
	}
	r := &statesReader{r: bufio.NewReader(z)}
	if magic := r.text(); magic != statesMagic {
		if r.err == nil && strings.HasPrefix(magic, statesPrefix) {
			return ErrOutdated
		}
		return errors.Join(errors.New("they have another form"), r.err)
	}
	for n := r.num(); n > 0 && r.err == nil; n-- {
		s.table.finals.number(r.text())
	}
	s.bound = r.num() == 1
	for r.num() == 1 {
		key, packed := []byte(r.text()), []byte(r.text())
		if r.err != nil {
			break
		}
		if slices.ContainsFunc(s.unpack(packed).breaches, func(b breach) bool { return b.law >= audit.NumLaws }) {
			return errors.New("a law is none")
		}
		n, before, _ := s.table.enter(s.worker, key, true)
		if before != nil {
			return errors.New("one stands there twice")
		}
		s.table.finish(s.worker, n, packed, false)
		if s.table.states.Load()%seenEvery == 0 {
			if err := s.stop(); err != nil {
				return err
			}
		}
	}
	if r.err == nil {
		_, r.err = io.Copy(io.Discard, r.r) // to the checksum
	}
	return r.err
}

type statesReader struct {
	r   *bufio.Reader
	err error
}

func (b *statesReader) num() int64 {
	if b.err != nil {
		return 0
	}
	n, err := binary.ReadVarint(b.r)
	b.err = err
	return n
}

func (b *statesReader) text() string {
	n := b.num()
	if n < 0 || n > maxStateText {
		b.err = errors.Join(b.err, fmt.Errorf("a text of %d bytes", n))
	}
	if b.err != nil {
		return ""
	}
	t := make([]byte, n)
	_, b.err = io.ReadFull(b.r, t)
	return string(t)
}
