//go:build linux || darwin

package adapter

import (
	"context"
	"errors"
	"testing"
	"time"
)

const shGreet = "read line; printf '" + greeting + "'; "

func TestClientRoundTrip(t *testing.T) {
	c := must(load(t, manifest{}).StartClient(t.Context(), Hello{Client: "A"}))
	defer c.Close()
	m := must(c.Call(t.Context(), Request{Op: "acquire", Lock: "x", TTLMS: 950}, patience))
	const want = `{"id":2,"op":"acquire","lock":"x","ttl_ms":950,"keepalive_ms":0,"watchdog_ms":0,"wait":false,` +
		`"retry_ms":0,"tries":0,"timeout_ms":0,"shared":false,"owner":""}`
	if m.Outcome != "granted" || m.Detail != want || m.At.IsZero() {
		t.Errorf("got %+v", m)
	}
	c.Kill()
	c.Send(Request{Op: "acquire"})
	for m := range c.Messages() {
		t.Errorf("after Kill: %+v", m)
	}
}

func TestMisbehavingClient(t *testing.T) {
	for name, tc := range map[string]struct{ script, want string }{
		"dies at once":  {"exit 3", "exited with status 3"},
		"dies later":    {shGreet + "sleep 600 & read line; kill -9 $$", "died of signal 9"},
		"garbage":       {"echo starting; sleep 600", "`starting`"},
		"endless line":  {"cat /dev/zero", "longer than 64 KiB"},
		"blank lines":   {"yes ''", "flooded stdout"},
		"events":        {shGreet + `yes '{"event":"lost"}'`, "flooded stdout"},
		"stderr":        {"yes last words >&2", "flooded stderr"},
		"closes stdout": {"exec sleep 600 >&-", "closed its stdout"},
		"closes stdin":  {"read line; exec <&-; printf '" + greeting + "'; sleep 600", "closed its stdin"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c, err := load(t, manifest{Client: sh("echo last words >&2; " + tc.script)}).StartClient(t.Context(), Hello{Client: "A"})
			if err == nil {
				defer c.Close()
				_, err = c.Call(t.Context(), Request{Op: "acquire"}, patience)
			}
			wantError(t, err, "adapter fake: client A ", tc.want, "\n    last words")
			if e, ok := errors.AsType[*Error](err); !ok || len(e.Stderr) > tailBytes {
				t.Errorf("got %#v", err)
			}
			t.Log(err)
		})
	}
}

func TestClientThatHangs(t *testing.T) {
	a := load(t, manifest{Client: sh("sleep 600")})
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := a.StartClient(ctx, Hello{})
	wantError(t, err, context.Canceled.Error())
	a.HelloTimeout = time.Millisecond
	_, err = a.StartClient(t.Context(), Hello{})
	wantError(t, err, "did not answer hello within 1ms", "flush")
}

func TestClientThatNeverReads(t *testing.T) {
	c := must(load(t, manifest{Client: sh(shGreet + "sleep 600")}).StartClient(t.Context(), Hello{}))
	defer c.Close()
	for range 2 * maxPending {
		c.Send(Request{Op: "acquire"})
	}
	wantError(t, (<-c.Messages()).Err, "requests unanswered")
}

func TestClientThatCannotStart(t *testing.T) {
	for program, want := range map[string]string{"dlock-absent": "not on PATH", "./absent": "no such file", "./" + manifestName: "permission denied"} {
		_, err := load(t, manifest{Client: []string{program}}).Probe(t.Context())
		wantError(t, err, "could not start", program, want)
	}
}

func TestProbe(t *testing.T) {
	for _, m := range []manifest{{}, {Server: fakeServer()}, {Server: fakeServer(), Client: fake("eager-client")}} {
		a := load(t, m)
		for range 2 {
			if info := must(a.Probe(t.Context())); info.Library != "fake 1.0" || !info.Has("tokens") || info.Has("wait") {
				t.Errorf("got %+v", info)
			}
			a.client = sh("exit 1") // the second answer is cached
		}
	}
}

func BenchmarkClientLifecycle(b *testing.B) {
	a := load(b, manifest{})
	for b.Loop() {
		must(a.StartClient(b.Context(), Hello{})).Close()
	}
}
