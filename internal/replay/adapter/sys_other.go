//go:build !linux && !darwin

package adapter

import (
	"errors"
	"os"
	"os/exec"
	"syscall"
)

func supported() error {
	return errors.New("--on needs Linux or macOS, because it pauses clients with SIGSTOP; on Windows, run dlock in WSL, or leave out --on to simulate")
}

// Load refuses every adapter here, so the rest only lets the package compile.

const sigStop, sigContinue, nobodyID = 0, 0, 0

func helper(string, ...string) *exec.Cmd { return &exec.Cmd{Err: supported()} }

func signalGroup(int, syscall.Signal) {}

func tryLock(*os.File) bool { return true }

func tryBind(int) error { return supported() }
