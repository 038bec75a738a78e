package adapter

import (
	"bytes"
	"os"
	"strconv"
	"syscall"
)

const nobodyID = 65534

// self names the current executable, even if its file has been replaced.
func self() (string, error) {
	const link = "/proc/self/exe"
	_, err := os.Stat(link)
	return link, err
}

// adoptOrphans makes this process the parent of its orphaned descendants, and makes the child die with it.
func adoptOrphans(child *syscall.SysProcAttr) {
	const setChildSubreaper = 36
	_, _, _ = syscall.RawSyscall(syscall.SYS_PRCTL, setChildSubreaper, 1, 0)
	child.Pdeathsig = syscall.SIGKILL
}

// killDescendants kills the descendants whose ids are at least from. It stops all before it kills any,
// so that none reacts to another's death: a Postgres backend would release its locks.
func killDescendants(from int) {
	children := map[int][]int{}
	entries, _ := os.ReadDir("/proc")
	for _, entry := range entries {
		if pid, err := strconv.Atoi(entry.Name()); err == nil && pid >= from {
			parent := parentOf(pid)
			children[parent] = append(children[parent], pid)
		}
	}
	own := children[os.Getpid()] // their ids cannot be reused until we reap them
	for _, pid := range own {
		_ = syscall.Kill(pid, syscall.SIGSTOP)
	}
	var others []*os.Process
	for queue := own; len(queue) > 0; queue = queue[1:] {
		for _, pid := range children[queue[0]] {
			// The handle is a pidfd, so checking the parent after taking it rules out a reused id.
			if p, err := os.FindProcess(pid); err == nil && parentOf(pid) == queue[0] {
				_ = p.Signal(syscall.SIGSTOP)
				others, queue = append(others, p), append(queue, pid)
			}
		}
	}
	for _, p := range others {
		_ = p.Kill()
		_ = p.Release()
	}
	for _, pid := range own {
		_ = syscall.Kill(pid, syscall.SIGKILL)
	}
}

// parentOf returns 0 for a process that is gone.
func parentOf(pid int) int {
	stat, _ := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/stat")
	fields := bytes.Fields(stat[bytes.LastIndexByte(stat, ')')+1:]) // pid (name) state parent ...
	if len(fields) < 2 {
		return 0
	}
	parent, _ := strconv.Atoi(string(fields[1]))
	return parent
}
