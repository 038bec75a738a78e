package walk_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"dlock/engine"
)

// A new field of the world fails this test until somebody decides how snapshots treat it. The comparisons with enumeration in
// package search check the decision.
func TestEveryFieldOfTheWorldIsClassified(t *testing.T) {
	for _, tt := range []struct {
		of       any
		restored string
		ignored  string // constant, scratch, or without influence on the future of a mergeable program
		refused  string // of features that Mergeable refuses
	}{
		{engine.World{}, "Now Horizon Clients Servers Standings Resources Effects Copies Ordered Cuts timers Queue Ops Answers Trials Held Chain Won Seen",
			"p rec walker remote Replies voters ends Work requests bytes lengths initials restarts seq age", "Sessions Links Waiters Wakes Queued nextWatch"},
		{engine.Client{}, "Clock PausedUntil DeferTo DeferLine Crashed Life Down Saw", "First", "Session"},
		{engine.Standing{}, "Token TTL ValidUntil Owner Belief Wants Wishes Watchdog Dogs LossTold Checked granted", "", "Shared Leased Session nesting"},
		{engine.Server{}, "Lock Clock Crash Still Token Held Live Owner Op Lease Stamp Due Ended LastVote Edition Voters", "",
			"Place Next Shared Session ttl nesting"},
		{engine.Op{}, "ID Verb Client Lock Step Line Trial Attempt Index Grant Event Owner Sent SentClock TTL Background Recreate Wants Learned " +
			"Asked Out Doomed Yes No Cast Token Best Number CastAt Again Remade First Last GaveUp Decided Outcome Life", "on",
			"Shared Wait Need Taken Landed Place Looks nested Session Gone"},
		{engine.Answer{}, "Yes Token Vote Shows", "Reply", "Taken Gone"},
		{engine.Retrying{}, "Step Until Record Life Had Kept", "", "Op Session"},
		{engine.Item{}, "Tick Line Server age Client Of Arg Kind Lock Hole", "", ""},
		{engine.Clock{}, "Reading Since Rate Part Stopped", "", ""},
		{engine.Resource{}, "Value Version Highest Accepted", "", ""},
		{engine.Copy{}, "Value Version", "", ""},
	} {
		listed, fields := strings.Fields(tt.restored+" "+tt.ignored+" "+tt.refused), reflect.VisibleFields(reflect.TypeOf(tt.of))
		for _, f := range fields {
			if !slices.Contains(listed, f.Name) {
				t.Errorf("%T.%s is not classified", tt.of, f.Name)
			}
		}
		if len(listed) != len(fields) {
			t.Errorf("%T has %d fields, and %d are listed", tt.of, len(fields), len(listed))
		}
	}
}
