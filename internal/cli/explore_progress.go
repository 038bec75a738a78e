package cli

import (
	"fmt"
	"math/big"
	"time"

	"dlock/internal/report/words"
	"dlock/internal/study"
)

// watch shows the progress of a search on a terminal until stop is called.
func (a *app) watch(p *study.Progress) (stop func()) {
	bar, began, quit := a.progress(""), time.Now(), make(chan struct{})
	go func() {
		for {
			select {
			case <-quit:
				return
			case now := <-time.After(progressEvery):
				bar.show(func() string { return searchProgress(p, now.Sub(began)) })
			}
		}
	}()
	return func() {
		quit <- struct{}{}
		bar.stop()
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
		return s + fmt.Sprintf(", finding the smallest, %s so far", elapsed.Round(time.Second))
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
	return s + fmt.Sprintf(", %s so far", elapsed.Round(time.Second))
}
