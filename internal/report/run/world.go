package run

import (
	"fmt"
	"strings"

	"dlock/engine"
)

// maxWorldValue is how much of a value is shown, in bytes; a value can have grown to any length.
const maxWorldValue = 60

// World says in a few words what the world was just before a moment: whose leases live, who believes, what is stored.
func World(rec *engine.Record, m engine.Moment) string {
	var parts []string
	for lock := range int32(rec.Program.LockCount()) {
		parts = append(parts, lockState(rec, lock, m)...)
	}
	if len(parts) == 0 {
		parts = append(parts, "nobody has a lease")
	}
	for resource := range int32(rec.Program.ResourceCount()) {
		parts = append(parts, resourceState(rec, resource, m))
	}
	return strings.Join(parts, "; ")
}

func lockState(rec *engine.Record, lock int32, m engine.Moment) []string {
	p := rec.Program
	covers := func(start, end engine.Moment) bool { return start.Before(m) && !end.Before(m) }
	held := make([]int, len(p.Clients))
	counted := map[[2]int32]bool{} // with permits, a client can have several leases on one server
	for i := range rec.Leases {
		l := &rec.Leases[i]
		if key := [2]int32{l.Client, l.Server}; l.Server/int32(p.Settings.Servers) == lock && covers(l.Start, l.End) && !counted[key] {
			counted[key] = true
			held[l.Client]++
		}
	}
	believes := make([]bool, len(held))
	for i := range rec.Beliefs {
		if b := &rec.Beliefs[i]; b.Lock == lock && covers(b.Start, b.End) {
			believes[b.Client] = true
		}
	}
	leases, name := "leases", "the lock"
	if len(p.Locks) > 1 {
		leases, name = "leases of "+p.Locks[lock].Name, p.Locks[lock].Name
	}
	var parts []string
	for c, n := range held {
		if n > 0 {
			parts = append(parts, fmt.Sprintf("%s has %s on %d of %d servers", p.Clients[c], leases, n, p.Settings.Servers))
		}
		if believes[c] {
			parts = append(parts, p.Clients[c]+" believes that it holds "+name)
		}
	}
	return parts
}

func resourceState(rec *engine.Record, resource int32, m engine.Moment) string {
	p := rec.Program
	value, version := p.SettingsOf(p.GuardOf(resource)).Initial, int64(0)
	for i := range rec.Writes {
		if w := &rec.Writes[i]; w.Of == resource && w.Verb != engine.Do && w.Accepted && w.Applied.Before(m) && w.Version > version {
			value, version = rec.Value(w.Value), w.Version
		}
	}
	if len(value) > maxWorldValue {
		value = strings.ToValidUTF8(value[:maxWorldValue], "") + "…"
	}
	name := "the resource"
	if len(p.Resources) > 1 {
		name += " " + p.Resources[resource].Name
	}
	return fmt.Sprintf("%s holds %q, version %d", name, value, version)
}
