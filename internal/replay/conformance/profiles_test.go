package conformance

import (
	"testing"

	"dlock/internal/testutil/effort"
)

func TestProfileExamplesHoldOnTheirAdapters(t *testing.T) {
	realTime(t)
	if !effort.Full {
		t.Skip("NOT RUN without -tags long,full: the examples last up to 90s")
	}
	for lock, flags := range map[string][]string{
		"redsync": nil, "etcd": nil, "postgres": nil, "kubernetes": nil, "zookeeper": {"--run", "it stops at SUSPENDED"},
	} {
		t.Run(lock, func(t *testing.T) {
			t.Parallel()
			build(t, adapters+lock)
			args := append([]string{"run", root + "scenarios/profiles/" + lock + ".dlk", "--on", adapters + lock}, flags...)
			stdout, stderr, code := dlock(args...)
			if code == 3 { // inconclusive, which describes the machine
				stdout, stderr, code = dlock(args...)
			}
			if code != 0 {
				t.Errorf("exit code %d\n%s%s", code, stderr, stdout)
			}
		})
	}
}
