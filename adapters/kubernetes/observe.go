package main

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
)

// settle is how long the elector may take between two calls of one try.
const settle = 40 * time.Millisecond

// observedLock passes calls on unchanged and notices a failed try, for which the library has no callback.
type observedLock struct {
	resourcelock.Interface
	refused *time.Timer // fires when the calls stop without a successful write
	err     error       // of the last call, unless the server's answer was definite
}

func observe(lock resourcelock.Interface) *observedLock {
	return &observedLock{Interface: lock, refused: time.NewTimer(settle)}
}

// Get reads the Lease.
func (l *observedLock) Get(ctx context.Context) (*resourcelock.LeaderElectionRecord, []byte, error) {
	l.refused.Stop()
	record, raw, err := l.Interface.Get(ctx)
	return record, raw, l.finish(false, err)
}

// Create writes the first Lease.
func (l *observedLock) Create(ctx context.Context, record resourcelock.LeaderElectionRecord) error {
	l.refused.Stop()
	return l.finish(true, l.Interface.Create(ctx, record))
}

// Update takes, renews or releases the Lease.
func (l *observedLock) Update(ctx context.Context, record resourcelock.LeaderElectionRecord) error {
	l.refused.Stop()
	return l.finish(true, l.Interface.Update(ctx, record))
}

func (l *observedLock) finish(write bool, err error) error {
	l.err = err
	if errors.IsNotFound(err) || errors.IsConflict(err) || errors.IsAlreadyExists(err) {
		l.err = nil
	}
	if !write || err != nil {
		l.refused.Reset(settle)
	}
	return err
}
