package adapter

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"
)

// Client is a running client process. It is safe for concurrent use.
type Client struct {
	adapter, name string
	process       *process
	stdin, stdout *os.File
	decoder       decoder
	requests      chan any
	messages      chan Message
	problem       chan error // holds the first one
	closed        chan struct{}
	closing       sync.Once
}

// StartClient starts a client and waits for its answer to hello.
func (a *Adapter) StartClient(ctx context.Context, hello Hello) (*Client, error) {
	if err := a.Build(ctx); err != nil {
		return nil, err
	}
	c := &Client{
		adapter: a.Name, name: "client " + hello.Client,
		decoder:  decoder{pending: map[int]string{}},
		requests: make(chan any, maxPending), messages: make(chan Message, 256),
		problem: make(chan error, 1), closed: make(chan struct{}),
	}
	if err := c.start(a.command(a.client, nil)); err != nil {
		return nil, err
	}
	if hello.Servers == nil {
		hello.Servers = []string{}
	}
	id, _ := c.decoder.expect("hello")
	c.requests <- struct {
		ID       int    `json:"id"`
		Op       string `json:"op"`
		Protocol int    `json:"protocol"`
		Hello
	}{id, "hello", Protocol, hello}
	go c.write()
	go c.read()
	if _, err := c.await(ctx, id, "hello", a.HelloTimeout); err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

func (c *Client) start(cmd command) error {
	stdin, toClient, err := os.Pipe()
	if err != nil {
		return err
	}
	fromClient, stdout, err := os.Pipe()
	defer closeAll(stdin, stdout)
	if err == nil {
		cmd.stdin, cmd.stdout = stdin, stdout
		c.process, err = start(cmd)
	}
	if err != nil {
		closeAll(toClient, fromClient)
		return fmt.Errorf("adapter %s: %s %w", c.adapter, c.name, err)
	}
	c.stdin, c.stdout = toClient, fromClient
	return nil
}

// Info returns the client's answer to hello.
func (c *Client) Info() Info { return *c.decoder.info }

// Send queues a request and returns its id. It never blocks, even if the client is paused or dead.
func (c *Client) Send(r Request) int {
	id, ok := c.decoder.expect(r.Op)
	if ok {
		select {
		case c.requests <- struct {
			ID int `json:"id"`
			Request
		}{id, r}:
			return id
		default:
		}
	}
	c.fail(fmt.Errorf("left %d requests unanswered", maxPending))
	return id
}

// Messages returns the client's answers and events. The channel closes after an error, Kill or Close.
func (c *Client) Messages() <-chan Message { return c.messages }

// Call sends a request and waits for its answer. It discards other messages, so nothing else may be reading them.
func (c *Client) Call(ctx context.Context, r Request, timeout time.Duration) (Message, error) {
	return c.await(ctx, c.Send(r), r.Op, timeout)
}

func (c *Client) await(ctx context.Context, id int, op string, timeout time.Duration) (Message, error) {
	expired := time.After(timeout)
	for {
		select {
		case m, ok := <-c.messages:
			if !ok {
				return m, c.Errorf("ended before it answered %s", op)
			}
			if m.ID == id || m.Err != nil {
				return m, m.Err
			}
		case <-expired:
			return Message{}, c.Errorf("did not answer %s within %v (it must end each answer with a newline and flush stdout)", op, timeout)
		case <-ctx.Done():
			return Message{}, ctx.Err()
		}
	}
}

// Errorf returns an *Error with the end of the client's stderr. The text follows the client's name.
func (c *Client) Errorf(format string, args ...any) error {
	return &Error{Adapter: c.adapter, Process: c.name, Problem: fmt.Sprintf(format, args...), Stderr: c.process.output.String()}
}

// Pause stops the client's process group.
func (c *Client) Pause() { c.process.signal(sigStop) }

// Resume continues a paused client.
func (c *Client) Resume() { c.process.signal(sigContinue) }

// Kill crashes the client and its descendants, and waits until they are gone.
func (c *Client) Kill() {
	c.closing.Do(func() { close(c.closed) })
	c.process.crash()
}

// Close ends the client, even a paused one. It may be called more than once.
func (c *Client) Close() {
	c.closing.Do(func() { close(c.closed) })
	c.process.stop()
}

// fail ends the process, after which read reports the first problem.
func (c *Client) fail(problem error) {
	select {
	case c.problem <- problem:
	default:
	}
	c.process.requestStop()
}

func (c *Client) write() {
	encoder := json.NewEncoder(c.stdin)
	for {
		select {
		case r := <-c.requests:
			if encoder.Encode(r) != nil && !c.process.exitsSoon() {
				c.fail(errors.New("closed its stdin"))
			}
		case <-c.process.done:
			return
		}
	}
}

func (c *Client) read() {
	defer close(c.messages)
	defer closeAll(c.stdin, c.stdout)
	go func() {
		select {
		case <-c.process.output.flooded:
			c.fail(fmt.Errorf("flooded stderr with more than %d MiB", maxStderr>>20))
		case <-c.process.done:
		}
		// On macOS, a descendant that left the group may still hold the pipe open.
		<-c.process.done
		_ = c.stdout.SetReadDeadline(time.Now().Add(2 * time.Second))
	}()
	switch err := c.decoder.read(c.stdout, c.deliver); {
	case err != nil && !errors.Is(err, os.ErrDeadlineExceeded):
		c.fail(err)
	case c.process.exitsSoon():
		c.fail(errors.New(c.process.status))
	default:
		c.fail(errors.New("closed its stdout"))
	}
	<-c.process.done // stderr is complete now
	c.deliver(Message{At: time.Now(), Err: c.Errorf("%v", <-c.problem)})
}

func (c *Client) deliver(m Message) {
	if isClosed(c.closed) {
		return
	}
	select {
	case c.messages <- m:
	case <-c.closed:
	}
}
