// Package adapter runs the programs of a real lock.
package adapter

import (
	"context"
	"errors"
	"time"
)

// Adapter is a folder with a valid manifest.
type Adapter struct {
	Dir, Name, Profile    string
	Settings              map[string]string
	Server                *ServerSpec // nil for a lock without a server
	Tick, MinTTL, TTLStep time.Duration
}

// ServerSpec says how to run a server.
type ServerSpec struct {
	Max     int
	Replies bool
}

// Error is an adapter's misbehaviour. Other errors of Start… and Restart are failures of the infrastructure.
type Error struct{ Adapter, Process, Problem, Stderr string }

func (e *Error) Error() string { return e.Problem }

type Server struct{}
type Client struct{}

func Load(dir string) (*Adapter, error)                         { return nil, errors.ErrUnsupported }
func TempDir() (dir string, remove func(), err error)           { return "", nil, errors.ErrUnsupported }
func (a *Adapter) Build(context.Context) error                  { return errors.ErrUnsupported }
func (a *Adapter) Probe(context.Context) (Info, error)          { return Info{}, errors.ErrUnsupported }
func (a *Adapter) StartServer(context.Context) (*Server, error) { return nil, errors.ErrUnsupported }
func (a *Adapter) StartClient(context.Context, Hello) (*Client, error) {
	return nil, errors.ErrUnsupported
}
func (s *Server) Addr() string                                  { return "" }
func (s *Server) Kill()                                         {}
func (s *Server) Restart(ctx context.Context, empty bool) error { return errors.ErrUnsupported }
func (s *Server) Err() error                                    { return nil }
func (s *Server) Close()                                        {}
func (c *Client) Info() Info                                    { return Info{} }
func (c *Client) Send(Request) int                              { return 0 }
func (c *Client) Messages() <-chan Message                      { return nil }
func (c *Client) Call(ctx context.Context, r Request, timeout time.Duration) (Message, error) {
	return Message{}, errors.ErrUnsupported
}
func (c *Client) Errorf(format string, args ...any) error { return errors.ErrUnsupported }
func (c *Client) Pause()                                  {}
func (c *Client) Resume()                                 {}
func (c *Client) Kill()                                   {}
func (c *Client) Close()                                  {}
