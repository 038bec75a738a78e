package lsp

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

var update = flag.Bool("update", false, "write the recorded session anew")

// client is an editor as simple as one can be.
type client struct {
	t    testing.TB
	in   io.Writer
	out  *bufio.Reader
	next int
	log  *bytes.Buffer
	done chan error
}

func start(t testing.TB) *client {
	t.Helper()
	c := connect(t)
	c.ask("initialize", object{"capabilities": object{}, "initializationOptions": object{"commands": true}}) //nolint:misspell // the protocol spells it so
	return c
}

func connect(t testing.TB) *client {
	t.Helper()
	fromClient, toServer := io.Pipe()
	fromServer, toClient := io.Pipe()
	c := &client{t: t, in: toServer, out: bufio.NewReader(fromServer), log: &bytes.Buffer{}, done: make(chan error, 1)}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	go func() {
		defer cancel()
		c.done <- Serve(ctx, fromClient, toClient, "test")
		toClient.Close() //nolint:errcheck // a pipe
	}()
	return c
}

func (c *client) send(message object) {
	c.t.Helper()
	message["jsonrpc"] = "2.0"
	text, err := json.Marshal(message)
	if err != nil {
		c.t.Fatal(err)
	}
	if _, err := fmt.Fprintf(c.in, "Content-Length: %d\r\n\r\n%s", len(text), text); err != nil {
		c.t.Fatal(err)
	}
}

func (c *client) tell(method string, params any) { c.send(object{"method": method, "params": params}) }

// receive reads one message.
func (c *client) receive() map[string]any {
	c.t.Helper()
	length := 0
	for {
		line, err := c.out.ReadString('\n')
		if err != nil {
			c.t.Fatal(err)
		}
		if line = strings.TrimSpace(line); line == "" {
			break
		}
		if n, is := strings.CutPrefix(line, "Content-Length: "); is {
			length, _ = strconv.Atoi(n)
		}
	}
	text := make([]byte, length)
	if _, err := io.ReadFull(c.out, text); err != nil {
		c.t.Fatal(err)
	}
	var m map[string]any
	if err := json.Unmarshal(text, &m); err != nil {
		c.t.Fatal(err)
	}
	return m
}

// ask sends a request and gives the answer: its result, or its error.
func (c *client) ask(method string, params any) any {
	c.t.Helper()
	c.next++
	c.send(object{"id": c.next, "method": method, "params": params})
	m := c.receive()
	answer := m["result"]
	if m["error"] != nil {
		answer = m["error"]
	}
	c.record(method, params, answer)
	return answer
}

// write gives the server a text and returns the diagnostics that it publishes.
func (c *client) write(method string, version int, text string) []any {
	c.t.Helper()
	file := object{"uri": "file:///a.dlk", "version": version}
	params := object{"textDocument": file, "contentChanges": []object{{"text": text}}}
	if method == "textDocument/didOpen" {
		file["text"] = text
	}
	c.tell(method, params)
	m := c.receive()
	c.record(method, text, m["params"])
	return c.list(c.get(m["params"], "diagnostics"))
}

func (c *client) get(v any, key string) any {
	c.t.Helper()
	m, is := v.(map[string]any)
	if !is {
		c.t.Fatalf("%v has no %s", v, key)
	}
	return m[key]
}

func (c *client) list(v any) []any {
	c.t.Helper()
	l, is := v.([]any)
	if !is {
		c.t.Fatalf("%v is no list", v)
	}
	return l
}

func (c *client) record(method string, sent, got any) {
	fmt.Fprintf(c.log, "%s", method)
	if text, is := sent.(string); is {
		fmt.Fprintf(c.log, "\n%s\n", text)
	} else if p, is := sent.(object); is {
		p = maps.Clone(p)
		delete(p, "textDocument")
		text, _ := json.Marshal(p)
		fmt.Fprintf(c.log, " %s\n", text)
	}
	text, _ := json.MarshalIndent(got, "", " ")
	fmt.Fprintf(c.log, "%s\n\n", text)
}

const schedule = `# 𝔄 pause
let stall = 14
at 0 A acquire ttl 10
at 1 A pause for stall
at 12 B acquire ttl 5
at 16 A append "𝔄 stall" # stall
run "unfenced" {
}
run "fenced" {
  fencing on
}
`

func at(line, character int) object {
	return object{"textDocument": object{"uri": "file:///a.dlk"}, "position": object{"line": line, "character": character}}
}

// A session with an editor, from the first message to the last.
func TestSession(t *testing.T) {
	c := start(t)
	c.write("textDocument/didOpen", 1, strings.Replace(schedule, "acquire ttl 5", "aquire ttl 5", 1))
	c.ask("textDocument/codeAction", object{"textDocument": object{"uri": "file:///a.dlk"}, "range": span{position{4, 0}, position{4, 0}}})
	c.write("textDocument/didChange", 2, schedule)
	everything := object{"textDocument": object{"uri": "file:///a.dlk"}, "range": span{End: position{99, 0}}}
	c.ask("textDocument/inlayHint", everything)
	c.ask("textDocument/hover", at(5, 9))
	c.ask("textDocument/definition", at(3, 18))
	c.ask("textDocument/prepareRename", at(3, 18))
	rename := at(3, 18)
	rename["newName"] = "nap"
	c.ask("textDocument/rename", rename)
	rename = at(3, 18)
	rename["newName"] = "A"
	c.ask("textDocument/rename", rename)
	c.ask("textDocument/references", at(2, 5))
	c.ask("textDocument/documentSymbol", everything)
	c.ask("textDocument/codeLens", everything)
	c.ask("textDocument/formatting", everything)
	c.ask("textDocument/nonsense", everything)
	c.ask("shutdown", nil)
	c.tell("exit", nil)
	if err := <-c.done; err != nil {
		t.Error(err)
	}
	path := filepath.Join("testdata", "session.txt")
	if *update {
		if err := os.WriteFile(path, c.log.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(want, c.log.Bytes()) {
		t.Errorf("it differs from %s; -update records it:\n%s", path, c.log)
	}
}

// Only an editor that has the commands of the code lenses is offered them, and no option is an error.
func TestCodeLensesNeedCommands(t *testing.T) {
	for options, want := range map[string]bool{
		`{"commands": true}`: true, `{"commands": false}`: false, `{}`: false, `null`: false, `"x"`: false, `{"commands": 1}`: false,
	} {
		c := connect(t)
		answer := c.ask("initialize", object{"initializationOptions": json.RawMessage(options)}) //nolint:misspell // the protocol spells it so
		if got := c.get(c.get(answer, "capabilities"), "codeLensProvider") != nil; got != want {
			t.Errorf("%s: code lenses %v, want %v", options, got, want)
		}
	}
}

// A line that does more than one thing shows where it began and where it ended.
func TestHintsOfRepetitions(t *testing.T) {
	c := start(t)
	c.write("textDocument/didOpen", 1, "at 0 A acquire ttl 10\nat 1 B acquire ttl 3 retry every 1\nat 2 C acquire ttl 2 watchdog every 1\n"+
		"every 4 from 0 to 16 D acquire ttl 2\n")
	got := ""
	for _, h := range c.list(c.ask("textDocument/inlayHint", object{"textDocument": object{"uri": "file:///a.dlk"}, "range": span{End: position{9, 0}}})) {
		got += fmt.Sprintln(c.get(h, "label"))
	}
	if want := "→ granted, token 1\n→ waiting, then granted\n→ denied, A has s1..s5\n→ denied, then granted\n"; got != want {
		t.Errorf("the hints are\n%s\nwant\n%s", got, want)
	}
}

// What is offered fits what stands before it.
func TestCompletion(t *testing.T) {
	c := start(t)
	for _, tt := range []struct{ line, offered, not string }{
		{"", "at", "ttl"},
		{"fen", "fencing", "ttl"},
		{"at 0 A ", "acquire", "lease"},
		{"at 0 A acquire ", "ttl", "scenario"},
		{"at 0 A acquire ttl ", "lease", ""},
		{"expect no ", "stale-write", "acquire"},
		{"at 0 A append \"", "", "acquire"},
		{"# at ", "", "at"},
	} {
		c.write("textDocument/didOpen", 1, "let lease = 5\n"+tt.line)
		found := map[string]bool{}
		for _, item := range c.list(c.ask("textDocument/completion", at(1, len(tt.line)))) {
			found[fmt.Sprint(c.get(item, "label"))] = true
		}
		if tt.offered != "" && !found[tt.offered] || found[tt.not] {
			t.Errorf("%q offers %v, want %q and not %q", tt.line, found, tt.offered, tt.not)
		}
	}
}

// A line that is half typed costs one diagnostic, wherever it breaks off.
func TestHalfTypedLines(t *testing.T) {
	c := start(t)
	full := `at 3 B acquire ttl 10 retry every 2 until 9`
	for n := 1; n < len(full); n++ {
		text := "at 0 A acquire ttl 10\n" + full[:n] + "\nat 20 A release\nexpect no overlap\n"
		if got := c.write("textDocument/didOpen", 1, text); len(got) > 1 {
			t.Errorf("%q costs %d diagnostics: %v", full[:n], len(got), got)
		}
	}
}

func FuzzServer(f *testing.F) {
	f.Add(schedule, 3, 18)
	f.Add("at 0 \xff𝔄 \"", 0, 7)
	f.Fuzz(func(t *testing.T, text string, line, character int) {
		a := analyse(newText("a", 1, text))
		a.diagnostics()
		p := &place{Position: position{line, character}, NewName: "x"}
		p.Range = span{p.Position, p.Position}
		methods := slices.Sorted(maps.Keys(questions()))
		method := methods[uint(line+character)%uint(len(methods))]
		if _, err := questions()[method](t.Context(), a, p); err != nil && method != "textDocument/rename" {
			t.Errorf("%s: %v", method, err)
		}
	})
}

// keystroke gives what the server does after a key in a file of so many lines.
func keystroke(lines int) func() {
	var text strings.Builder
	for i := range lines / 5 {
		fmt.Fprintf(&text, "at %d C%d acquire ttl 10 retry every 1 {\n  +1  read\n  +2  append \"x\"\n  +3  release\n}\n", 5*i, i%7)
	}
	return func() { analyse(newText("a", 1, text.String())).diagnostics() }
}

// Allocations stand for work here, since they do not depend on the machine. BenchmarkKeystroke has the time.
func TestWorkOfAKeystrokeIsLinear(t *testing.T) {
	const perLine = 150
	for _, lines := range []int{100, 1000} {
		if n := int(testing.AllocsPerRun(1, keystroke(lines))); n > perLine*lines {
			t.Errorf("%d lines cost %d allocations", lines, n)
		}
	}
}

func BenchmarkKeystroke(b *testing.B) {
	answer := keystroke(1000)
	b.ReportAllocs()
	for b.Loop() {
		answer()
	}
}
