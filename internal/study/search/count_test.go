package search

import (
	"math/big"
	"math/rand/v2"
	"testing"

	"dlock/internal/testutil/effort"
)

func TestCountsAreThoseOfBigNumbers(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	random := func() count {
		c := make(count, 1+rng.IntN(6))
		for i := range c {
			c[i] = [...]uint64{rng.Uint64(), ^uint64(0), rng.Uint64N(3)}[rng.IntN(3)]
		}
		return c
	}
	for range effort.Of(100_000) {
		sum, a, b, by := random()[1:], random(), random(), random()[:1]
		want := new(big.Int).Mul(a.big(), b.big())
		want.Add(want, sum.big()).Mul(want, by.big())
		sum.addProduct(a, b)
		if sum.scale(by[0]); sum.big().Cmp(want) != 0 {
			t.Fatalf("with %v, %v and %v: %v, want %v", a, b, by, sum.big(), want)
		}
	}
}
