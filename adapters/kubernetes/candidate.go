package main

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/client-go/tools/leaderelection"
)

// candidate runs the election for one lock.
type candidate struct {
	name    string
	leading atomic.Bool

	sync.Mutex
	settings
	elector *leaderelection.LeaderElector
	lock    *observedLock
	elected chan context.Context // a term of office, which the library cancels
	stop    func()               // ends the election and waits for it
}

type settings struct {
	owner       string
	ttl, period time.Duration
}

// configure keeps the elector if it can, because a Lease expires only for an elector that has seen it unchanged for a ttl.
func (c *candidate) configure(r request) (err error) {
	s := settings{r.Owner, (r.TTL + 999).duration().Truncate(time.Second), r.Watchdog.duration()}
	if s.period == 0 {
		s.period = s.ttl * 2 / 15 // a leader always renews, usually every 2s of 15s
	}
	if r.Retry > 0 {
		s.period = min(s.period, r.Retry.duration()) // the library has one period for both
	}
	if c.elector != nil && s == c.settings {
		return nil
	}
	elected := make(chan context.Context)
	c.settings, c.elected, c.lock = s, elected, observe(lease(c.name, s.owner))
	c.elector, err = leaderelection.NewLeaderElector(leaderelection.LeaderElectionConfig{
		Lock:          c.lock,
		LeaseDuration: s.ttl,
		RenewDeadline: s.ttl * 2 / 3, // as in the usual 15s and 10s
		RetryPeriod:   s.period,
		Callbacks: leaderelection.LeaderCallbacks{
			OnStartedLeading: func(term context.Context) {
				select {
				case elected <- term:
				case <-term.Done():
				}
			},
			OnStoppedLeading: func() {},
		},
	})
	return err
}

func (c *candidate) acquire(r request) message {
	c.Lock()
	defer c.Unlock()
	if r.TTL == 0 {
		return unsupported("a Lease needs a ttl")
	}
	if c.leading.Load() {
		return outcome("granted")
	}
	if err := c.configure(r); err != nil {
		return unsupported(err.Error())
	}
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	c.stop = func() { cancel(); running.Wait() }
	c.lock.refused.Stop()
	running.Go(func() { c.elector.Run(ctx) })

	var timeout <-chan time.Time
	if r.Timeout > 0 {
		timeout = time.After(r.Timeout.duration())
	}
	for tries := 1; ; tries++ {
		select {
		case term := <-c.elected:
			c.leading.Store(true)
			running.Go(func() {
				<-term.Done()
				if c.leading.Swap(false) {
					send(message{"event": "lost", "lock": c.name})
				}
			})
			return outcome("granted")
		case <-c.lock.refused.C:
			if (r.Wait || r.Retry > 0) && tries != r.Tries {
				continue
			}
		case <-timeout:
		}
		c.stop()
		if c.lock.err != nil {
			return unknown(c.lock.err)
		}
		return outcome("denied")
	}
}

// release clears the holder itself. ReleaseOnCancel would do that, but also keeps a cut-off leader in office for a second RenewDeadline.
func (c *candidate) release() message {
	if !c.leading.Swap(false) {
		return outcome("expired")
	}
	c.Lock()
	defer c.Unlock()
	c.stop()
	ctx, cancel := context.WithTimeout(context.Background(), c.ttl)
	defer cancel()
	record, _, err := c.lock.Get(ctx)
	mine := err == nil && record.HolderIdentity == c.lock.Identity()
	if mine {
		record.HolderIdentity = ""
		err = c.lock.Update(ctx, *record)
	}
	if c.lock.err != nil {
		return unknown(c.lock.err)
	}
	return either(mine && err == nil, "released", "expired")
}
