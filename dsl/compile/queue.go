package compile

import (
	"dlock/dsl"
	"dlock/engine"
)

// checkQueues looks whether those who wait have a queue, and whether something orders it. Both depend on settings that may differ
// from cell to cell and from lock to lock.
func (b *Binder) checkQueues() {
	if !b.plan.queues && b.sc.nodes[setWaiting].from == byDefault || !b.good[setServers] || !b.good[setPermits] {
		return
	}
	b.fillSettings()
	for lock := range int32(b.prog.LockCount()) {
		if b.prog.SettingsOf(lock).Waiting == engine.ByQueue {
			b.checkQueue(lock)
		}
	}
	for i := range b.plan.checks {
		c := &b.plan.checks[i]
		if s := &b.prog.Steps[c.step]; s.Wait && b.prog.SettingsOf(s.Lock).Waiting == engine.ByPoll {
			b.faults.add(dsl.CodeQueue, c.src.Wait.Span, "the lock has no queue to wait in", "With `waiting poll` it is free until somebody asks again.",
				b.queueHint(s.Lock))
		}
	}
}

// queueHint says what gives a lock a queue, and what does without one.
func (b *Binder) queueHint(lock int32) string {
	set := b.prog.SettingsOf(lock)
	needs := "write `waiting queue`"
	if !set.OrdersQueue() {
		needs += " and `tokens ordered`"
	}
	if !set.JudgesQueue() {
		needs += " and `judge server`"
	}
	return needs + ", or ask again with `retry every 1` in place of `wait`"
}

// checkQueue looks at the settings of a lock with a queue. Each fault stands at the line that does not go together with the queue.
func (b *Binder) checkQueue(lock int32) {
	set := b.prog.SettingsOf(lock)
	if !set.OrdersQueue() {
		_, at := b.valueFor(lock, setWaiting)
		hint := "write `tokens ordered`, or `servers 1`"
		if b.plan.highest > 1 {
			hint = "write `tokens ordered`"
		}
		b.faults.advise(dsl.CodeQueue, at, "nothing orders the queue", "Several servers that count for themselves do not agree on who came first.",
			b.exclude(hint, nil, compare(setting(setServers), "==", num(1))))
	}
	if !set.JudgesQueue() {
		_, at := b.valueFor(lock, setJudge)
		b.faults.add(dsl.CodeQueue, at, "a queue does not go together with `judge "+dsl.SettingWords("judge")[set.Judge]+"`", "The lock passes on when nobody asks, so there is no asker who could say that the lease is over.",
			"write `judge server`")
	}
}
