package conformance

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dlock/internal/replay/adapter"
)

// segmentOf returns the id of a running Postgres's System V segment. postmaster.pid has the port on line 4, and the id on line 7.
func segmentOf(t *testing.T, s *adapter.Server) string {
	t.Helper()
	for _, tmp := range []string{os.TempDir(), "/tmp"} {
		files, err := filepath.Glob(tmp + "/dlock-*/*/data/postmaster.pid")
		must(t, err)
		for _, file := range files {
			text, _ := os.ReadFile(file) // another replay's file may be gone
			if lines := strings.Split(string(text), "\n"); len(lines) > 7 && s.Addr() == "127.0.0.1:"+lines[3] {
				return strings.Fields(lines[6])[1]
			}
		}
	}
	t.Fatal("the server has no postmaster.pid")
	return ""
}

func TestCrashedPostgresLeavesNoSharedMemory(t *testing.T) {
	realTime(t)
	build(t, adapters+"postgres")
	a, err := adapter.Load(adapters + "postgres")
	must(t, err)
	s, err := a.StartServer(t.Context())
	must(t, err)
	defer s.Close()
	for life := range 3 {
		if life > 0 {
			must(t, s.Restart(t.Context(), life == 2))
		}
		id := segmentOf(t, s)
		exists := func() bool {
			rows := slices.Collect(strings.Lines(read(t, "/proc/sysvipc/shm")))
			return slices.ContainsFunc(rows, func(row string) bool { return strings.Fields(row)[1] == id })
		}
		before := exists()
		s.Kill()
		if after := exists(); !before || after {
			t.Errorf("start %d: segment %s exists before the crash: %t, after it: %t", life+1, id, before, after)
		}
	}
}
