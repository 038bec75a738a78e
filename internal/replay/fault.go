package replay

import (
	"context"
	"slices"
	"time"

	"dlock/engine"
	"dlock/internal/replay/proxy"
)

// injectFaults does to the processes what the engine has just recorded.
func (d *driver) injectFaults(ctx context.Context) {
	for ; d.err == nil && d.applied < len(d.rec.Events); d.applied++ {
		e := &d.rec.Events[d.applied]
		switch s := &d.p.Steps[e.Step]; e.Verb {
		case engine.Pause:
			d.pause(d.clients[e.Client], d.rec.Pauses[e.Index].End)
		case engine.Crash:
			d.kill(d.clients[e.Client])
		case engine.ClientRestart:
			d.restartClient(e.Client)
		case engine.Cut, engine.Heal:
			d.cut(s)
		case engine.ServerCrash, engine.ServerRestart:
			d.crashServers(ctx, s)
		}
	}
}

func (d *driver) pause(pr *process, until engine.Tick) {
	if until <= d.now {
		return
	}
	pr.Pause()
	pr.paused = true
	pr.disturbed = pr.disturbed || pr.connect != engine.None // the server may hang up on it
	d.schedule(timer{tick: until, line: -1, minor: true, fire: func() {
		if pr.dead {
			return
		}
		pr.Resume()
		pr.paused, d.news = false, d.now
		d.await(nil, d.grace()) // otherwise the library's overdue timers would race with the next step
	}})
}

func (d *driver) kill(pr *process) {
	if pr.dead {
		return
	}
	pr.dead, pr.paused = true, false
	clear(pr.pending)
	pr.Kill()
	d.await(nil, d.grace()) // the servers see its connections close
}

func (d *driver) restartClient(client int32) {
	d.kill(d.clients[client])
	i := slices.IndexFunc(d.processes, func(pr *process) bool { return pr.client == client && !pr.dead })
	if i < 0 {
		d.overrun("%s restarts more often than in the simulation, and no process is ready", d.p.Clients[client])
		return
	}
	pr := d.processes[i]
	d.clients[client] = pr
	for _, server := range d.cutsOf(client) {
		pr.proxies[server].Cut(d.options.Cut)
		pr.disturbed = true
	}
}

// cutsOf returns the servers that a client is cut off from.
func (d *driver) cutsOf(client int32) (servers []int32) {
	for i := range d.rec.Faults {
		if f := &d.rec.Faults[i]; f.Kind == engine.FaultCut && f.Client == client && f.Server != engine.None && f.End == engine.Never() {
			servers = append(servers, f.Server)
		}
	}
	return servers
}

// cutOff reports whether some server is out of a client's reach.
func (d *driver) cutOff(client int32) bool {
	return len(d.cutsOf(client)) > 0 || slices.ContainsFunc(d.servers, func(s *server) bool { return s.down })
}

func (d *driver) cut(s *engine.Step) {
	servers, current := serversOf(d.p, s), d.clients[s.Client]
	if len(d.servers) == 0 || len(servers) == 0 {
		return
	}
	for _, pr := range d.processes {
		if pr != current && (pr.client != s.Client || !pr.dead) { // an earlier life may still have messages under way
			continue
		}
		for _, server := range servers {
			if s.Verb == engine.Cut {
				pr.proxies[server].Cut(d.options.Cut)
				pr.disturbed = true
			} else {
				pr.proxies[server].Heal()
			}
		}
	}
	if s.Verb == engine.Heal {
		d.await(nil, d.grace()) // what the cut held arrives before the next step
	}
}

// crashServers kills servers. A restart goes on in the background, because the leases at other servers do not wait for it.
func (d *driver) crashServers(ctx context.Context, s *engine.Step) {
	d.checkServers()
	for _, pr := range d.processes {
		pr.disturbed = true
	}
	for _, i := range serversOf(d.p, s) {
		if d.awaitServer(int(i)); d.err != nil {
			return
		}
		sv := d.servers[i]
		sv.Kill()
		if sv.down = s.Verb == engine.ServerCrash; !sv.down {
			d.restartServer(ctx, i, s.Restart != engine.RestartKept)
		}
	}
}

// restartServer keeps the clients away until the server is ready. A half-started one may accept a connection and never serve it.
func (d *driver) restartServer(ctx context.Context, i int32, empty bool) {
	var shields []*proxy.Fault
	for _, pr := range d.processes {
		shields = append(shields, pr.proxies[i].Span(proxy.Both, proxy.Close))
	}
	sv, result := d.servers[i], make(chan error, 1)
	sv.starting = result
	d.background.Go(func() {
		err := sv.Restart(ctx, empty)
		for _, shield := range shields {
			shield.End()
		}
		result <- err
	})
}

func (d *driver) awaitServers() {
	for i := range d.servers {
		d.awaitServer(i)
	}
}

// awaitServer waits for a restart, before a step that takes the server to be up.
func (d *driver) awaitServer(i int) {
	for d.err == nil && d.isStarting(d.servers[i]) {
		if time.Now().After(d.deadline) {
			d.requireServers()
		}
		d.receive(time.Now().Add(time.Millisecond))
	}
}

// requireServers reports an overrun if a restart is unfinished. A slow start must not be what keeps a client from the lock.
func (d *driver) requireServers() {
	if i := slices.IndexFunc(d.servers, d.isStarting); i >= 0 {
		d.overrun("s%d was still starting; leave more time after its restart", i+1)
	}
}

func (d *driver) isStarting(s *server) bool {
	select {
	case err := <-s.starting:
		s.starting, d.news = nil, max(d.news, d.now)
		d.fail(err)
	default:
	}
	return s.starting != nil
}

// checkServers fails the try if a server has died by itself. That also explains any other error.
func (d *driver) checkServers() {
	for _, s := range d.servers {
		if !s.down && !d.isStarting(s) && s.Err() != nil {
			d.err = s.Err()
		}
	}
}
