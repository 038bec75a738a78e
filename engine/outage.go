package engine

import "slices"

// resetExpiry implements `restart-leases renewed`: nothing expires at a server that is down, and everything gets its full ttl when the
// server is up again. The caller reclocks the sessions.
func (w *World) resetExpiry(server int32) {
	if w.p.Settings.RestartLeases != LeasesRenewed {
		return
	}
	from := w.Servers[server].Clock.At(w.Now.Tick)
	if w.Servers[server].Crash != None {
		from = Forever
	}
	w.eachPart(server, server, func(part int32) {
		if s := &w.Servers[part]; s.Live && s.Session == 0 && w.p.SettingsOf(s.Lock).Judge == JudgeServer {
			w.extend(part, from, s.ttl)
		}
	})
	for session := range int32(len(w.p.Sessions)) {
		if x := w.session(session+1, server); x.Live {
			x.Stamp = from.Plus(x.TTL)
		}
	}
}

// closeConnections ends a crashing client's sessions, leases and queue entries at the servers that it reaches.
func (w *World) closeConnections(client int32) {
	for server := range int32(w.p.Settings.Servers) {
		if w.Servers[server].Crash != None || w.isCut(client, server) {
			continue
		}
		for session := int32(1); session <= int32(len(w.p.Sessions)); session++ {
			if w.link(client, session).TTL != 0 && w.alive(session, server) {
				w.endSession(session, server, w.Now, w.Servers[server].Clock.At(w.Now.Tick), ByCrash)
				w.watchSession(session)
				w.cutSession(client, session, server)
			}
		}
		w.eachPart(server, server, func(part int32) {
			w.Settle(part)
			if s := &w.Servers[part]; s.Live && s.Session == 0 && w.openedInThisLife(s, client) {
				w.drop(part, ByCrash)
				w.cutPromises(client, part)
			}
		})
	}
	for lock := range w.Waiters {
		for _, id := range slices.Clone(w.Waiters[lock]) {
			if o := &w.Ops[id]; o.Client == client && o.Session == 0 && !w.forgotten(o) && w.reaches(o) {
				w.leave(id, PlaceLeft)
			}
		}
	}
}

func (w *World) openedInThisLife(s *Server, client int32) bool {
	return w.rec.Leases[s.Lease].Client == client && s.life == w.Clients[client].Life
}
