package study

import (
	"errors"
	"slices"
)

// checkpointMillis is the shortest time between two checkpoints.
const checkpointMillis = 10_000

// Checkpointer decides when to save the progress of a file's searches, and which parts to save.
type Checkpointer struct {
	Done    []Part // of the blocks before the current one
	Resumed []Part // kept for blocks that the search has not reached, or leaves out
	Write   func([]Part) error
	Millis  func() int64 // time since the start

	next int64
	err  error
}

// Offer is an Options.Checkpoint. The first call always saves; after that, saving takes at most a twentieth of the time.
func (c *Checkpointer) Offer(part func() *Part) {
	if began := c.Millis(); began >= c.next {
		c.err = c.Save(*part())
		now := c.Millis()
		c.next = now + max(checkpointMillis, 20*(now-began))
	}
}

// Save writes a checkpoint now. Its error includes those of earlier calls of Offer.
func (c *Checkpointer) Save(current ...Part) error {
	parts := slices.Concat(c.Done, current)
	for _, old := range c.Resumed {
		if !slices.ContainsFunc(parts, func(p Part) bool { return p.Block == old.Block }) {
			parts = append(parts, old)
		}
	}
	return errors.Join(c.err, c.Write(parts))
}
