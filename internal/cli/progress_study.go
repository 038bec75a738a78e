package cli

import (
	"fmt"
	"math/big"
	"time"

	"dlock/internal/report/words"
	"dlock/internal/study"
)

// watch shows the progress of the sweeps and searches that run with o, until stop is called.
func (a *app) watch(o *study.Options) (stop func()) {
	p := &study.Progress{}
	cells := a.progress("cells")
	search := a.task(func(elapsed time.Duration) string {
		if _, slices, _ := p.Done(); slices == 0 {
			return ""
		}
		return searchProgress(p, elapsed)
	})
	o.Progress, o.Progressing = cells.at, p
	return func() {
		cells.stop()
		search.stop()
	}
}

// searchProgress says what is done, how fast it goes and how long it will still take.
func searchProgress(p *study.Progress, elapsed time.Duration) string {
	done, total, members := p.Done()
	first, before := p.Resumed()
	count := study.Grouped(big.NewInt(members)) + " members"
	if members >= study.ManyMembers {
		count = "over 10^15 members"
	}
	s := fmt.Sprintf("%d of %d %s, %s", done, total, words.Plural(int(total), "slice", "slices"), count)
	if n := p.States(); done == 0 && n > 0 {
		s += fmt.Sprintf(" by %s states", study.Grouped(big.NewInt(n)))
	}
	if p.FindingWitnesses() {
		return s + ", finding the smallest"
	}
	if n := members - before; n > 0 && members < study.ManyMembers {
		s += fmt.Sprintf(", %s a second", study.Grouped(big.NewInt(int64(float64(n)/elapsed.Seconds()))))
	}
	if n := done - first; n > 0 && total > done {
		left := time.Duration(float64(elapsed) / float64(n) * float64(total-done))
		if left < time.Second {
			return s + ", under a second left"
		}
		return s + fmt.Sprintf(", about %s left", left.Round(time.Second))
	}
	return s
}
