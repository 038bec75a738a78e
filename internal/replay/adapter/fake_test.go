//go:build linux || darwin

package adapter

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"
)

// patience bounds waits that succeed at once unless the code is broken.
const patience = time.Minute

func TestMain(m *testing.M) {
	if len(os.Args) > 2 && os.Args[1] == "fake" {
		runFake(os.Args[2], os.Args[3:])
		syscall.Exit(0)
	}
	m.Run()
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

// fake returns a command that runs the test binary in a role.
func fake(args ...string) []string { return append([]string{must(os.Executable()), "fake"}, args...) }

func sh(script string, args ...string) []string {
	return append([]string{"sh", "-c", script, "sh"}, args...)
}

func fakeServer() *ServerSpec { return &ServerSpec{Start: fake("server", "{port}")} }

func load(t testing.TB, m manifest) *Adapter {
	t.Helper()
	m.Protocol, m.Name = Protocol, "fake"
	if m.Client == nil {
		m.Client = fake("client")
	}
	dir := t.TempDir()
	check(os.WriteFile(filepath.Join(dir, manifestName), must(json.Marshal(m)), 0o600))
	a := must(Load(dir))
	a.HelloTimeout = patience
	return a
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for deadline := time.Now().Add(patience); !holds(); time.Sleep(2 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("timed out waiting until %s", what)
		}
	}
}

// banner returns what the server at addr says, or nothing if it is down.
func banner(addr string) string {
	conn, err := new(net.Dialer).DialContext(context.Background(), "tcp", addr)
	if err != nil {
		return ""
	}
	defer closeAll(conn)
	text, _ := io.ReadAll(conn)
	return string(text)
}

func runFake(role string, args []string) {
	ctx := context.Background()
	switch role {
	case "client", "eager-client":
		runFakeClient(role == "eager-client")
	case "server":
		listener := must(new(net.ListenConfig).Listen(ctx, "tcp", "127.0.0.1:"+args[0]))
		for {
			conn := must(listener.Accept())
			_, _ = fmt.Fprint(conn, os.Getpid())
			closeAll(conn)
		}
	case "daemon": // leaves an orphan in a session of its own, with no environment
		cmd := exec.CommandContext(ctx, "sleep", "600")
		cmd.Env, cmd.SysProcAttr = []string{}, &syscall.SysProcAttr{Setsid: true}
		check(cmd.Start())
		fmt.Println(cmd.Process.Pid)
	case "build":
		check(must(Load(args[0])).Build(ctx))
	case "dlock":
		a := must(Load(args[0]))
		s, c := must(a.StartServer(ctx)), must(a.StartClient(ctx, Hello{}))
		c.Pause()
		fmt.Println("ready")
		_, _ = io.Copy(io.Discard, os.Stdin)
		c.Close()
		s.Close()
	}
}

// runFakeClient grants everything, with its process id as the token and the request as the detail.
func runFakeClient(needsServer bool) {
	in := json.NewDecoder(os.Stdin)
	var hello Hello
	check(in.Decode(&hello))
	if needsServer && banner(hello.Servers[0]) == "" {
		panic("no server")
	}
	fmt.Print(greeting)
	for line := (json.RawMessage{}); in.Decode(&line) == nil; {
		var r struct{ ID int }
		check(json.Unmarshal(line, &r))
		fmt.Printf(`{"id":%d,"outcome":"granted","token":%d,"detail":%q}`+"\n", r.ID, os.Getpid(), line)
	}
}
