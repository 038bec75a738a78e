package search

import (
	"math/big"
	"math/bits"
)

// count is a number of members of any size, its lowest word first. Most counts have one word and the search adds millions of them, for
// which big.Int costs several times as much.
type count []uint64

// addProduct adds a times b in place.
func (c *count) addProduct(a, b count) {
	sum := *c
	for at, y := range b {
		var carry uint64
		for i := 0; i < len(a) || carry != 0; i++ {
			if at+i == len(sum) {
				sum = append(sum, 0)
			}
			var hi, lo, over uint64
			if i < len(a) {
				hi, lo = bits.Mul64(a[i], y)
			}
			lo, over = bits.Add64(lo, carry, 0)
			hi += over
			sum[at+i], over = bits.Add64(sum[at+i], lo, 0)
			carry = hi + over
		}
	}
	*c = sum
}

// scale multiplies in place.
func (c *count) scale(by uint64) {
	var carry uint64
	for i, w := range *c {
		hi, lo := bits.Mul64(w, by)
		(*c)[i], carry = bits.Add64(lo, carry, 0)
		carry += hi
	}
	if carry != 0 {
		*c = append(*c, carry)
	}
}

func (c count) big() *big.Int {
	b := new(big.Int)
	for i := len(c) - 1; i >= 0; i-- {
		b.Lsh(b, 64)
		b.Or(b, new(big.Int).SetUint64(c[i]))
	}
	return b
}
