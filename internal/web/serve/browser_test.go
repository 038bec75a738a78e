package serve

import (
	"os"
	"path/filepath"
	"testing"

	"dlock/internal/testutil/webtest"
)

func TestInBrowsers(t *testing.T) {
	webtest.Wanted(t)
	name := filepath.Join(t.TempDir(), "job.dlk")
	if err := os.WriteFile(name, []byte("at 0 A acquire ttl 10\nat 1 A read\nat 2 A append \"A\"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	file := &File{Name: "job.dlk", Read: func() ([]byte, error) { return os.ReadFile(name) }}
	webtest.Run(t, "playground/test", "DLOCK_PLAYGROUND="+started(t, nil)+"/", "DLOCK_KIND=served", "DLOCK_FILE="+name, "DLOCK_FOLLOWS="+started(t, file)+"/")
}
