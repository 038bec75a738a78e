package walk

import (
	"cmp"

	"dlock/engine"
	"dlock/internal/sim/feature"
)

// What snapshots cover. List a feature only once its state is saved and restored.
var (
	mergedProgram = feature.Allow[engine.Program]("Settings", "Clients", "Owners", "Texts", "Effects", "Roots", "Steps", "Blocks", "Messages",
		"ServerIDs", "Lines", "Locks", "Resources", "LockIDs", "Whole", "Millis", "Holes", "Ties", "Sessions", "Fairness")
	mergedSettings = feature.Allow[engine.Settings]("Servers", "Quorum", "Fencing", "FenceAt", "Leases", "Handback", "Tokens", "Validity",
		"Margin", "Judge", "LockDelay", "Reentrant", "OwnerCheck", "Permits", "Initial", "Waiting", "QueueGrace", "Horizon",
		"Deadline", "DeadlineAfter", "LossNotice", "Overdue", "RenewRetry", "DriftPercent", "TimeoutPercent", "TTLFactor", "RestartLeases",
		"Counted", "Upgrade", "DelayAfter", "CrashCloses", "DeadlockCheck", "DeadlockAfter")
	mergedSteps = feature.Steps{
		Verbs: []engine.Verb{engine.Acquire, engine.Renew, engine.Release, engine.Read, engine.Append, engine.Write, engine.Do, engine.Check,
			engine.Notice, engine.Pause, engine.Crash, engine.WatchdogStop, engine.Assume, engine.ClientClock, engine.ServerCrash,
			engine.ServerRestart, engine.ServerClock, engine.ServerRevoke, engine.ResourceForget, engine.Cut, engine.Heal, engine.ClientRestart,
			engine.Connect, engine.Keepalive, engine.KeepaliveStop, engine.Disconnect},
		Taken:  true,
		Guards: engine.GuardVersion | engine.GuardLock | engine.GuardBefore | engine.GuardOnce,
		Fields: feature.Allow[engine.Step]("Line", "Repeat", "Verb", "Client", "Lock", "Of", "At", "K", "Last", "TTL", "Servers", "Resource",
			"Also", "Afresh", "Retry", "RetryUntil", "RetryPlus", "Watchdog", "Owner", "Recreate", "Text", "If", "Guards", "Before", "BeforePlus",
			"PauseFor", "PauseUntil", "UntilPlus", "Messages", "ClockBy", "ClockStop", "ClockRate", "Restart", "Frozen", "Blocks", "Hole",
			"Steal", "GiveUp", "Tries", "Shared", "Wait", "Look", "As", "InSession"),
	}
)

// Mergeable reports whether snapshots cover the whole state of a program. If not, its members are walked one by one.
func Mergeable(p *engine.Program) bool {
	name, _ := unmergeable(p)
	return name == ""
}

// unmergeable implements walkhook.Unmergeable.
func unmergeable(p *engine.Program) (string, int) {
	for lock := range int32(p.LockCount()) {
		s := p.SettingsOf(lock)
		if name := cmp.Or(mergedSettings.Unsupported(s), unmergedValue(s)); name != "" {
			return string(name), -1
		}
	}
	for i := range p.Steps {
		s := &p.Steps[i]
		if name := cmp.Or(mergedSteps.Unsupported(p, s), named("If", s.If > engine.CondValid), named("Restart", s.Restart > engine.RestartWiped)); name != "" {
			return string(name), i
		}
	}
	return string(mergedProgram.Unsupported(p)), -1
}

// unmergedValue bounds the values of settings, so that a new word of an old setting is unsupported too.
func unmergedValue(s *engine.Settings) feature.Name {
	return cmp.Or(
		named("DelayAfter", s.DelayAfter > engine.DelayAfterDisconnect),
		named("Judge", s.Judge > engine.JudgeObserved),
		named("Fencing", s.Fencing > engine.FencingStrict),
		named("FenceAt", s.FenceAt > engine.FenceAtGrant),
		named("Handback", s.Handback > engine.HandbackEverywhere),
		named("Tokens", s.Tokens > engine.TokensOrdered),
		named("Waiting", s.Waiting > engine.ByQueue),
		named("Deadline", s.Deadline > engine.DeadlineFixed),
		named("LossNotice", s.LossNotice > engine.LossByWatch),
		named("Overdue", s.Overdue > engine.OverdueSend),
		named("RestartLeases", s.RestartLeases > engine.LeasesDropped),
	)
}

func named(name feature.Name, used bool) feature.Name {
	if used {
		return name
	}
	return ""
}
