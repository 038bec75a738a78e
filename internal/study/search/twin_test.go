package search

import (
	"context"
	"errors"
	"fmt"
	"math/big"
	"math/rand/v2"
	"slices"
	"sort"
	"testing"

	"dlock/audit"
	"dlock/engine"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
)

// family makes a small random family: a random program, some of whose single lines wait for a hole, and half of the time
// open ties. Acquires take no time, as the search wants it.
func family(seed uint64) *engine.Program { return familyWith(seed, randprog.Basic) }

// familyWith makes one whose program also has other features.
func familyWith(seed uint64, more randprog.Features) *engine.Program {
	rng := rand.New(rand.NewPCG(seed, 77))
	p := randprog.New(seed, []randprog.Features{randprog.Basic, randprog.All}[rng.IntN(2)]|more|effects(seed))
	var free []int32
	for i := range p.Steps {
		s := &p.Steps[i]
		if s.Repeat != engine.Every {
			free = append(free, int32(i))
		}
	}
	for range 1 + rng.IntN(3) {
		p.Holes = append(p.Holes, engine.Hole{N: int32(1 + rng.IntN(4)), By: engine.Tick(1 + rng.IntN(3))})
		for range 1 + rng.IntN(2) {
			p.Steps[free[rng.IntN(len(free))]].Hole = int32(len(p.Holes))
		}
	}
	p.Ties = rng.IntN(2) == 0
	return p
}

// withEffects is added to the seeds of families whose clients do what cannot be taken back, in the place of some writes.
const withEffects = 1 << 32

func effects(seed uint64) randprog.Features {
	if seed >= withEffects {
		return randprog.Effects
	}
	return randprog.Basic
}

// closed is a family's program with every hole at a value.
func closed(p *engine.Program, holes []int32) *engine.Program {
	q := *p
	q.Holes, q.Steps = nil, slices.Clone(p.Steps)
	for i := range q.Steps {
		if s := &q.Steps[i]; s.Hole != 0 {
			s.At += engine.Tick(holes[s.Hole-1]) * p.Holes[s.Hole-1].By
			s.Hole = 0
		}
	}
	return &q
}

var errEnough = errors.New("enough")

// walked counts a family's classes by walking every member, and finds the smallest cost at which each law is broken; too large
// families give errEnough.
func walked(p *engine.Program, most int) (map[string]int64, [audit.NumLaws]*Cost, error) {
	classes := map[string]int64{}
	var smallest [audit.NumLaws]*Cost
	holes := make([]int32, len(p.Holes))
	n := 0
	for {
		err := Orders(context.Background(), closed(p, holes), func(rec *engine.Record, _ []int32) error {
			if n++; n > most {
				return errEnough
			}
			if rec.Limit != engine.NoLimit {
				return errEnough
			}
			rep := audit.Judge(rec)
			var broken Laws
			for l := range audit.NumLaws {
				if rep.Counts[l] == 0 {
					continue
				}
				broken |= 1 << l
				c := Cost{Harm: engine.Forever, Events: int32(len(rec.Events))}
				if l.Kind() == audit.Liveness {
					c.Harm = p.Settings.Horizon
				}
				for _, h := range holes {
					c.Away += min(h, 1)
				}
				for i := range rep.Findings {
					if f := &rep.Findings[i]; f.Law == l && l.Kind() != audit.Liveness {
						c.Harm = min(c.Harm, f.T)
					}
				}
				if smallest[l] == nil || c.Compare(*smallest[l]) < 0 {
					smallest[l] = &c
				}
			}
			classes[fmt.Sprintf("%011b %q", broken, rec.FinalText())]++
			return nil
		})
		if err != nil {
			return nil, smallest, err
		}
		i := 0
		for ; i < len(holes); i++ {
			if holes[i]++; holes[i] < p.Holes[i].N {
				break
			}
			holes[i] = 0
		}
		if i == len(holes) {
			return classes, smallest, nil
		}
	}
}

// mostWalked is how many members a family may have whose members are walked to check the search.
const mostWalked = 400

func members(r *Result) *big.Int {
	sum := new(big.Int)
	for _, c := range r.Classes {
		sum.Add(sum, c.Members)
	}
	return sum
}

// tooLarge tells by the search's own count whether a family has too many members to walk them. It lets one of ten such families
// pass, so that a count that is too large shows.
func tooLarge(seed uint64, r *Result) bool {
	return seed%10 != 0 && members(r).Cmp(big.NewInt(mostWalked)) > 0
}

// seeds gives the first n, some that once were answered wrongly, and a third as many with effects.
func seeds(n int, wrong ...uint64) []uint64 {
	for i := range uint64(n) {
		if wrong = append(wrong, i); i%3 == 0 {
			wrong = append(wrong, withEffects+i)
		}
	}
	return wrong
}

func TestSearchAgreesWithWalking(t *testing.T) {
	t.Parallel()
	agrees(t, family, seeds(effort.Of(2500), 3419, 6856))
}

func TestSearchOfSeveralLocksAgreesWithWalking(t *testing.T) {
	t.Parallel()
	agrees(t, with(randprog.Locks), seeds(effort.Of(1000)))
}

// agrees compares the search's answers about random families with those of walking every member.
func agrees(t *testing.T, family func(seed uint64) *engine.Program, seeds []uint64) {
	t.Helper()
	families, skipped := len(seeds), 0
	var seen [audit.NumLaws]int
	for _, seed := range seeds {
		p := family(seed)
		s, err := New(p, 2_000)
		if errors.Is(err, ErrTrait) {
			skipped++
			continue
		}
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		r, err := s.Run(context.Background())
		if errors.Is(err, ErrLimit) || errors.Is(err, ErrTrait) {
			skipped++
			continue
		}
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		if tooLarge(seed, r) {
			skipped++
			continue
		}
		want, smallest, err := walked(p, mostWalked)
		if errors.Is(err, errEnough) {
			if members(r).Cmp(big.NewInt(mostWalked)) <= 0 {
				t.Fatalf("seed %d: the search counts %v members, walking finds more", seed, members(r))
			}
			skipped++
			continue
		}
		got := map[string]int64{}
		for _, c := range r.Classes {
			got[fmt.Sprintf("%011b %q", c.Broken, c.Final)] += c.Members.Int64()
			for l := range audit.NumLaws {
				if c.Broken.Has(l) {
					seen[l]++
				}
			}
		}
		if fmt.Sprint(sorted(got)) != fmt.Sprint(sorted(want)) {
			t.Fatalf("seed %d: the search counts\n%v\nwalking counts\n%v", seed, sorted(got), sorted(want))
		}
		for _, c := range r.Classes {
			checkMember(t, seed, p, c, func() (Member, error) { return s.Class(c) })
		}
		for l := range audit.NumLaws {
			if (smallest[l] != nil) != r.Broken.Has(l) || smallest[l] != nil && *smallest[l] != r.Smallest[l] {
				t.Fatalf("seed %d: %v is broken at %v; walking says %v", seed, l, r.Smallest[l], smallest[l])
			}
			if r.Broken.Has(l) {
				m, err := s.Smallest(l)
				if err != nil {
					t.Fatalf("seed %d: %v: %v", seed, l, err)
				}
				rec, err := Replay(closed(p, m.Holes), m.Lines)
				if err != nil {
					t.Fatalf("seed %d: %v: %v", seed, l, err)
				}
				if audit.Judge(rec).Counts[l] == 0 {
					t.Fatalf("seed %d: the witness for %v does not break it", seed, l)
				}
			}
		}
	}
	t.Logf("compared %d families", families-skipped)
	if skipped > families/2 {
		t.Errorf("%d of %d families were too large to walk", skipped, families)
	}
	for l := range audit.NumLaws {
		if families >= 250 && seen[l] == 0 && l != audit.Unfair { // fewer can lack a rare law, and only queues ask for that one
			t.Errorf("no family breaks %v", l)
		}
	}
}

func sorted(m map[string]int64) []string {
	var out []string
	for k, n := range m {
		out = append(out, fmt.Sprintf("%s: %d", k, n))
	}
	sort.Strings(out)
	return out
}

// checkMember replays a witness and compares what it shows with its class.
func checkMember(t *testing.T, seed uint64, p *engine.Program, c Class, member func() (Member, error)) {
	t.Helper()
	m, err := member()
	if err != nil {
		t.Fatalf("seed %d: class %v: %v", seed, c, err)
	}
	rec, err := Replay(closed(p, m.Holes), m.Lines)
	if err != nil {
		t.Fatalf("seed %d: class %v: %v", seed, c, err)
	}
	rep := audit.Judge(rec)
	for l := range audit.NumLaws {
		if (rep.Counts[l] > 0) != c.Broken.Has(l) {
			t.Fatalf("seed %d: class %v: its witness differs in %v", seed, c, l)
		}
	}
	if rec.FinalText() != c.Final || c.Members.Cmp(new(big.Int)) <= 0 {
		t.Fatalf("seed %d: class %v: its witness ends in %q", seed, c, rec.FinalText())
	}
}

// While ties are open it changes no count which client's lines come first in the file.
func TestOrderOfTheFileChangesNoCount(t *testing.T) {
	t.Parallel()
	families, counted, open := effort.Of(1500), 0, 0
	for seed := range uint64(families) {
		p := family(seed)
		if !p.Ties {
			continue
		}
		open++
		turned := *p
		turned.Steps = slices.Clone(p.Steps)
		for i := range turned.Steps {
			if s := &turned.Steps[i]; s.Client != engine.None {
				s.Line += 1000 * (int32(len(p.Clients)) - s.Client)
			}
		}
		a, err := counts(p)
		b, err2 := counts(&turned)
		if err != nil || err2 != nil {
			continue
		}
		counted++
		if a != b {
			t.Fatalf("seed %d: the search counts\n%s\nand with later clients' lines first\n%s", seed, a, b)
		}
	}
	if counted < open/2 {
		t.Errorf("of %d families %d were counted", open, counted)
	}
}

func counts(p *engine.Program) (string, error) {
	s, err := New(p, 10_000)
	if err != nil {
		return "", err
	}
	r, err := s.Run(context.Background())
	if err != nil {
		return "", err
	}
	got := map[string]int64{}
	for _, c := range r.Classes {
		got[fmt.Sprintf("%011b %q", c.Broken, c.Final)] += c.Members.Int64()
	}
	return fmt.Sprint(sorted(got)), nil
}
