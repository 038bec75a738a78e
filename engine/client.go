package engine

// NoLease marks a client that has no lease by its own reckoning.
const NoLease Tick = -1 << 62

// Client is what a client is, whatever it asks for.
type Client struct {
	Clock       Clock
	PausedUntil Tick
	DeferTo     Tick // the pause's end that DeferLine belongs to
	DeferLine   int32
	Crashed     bool
	Life        int32 // how often it has restarted
	Down        int32 // the fault that it is down by, if it crashed
	First       int32 // its life's first trial in the record, or an earlier one
	Session     int32 // its newest
	Saw         bool  // judge observed: it remembers something
}

// Standing is what a client knows of a lock.
type Standing struct {
	Token      int64
	TTL        Tick // of its last grant or good renewal
	Shared     bool // its last acquire or grant shares the lock
	ValidUntil Tick // on its own clock; NoLease without a grant
	Owner      int32
	Belief     int32
	Wants      int32 // the number of its present wish for the lock, 0 for none: from an acquire until it lets go
	Wishes     int32 // numbers given out
	Watchdog   int32 // the generation of the renewals under way, 0 for none
	Dogs       int32 // generations given out
	LossTold   bool  // the watchdog's "when lost" ran
	Checked    bool  // its last check said yes
	Leased     bool  // its last acquire asked for leases of their own
	Session    int32 // that of its last acquire
	granted    int32 // 1 plus the acquire that its belief rests on; 0 for none
	nesting    nesting
}

// grantStep returns the acquire that the client's belief rests on, or the fallback.
func (c *Standing) grantStep(fallback int32) int32 {
	if c.granted == 0 {
		return fallback
	}
	return c.granted - 1
}

// Copy is what a client knows of a resource.
type Copy struct {
	Value   int32
	Version int64
}

// renew asks the servers to move the ends of the client's leases; background renewals are a watchdog's.
func (w *World) renew(i, lock int32, ttl Tick, background bool) {
	s := &w.p.Steps[i]
	w.ask(Op{Verb: Renew, Step: i, Lock: lock, TTL: ttl, Background: background, Recreate: s.Recreate})
}

// release lets go at the send: the client stops believing and relies on nothing, whether or not a server hears of it.
func (w *World) release(i, lock int32, background bool) {
	s := &w.p.Steps[i]
	if w.Standing(s.Client, lock).nesting.depth > 0 {
		w.releaseNested(i, lock, background)
		return
	}
	w.disbelieve(s.Client, lock, ByRelease)
	w.Standing(s.Client, lock).Watchdog = 0
	for sv, end := w.parts(lock); sv < end; sv++ {
		w.cutPromises(s.Client, sv)
	}
	w.ask(Op{Verb: Release, Step: i, Lock: lock, Background: background})
}

// pushRenewal queues a watchdog's next renewal, up to the horizon.
func (w *World) pushRenewal(step, lock, client, dog int32, at Tick) {
	if at <= w.Horizon {
		w.Push(Item{Tick: at, Line: w.p.Steps[step].Line, Server: None, Client: client, Kind: ItemRenew, Lock: uint16(lock), Of: step,
			Arg: dog})
	}
}

// Watching tells whether a renewal's watchdog was not stopped or replaced since.
func (w *World) Watching(it *Item) bool {
	return w.Standing(it.Client, int32(it.Lock)).Watchdog == it.Arg
}

// rewatch queues the renewal after one.
func (w *World) rewatch(it *Item) {
	w.pushRenewal(it.Of, int32(it.Lock), it.Client, it.Arg, it.Tick+w.p.Steps[it.Of].Watchdog)
}

// watch makes a watchdog's renewal, which goes on whatever comes of it.
func (w *World) watch(it *Item) {
	if !w.Watching(it) {
		return
	}
	w.rewatch(it)
	w.startTrying(it.Client, int32(it.Lock), 0)
	w.renew(it.Of, int32(it.Lock), w.p.Steps[it.Of].TTL, true)
}
