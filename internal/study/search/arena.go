package search

// arena keeps many short lists without ever moving one: a search keeps millions, and would copy all of them at each growth.
type arena[T any] struct {
	blocks [][]T
	used   int // blocks, the last of which is being filled
}

// firstBlock and lastBlock are how many elements the blocks of an arena have at first and at most.
const (
	firstBlock = 1 << 8
	lastBlock  = 1 << 18
)

// put copies a list into the arena and returns the copy.
func (a *arena[T]) put(list ...T) []T {
	if a.used == 0 || cap(a.blocks[a.used-1])-len(a.blocks[a.used-1]) < len(list) {
		a.grow(len(list))
	}
	b := &a.blocks[a.used-1]
	*b = append(*b, list...)
	return (*b)[len(*b)-len(list):]
}

// grow goes on to a block that has room for n elements.
func (a *arena[T]) grow(n int) {
	for ; a.used < len(a.blocks); a.used++ {
		if cap(a.blocks[a.used]) >= n {
			a.used++
			return
		}
	}
	size := firstBlock
	if a.used > 0 {
		size = min(2*cap(a.blocks[a.used-1]), lastBlock)
	}
	a.blocks = append(a.blocks, make([]T, 0, max(n, size)))
	a.used++
}

// reset forgets all lists and keeps the room.
func (a *arena[T]) reset() {
	for i := range a.blocks {
		a.blocks[i] = a.blocks[i][:0]
	}
	a.used = 0
}
