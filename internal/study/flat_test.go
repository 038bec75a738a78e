package study

import (
	"slices"
	"testing"

	"dlock/engine"
)

func TestFlatScheduleKeepsAFrozenCrash(t *testing.T) {
	p := &engine.Program{
		Settings: engine.Settings{Servers: 1, Quorum: 1}, Roots: []int32{0}, ServerIDs: []int32{0},
		Steps: []engine.Step{{Line: 1, At: 3, Verb: engine.ServerCrash, Client: engine.None, Servers: engine.Span{Hi: 1}, Frozen: true}},
	}
	f := flattener{rec: engine.Run(p), p: p}
	f.line(&f.rec.Events[0])
	if want := []string{"at 3 s1 crash frozen\n"}; !slices.Equal(f.lines, want) {
		t.Errorf("got %q, want %q", f.lines, want)
	}
}
