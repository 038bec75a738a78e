package adapter

import (
	"cmp"
	"context"
	"net"
	"time"
)

// Probe starts a client to learn the adapter's library and capabilities, and caches them.
// A server may take seconds to start, so it starts one only for a client that does not answer without.
func (a *Adapter) Probe(ctx context.Context) (Info, error) {
	a.probing.Lock()
	defer a.probing.Unlock()
	if a.info == nil {
		if err := a.probe(ctx); err != nil {
			return Info{}, err
		}
	}
	return *a.info, nil
}

func (a *Adapter) probe(ctx context.Context) error {
	if err := a.Build(ctx); err != nil {
		return err
	}
	if a.Server == nil {
		return a.greet(ctx)
	}
	if a.greetOffline(ctx) == nil {
		return nil
	}
	server, err := a.StartServer(ctx)
	if err != nil {
		return err
	}
	defer server.Close()
	return a.greet(ctx, server.Addr())
}

// greetOffline names an address of dlock's own, so that no library falls back to its default server.
func (a *Adapter) greetOffline(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp4", "127.0.0.1:0")
	if err != nil {
		return err
	}
	defer closeAll(listener)
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			closeAll(conn)
			// A client that connects in the background answers soon. One that waits for its server never does.
			time.AfterFunc(250*time.Millisecond, cancel)
		}
	}()
	return a.greet(ctx, listener.Addr().String())
}

func (a *Adapter) greet(ctx context.Context, servers ...string) error {
	dir, remove, err := TempDir()
	if err != nil {
		return err
	}
	defer remove()
	c, err := a.StartClient(ctx, Hello{Client: "probe", Servers: servers, Dir: dir, TickMS: cmp.Or(a.Tick.Milliseconds(), 100)})
	if err != nil {
		return err
	}
	defer c.Close()
	a.info = new(c.Info())
	return nil
}
