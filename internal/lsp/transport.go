package lsp

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/textproto"
	"strconv"
	"sync"

	"github.com/sourcegraph/jsonrpc2"
)

// jsonrpc2.Conn is not used: it closes the connection on invalid JSON, where the protocol asks for an error response.

const (
	maxMessageSize = 16 << 20 // the largest file fits even if every character is escaped
	readAhead      = 64       // messages
)

// message is a request, or a notification if it has no ID.
type message struct {
	ID     json.RawMessage  `json:"id"`
	Method string           `json:"method"`
	Params *json.RawMessage `json:"params"`
	Result json.RawMessage  `json:"result"`
	Error  json.RawMessage  `json:"error"`

	invalid *jsonrpc2.Error // the response to a message that could not be decoded
}

// inbox reads ahead of the server, so that it sees cancellations and newer versions of a file while the server is busy.
type inbox struct {
	queue   chan job
	err     error    // why the input ended, nil at its regular end; valid once queue is closed
	pending sync.Map // request ID to context.CancelFunc
}

// job passes a message with its context to a handler.
type job func(handle func(context.Context, *message) error) error

func (b *inbox) fill(ctx context.Context, in io.Reader) {
	defer close(b.queue)
	r := bufio.NewReader(in)
	for {
		m, err := readMessage(r)
		switch {
		case errors.Is(err, io.EOF):
			return
		case err != nil:
			b.err = fmt.Errorf("cannot read the editor's message: %w", err)
			return
		case m.Method == "$/cancelRequest" && m.ID == nil:
			b.cancel(m)
		case m.Method != "" || m.invalid != nil: // anything else is a response, and the server asks nothing
			select {
			case b.queue <- b.job(ctx, m):
			case <-ctx.Done():
				return
			}
		}
	}
}

func (b *inbox) job(ctx context.Context, m *message) job {
	ctx, cancel := context.WithCancel(ctx)
	if m.ID != nil {
		b.pending.Store(string(m.ID), cancel)
	}
	return func(handle func(context.Context, *message) error) error {
		defer cancel()
		defer b.pending.Delete(string(m.ID))
		return handle(ctx, m)
	}
}

func (b *inbox) cancel(m *message) {
	var target message
	if read(m, &target) == nil {
		entry, _ := b.pending.Load(string(target.ID))
		if cancel, ok := entry.(context.CancelFunc); ok {
			cancel()
		}
	}
}

// readMessage returns an error only if the start of the next message cannot be found.
func readMessage(r *bufio.Reader) (*message, error) {
	header, err := textproto.NewReader(r).ReadMIMEHeader()
	if err != nil {
		return nil, err
	}
	size, err := strconv.ParseInt(header.Get("Content-Length"), 10, 64)
	if err != nil || size < 0 {
		return nil, errors.New("it has no valid Content-Length")
	}
	invalid := func(id json.RawMessage, code int64, reason string) *message {
		if id == nil {
			id = json.RawMessage("null")
		}
		return &message{ID: id, invalid: &jsonrpc2.Error{Code: code, Message: reason}}
	}
	if size > maxMessageSize {
		_, err := io.CopyN(io.Discard, r, size)
		return invalid(nil, jsonrpc2.CodeInvalidRequest, fmt.Sprintf("a message has at most %d bytes", maxMessageSize)), err
	}
	body := make([]byte, size)
	if _, err := io.ReadFull(r, body); err != nil {
		return nil, err
	}
	m := new(message)
	decoded := json.Unmarshal(body, m) == nil
	switch {
	case !decoded && !json.Valid(body):
		return invalid(nil, jsonrpc2.CodeParseError, "the message is not valid JSON"), nil
	case !decoded || m.Method == "" && m.Result == nil && m.Error == nil:
		return invalid(m.ID, jsonrpc2.CodeInvalidRequest, "the message is not an object with a method"), nil
	}
	return m, nil
}

func send(out io.Writer, m object) error {
	m["jsonrpc"] = "2.0"
	return jsonrpc2.VSCodeObjectCodec{}.WriteObject(out, m)
}
