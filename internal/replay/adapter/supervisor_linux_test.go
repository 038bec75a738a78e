package adapter

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
)

// state returns a process's state letter, or nothing if it has ended.
func state(pid string) string {
	_, rest, _ := strings.Cut(contents("/proc", pid, "status"), "State:\t")
	return strings.Trim(rest[:min(1, len(rest))], "ZX")
}

// withFamily wraps a command in a shell that leaves a temporary file, a child and a daemon.
// It appends the ids of these two, itself and its supervisor to the file pids.
func withFamily(argv []string) []string {
	return sh(`touch "$TMPDIR/litter"; "$1" fake daemon >> pids; sleep 600 & echo $! $$ $PPID >> pids; "$@"; exit`, argv...)
}

func TestPauseAndKillReachThroughWrappers(t *testing.T) {
	a := load(t, manifest{Client: withFamily(fake("client"))})
	bystander := must(load(t, manifest{}).StartClient(t.Context(), Hello{}))
	defer bystander.Close()
	c := must(a.StartClient(t.Context(), Hello{}))
	defer c.Close()
	acquire := Request{Op: "acquire"}
	pid := fmt.Sprint(must(c.Call(t.Context(), acquire, patience)).Token)
	c.Pause()
	eventually(t, "the client is stopped", func() bool { return state(pid) == "T" })
	id := c.Send(acquire)
	c.Resume()
	if m := <-c.Messages(); m.ID != id {
		t.Errorf("after Resume: %+v", m)
	}
	c.Pause()
	c.Kill()
	for _, pid := range append(strings.Fields(contents(a.Dir, "pids")), pid) {
		if state(pid) != "" {
			t.Errorf("process %s outlived Kill", pid)
		}
	}
	must(bystander.Call(t.Context(), acquire, patience))
}

func TestNothingOutlivesDlock(t *testing.T) {
	for name, sig := range map[string]syscall.Signal{"exit": 0, "SIGTERM": syscall.SIGTERM, "SIGKILL": syscall.SIGKILL, "SIGINT": syscall.SIGINT} {
		t.Run(name, func(t *testing.T) {
			a := load(t, manifest{Client: withFamily(fake("client")), Server: &ServerSpec{Start: withFamily(fakeServer().Start)}})
			tmp, argv := t.TempDir(), fake("dlock", a.Dir)
			cmd := exec.CommandContext(t.Context(), argv[0], argv[1:]...)
			cmd.Env, cmd.Stderr, cmd.SysProcAttr = append(os.Environ(), "TMPDIR="+tmp), os.Stderr, &syscall.SysProcAttr{Setpgid: true}
			stdin, stdout := must(cmd.StdinPipe()), must(cmd.StdoutPipe())
			check(cmd.Start())
			must(bufio.NewReader(stdout).ReadString('\n'))
			leftovers := func() int {
				n := len(must(os.ReadDir(tmp)))
				for pid := range strings.FieldsSeq(contents(a.Dir, "pids")) {
					n += len(state(pid))
				}
				return n
			}
			if n := leftovers(); n != 9 {
				t.Fatalf("found %d things to clean up, want 8 processes and a folder", n)
			}
			signalGroup(cmd.Process.Pid, sig)
			closeAll(stdin)
			if err := cmd.Wait(); sig == 0 && (err != nil || leftovers() > 0) {
				t.Errorf("an orderly exit left %d things behind; error %v", leftovers(), err)
			}
			eventually(t, "everything is gone", func() bool { return leftovers() == 0 })
		})
	}
}
