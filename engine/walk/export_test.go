package walk

import "dlock/engine"

// WorldOf returns the world that a walk is in.
func WorldOf(w *Walk) *engine.World { return &w.world }
