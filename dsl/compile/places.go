package compile

import (
	"fmt"
	"slices"

	"dlock/dsl"
	"dlock/engine"
)

// sharing is a lock that some acquire shares, with the first one that does.
type sharing struct {
	lock, step int32
	owners     int64 // that ask for it
	at         dsl.Span
}

// findSharing lists the locks that are shared.
func (p *Plan) findSharing() {
	for lock := range int32(p.proto.prog.LockCount()) {
		owners := p.proto.prog.Sharers(lock)
		for i := range p.checks {
			if c := &p.checks[i]; owners > 0 && c.src.Shared && p.proto.prog.Asks(c.step, lock) {
				p.sharing = append(p.sharing, sharing{lock: lock, step: c.step, owners: int64(owners), at: c.src.Span})
				break
			}
		}
	}
}

// checkPlaces looks at how many leases of each lock a server can have at once: room for all of them is made before a run begins.
func (b *Binder) checkPlaces() {
	own := slices.ContainsFunc(b.plan.own, func(o ownSetting) bool { return o.setting == setPermits })
	if !own && len(b.plan.sharing) == 0 && b.sc.nodes[setPermits].from == byDefault || !b.good[setPermits] {
		return
	}
	places := int64(0)
	for lock := range int32(b.prog.LockCount()) {
		permits, at := b.valueFor(lock, setPermits)
		room, shared := permits, false
		for _, s := range b.plan.sharing {
			if s.lock != lock || b.gone[s.step] {
				continue
			}
			if permits > 1 {
				b.faults.advise(dsl.CodeSharedPermits, s.at, fmt.Sprintf("a lock with %d permits cannot be shared", permits),
					"Permits say how many may have the lock. `shared` says that any number may, but nobody beside one who has it alone.",
					b.exclude("delete `shared`, or give the lock one permit", []int32{s.step}, compare(setting(setPermits), "==", num(1))))
			}
			room, shared, at = max(room, s.owners), true, s.at
		}
		if word, _ := encodeWord("judge", "observed"); shared || permits > 1 {
			if judge, _ := b.valueFor(lock, setJudge); judge == word {
				b.faults.add(dsl.CodeSharedPermits, at, "with `judge observed` one client at a time has the lock",
					"An asker watches the one record that a server has of the lock.", "write another `judge`, or leave out `permits` and `shared`")
			}
		}
		places += room
	}
	if servers := b.slots[setServers]; places*servers > engine.MaxPlaces {
		at := b.sc.nodes[setPermits].span
		if len(b.plan.sharing) > 0 {
			at = b.plan.sharing[0].at
		}
		b.faults.add(dsl.CodeLimit, at, fmt.Sprintf("%d servers could have %d leases at once, but may have %d at most", servers, places*servers, engine.MaxPlaces),
			"A server has room for a lease for each permit, or for each owner that asks for a lock which is shared.", "use fewer servers or permits, or let fewer clients share a lock")
	}
}

// valueFor gives a setting's value for a lock, and where it is set: its own, or the one that holds for all.
func (b *Binder) valueFor(lock, setting int32) (int64, dsl.Span) {
	for i := range b.plan.own {
		own := &b.plan.own[i]
		if own.lock != lock || own.setting != setting {
			continue
		}
		if own.code.missing() {
			return own.value, own.at
		}
		if n, ok := b.eval(own.code); ok {
			return n, own.at
		}
	}
	return b.slots[setting], b.sc.nodes[setting].span
}
