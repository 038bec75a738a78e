package study

import (
	"errors"
	"slices"
	"testing"
)

func TestCheckpointerSpacesItsWrites(t *testing.T) {
	for cost, want := range map[int64][]int64{0: {0, 10_000, 20_000}, 1000: {0, 21_000}} {
		var now int64
		var got []int64
		c := Checkpointer{Millis: func() int64 { return now }, Write: func([]Part) error {
			got, now = append(got, now), now+cost
			return nil
		}}
		for ; now < 30_000; now += 500 {
			c.Offer(func() *Part { return &Part{} })
		}
		if !slices.Equal(got, want) {
			t.Errorf("writes of %d ms at %v, want %v", cost, got, want)
		}
	}
}

func TestCheckpointerKeepsOtherBlocksAndErrors(t *testing.T) {
	full, got := errors.New("disk full"), ""
	c := Checkpointer{Done: []Part{{Block: "a"}}, Millis: func() int64 { return 0 }}
	for _, block := range []string{"a", "b", "c"} {
		c.Resumed = append(c.Resumed, Part{Block: block, From: "-old"})
	}
	c.Write = func(parts []Part) error {
		for _, p := range parts {
			got += " " + p.Block + p.From
		}
		return full
	}
	c.Offer(func() *Part { return &Part{Block: "b"} })
	c.Write = func([]Part) error { return nil }
	if err := c.Save(); got != " a b c-old" || !errors.Is(err, full) {
		t.Errorf("saved%s, %v", got, err)
	}
}
