package cli

import (
	"fmt"
	"math/big"
	"time"

	"dlock/internal/study"
)

// watch shows on a terminal how far a search has come; elsewhere it shows nothing.
type watch struct {
	quit, gone chan struct{}
}

func (a *app) watch(p *study.Progress) *watch {
	w := &watch{quit: make(chan struct{}), gone: make(chan struct{})}
	if !isTerminal(a.errFile) {
		close(w.gone)
		return w
	}
	began := time.Now()
	go func() {
		defer close(w.gone)
		tick := time.NewTicker(progressEvery)
		defer tick.Stop()
		shown := false
		for {
			select {
			case <-w.quit:
				if shown {
					fmt.Fprint(a.err, "\r\x1b[K")
				}
				return
			case now := <-tick.C:
				if now.Sub(began) < progressAfter {
					continue
				}
				shown = true
				fmt.Fprintf(a.err, "\r%s\x1b[K", searchProgress(p, now.Sub(began)))
			}
		}
	}()
	return w
}

// searchProgress says what is done, how fast it goes and how long it will still take.
func searchProgress(p *study.Progress, elapsed time.Duration) string {
	done, total, members := p.Done()
	first, before := p.Resumed()
	word := "slices"
	if total == 1 {
		word = "slice"
	}
	count := study.Grouped(big.NewInt(members)) + " members"
	if members >= study.ManyMembers {
		count = "over 10^15 members"
	}
	s := fmt.Sprintf("%d of %d %s, %s", done, total, word, count)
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

// stop clears the line.
func (w *watch) stop() {
	close(w.quit)
	<-w.gone
}
