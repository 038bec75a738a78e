// Package serve shows the playground to the browsers of this machine, with dlock itself behind it.
package serve

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"dlock/dsl"
	"dlock/internal/study"
	"dlock/internal/web"
	"dlock/internal/web/play"
)

const (
	// glance is how often the file is read again.
	glance = 300 * time.Millisecond
	// patience is how long the runs of a text may take. A search ends when the page no longer waits for it.
	patience = 10 * time.Second
	// atOnce is how many questions are answered at the same time.
	atOnce = 4
)

// File is a schedule on disk.
type File struct {
	Name string
	Read func() ([]byte, error)
}

type server struct {
	file *File // nil: the page begins with an example
	busy chan struct{}
}

// Run serves the playground until the context ends. The listener has to be one that only this machine reaches. file may be nil.
func Run(ctx context.Context, l net.Listener, file *File) error {
	h := Handler(file)
	srv := &http.Server{
		Handler: h, ErrorLog: log.New(io.Discard, "", 0), MaxHeaderBytes: 1 << 16, ReadHeaderTimeout: patience, ReadTimeout: 3 * patience,
		BaseContext: func(net.Listener) context.Context { return ctx },
	}
	defer context.AfterFunc(ctx, func() { srv.Close() })() //nolint:errcheck // what is cut off here is asked by a page that sees it
	if err := srv.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// isLoopback reports whether a Host header names the browser's own machine. Any other name could be DNS rebinding. The port is
// ignored, because a port forward changes it.
func isLoopback(host string) bool {
	name := (&url.URL{Host: host}).Hostname()
	return strings.EqualFold(name, "localhost") || net.ParseIP(name).IsLoopback()
}

// Handler serves the playground. It refuses foreign host names and cross-origin requests, also those from another local port.
func Handler(file *File) http.Handler {
	s := &server{file: file, busy: make(chan struct{}, atOnce)}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /{$}", s.page)
	mux.HandleFunc("POST /ask", s.ask)
	mux.HandleFunc("GET /changes", s.changes)
	own := http.NewCrossOriginProtection().Handler(mux)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !isLoopback(r.Host) {
			http.Error(w, "The playground answers only at localhost, 127.0.0.1 or [::1], on any port.", http.StatusForbidden)
			return
		}
		for name, value := range map[string]string{"X-Content-Type-Options": "nosniff", "X-Frame-Options": "SAMEORIGIN", "Referrer-Policy": "no-referrer",
			"Cross-Origin-Resource-Policy": "same-origin", "Cache-Control": "no-store"} {
			w.Header().Set(name, value)
		}
		own.ServeHTTP(w, r)
	})
}

func (s *server) page(w http.ResponseWriter, _ *http.Request) {
	p := web.Playground{Nonce: rand.Text()}
	if s.file != nil {
		text, err := s.file.Read()
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		p.Open = &web.Text{Name: s.file.Name, Text: string(text)}
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	_ = p.Write(w) // a browser that is gone needs no page
}

// said is a line of an answer: how far a search has come, and at last what it found.
type said struct {
	Progress *play.Progress `json:"progress,omitempty"`
	Answer   *play.Answer   `json:"answer,omitempty"`
}

func (s *server) ask(w http.ResponseWriter, r *http.Request) {
	// One byte more than a schedule may have, so that the checker says what is wrong with it.
	text, err := io.ReadAll(io.LimitReader(r.Body, dsl.MaxFileSize+1))
	if err != nil {
		http.Error(w, "The text did not arrive.", http.StatusBadRequest)
		return
	}
	ctx, query := r.Context(), r.URL.Query()
	select {
	case s.busy <- struct{}{}:
		defer func() { <-s.busy }()
	case <-ctx.Done():
		return
	}
	q := play.Query{Do: query.Get("do"), File: query.Get("file"), Block: query.Get("block"), Progress: &study.Progress{}}
	if q.Do != play.Compute {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, patience)
		defer cancel()
	}
	w.Header().Set("Content-Type", "application/x-ndjson")
	done := make(chan *play.Answer, 1)
	go func() { done <- play.Ask(ctx, text, q) }()
	out, look := json.NewEncoder(w), time.NewTicker(glance)
	defer look.Stop()
	for {
		select {
		case a := <-done:
			_ = out.Encode(said{Answer: a}) // a page that is gone needs no answer
			return
		case <-look.C:
			if err := errors.Join(out.Encode(said{Progress: play.ProgressOf(q.Progress)}), http.NewResponseController(w).Flush()); err != nil {
				<-done
				return
			}
		}
	}
}

// changes tells the text of the file, and every new one.
func (s *server) changes(w http.ResponseWriter, r *http.Request) {
	if s.file == nil {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	look := time.NewTicker(glance)
	defer look.Stop()
	for last, known := "", false; ; {
		text, err := s.file.Read() // an editor may replace the file, and it is gone for a moment
		if now := strings.ToValidUTF8(string(text), "\ufffd"); err == nil && (now != last || !known) {
			last, known = now, true
			line, err := json.Marshal(now)
			if err == nil {
				_, err = fmt.Fprintf(w, "data: %s\n\n", line)
			}
			if errors.Join(err, http.NewResponseController(w).Flush()) != nil {
				return
			}
		}
		select {
		case <-r.Context().Done():
			return
		case <-look.C:
		}
	}
}
