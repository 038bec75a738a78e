package walk

import "dlock/engine"

// uses says which parts of a state a program looks at, so that snapshots leave out the others.
type uses struct {
	time      bool // an absolute tick that is not in the queue from the start: then the time itself is part of a state
	counters  bool // tokens come from several counters, or from one that a wiped server starts again: distances matter
	valid     bool // "if valid" looks at the client's own reckoning
	validity  bool // so does the rule that denies a slow grant
	clocks    bool // a clock may be set back
	faults    bool // a server may crash
	cuts      bool // a client may be cut off
	callerTTL bool // judge caller-ttl asks for the client's last ttl
	releases  bool // an owner may end a lease
	told      bool // what a client does may depend on what it believes
	once      bool // "guard once" asks the resource which effects it knows
	observed  bool // some lock has judge observed
	deadlines bool // clients have renewal deadlines
	watches   bool // holders watch their leases
	restarts  bool // a client may restart
	messages  bool // a request to the servers, or its answer, may be late or lost
	retries   bool // somebody may still wait at the horizon
	renewals  bool // there are watchdogs or keepalives
	sessions  bool
	queues    bool
	fairness  bool
	places    bool // a server may have several leases of a lock
	nesting   bool // re-entries or upgrades are counted
	outlived  bool // a session may be prolonged while a client that has a lease in it is down
	aliases   bool // a client uses an owner id other than its name
	ownLease  bool // a client's lease is its own: the servers' clocks judge, owners are checked and have one client each
}

func usesOf(p *engine.Program) uses {
	u := uses{ownLease: true, deadlines: p.Settings.Deadline != engine.DeadlineOff, watches: p.Settings.LossNotice == engine.LossByWatch,
		fairness: p.Fairness}
	counters, wipes, crashes := false, false, false
	for lock := range int32(p.LockCount()) {
		counters = counters || p.SettingsOf(lock).Tokens == engine.TokensCounters
		u.addSettings(p.SettingsOf(lock))
	}
	for i := range p.Messages {
		if m := &p.Messages[i]; !m.Lost && !m.Plus {
			u.time = true
		}
	}
	for i := range p.Steps {
		s := &p.Steps[i]
		wipes = wipes || s.Verb == engine.ServerRestart && s.Restart == engine.RestartWiped
		crashes = crashes || s.Verb == engine.Crash
		u.addStep(s)
	}
	u.counters = counters && (wipes || p.Settings.Servers > 1)
	u.outlived = u.sessions && crashes && (u.aliases || u.messages)
	u.releases = u.releases || u.nesting || p.Settings.CrashCloses
	u.told = u.told || u.sessions || u.nesting || u.places
	u.ownLease = u.ownLease && !u.aliases
	return u
}

func (u *uses) addSettings(set *engine.Settings) {
	u.validity = u.validity || set.Validity || set.DriftPercent > 0
	u.observed = u.observed || set.Judge == engine.JudgeObserved
	u.callerTTL = u.callerTTL || set.Judge == engine.JudgeCallerTTL
	u.places = u.places || set.Permits > 1
	u.nesting = u.nesting || set.Counted || set.Upgrade
	u.ownLease = u.ownLease && set.Judge == engine.JudgeServer && set.OwnerCheck
}

func (u *uses) addStep(s *engine.Step) {
	repeats := s.Retry > 0 || s.Wait
	u.valid = u.valid || s.If == engine.CondValid
	u.restarts = u.restarts || s.Verb == engine.ClientRestart
	u.faults = u.faults || s.Verb == engine.ServerCrash
	u.cuts = u.cuts || s.Verb == engine.Cut
	u.once = u.once || s.Guards&engine.GuardOnce != 0
	u.releases = u.releases || s.Verb == engine.Release || s.Verb == engine.Disconnect || s.Also.Len() > 0
	u.told = u.told || s.Verb == engine.Check || s.Verb == engine.Renew || s.Watchdog > 0 || s.Also.Len() > 0
	u.messages = u.messages || s.Messages.Len() > 0 && !s.Verb.AtResource()
	u.retries = u.retries || repeats
	u.renewals = u.renewals || s.Watchdog > 0
	u.sessions = u.sessions || s.InSession || s.Verb.OfSession()
	u.queues = u.queues || s.Wait
	u.places = u.places || s.Shared
	u.aliases = u.aliases || namesOwner(s) && s.Owner != s.Client
	u.ownLease = u.ownLease && !s.Steal
	u.clocks = u.clocks || s.Verb == engine.ClientClock || s.Verb == engine.ServerClock || s.Frozen
	u.time = u.time || s.Repeat == engine.Every ||
		repeats && s.RetryUntil != engine.Forever && !s.RetryPlus ||
		s.Guards&engine.GuardBefore != 0 && !s.BeforePlus ||
		s.Verb == engine.Pause && s.PauseFor < 0 && !s.UntilPlus
}

// grants reports whether a client has to remember which acquire its belief rests on, to run that one's "when lost" block.
func (u *uses) grants() bool { return u.deadlines || u.watches || u.sessions }
