package engine

// Deadline says when a holder whose renewals fail gives up by its own clock.
type Deadline uint8

// The renew-deadline settings. All but DeadlineFixed count from the last successful answer.
const (
	DeadlineOff   Deadline = iota
	DeadlineTTL            // one ttl
	DeadlineEarly          // two thirds of the ttl
	DeadlineLate           // two thirds of the ttl, and one more ttl
	DeadlineFixed          // Settings.DeadlineAfter from the first renewal after that answer
)

// LossNotice says how a holder learns that the servers no longer have its lock.
type LossNotice uint8

// The loss-notice settings.
const (
	LossByRenewal  LossNotice = iota // from a refused background renewal
	LossByDeadline                   // a refused renewal is retried
	LossSilent                       // a refused renewal only stops the renewals
	LossByWatch                      // as LossByRenewal, and at once if it reaches the servers
)

// Overdue says what becomes of a background renewal that is due during a pause.
type Overdue uint8

// The renew-overdue settings.
const (
	OverdueSkip Overdue = iota
	OverdueSend
)

// RestartLeases says what a plain restart does to a server's leases and sessions.
type RestartLeases uint8

// The restart-leases settings.
const (
	LeasesKept RestartLeases = iota
	LeasesRenewed
	LeasesDropped
)

// DelayAfter says what starts the lock-delay.
type DelayAfter uint8

// The delay-after settings; the second includes the first.
const (
	DelayAfterExpiry DelayAfter = iota
	DelayAfterDisconnect
)

// trusted returns for how long a client counts on a lease with a ttl.
func (s *Settings) trusted(ttl Tick) Tick {
	if !s.Leases || ttl == Forever {
		return Forever
	}
	return ttl - ttl*Tick(s.DriftPercent)/100
}

// timeout returns after how many ticks a client stops waiting for the answers to a request; 0 means never.
func (w *World) timeout(o *Op) Tick {
	if o.Verb != Acquire && o.Verb != Renew {
		return 0
	}
	if own := w.p.Steps[o.Step].GiveUp; own > 0 && !o.Background {
		return own
	}
	if o.Wait || o.TTL == Forever {
		return 0
	}
	return (o.TTL*Tick(w.p.Settings.TimeoutPercent) + 99) / 100
}
