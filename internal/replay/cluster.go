package replay

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"sync"

	"dlock/engine"
	"dlock/internal/replay/adapter"
	"dlock/internal/replay/proxy"
)

// process is one life of a client, with a proxy to each server.
type process struct {
	*adapter.Client
	client  int32
	proxies []*proxy.Proxy

	dead, paused bool
	connecting   bool
	disturbed    bool             // a fault hit it, so the library may be reconnecting
	pending      map[int]*request // by id
	grants       []int32          // by lock: the acquire that the library holds it for, or None
	connect      int32            // the step that opened its session, or None
}

type server struct {
	*adapter.Server
	down     bool
	starting chan error // has the result of a restart that is under way
}

// lives returns how many processes each client needs. A new process would not start within a tick, so all start before the replay.
func lives(model *engine.Record) []int {
	p := model.Program
	fired := make([]int, len(p.Steps))
	for i := range model.Events {
		fired[model.Events[i].Step]++
	}
	n := slices.Repeat([]int{1}, len(p.Clients))
	for i := range p.Steps {
		if s := &p.Steps[i]; s.Verb == engine.ClientRestart {
			n[s.Client] += max(fired[i], 1)
		}
	}
	return n
}

// parallel calls f for every item at once, and returns the first item's error.
func parallel[T any](items []T, f func(int, T) error) error {
	errs := make([]error, len(items))
	var wg sync.WaitGroup
	for i, item := range items {
		wg.Go(func() { errs[i] = f(i, item) })
	}
	wg.Wait()
	return cmp.Or(errs...)
}

func (d *driver) startCluster(ctx context.Context, dir string) error {
	if d.lock.adapter.Server != nil {
		for range d.p.Settings.Servers {
			d.servers = append(d.servers, &server{})
		}
	}
	if err := parallel(d.servers, func(_ int, s *server) (err error) {
		s.Server, err = d.lock.adapter.StartServer(ctx)
		return err
	}); err != nil {
		return err
	}
	for client, n := range lives(d.model) {
		for range n {
			d.processes = append(d.processes, &process{client: int32(client), pending: map[int]*request{}, connect: engine.None,
				grants: slices.Repeat([]int32{engine.None}, d.p.LockCount())})
		}
		d.clients = append(d.clients, d.processes[len(d.processes)-n])
	}
	return parallel(d.processes, func(i int, pr *process) error {
		if err := d.startProcess(ctx, pr, dir); err != nil {
			return err
		}
		if !d.options.Cold {
			if err := d.warmUp(ctx, pr, "warmup-"+strconv.Itoa(i+1)); err != nil {
				return err
			}
		}
		d.background.Go(func() { d.forward(pr) })
		return nil
	})
}

func (d *driver) startProcess(ctx context.Context, pr *process, dir string) (err error) {
	hello := adapter.Hello{Client: d.p.Clients[pr.client], Servers: []string{}, Dir: dir, TickMS: d.clock.tick.Milliseconds()}
	for _, s := range d.servers {
		px, err := proxy.New(s.Addr()) //nolint:contextcheck // a proxy lives until its Close
		if err != nil {
			return err
		}
		pr.proxies, hello.Servers = append(pr.proxies, px), append(hello.Servers, px.Addr())
	}
	pr.Client, err = d.lock.adapter.StartClient(ctx, hello)
	return err
}

// forward passes a process's messages to the event loop.
func (d *driver) forward(pr *process) {
	for {
		select {
		case m, open := <-pr.Messages():
			if !open {
				return
			}
			select {
			case d.incoming <- message{Message: m, from: pr}:
			case <-d.done:
			}
		case <-d.done:
			return
		}
	}
}

func (d *driver) stopCluster() {
	d.background.Wait()
	var wg sync.WaitGroup
	for _, pr := range d.processes {
		wg.Go(func() {
			if pr.Client != nil {
				pr.Kill()
				pr.Close()
			}
			for _, px := range pr.proxies {
				px.Close()
			}
		})
	}
	for _, s := range d.servers {
		if s.Server != nil {
			wg.Go(s.Close)
		}
	}
	wg.Wait()
}
