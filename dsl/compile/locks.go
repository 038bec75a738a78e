package compile

import (
	"fmt"
	"reflect"
	"slices"

	"dlock/dsl"
	"dlock/engine"
)

// The limits that both sides have are the same.
const (
	_ = uint(engine.MaxLocks-dsl.MaxLocks) + uint(dsl.MaxLocks-engine.MaxLocks)
	_ = uint(engine.MaxResources-dsl.MaxResources) + uint(dsl.MaxResources-engine.MaxResources)
)

// ownSetting is a setting that holds for one lock alone. It goes before what any other line, a sweep or the command line says of all.
type ownSetting struct {
	lock, setting int32
	value         int64
	code          code // of a number; missing for a word
	text          string
	at            dsl.Span
}

// locks lays out the locks and resources that have names.
func (sh *shaper) locks(s *dsl.Script) {
	for i, l := range s.Locks {
		sh.prog.Locks = append(sh.prog.Locks, engine.Lock{Name: l.Name, Line: int32(l.Span.Start.Line)})
		for _, set := range l.Settings {
			own := ownSetting{lock: int32(i), setting: settingIndex(set.Name), text: set.Value.Text, at: set.Value.Span, code: sh.ev.add(set.Value.Expr)}
			if set.Value.Expr == nil {
				own.value, _ = encodeWord(set.Name, set.Value.Word)
			}
			sh.plan.own = append(sh.plan.own, own)
			sh.plan.queues = sh.plan.queues || own.setting == setWaiting
		}
	}
	for _, r := range s.Resources {
		lock := slices.IndexFunc(s.Locks, func(l *dsl.Lock) bool { return l.Name == r.Lock })
		sh.prog.Resources = append(sh.prog.Resources, engine.Guarded{Name: r.Name, Lock: int32(lock)})
	}
}

// about says which locks and which resource a step is about.
func (sh *shaper) about(s *dsl.Step, out *engine.Step) {
	if len(sh.prog.Locks) == 0 {
		return
	}
	lock := func(name string) int32 {
		return int32(slices.IndexFunc(sh.prog.Locks, func(l engine.Lock) bool { return l.Name == name }))
	}
	if s.Of != "" {
		out.Of = sh.resource(s.Of)
		out.Lock = sh.prog.Resources[out.Of].Lock
	}
	for i, name := range s.Locks {
		if i == 0 {
			out.Lock, out.Also.Lo = lock(name), int32(len(sh.prog.LockIDs))
		} else {
			sh.prog.LockIDs = append(sh.prog.LockIDs, lock(name))
		}
		out.Also.Hi = int32(len(sh.prog.LockIDs))
	}
}

// resource gives the number of a resource, engine.None for the name "".
func (sh *shaper) resource(name string) int32 {
	return int32(slices.IndexFunc(sh.prog.Resources, func(r engine.Guarded) bool { return r.Name == name }))
}

// askWhoOvertakes notes that the law unfair is judged for a lock, engine.None for all.
func (sh *shaper) askWhoOvertakes(lock int32) {
	sh.prog.Fairness = true
	for i := range sh.prog.Locks {
		if lock == engine.None || lock == int32(i) {
			sh.prog.Locks[i].Fairness = true
		}
	}
}

// checkOwn looks at the numbers that are set for one lock alone.
func (b *Binder) checkOwn() {
	for i := range b.plan.own {
		own := &b.plan.own[i]
		if own.code.missing() {
			continue
		}
		n, ok := b.eval(own.code)
		if ok {
			if problem := checkSetting(own.setting, n, b.prog.Millis); problem != "" {
				b.faults.add(dsl.CodeSettingValue, own.at, fmt.Sprintf("%s, at the lock %q", problem, b.prog.Locks[own.lock].Name), "", settingHint(own.setting, n, b.prog.Millis))
			}
		}
	}
}

// fillLocks gives every lock the program's settings, and then its own.
func (b *Binder) fillLocks() {
	for i := range b.prog.Locks {
		b.prog.Locks[i].Settings = b.prog.Settings
	}
	for i := range b.plan.own {
		own := &b.plan.own[i]
		into := &b.prog.Locks[own.lock].Settings
		if own.setting == setInitial {
			into.Initial = own.text
			continue
		}
		value := own.value
		if !own.code.missing() {
			value, _ = b.eval(own.code)
		}
		landings()[own.setting].land(reflect.ValueOf(into).Elem(), value)
	}
}
