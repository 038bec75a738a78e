package adapter

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"syscall"
	"time"
)

// The executable acts as a helper when it is started under one of these names.
const (
	supervisorName = "replay-supervisor"
	cleanerName    = "replay-cleaner"
)

const statusSuccess = "exited with status 0"

var stopSignals = map[string]syscall.Signal{"INT": syscall.SIGINT, "QUIT": syscall.SIGQUIT, "TERM": syscall.SIGTERM}

type command struct {
	argv          []string
	dir, path     string
	nobody        bool
	stopSignal    string
	stdin, stdout *os.File // both or neither; without them, stdout joins stderr
}

func (a *Adapter) command(argv []string, values map[string]string) command {
	return command{argv: a.expand(argv, values), dir: a.Dir, path: a.path}
}

// process is a program under its supervisor.
//
// The supervisor reports two lines: the program's id (0 if it did not start), and later how it ended.
// A byte on the control pipe asks for a crash, and the end of that pipe for a stop.
type process struct {
	group   int
	control *os.File
	output  tail
	status  string        // how the program ended
	exited  chan struct{} // closed when status is set
	done    chan struct{} // closed when its descendants and temporary files are gone too
}

// start starts a supervisor. If that cannot start the program, the process exits with the reason as its status.
func start(c command) (_ *process, err error) {
	tmp, err := newTempDir(c.nobody)
	if err != nil {
		return nil, fmt.Errorf("could not start: %w", err)
	}
	controlEnd, control, controlErr := os.Pipe()
	report, reportEnd, reportErr := os.Pipe()
	p := &process{control: control, output: tail{flooded: make(chan struct{})}, exited: make(chan struct{}), done: make(chan struct{})}

	cmd := helper(supervisorName, append([]string{strconv.FormatBool(c.nobody), c.stopSignal}, c.argv...)...)
	cmd.Dir = c.dir
	cmd.Env = append(cmd.Environ(), "PATH="+c.path, "TMPDIR="+tmp.path)
	if c.nobody {
		cmd.Env = append(cmd.Env, "HOME="+tmp.path)
	}
	cmd.Stdout, cmd.Stderr = &p.output, &p.output
	if c.stdin != nil {
		cmd.Stdin, cmd.Stdout = c.stdin, c.stdout
	}
	cmd.ExtraFiles = []*os.File{controlEnd, reportEnd, tmp.root.pipe}
	cmd.WaitDelay = time.Second
	if err = errors.Join(controlErr, reportErr); err == nil {
		err = cmd.Start()
	}
	closeAll(controlEnd, reportEnd)
	if err != nil {
		closeAll(control, report)
		tmp.remove()
		return nil, fmt.Errorf("could not start: %w", err)
	}
	lines := bufio.NewScanner(report)
	if lines.Scan() {
		p.group, _ = strconv.Atoi(lines.Text())
	}
	go func() {
		p.wait(cmd, lines)
		closeAll(control, report)
		tmp.remove()
		close(p.done)
	}()
	return p, nil
}

func (p *process) wait(supervisor *exec.Cmd, report *bufio.Scanner) {
	if report.Scan() {
		p.status = report.Text()
	} else {
		p.status = "lost its supervisor"
		p.signal(syscall.SIGKILL)
	}
	close(p.exited)
	_ = supervisor.Wait()
}

// run runs a command to its end, and returns the end of its output.
func run(ctx context.Context, c command) (string, error) {
	p, err := start(c)
	if err != nil {
		return "", err
	}
	select {
	case <-p.done:
		if p.status != statusSuccess {
			err = errors.New(p.status)
		}
	case <-p.output.flooded:
		err = fmt.Errorf("flooded its output with more than %d MiB", maxStderr>>20)
	case <-ctx.Done():
		err = context.Cause(ctx)
	}
	p.stop()
	return p.output.String(), err
}

// signal signals the program's group, unless it has exited and its id may be another's.
func (p *process) signal(sig syscall.Signal) {
	if !isClosed(p.exited) {
		signalGroup(p.group, sig)
	}
}

func (p *process) crash() {
	p.signal(sigStop) // takes effect now, however late the supervisor is scheduled
	_, _ = p.control.Write([]byte{0})
	p.stop()
}

func (p *process) requestStop() { closeAll(p.control) }

func (p *process) stop() {
	p.requestStop()
	<-p.done
}

// exitsSoon tells a program that is exiting from one that only closed a stream.
func (p *process) exitsSoon() bool {
	select {
	case <-p.exited:
		return true
	case <-time.After(2 * time.Second):
		return false
	}
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
