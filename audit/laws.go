package audit

import "dlock/engine"

// Law is one of the properties that a run is judged by. docs/laws.md defines each one.
type Law uint8

// The laws, in the order in which people see them.
const (
	Overlap Law = iota
	DoubleHold
	DoubleBelief
	StaleWrite
	LostUpdate
	UnlockedWrite
	DoneTwice
	TokenRegress
	RefusedHolder
	Unfair
	Starvation
	Deadlock
	Orphan
	NumLaws
)

// rule describes a law, with the function that judges a record by it.
type rule struct {
	name  string
	kind  Kind
	sign  byte
	rank  int
	needs Need
	judge func(*Auditor, *engine.Record, *Report)
	of    func(*engine.Program) bool // whether a schedule has what the law is about; nil: each has
}

var rules = [NumLaws]rule{
	Overlap:       {name: "overlap", kind: Safety, sign: 'O', rank: 4, needs: SharedServer, judge: (*Auditor).overlap},
	DoubleHold:    {name: "double-hold", kind: Safety, sign: 'H', rank: 5, needs: TwoAskers, judge: (*Auditor).doubleHold},
	DoubleBelief:  {name: "double-belief", kind: BeliefKind, sign: 'b', rank: 13, needs: TwoBelievers, judge: (*Auditor).doubleBelief},
	StaleWrite:    {name: "stale-write", kind: Safety, sign: 'S', rank: 1, needs: RivalWrites, judge: (*Auditor).staleWrite},
	LostUpdate:    {name: "lost-update", kind: Safety, sign: 'L', rank: 2, needs: OtherAppend, judge: (*Auditor).lostUpdate},
	UnlockedWrite: {name: "unlocked-write", kind: Safety, sign: 'U', rank: 6, needs: ArrivedWrite, judge: (*Auditor).unlockedWrite},
	DoneTwice:     {name: "done-twice", kind: Safety, sign: 'D', rank: 3, needs: SameEffects, judge: (*Auditor).doneTwice, of: hasEffects},
	TokenRegress:  {name: "token-regress", kind: TokenSafety, sign: 't', rank: 7, needs: TwoGrants, judge: (*Auditor).tokenRegress},
	RefusedHolder: {name: "refused-holder", kind: TokenSafety, sign: 'r', rank: 8, needs: FencedWrite, judge: (*Auditor).refusedHolder},
	Unfair:        {name: "unfair", kind: Liveness, sign: 'f', rank: 12, needs: Overtaken, judge: (*Auditor).unfair, of: hasFairness},
	Starvation:    {name: "starvation", kind: Liveness, sign: 'w', rank: 10, needs: Retry, judge: (*Auditor).starvation},
	Deadlock:      {name: "deadlock", kind: Liveness, sign: 'd', rank: 9, needs: Retry, judge: (*Auditor).deadlock},
	Orphan:        {name: "orphan", kind: Liveness, sign: 'p', rank: 11, needs: Asker, judge: (*Auditor).orphan},
}

func hasEffects(p *engine.Program) bool { return len(p.Effects) > 0 }

func hasFairness(p *engine.Program) bool { return p.Fairness }

// Beside lists the laws that a schedule has nothing to do with: nobody is told that they are kept.
func Beside(p *engine.Program) []Law {
	var out []Law
	for l := range NumLaws {
		if of := rules[l].of; of != nil && !of(p) {
			out = append(out, l)
		}
	}
	return out
}

// Kind groups the laws by what they protect.
type Kind uint8

// The kinds of laws.
const (
	Safety Kind = iota
	BeliefKind
	TokenSafety
	Liveness
)

// Need is what has to happen in a run before a law can be broken. Where it does not happen, a claim that the law is kept says
// nothing.
type Need uint8

// The needs.
const (
	AnEvent      Need = iota // no law has this need
	SharedServer             // requests of two clients at one server
	TwoAskers                // two clients that ask for the lock
	TwoBelievers             // the same, or clients that assume that they have it
	Asker
	Retry
	Overtaken // a client that goes on asking or waits, and another one that asks
	TwoGrants
	ArrivedWrite
	RivalWrites // two writes with different tokens
	OtherAppend // an append after another client's accepted write
	FencedWrite
	SameEffects // two effects of one name
)

// String gives the word of the language.
func (l Law) String() string { return rules[l].name }

// Kind tells what the law protects.
func (l Law) Kind() Kind { return rules[l].kind }

// Sign is the law's letter in a map of cells.
func (l Law) Sign() string { return string(rune(rules[l].sign)) }

// Needs says what has to happen before the law can be broken.
func (l Law) Needs() Need { return rules[l].needs }

// Rank orders the laws for a place that has room for one: harm to the data is 1, then come the lock's own laws, then the rest.
func (l Law) Rank() int { return rules[l].rank }
