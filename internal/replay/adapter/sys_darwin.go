package adapter

import (
	"os"
	"syscall"
)

const nobodyID = 1<<32 - 2

func self() (string, error) { return os.Executable() }

// macOS cannot adopt orphans, so a supervisor ends only its program's process group.

func adoptOrphans(*syscall.SysProcAttr) {}

func killDescendants(int) {}
