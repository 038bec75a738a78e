//go:build linux || darwin

package adapter

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"time"
)

//nolint:gochecknoinits // Every binary that starts adapters, tests included, must act as their helper before its main runs.
func init() {
	switch args := os.Args; {
	case len(args) > 3 && args[0] == supervisorName:
		supervise(args[1] == "true", stopSignals[args[2]], args[3:])
	case len(args) == 2 && args[0] == cleanerName:
		signal.Ignore(syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP)
		_, _ = io.Copy(io.Discard, os.Stdin)
		_ = removeTree(args[1])
	default:
		return
	}
	syscall.Exit(0) // os.Exit would run the hooks of the race detector and of coverage
}

// supervisor is the parent of one program. On Linux it also adopts the program's orphans, so that none escapes
// through setsid or a double fork.
type supervisor struct {
	pid       int // 0 once the program has been reaped
	report    *os.File
	childExit chan os.Signal
}

func supervise(nobody bool, stopSignal syscall.Signal, argv []string) {
	const controlFD, reportFD, cleanerFD = 3, 4, 5
	for _, fd := range []int{controlFD, reportFD, cleanerFD} {
		syscall.CloseOnExec(fd)
	}
	s := &supervisor{report: os.NewFile(reportFD, "report"), childExit: make(chan os.Signal, 1)}
	signal.Notify(s.childExit, syscall.SIGCHLD)
	terminated := make(chan os.Signal, 1)
	signal.Notify(terminated, syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP)

	err := s.spawn(nobody, argv)
	s.reportf("%d", s.pid)
	if err != nil {
		s.reportf("could not start %s: %s", excerpt(argv[0]), printable(err.Error()))
		return
	}
	closeAll(os.Stdin, os.Stdout) // dlock must notice when the program closes them
	defer s.killAll()

	crash := make(chan bool, 1)
	go func() {
		n, _ := os.NewFile(controlFD, "control").Read(make([]byte, 1))
		crash <- n > 0
	}()
	var grace <-chan time.Time
	for s.pid != 0 {
		select {
		case <-s.childExit:
			s.reap()
		case crashed := <-crash:
			if crashed {
				// A crash must fit in a tick, so skip older processes. If ids have wrapped, killAll finds the rest.
				killDescendants(s.pid)
			}
			if crashed || stopSignal == 0 {
				return
			}
			signalGroup(s.pid, stopSignal)
			grace = time.After(time.Second)
		case <-grace:
			return
		case <-terminated:
			return
		}
	}
}

func (s *supervisor) spawn(nobody bool, argv []string) error {
	path, err := exec.LookPath(argv[0])
	if errors.Is(err, exec.ErrNotFound) {
		return errors.New("it is not on PATH; install it, or write ./NAME for a file in the adapter's folder")
	}
	if err != nil {
		return errors.Unwrap(err)
	}
	attr := &syscall.SysProcAttr{Setpgid: true}
	if nobody {
		attr.Credential = &syscall.Credential{Uid: nobodyID, Gid: nobodyID}
	}
	adoptOrphans(attr)
	s.pid, err = syscall.ForkExec(path, argv, &syscall.ProcAttr{Env: os.Environ(), Files: []uintptr{0, 1, 2}, Sys: attr})
	if err != nil && nobody {
		return fmt.Errorf("%w (as the user nobody)", err)
	}
	return err
}

// reportf ignores errors: when dlock has died, the cleanup must go on.
func (s *supervisor) reportf(format string, args ...any) {
	_, _ = fmt.Fprintf(s.report, format+"\n", args...)
}

// reap collects the children that have ended, and reports whether any remain.
func (s *supervisor) reap() bool {
	for {
		var status syscall.WaitStatus
		pid, err := syscall.Wait4(-1, &status, syscall.WNOHANG, nil)
		if pid <= 0 {
			return !errors.Is(err, syscall.ECHILD)
		}
		if pid != s.pid {
			continue
		}
		signalGroup(pid, syscall.SIGKILL)
		s.pid = 0
		if status.Signaled() {
			s.reportf("died of signal %d (%v)", int(status.Signal()), status.Signal())
		} else {
			s.reportf("exited with status %d", status.ExitStatus())
		}
	}
}

// killAll returns when no descendant is left. It gives up on one that cannot be killed, such as a child of sudo.
func (s *supervisor) killAll() {
	signalGroup(s.pid, syscall.SIGKILL)
	scan := time.Tick(10 * time.Millisecond) // usually the group is everything, and is gone sooner
	for deadline := time.Now().Add(10 * time.Second); s.reap() && time.Now().Before(deadline); {
		select {
		case <-s.childExit:
		case <-scan:
			if s.pid == 0 {
				killDescendants(0)
			} else {
				_ = syscall.Kill(s.pid, syscall.SIGKILL) // it may have left its group
			}
		}
	}
}
