package serve

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"dlock/dsl"
)

// started serves a playground to the end of the test.
func started(t *testing.T, file *File) string {
	t.Helper()
	l, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- Run(ctx, l, file) }()
	t.Cleanup(func() {
		stop()
		select {
		case err := <-ended:
			if err != nil {
				t.Error(err)
			}
		case <-time.After(5 * time.Second):
			t.Error("it does not end")
		}
	})
	return "http://" + l.Addr().String()
}

func request(t *testing.T, method, url, body string, header map[string]string) *http.Response {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	for k, v := range header {
		r.Header.Set(k, v)
	}
	r.Host = header["Host"]
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { answer.Body.Close() }) //nolint:errcheck // it was read
	return answer
}

// Only the page itself is answered: no other site that is open in the browser, and no name that leads here.
func TestStrangersAreRefused(t *testing.T) {
	at := started(t, &File{Name: "x.dlk", Read: func() ([]byte, error) { return []byte("at 0 A read\n"), nil }})
	for _, c := range []struct {
		method, path string
		header       map[string]string
		want         int
	}{
		{"GET", "/", nil, http.StatusOK},
		{"GET", "/", map[string]string{"Host": "evil.example"}, http.StatusForbidden},
		{"GET", "/changes", map[string]string{"Host": "evil.example:80"}, http.StatusForbidden},
		{"POST", "/ask?do=run", map[string]string{"Origin": at}, http.StatusOK},
		{"POST", "/ask?do=run", map[string]string{"Origin": "https://evil.example"}, http.StatusForbidden},
		{"POST", "/ask?do=run", map[string]string{"Sec-Fetch-Site": "cross-site"}, http.StatusForbidden},
		{"GET", "/", map[string]string{"Host": "localhost:9000"}, http.StatusOK},
		{"GET", "/", map[string]string{"Host": "LOCALHOST"}, http.StatusOK},
		{"GET", "/", map[string]string{"Host": "127.0.0.1:9000"}, http.StatusOK},
		{"GET", "/", map[string]string{"Host": "[::1]:9000"}, http.StatusOK},
		{"GET", "/", map[string]string{"Host": "[::1]"}, http.StatusOK},
		{"GET", "/", map[string]string{"Host": "localhost.evil.example:9000"}, http.StatusForbidden},
		{"GET", "/", map[string]string{"Host": "127.0.0.1.evil.example"}, http.StatusForbidden},
		{"GET", "/", map[string]string{"Host": "192.0.2.1:9000"}, http.StatusForbidden},
		{"POST", "/ask?do=run", map[string]string{"Host": "localhost:9000", "Origin": "http://localhost:9000"}, http.StatusOK},
		{"POST", "/ask?do=run", map[string]string{"Host": "localhost:9000", "Origin": "http://localhost:9001"}, http.StatusForbidden},
		{"POST", "/ask?do=run", map[string]string{"Host": "localhost:9000", "Sec-Fetch-Site": "same-site"}, http.StatusForbidden},
		{"GET", "/ask?do=run", nil, http.StatusMethodNotAllowed},
		{"GET", "/../../etc/passwd", nil, http.StatusNotFound},
	} {
		if got := request(t, c.method, at+c.path, "", c.header).StatusCode; got != c.want {
			t.Errorf("%s %s with %v: %d instead of %d", c.method, c.path, c.header, got, c.want)
		}
	}
}

func TestATextThatIsTooLargeIsNotRead(t *testing.T) {
	answer := request(t, "POST", started(t, nil)+"/ask?do=run", strings.Repeat("#", 3*dsl.MaxFileSize), nil)
	text, err := io.ReadAll(answer.Body)
	if err != nil || !strings.Contains(string(text), dsl.CodeFileTooLarge) {
		t.Errorf("%v, %.200s", err, text)
	}
}

func TestChanges(t *testing.T) {
	var text atomic.Value
	text.Store("one")
	read := func() ([]byte, error) { return []byte(fmt.Sprint(text.Load())), nil }
	answer := request(t, "GET", started(t, &File{Name: "x.dlk", Read: read})+"/changes", "", nil)
	in := bufio.NewScanner(answer.Body)
	for _, want := range []string{"one", "two\nlines", ""} {
		text.Store(want)
		for in.Scan() && in.Text() == "" {
		}
		var got string
		if err := json.Unmarshal([]byte(strings.TrimPrefix(in.Text(), "data: ")), &got); err != nil || got != want {
			t.Errorf("%q came instead of %q: %v", got, want, err)
		}
	}
}

// A search that nobody waits for any more ends.
func TestASearchStops(t *testing.T) {
	long := ""
	for _, c := range "abcdef" {
		long += fmt.Sprintf("let %c = any 0..60\nat %[1]c C%[1]c acquire ttl 7 retry every 3\nat %[1]c + 9 C%[1]c append \"%[1]c\"\n", c)
	}
	long += "explore \"long\" {\n  ties any\n  expect no overlap\n}\n"
	at := started(t, nil)
	ctx, stop := context.WithCancel(t.Context())
	for range 2 * atOnce { // more than are answered at the same time
		r, err := http.NewRequestWithContext(ctx, http.MethodPost, at+"/ask?do=block&block=long", strings.NewReader(long))
		if err != nil {
			t.Fatal(err)
		}
		go func() {
			if answer, err := http.DefaultClient.Do(r); err == nil {
				io.Copy(io.Discard, answer.Body) //nolint:errcheck // it is cut off
				answer.Body.Close()              //nolint:errcheck // it is cut off
			}
		}()
	}
	time.Sleep(50 * time.Millisecond)
	stop()
	if got := request(t, "POST", at+"/ask?do=format", "at  0 A read", nil).StatusCode; got != http.StatusOK {
		t.Errorf("after searches that were stopped: %d", got)
	}
}
