package walk

import (
	"dlock/engine"
	"dlock/internal/sim/feature"
)

// What snapshots cover. List a feature only once its state is saved and restored.
var (
	mergedProgram = feature.Allow[engine.Program]("Settings", "Clients", "Owners", "Texts", "Effects", "Roots", "Steps", "Blocks", "Messages",
		"ServerIDs", "Lines", "Locks", "Resources", "LockIDs", "Whole", "Millis", "Holes", "Ties")
	mergedSettings = feature.Allow[engine.Settings]("Servers", "Quorum", "Fencing", "FenceAt", "Leases", "Handback", "Tokens", "Validity",
		"Margin", "Judge", "LockDelay", "Reentrant", "OwnerCheck", "Permits", "Initial", "Waiting", "QueueGrace", "Horizon",
		"Deadline", "DeadlineAfter", "LossNotice", "Overdue", "RenewRetry", "DriftPercent", "TimeoutPercent", "TTLFactor", "RestartLeases")
	mergedSteps = feature.Steps{
		Verbs: []engine.Verb{engine.Acquire, engine.Renew, engine.Release, engine.Read, engine.Append, engine.Write, engine.Do, engine.Check,
			engine.Notice, engine.Pause, engine.Crash, engine.WatchdogStop, engine.Assume, engine.ClientClock, engine.ServerCrash,
			engine.ServerRestart, engine.ServerClock, engine.ServerRevoke, engine.ResourceForget, engine.Cut, engine.Heal},
		Guards: engine.GuardVersion | engine.GuardLock | engine.GuardBefore | engine.GuardOnce,
		Fields: feature.Allow[engine.Step]("Line", "Repeat", "Verb", "Client", "Lock", "Of", "At", "K", "Last", "TTL", "Servers", "Resource",
			"Also", "Afresh", "Retry", "RetryUntil", "RetryPlus", "Watchdog", "Owner", "Recreate", "Text", "If", "Guards", "Before", "BeforePlus",
			"PauseFor", "PauseUntil", "UntilPlus", "Messages", "ClockBy", "ClockStop", "ClockRate", "Restart", "Frozen", "Blocks", "Hole",
			"Steal", "GiveUp", "Tries"),
	}
)

// Mergeable reports whether snapshots cover the whole state of a program. If not, its members are walked one by one.
func Mergeable(p *engine.Program) bool {
	for lock := range int32(p.LockCount()) {
		if s := p.SettingsOf(lock); mergedSettings.Unsupported(s) != "" || !mergedValues(s) {
			return false
		}
	}
	for i := range p.Steps {
		if s := &p.Steps[i]; mergedSteps.Unsupported(p, s) != "" || s.If > engine.CondValid || s.Restart > engine.RestartWiped ||
			s.Repeat == engine.AfterOutcome && s.Repeats() {
			return false
		}
	}
	return mergedProgram.Unsupported(p) == ""
}

// mergedValues bounds the values of settings, so that a new word of an old setting is unsupported too.
func mergedValues(s *engine.Settings) bool {
	return s.Permits <= 1 && s.Judge <= engine.JudgeObserved && s.Fencing <= engine.FencingStrict && s.FenceAt <= engine.FenceAtGrant &&
		s.Handback <= engine.HandbackEverywhere && s.Tokens <= engine.TokensOrdered && s.Waiting <= engine.ByQueue &&
		s.Deadline <= engine.DeadlineFixed && s.LossNotice <= engine.LossSilent && s.Overdue <= engine.OverdueSend &&
		(s.RestartLeases == engine.LeasesKept || s.RestartLeases == engine.LeasesDropped)
}
