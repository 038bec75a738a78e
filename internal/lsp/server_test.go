package lsp

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"
)

func TestProtocol(t *testing.T) {
	request := func(id int, method string) string {
		return fmt.Sprintf(`{"id":%d,"method":%q,"params":{"textDocument":{"uri":"a"}}}`, id, method)
	}
	change := func(version int) string {
		return fmt.Sprintf(`{"method":"textDocument/didChange","params":{"textDocument":{"uri":"a","version":%d},"contentChanges":[{"text":""}]}}`, version)
	}
	const (
		open = `{"method":"textDocument/didOpen","params":{"textDocument":{"uri":"a","version":1,"text":""}}}`
		exit = `{"method":"exit"}`
		ask  = "textDocument/hover"
	)
	begin := request(0, methodInit)
	for name, c := range map[string]struct {
		in   []string
		want string
		err  error
	}{
		"too early":   {[]string{request(1, ask), open, begin, begin}, "1:-32002 0:ok 0:-32600", nil},
		"too late":    {[]string{begin, request(1, "shutdown"), open, request(2, ask), exit, exit}, "0:ok 1:ok 2:-32600", nil},
		"no shutdown": {[]string{begin, exit}, "0:ok", ErrNoShutdown},
		"malformed":   {[]string{"{", "", "[]", `{"id":"x"}`, `{"id":7,"result":null}`, begin}, "<nil>:-32700 <nil>:-32700 <nil>:-32600 x:-32600 0:ok", nil},
		"cancelled": {[]string{begin, open, request(-1, ask), `{"method":"$/cancelRequest","params":{"id":-1}}`, change(2), request(2, ask)},
			"0:ok -1:-32800 v2 2:ok", nil},
		"outdated versions": {[]string{begin, open, change(2), change(3), request(1, ask), change(4), change(5)}, "0:ok v3 1:ok v5", nil},
	} {
		var in, out bytes.Buffer
		for _, m := range c.in {
			fmt.Fprintf(&in, "Content-Length: %d\r\n\r\n%s", len(m), m)
		}
		box := &inbox{queue: make(chan job, readAhead)}
		box.fill(t.Context(), &in) // as if it had all arrived while the server was busy
		err := newServer(&out, "").run(t.Context(), box)
		editor := &client{t: t, out: bufio.NewReader(&out)}
		var got []string
		for out.Len()+editor.out.Buffered() > 0 {
			switch m := editor.receive(); {
			case m["method"] != nil:
				got = append(got, fmt.Sprint("v", editor.get(m["params"], "version")))
			case m["error"] != nil:
				got = append(got, fmt.Sprint(m["id"], ":", editor.get(m["error"], "code")))
			default:
				got = append(got, fmt.Sprint(m["id"], ":ok"))
			}
		}
		if strings.Join(got, " ") != c.want || !errors.Is(err, c.err) {
			t.Errorf("%s: %v and %v, want %s and %v", name, got, err, c.want, c.err)
		}
	}
}

func FuzzReadMessage(f *testing.F) {
	f.Add("Content-Length: 2\r\n\r\n{}")
	f.Add("Content-Length: 99999999999\r\n\r\n{}")
	f.Fuzz(func(t *testing.T, in string) {
		if m, err := readMessage(bufio.NewReader(strings.NewReader(in))); err == nil && m.invalid != nil && m.ID == nil {
			t.Error("an invalid message would get no response")
		}
	})
}
