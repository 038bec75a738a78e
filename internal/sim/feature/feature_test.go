package feature

import (
	"testing"

	"dlock/engine"
)

func TestUnlistedFeaturesAreUnsupported(t *testing.T) {
	list := Steps{Verbs: []engine.Verb{engine.Acquire}, Guards: engine.GuardLock, Fields: Allow[engine.Step]("TTL", "Guards", "Blocks")}
	p := &engine.Program{Blocks: []engine.Block{{On: 1 << engine.Taken}}}
	for want, s := range map[Name]*engine.Step{
		"":           {TTL: 5, Guards: engine.GuardLock, Messages: engine.Span{Lo: 2, Hi: 2}},
		"renew":      {Verb: engine.Renew},
		"guard once": {Guards: engine.GuardLock | engine.GuardOnce},
		"Steal":      {Steal: true},
		"Quorum":     {Quorum: engine.Answered},
		"Messages":   {Messages: engine.Span{Hi: 1}},
		WhenTaken:    {Blocks: engine.Span{Hi: 1}},
	} {
		if got := list.Unsupported(p, s); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
