package facts

import (
	"slices"

	"dlock/engine"
)

// orderPlaces finds out, by attempt, which place in a queue it had, and as which number it stood there.
func (t *Trace) orderPlaces() {
	places := t.Record.Places
	if len(places) == 0 {
		return
	}
	t.Queued = placesBy(len(t.Record.Program.Clients), len(places), func(i int) int32 { return places[i].Client })
	t.place = map[int32]int32{}
	ends := make([]engine.Moment, len(places))
	for i := range places {
		t.place[places[i].Attempt] = int32(i)
		ends[i] = places[i].End
	}
	slices.SortFunc(ends, Order)
	gone := 0
	for i := range places {
		for gone < len(ends) && !places[i].Joined.Before(ends[gone]) {
			gone++
		}
		t.number = append(t.number, int32(i-gone)+1)
	}
}

// PlaceOf gives an attempt's place in a queue, nil if it had none, and as which number it stood there, 1 being the first.
func (t *Trace) PlaceOf(attempt int32) (*engine.Place, int32) {
	i, ok := t.place[attempt]
	if !ok {
		return nil, 0
	}
	return &t.Record.Places[i], t.number[i]
}
