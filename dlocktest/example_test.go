package dlocktest_test

import (
	"context"
	"fmt"
	"os"
	"testing"

	"dlock/dlocktest"
)

func ExamplePlay() {
	const schedule = `
at 0  A acquire ttl 10
at 1  A read
at 2  A pause for 14
at 16 A append "A"
at 12 B acquire ttl 10 {
  +1 read
  +2 append "B"
}`
	for _, fencing := range []string{"off", "on"} {
		r, err := dlocktest.Play(context.Background(), "fencing "+fencing+schedule)
		if err != nil {
			fmt.Println(err)
			return
		}
		run := r.Runs[0]
		fmt.Printf("fencing %s: the final value is %q, %d stale writes\n", fencing, run.Final, run.Counts["stale-write"])
	}
	// Output:
	// fencing off: the final value is "A", 1 stale writes
	// fencing on: the final value is "B", 0 stale writes
}

func ExamplePlay_errors() {
	_, err := dlocktest.Play(context.Background(), "at 0 A aquire ttl 10")
	fmt.Print(err)
	// Output:
	// schedule:1:8: error[D050]: `aquire` is not a verb
	//   1 | at 0 A aquire ttl 10
	//     |        ^~~~~~
	//   hint: did you mean `acquire`?
	//
	// 1 error; `dlock explain D050` says more about D050
}

// The repository's own schedules are tested the way that others test theirs.
func TestScenarios(t *testing.T) {
	dlocktest.Run(t, "../scenarios/*.dlk", "../scenarios/*/*.dlk")
}

// What a program reads is what the command line prints, for every kind of block.
func TestPlay(t *testing.T) {
	text, err := os.ReadFile("../scenarios/pause.dlk")
	if err != nil {
		t.Fatal(err)
	}
	r, err := dlocktest.Play(t.Context(), string(text))
	if err != nil {
		t.Fatal(err)
	}
	fenced, sweep := r.Run("fenced"), r.Run("no lease is long enough")
	if fenced == nil || sweep == nil || r.Run("none") != nil {
		t.Fatalf("the runs are %+v", r.Runs)
	}
	if fenced.Final != "B" || fenced.Counts["stale-write"] != 0 || len(fenced.Findings) != 1 || fenced.Findings[0].Law != "double-belief" || len(fenced.Claims) != 5 {
		t.Errorf("fenced: %+v", fenced)
	}
	if sweep.Kind != "sweep" || len(sweep.Claims) != 3 || !sweep.Claims[1].OK {
		t.Errorf("the sweep: %+v", sweep)
	}
}
