package adapter

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"time"
)

// Server is a server with its companions, ports and folder. It is safe for concurrent use.
type Server struct {
	adapter *Adapter
	nobody  bool
	dir     *tempDir
	values  map[string]string // of the placeholders
	ports   []io.Closer

	mu         sync.Mutex
	main       *process // nil while the server is down
	companions []*process
	closed     bool
}

// StartServer starts a server on a free loopback port, in a temporary folder, and waits until it is ready.
func (a *Adapter) StartServer(ctx context.Context) (*Server, error) {
	if a.Server == nil {
		return nil, fmt.Errorf("adapter %s has no server", a.Name)
	}
	if err := cmp.Or(ctx.Err(), a.Build(ctx)); err != nil {
		return nil, err
	}
	s := &Server{adapter: a, nobody: a.Server.Unprivileged && os.Geteuid() == 0}
	var err error
	if s.dir, err = newTempDir(s.nobody); err != nil {
		return nil, err
	}
	s.values = map[string]string{"{dir}": s.dir.path}
	if err = s.reservePorts(); err == nil {
		err = s.Restart(ctx, true)
	}
	if err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

func (s *Server) reservePorts() error {
	for _, name := range []string{"{port}", "{port2}", "{port3}"} {
		if !mentions(name, s.adapter.Server.commands()...) {
			continue
		}
		port, reservation, err := reservePort()
		if err != nil {
			return err
		}
		s.values[name], s.ports = strconv.Itoa(port), append(s.ports, reservation)
	}
	return nil
}

// Addr returns the server's address, which a restart keeps.
func (s *Server) Addr() string { return "127.0.0.1:" + s.values["{port}"] }

// Kill crashes the server and its descendants, and waits until they are gone. Its companions keep running.
func (s *Server) Kill() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.kill()
}

func (s *Server) kill() {
	if s.main != nil {
		s.main.crash()
		s.main = nil
	}
}

// Restart crashes the server if it is running, starts it again and waits until it is ready.
// With empty it loses its data, and so do its companions, which share its folder.
// The other methods wait for a restart: cancel ctx to cut it short.
func (s *Server) Restart(ctx context.Context, empty bool) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return s.failure("the server is closed", "")
	}
	s.kill()
	timeout := s.adapter.ReadyTimeout
	limited, cancel := context.WithTimeoutCause(ctx, timeout, fmt.Errorf("was not ready within %v", timeout))
	defer cancel()
	if err := s.launch(limited, empty); err != nil {
		s.stop() // not a crash, so a server that is still starting may free its shared memory
		return cmp.Or(ctx.Err(), err)
	}
	return nil
}

func (s *Server) launch(ctx context.Context, empty bool) (err error) {
	if empty {
		if err := s.reset(ctx); err != nil {
			return err
		}
	}
	cmd := s.command(s.adapter.Server.Start)
	cmd.stopSignal = s.adapter.Server.StopSignal
	if s.main, err = start(cmd); err != nil {
		return s.failure("the server "+err.Error(), "")
	}
	return s.awaitReady(ctx)
}

// reset empties the folder, runs the setup and starts the companions.
func (s *Server) reset(ctx context.Context) error {
	s.stopCompanions()
	// The folder itself stays, and so keeps its owner.
	entries, err := os.ReadDir(s.dir.path)
	for _, entry := range entries {
		err = cmp.Or(err, removeTree(filepath.Join(s.dir.path, entry.Name())))
	}
	if err != nil {
		return err
	}
	spec := s.adapter.Server
	if len(spec.Setup) > 0 {
		if output, err := run(ctx, s.command(spec.Setup)); err != nil {
			return s.failure("the server's setup "+err.Error(), output)
		}
	}
	for _, argv := range spec.With {
		p, err := start(s.command(argv))
		if err != nil {
			return s.failure("the server's companion "+err.Error(), "")
		}
		s.companions = append(s.companions, p)
	}
	return nil
}

// awaitReady polls at a tenth of the time waited so far, which suits both a quick server and a slow one.
func (s *Server) awaitReady(ctx context.Context) error {
	began := time.Now()
	reason := "it did not answer"
	for {
		notReady := s.checkReady(ctx)
		if err := s.died(); err != nil || notReady == nil {
			return err
		}
		if ctx.Err() == nil {
			reason = notReady.Error()
		}
		if err := sleep(ctx, min(time.Millisecond+time.Since(began)/10, 100*time.Millisecond)); err != nil {
			return s.failure(fmt.Sprintf("the server %v: %s", err, reason), s.main.output.String())
		}
	}
}

func (s *Server) checkReady(ctx context.Context) error {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp4", s.Addr())
	if err != nil {
		return err
	}
	closeAll(conn)
	if ready := s.adapter.Server.Ready; len(ready) > 0 {
		if output, err := run(ctx, s.command(ready)); err != nil {
			return fmt.Errorf(`the "ready" command %w and printed %s`, err, excerpt(output))
		}
	}
	return nil
}

// Err returns an error if the server or a companion has ended by itself.
func (s *Server) Err() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.died()
}

func (s *Server) died() error {
	for _, p := range s.companions {
		if isClosed(p.exited) {
			return s.exitError("the server's companion", p)
		}
	}
	if s.main != nil && isClosed(s.main.exited) {
		return s.exitError("the server", s.main)
	}
	return nil
}

func (s *Server) exitError(name string, p *process) error {
	<-p.done
	problem := name + " " + p.status
	if p.status == statusSuccess {
		problem += "; it must stay in the foreground"
	}
	return s.failure(problem, p.output.String())
}

// Close ends the server and its companions, and removes its folder. It may be called more than once.
func (s *Server) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stop()
	s.closed = true
	s.stopCompanions()
	closeAll(s.ports...)
	s.dir.remove()
}

func (s *Server) stop() {
	if s.main != nil {
		s.main.stop()
		s.main = nil
	}
}

func (s *Server) stopCompanions() {
	for _, p := range s.companions {
		p.stop()
	}
	s.companions = nil
}

func (s *Server) command(argv []string) command {
	cmd := s.adapter.command(argv, s.values)
	if s.nobody { // who may be unable to enter the adapter's folder
		cmd.nobody, cmd.dir = true, s.dir.path
	}
	return cmd
}

func (s *Server) failure(problem, output string) error {
	return fmt.Errorf("adapter %s: %s%s", s.adapter.Name, problem, quoteOutput("output", output))
}
