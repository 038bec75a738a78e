package search

import (
	"bytes"
	"hash/maphash"
	"iter"
	"sync"
	"sync/atomic"
)

// node is a state with what becomes of it. Its shard's lock guards all but the key and the hash.
type node struct {
	key     []byte
	futures []byte // see Search.pack; nil until a worker has finished it
	hash    uint32
	open    uint8 // the workers that have it on their stack, as bits
	cut     bool  // the search stopped in it, so futures has only some of its members
}

// table is the set of states that all workers of a search share.
type table struct {
	seed   maphash.Seed
	shards [shards]shard
	stores [maxWorkers]store
	states atomic.Int64
	finals sharedFinals
}

const (
	shards     = 32
	firstSlots = 64 // of a shard; they double when half of them are taken
	cacheLine  = 64
)

type shard struct {
	sync.Mutex
	slots []*node // open addressing
	n     int
	_     [cacheLine]byte
}

// store is the memory of one worker's nodes.
type store struct {
	nodes    arena[node]
	bytes    arena[byte]
	keyBytes int
	packed   atomic.Int64 // bytes of futures
	_        [cacheLine]byte
}

func (t *table) reset() {
	for i := range t.shards {
		s := &t.shards[i]
		if len(s.slots) == 0 || len(s.slots) > max(firstSlots, 8*s.n) {
			s.slots = make([]*node, firstSlots)
		} else if s.n > 0 {
			clear(s.slots)
		}
		s.n = 0
	}
	own := &t.stores[0]
	own.nodes.reset()
	own.bytes.reset()
	own.keyBytes = 0
	own.packed.Store(0)
	clear(t.stores[1:])
	t.states.Store(0)
	t.finals.reset()
}

// enter looks a key up. Unless it has futures, the node is opened for a worker, and first added if there is room; else it is nil. cycle
// says that the worker has it open already.
func (t *table) enter(worker int, key []byte, room bool) (n *node, futures []byte, cycle bool) {
	hash := uint32(maphash.Bytes(t.seed, key))
	s := &t.shards[hash%shards]
	s.Lock()
	defer s.Unlock()
	slot := s.find(hash, key)
	switch n = *slot; {
	case n != nil && (n.futures != nil || n.open&(1<<worker) != 0):
		return n, n.futures, n.futures == nil
	case !room:
		return nil, nil, false
	case n == nil:
		own := &t.stores[worker]
		n = &own.nodes.put(node{key: own.bytes.put(key...), hash: hash})[0]
		own.keyBytes += len(key)
		t.states.Add(1)
		*slot = n
		if s.n++; 2*s.n > len(s.slots) {
			s.grow()
		}
	}
	n.open |= 1 << worker
	return n, nil, false
}

// finish stores a node's futures unless another worker was faster, and returns those that it has.
func (t *table) finish(worker int, n *node, futures []byte, cut bool) []byte {
	s := &t.shards[n.hash%shards]
	s.Lock()
	defer s.Unlock()
	if own := &t.stores[worker]; n.futures == nil {
		n.futures, n.cut = own.bytes.put(futures...), cut
		own.packed.Add(int64(len(futures)))
	}
	return n.futures
}

func (s *shard) find(hash uint32, key []byte) **node {
	for at := hash / shards; ; at++ {
		slot := &s.slots[int(at)&(len(s.slots)-1)]
		if n := *slot; n == nil || n.hash == hash && bytes.Equal(n.key, key) {
			return slot
		}
	}
}

func (s *shard) grow() {
	old := s.slots
	s.slots = make([]*node, 2*len(old))
	for _, n := range old {
		if n != nil {
			*s.find(n.hash, n.key) = n
		}
	}
}

func (t *table) packed() (size int64) {
	for i := range t.stores {
		size += t.stores[i].packed.Load()
	}
	return size
}

// finished returns the nodes that have all their futures, oldest first for each worker. No worker may change the table meanwhile.
func (t *table) finished() iter.Seq[*node] {
	return func(yield func(*node) bool) {
		for i := range t.stores {
			for _, block := range t.stores[i].nodes.blocks {
				for k := range block {
					if n := &block[k]; n.futures != nil && !n.cut && !yield(n) {
						return
					}
				}
			}
		}
	}
}

// freeze makes the other workers wait until thaw is called.
func (t *table) freeze() (thaw func()) {
	for i := range t.shards {
		t.shards[i].Lock()
	}
	t.finals.Lock()
	return func() {
		t.finals.Unlock()
		for i := range t.shards {
			t.shards[i].Unlock()
		}
	}
}
