// Command dlock runs, judges and tests schedules of distributed locks. Everything it does is in internal/cli.
package main

import (
	"os"
	"runtime"
	"runtime/debug"

	"dlock/internal/cli"
)

func main() {
	collectLate()
	os.Exit(cli.Main(os.Args[1:], cli.Streams{In: os.Stdin, Out: os.Stdout, Err: os.Stderr, Env: os.LookupEnv}))
}

// collectLate puts the first collection of garbage off until the heap has 32 MiB, which most commands never reach: it
// would be a tenth of what they cost. From then on a ballast keeps the heap goal that high: a folder of small files would
// otherwise be collected every 4 MiB.
func collectLate() {
	if _, set := os.LookupEnv("GOGC"); set {
		return
	}
	const usual, first = 100, 800 // percent; the smallest heap that is collected is 4 MiB at 100
	debug.SetGCPercent(first)
	type mark [2]*byte // gone with the first collection
	runtime.AddCleanup(new(mark), func(int) {
		ballast = make([]byte, 16<<20)
		debug.SetGCPercent(usual)
	}, 0)
}

var ballast []byte //nolint:unused // it only has to stay reachable
