package walk

import "dlock/engine"

// uses says which parts of a state a program looks at, so that snapshots leave out the others.
type uses struct {
	time      bool // an absolute tick that is not in the queue from the start: then the time itself is part of a state
	counters  bool // tokens come from several counters, or from one that a wiped server starts again: distances matter
	valid     bool // "if valid" looks at the client's own reckoning
	clocks    bool // a clock may be set back
	cuts      bool // a client may be cut off
	ended     bool // somebody still looks at a lease that is over by its server's clock
	callerTTL bool // judge caller-ttl asks for the client's last ttl
	releases  bool // somebody may release
	told      bool // a check or a renewal may tell a client that it has the lock: then beliefs are looked at
	once      bool // "guard once" asks the resource which effects it knows
	observed  bool // some lock has judge observed
	deadlines bool // clients have renewal deadlines
	restarts  bool // a client may restart
	ownLease  bool // a client's lease is its own: the servers' clocks judge, owners are checked and have one client each
}

func usesOf(p *engine.Program) uses {
	u := uses{ownLease: true, deadlines: p.Settings.Deadline != engine.DeadlineOff}
	counters := false
	for lock := range int32(p.LockCount()) {
		set := p.SettingsOf(lock)
		counters = counters || set.Tokens == engine.TokensCounters
		u.ended = u.ended || set.Judge != engine.JudgeServer || set.LockDelay > 0
		u.observed = u.observed || set.Judge == engine.JudgeObserved
		u.callerTTL = u.callerTTL || set.Judge == engine.JudgeCallerTTL
		u.ownLease = u.ownLease && set.Judge == engine.JudgeServer && set.OwnerCheck
	}
	u.counters = counters && p.Settings.Servers > 1
	for i := range p.Messages {
		if m := &p.Messages[i]; !m.Lost && !m.Plus {
			u.time = true
		}
	}
	for i := range p.Steps {
		s := &p.Steps[i]
		u.valid = u.valid || s.If == engine.CondValid
		u.restarts = u.restarts || s.Verb == engine.ClientRestart
		u.cuts = u.cuts || s.Verb == engine.Cut
		u.once = u.once || s.Guards&engine.GuardOnce != 0
		u.releases = u.releases || s.Verb == engine.Release
		u.told = u.told || s.Verb == engine.Check || s.Verb == engine.Renew || s.Watchdog > 0
		u.ownLease = u.ownLease && !s.Steal && (s.Verb != engine.Acquire || s.Owner == s.Client)
		u.clocks = u.clocks || s.Verb == engine.ClientClock || s.Verb == engine.ServerClock || s.Frozen
		u.counters = u.counters ||
			s.Verb == engine.ServerRestart && s.Restart == engine.RestartWiped && counters
		u.time = u.time || s.Repeat == engine.Every ||
			s.Verb == engine.Acquire && s.Retry > 0 && s.RetryUntil != engine.Forever && !s.RetryPlus ||
			s.Guards&engine.GuardBefore != 0 && !s.BeforePlus ||
			s.Verb == engine.Pause && s.PauseFor < 0 && !s.UntilPlus
	}
	u.ownLease = u.ownLease && !u.clocks
	return u
}
