package walk_test

import (
	"bytes"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"dlock/engine"
	"dlock/engine/walk"
)

// unencoded lists the fields of the world that no snapshot needs, by the reason.
var unencoded = map[string]string{
	"constant":             "p rec walker remote Replies initials restarts Servers.Lock Servers.Place Servers.Next",
	"scratch or a limit":   "voters ends Work requests bytes lengths Ops.on Ops.Looks Ops.Learned",
	"only its order":       "Now.Seq seq age Queue.age Standings.Wishes Standings.Dogs Links.Beats",
	"follows from others":  "Ops.ID Ops.Line Ops.Wait Clients.Saw timers.client timers.lock timers.session",
	"queued again":         "Wakes Queued nextWatch timers.queued",
	"only for the record":  "Clients.First Clients.Down Sessions.Entry Ops.Event Ops.First Answers.Reply",
	"refused by Mergeable": "Ops.Need",
}

// leaves calls visit for each number and flag below a value. An empty slice counts as one zero element.
func leaves(path string, v reflect.Value, skip []string, visit func(string, reflect.Value)) {
	switch {
	case slices.Contains(skip, path):
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			f := v.Field(i)
			leaves(strings.TrimPrefix(path+"."+v.Type().Field(i).Name, "."), reflect.NewAt(f.Type(), f.Addr().UnsafePointer()).Elem(), skip, visit)
		}
	case v.Kind() == reflect.Slice && v.Len() == 0:
		leaves(path, reflect.New(v.Type().Elem()).Elem(), skip, visit)
	case v.Kind() == reflect.Slice:
		for i := range v.Len() {
			leaves(path, v.Index(i), skip, visit)
		}
	default:
		visit(path, v)
	}
}

// noticed reports whether changing the nth field of a name changes a snapshot. A broken reference that the snapshot follows counts too.
func noticed(p *engine.Program, snap []byte, now engine.Tick, skip []string, name string, nth int) (changed bool) {
	w := walk.New()
	w.Begin(p, &engine.Record{})
	w.Restore(snap, now, true)
	leaves("", reflect.ValueOf(walk.WorldOf(w)).Elem(), skip, func(path string, v reflect.Value) {
		if path != name {
			return
		}
		switch nth--; {
		case nth != -1:
		case v.Kind() == reflect.Bool:
			v.SetBool(!v.Bool())
		case v.CanUint():
			v.SetUint(v.Uint() + 1)
		case path == "Queue.Hole":
			v.SetInt(0)
		case now%2 == 0:
			v.SetInt(v.Int() + 1000)
		default:
			v.SetInt(v.Int() - 1000)
		}
	})
	defer func() { changed = recover() != nil || changed }()
	return !bytes.Equal(w.Snapshot(nil, now, true), snap)
}

// A new field of the world fails this test until changing it changes some snapshot.
func TestSnapshotsHoldEveryFieldOfTheWorld(t *testing.T) {
	skip, missing := strings.Fields(strings.Join(slices.Collect(maps.Values(unencoded)), " ")), map[string]bool{}
	leaves("", reflect.ValueOf(&engine.World{}).Elem(), skip, func(path string, _ reflect.Value) { missing[path] = true })
	w := walk.New()
	for seed := uint64(0); seed < 2000 && len(missing) > 0; seed++ {
		p := mergeable(seed)
		p.Holes, p.Steps[0].Hole = []engine.Hole{{N: 2, By: 1}}, 1
		w.Begin(p, &engine.Record{})
		for f, steps := advance(w), 0; f.Kind != walk.ForkDone; f, steps = advance(w), steps+1 {
			snap := w.Snapshot(nil, f.Tick, true)
			if steps%7 == 0 {
				if noticed(p, snap, f.Tick, skip, "", 0) {
					t.Fatalf("seed %d: the snapshot changes by itself", seed)
				}
				maps.DeleteFunc(missing, func(name string, _ bool) bool { return noticed(p, snap, f.Tick, skip, name, int(seed%3)) })
			}
			w.Take(f, 0)
		}
	}
	if len(missing) > 0 {
		t.Errorf("no snapshot holds %v", slices.Sorted(maps.Keys(missing)))
	}
}
