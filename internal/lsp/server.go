// Package lsp answers editors in the Language Server Protocol: faults as one types, what comes of each line, completion, pages of words,
// renaming and layout. It knows no rule of the language; it asks the packages that do.
package lsp

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"sync"

	"github.com/sourcegraph/jsonrpc2"
)

// ErrNoShutdown means that the editor sent exit without shutdown, for which the protocol prescribes exit code 1.
var ErrNoShutdown = errors.New("exit without shutdown")

// Serve talks to one editor until it says exit or ends the stream. The error is ErrNoShutdown, or what went wrong with the stream.
func Serve(ctx context.Context, in io.Reader, out io.Writer, version string) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	box := &inbox{queue: make(chan job, readAhead)}
	go box.fill(ctx, in)
	return newServer(out, version).run(ctx, box)
}

// server has the files that an editor has open. It handles one message after the other.
type server struct {
	out     io.Writer
	version string
	files   map[string]*analysis
	changed map[string]*text // the newest versions that are not analysed yet

	initialised, shutDown, exited bool
}

func newServer(out io.Writer, version string) *server {
	return &server{out: out, version: version, files: map[string]*analysis{}, changed: map[string]*text{}}
}

func (s *server) run(ctx context.Context, box *inbox) error {
	for !s.exited {
		if len(box.queue) == 0 { // otherwise a newer version may be waiting
			if err := s.analyseChanged(); err != nil {
				return err
			}
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case next, ok := <-box.queue:
			if !ok {
				return box.err
			}
			if err := next(s.handle); err != nil {
				return err
			}
		}
	}
	if !s.shutDown {
		return ErrNoShutdown
	}
	return nil
}

// errNoFile is the answer about a file that is not open.
var errNoFile = &jsonrpc2.Error{Code: jsonrpc2.CodeInvalidParams, Message: "this file is not open"}

const methodInit = "initialize" //nolint:misspell // the protocol spells it so

// handle answers one message. It returns an error only if the response cannot be written.
func (s *server) handle(ctx context.Context, r *message) error {
	result, err := s.answer(ctx, r)
	var known *jsonrpc2.Error
	switch {
	case r.ID == nil:
		return nil // a notification has no response
	case err == nil:
		return send(s.out, object{"id": r.ID, "result": result})
	case errors.Is(err, context.Canceled):
		known = &jsonrpc2.Error{Code: codeCancelled, Message: "the request was cancelled"}
	case !errors.As(err, &known):
		known = &jsonrpc2.Error{Code: jsonrpc2.CodeInternalError, Message: err.Error()}
	}
	return send(s.out, object{"id": r.ID, "error": known})
}

// admit returns an error for a message that the state of the session does not allow.
func (s *server) admit(r *message) error {
	switch {
	case r.invalid != nil:
		return r.invalid
	case r.Method == "exit":
	case s.shutDown:
		return &jsonrpc2.Error{Code: jsonrpc2.CodeInvalidRequest, Message: "the server is shut down"}
	case s.initialised && r.Method == methodInit:
		return &jsonrpc2.Error{Code: jsonrpc2.CodeInvalidRequest, Message: methodInit + " may be sent only once"}
	case !s.initialised && r.Method != methodInit:
		return &jsonrpc2.Error{Code: codeNotInitialised, Message: "the first request must be " + methodInit}
	}
	return nil
}

// answer gives the result of a request. A fault of dlock's own ends the request and not the server.
func (s *server) answer(ctx context.Context, r *message) (result any, err error) {
	defer func() {
		if fault := recover(); fault != nil {
			result, err = nil, fmt.Errorf("a fault of dlock's own: %v", fault)
		}
	}()
	if err := cmp.Or(s.admit(r), ctx.Err()); err != nil {
		return nil, err
	}
	switch r.Method {
	case methodInit:
		s.initialised = true
		return object{"capabilities": capabilities(knowsCommands(r)), "serverInfo": object{"name": "dlock", "version": s.version}}, nil
	case "shutdown":
		s.shutDown = true
		return nil, s.analyseChanged()
	case "exit":
		s.exited = true
		return nil, s.analyseChanged()
	case "textDocument/didOpen", "textDocument/didChange", "textDocument/didClose":
		return nil, s.syncDocument(r)
	}
	ask, known := questions()[r.Method]
	if !known {
		return nil, &jsonrpc2.Error{Code: jsonrpc2.CodeMethodNotFound, Message: r.Method + " is not supported"}
	}
	var p place
	if err := read(r, &p); err != nil {
		return nil, err
	}
	if err := s.analyseChanged(); err != nil {
		return nil, err
	}
	a := s.files[p.TextDocument.URI]
	if a == nil {
		return nil, errNoFile
	}
	result, err = ask(ctx, a, &p)
	return result, cmp.Or(ctx.Err(), err)
}

// syncDocument opens, changes or closes a file.
func (s *server) syncDocument(r *message) error {
	var p place
	if err := read(r, &p); err != nil {
		return err
	}
	switch doc, n := p.TextDocument, len(p.ContentChanges); {
	case r.Method == "textDocument/didClose":
		delete(s.files, doc.URI)
		delete(s.changed, doc.URI)
		return s.publish(published{URI: doc.URI, Diagnostics: []diagnostic{}})
	case r.Method == "textDocument/didOpen":
		s.changed[doc.URI] = newText(doc.URI, doc.Version, doc.Text)
	case n > 0:
		s.changed[doc.URI] = newText(doc.URI, doc.Version, p.ContentChanges[n-1].Text)
	}
	return nil
}

// knowsCommands tells whether an editor has the commands behind the code lenses. Its options are its own: what is no option of dlock's
// is no error.
func knowsCommands(r *message) bool {
	var p struct {
		InitializationOptions json.RawMessage `json:"initializationOptions"`
	}
	var options struct {
		Commands bool `json:"commands"`
	}
	return read(r, &p) == nil && json.Unmarshal(p.InitializationOptions, &options) == nil && options.Commands
}

func read(r *message, into any) error {
	if r.Params == nil {
		return &jsonrpc2.Error{Code: jsonrpc2.CodeInvalidParams, Message: r.Method + " needs params"}
	}
	if err := json.Unmarshal(*r.Params, into); err != nil {
		return &jsonrpc2.Error{Code: jsonrpc2.CodeInvalidParams, Message: err.Error()}
	}
	return nil
}

// analyseChanged analyses the newest version of each changed file and publishes its diagnostics.
func (s *server) analyseChanged() error {
	for _, uri := range slices.Sorted(maps.Keys(s.changed)) {
		t := s.changed[uri]
		delete(s.changed, uri)
		if err := s.publish(published{uri, t.version, s.diagnose(t)}); err != nil {
			return err
		}
	}
	return nil
}

// diagnose replaces the analysis of a file. A panic becomes a diagnostic, so that the server survives it.
func (s *server) diagnose(t *text) (found []diagnostic) {
	defer func() {
		if cause := recover(); cause != nil {
			delete(s.files, t.uri)
			found = []diagnostic{{Severity: severityError, Source: "dlock", Message: fmt.Sprint("internal error: ", cause)}}
		}
	}()
	s.files[t.uri] = analyse(t)
	return s.files[t.uri].diagnostics()
}

func (s *server) publish(p published) error {
	return send(s.out, object{"method": "textDocument/publishDiagnostics", "params": p})
}

// questions are the requests about an open file.
var questions = sync.OnceValue(func() map[string]func(context.Context, *analysis, *place) (any, error) {
	return map[string]func(context.Context, *analysis, *place) (any, error){
		"textDocument/completion":     completion,
		"textDocument/hover":          hovered,
		"textDocument/inlayHint":      hints,
		"textDocument/documentSymbol": symbols,
		"textDocument/formatting":     format,
		"textDocument/definition":     definition,
		"textDocument/references":     references,
		"textDocument/prepareRename":  prepareRename,
		"textDocument/rename":         rename,
		"textDocument/codeAction":     actions,
		"textDocument/codeLens":       lenses,
	}
})
