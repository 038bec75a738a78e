//go:build linux || darwin

package adapter

import (
	"errors"
	"os"
	"os/exec"
	"syscall"
)

const (
	sigStop     = syscall.SIGSTOP
	sigContinue = syscall.SIGCONT
)

func supported() error { return nil }

// helper runs the current executable in a session of its own, where a signal to dlock's group does not reach it.
func helper(name string, args ...string) *exec.Cmd {
	path, err := self()
	return &exec.Cmd{Path: path, Err: err, Args: append([]string{name}, args...), SysProcAttr: &syscall.SysProcAttr{Setsid: true}}
}

func signalGroup(group int, sig syscall.Signal) {
	if group > 1 { // 0 would be our own group, and 1 every process
		_ = syscall.Kill(-group, sig)
	}
}

// tryLock locks f until it is closed, unless another holds it. On a file system without locks it succeeds.
func tryLock(f *os.File) bool {
	return !errors.Is(syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB), syscall.EWOULDBLOCK)
}

// tryBind checks that a loopback TCP port is free.
func tryBind(port int) error {
	// A child forked meanwhile would keep the port bound.
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	fd, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		return err
	}
	return errors.Join(syscall.Bind(fd, &syscall.SockaddrInet4{Port: port, Addr: [4]byte{127, 0, 0, 1}}), syscall.Close(fd))
}
