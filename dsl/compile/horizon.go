package compile

import (
	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/sim/horizon"
)

// BindShort is Bind without the simulation that finds the end of the story: a default horizon has its least value. A caller that runs many
// cells calls ExtendHorizon only for those that reach it.
func (b *Binder) BindShort(cell []int64) (*engine.Program, dsl.Diagnostics) {
	if b.plan.family != nil {
		return b.BindMember(nil)
	}
	if prog, ok := b.bind(cell); ok {
		return prog, nil
	}
	return nil, b.faults.diagnostics(1)
}

// ExtendHorizon moves the default horizon of the program that BindShort returned past the end of its story. It returns false if the
// story does not end within the engine's limits.
func (b *Binder) ExtendHorizon() bool {
	if b.SetsHorizon() || b.plan.family != nil {
		return true
	}
	h, covered := horizon.Default(&b.prog, b.LastClaimTick())
	if h != b.prog.Settings.Horizon {
		b.slots[setHorizon] = int64(h)
		b.fillClaims() // a condition may name the horizon
		b.fillSettings()
	}
	return covered
}

// LastClaimTick returns the last tick at which a claim of the bound cell needs renewals to be running; 0 if there is none.
func (b *Binder) LastClaimTick() engine.Tick {
	var last engine.Tick
	for i, e := range b.plan.Claims {
		if e.Kind == dsl.ClaimHolds || e.Kind == dsl.ClaimOutcome && e.Outcome == engine.Renewed.String() {
			last = max(last, b.claims[i].At)
		}
	}
	return last
}
