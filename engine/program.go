package engine

import (
	"iter"
	"math"
)

// Tick is a point in time, counted from 0. All durations are in ticks too.
type Tick int64

const (
	// Forever is a tick that never comes: the end of a lease without end, an answer that is never heard.
	Forever Tick = math.MaxInt64
	// None marks an index field that points at nothing.
	None int32 = -1
)

// Answered is a quorum that is a majority of the servers that answered.
const Answered Tick = -1

// Plus adds ticks and keeps Forever.
func (t Tick) Plus(d Tick) Tick {
	if t == Forever || d == Forever {
		return Forever
	}
	return t + d
}

// Fencing is the resource's token check on writes.
type Fencing uint8

// The fencing settings.
const (
	FencingOff Fencing = iota
	FencingOn
	FencingStrict
)

// FenceAt is the moment at which the resource learns a token.
type FenceAt uint8

// The moments at which the fence moves; each later one includes those before it.
const (
	FenceAtWrite FenceAt = iota
	FenceAtRead
	FenceAtGrant
)

// Handback says which votes a failed attempt gives back.
type Handback uint8

// The hand-back settings.
const (
	HandbackAll Handback = iota
	HandbackConfirmed
	HandbackOff
	HandbackEverywhere
)

// Tokens says who numbers the grants.
type Tokens uint8

// The token settings.
const (
	TokensCounters Tokens = iota
	TokensOrdered
)

// Judge says by whose clock a lease is over.
type Judge uint8

// The judge settings.
const (
	JudgeServer Judge = iota
	JudgeCaller
	JudgeCallerTTL
	JudgeObserved
)

// Service says how a lock gets to those who wait for it.
type Service uint8

// The waiting settings.
const (
	ByPoll Service = iota
	ByQueue
)

// Settings is the world's configuration, all defaults applied. A field's tag is the word of the language that it is set with;
// the values of a type stand in the order of their words there.
type Settings struct {
	Servers    int      `setting:"servers"`
	Quorum     int      `setting:"quorum"`
	Fencing    Fencing  `setting:"fencing"`
	FenceAt    FenceAt  `setting:"fence-at"`
	Leases     bool     `setting:"leases"`
	Handback   Handback `setting:"handback"`
	Tokens     Tokens   `setting:"tokens"`
	Validity   bool     `setting:"validity"`
	Margin     Tick     `setting:"validity"` // with Validity
	Judge      Judge    `setting:"judge"`
	LockDelay  Tick     `setting:"lock-delay"`
	Reentrant  bool     `setting:"reentrant"`
	OwnerCheck bool     `setting:"owner-check"`
	Permits    int      `setting:"permits"` // leases of the lock that may live at a server at once; 0 is 1
	Initial    string   `setting:"initial"`
	Waiting    Service  `setting:"waiting"`
	QueueGrace Tick     `setting:"queue-grace"`
	Horizon    Tick     `setting:"horizon"` // the last tick at which a retry or a watchdog asks, or a waiter waits

	Counted        bool          `setting:"reentrant counted"` // with Reentrant
	Upgrade        bool          `setting:"upgrade"`
	Deadline       Deadline      `setting:"renew-deadline"`
	LossNotice     LossNotice    `setting:"loss-notice"`
	Overdue        Overdue       `setting:"renew-overdue"`
	RestartLeases  RestartLeases `setting:"restart-leases"`
	DelayAfter     DelayAfter    `setting:"delay-after"`
	CrashCloses    bool          `setting:"crash-closes"`
	DeadlockCheck  bool          `setting:"deadlock-check"`
	DeadlockAfter  Tick          `setting:"deadlock-check"` // with DeadlockCheck
	DeadlineAfter  Tick          `setting:"renew-deadline"` // with DeadlineFixed
	RenewRetry     Tick          `setting:"renew-retry"`    // 0 is off, as in the fields below
	DriftPercent   int           `setting:"drift-percent"`
	TimeoutPercent int           `setting:"timeout-percent"`
	TTLFactor      int           `setting:"ttl-factor"`
}

// OrdersQueue tells whether one place orders the queue of the lock: the only server, or one log for all of them.
func (s *Settings) OrdersQueue() bool { return s.Servers == 1 || s.Tokens == TokensOrdered }

// JudgesQueue tells whether the servers judge that a lease is over. They have to where the lock passes on and nobody asks.
func (s *Settings) JudgesQueue() bool { return s.Judge == JudgeServer || s.Judge == JudgeCallerTTL }

// TTL returns for how long a server keeps a lease with a ttl of n.
func (s *Settings) TTL(n Tick) Tick {
	if !s.Leases {
		return Forever
	}
	if s.TTLFactor > 1 && n != Forever {
		return n * Tick(s.TTLFactor)
	}
	return n
}

// Verb is what a step does.
type Verb uint8

// The verbs of clients, then those of servers, resource and network.
const (
	Acquire Verb = iota
	Renew
	Release
	Read
	Append
	Write
	Do
	Check
	Notice
	Pause
	Crash
	WatchdogStop
	Assume
	Connect
	Keepalive
	KeepaliveStop
	Disconnect
	ClientRestart
	ClientClock
	ServerCrash
	ServerRestart
	ServerClock
	ServerRevoke
	ResourceForget
	Cut
	Heal
	NumVerbs
)

// String gives the word of the language.
func (v Verb) String() string {
	return [...]string{"acquire", "renew", "release", "read", "append", "write", "do", "check", "notice", "pause", "crash",
		"watchdog stop", "assume", "connect", "keepalive", "keepalive stop", "disconnect", "restart", "clock", "crash", "restart", "clock", "revoke", "forget", "cut", "heal"}[v]
}

// AtResource tells whether the verb is a request to the resource. Those verbs stand side by side, since every answer asks this.
func (v Verb) AtResource() bool { return Read <= v && v <= Do }

// OfSession tells whether the verb is a request about a session, and so about no lock.
func (v Verb) OfSession() bool { return v == Connect || v == Keepalive || v == Disconnect }

// Writes tells whether the resource decides on the verb by tokens and guards: writes, and effects.
func (v Verb) Writes() bool { return Append <= v && v <= Do }

// Outcome is what came of a step.
type Outcome uint8

// The outcomes. Sent and Waiting are steps on the way: a message under way, a retry that was refused and goes on.
// Done is the outcome of a step that cannot fail.
const (
	Done Outcome = iota
	Sent
	Waiting
	Granted
	Denied
	Renewed
	Lost
	Released
	Expired
	Taken // a release of what another owner has
	Accepted
	Rejected
	Yes
	No
	Unheard
	Skipped
	HeardRead // a read's answer was heard
	Performed // the resource carried out an effect, now or, by guard once, before
	Connected
	NumOutcomes
)

// String gives the word of the language; Done is the empty word.
func (o Outcome) String() string {
	return [...]string{"", "sent", "waiting", "granted", "denied", "renewed", "lost", "released", "expired", "taken", "accepted",
		"rejected", "yes", "no", "unheard", "skipped", "heard", "done", "connected"}[o]
}

// Is tells whether an outcome is what a claim's word says. A lock that another owner took has expired, too.
func (o Outcome) Is(claimed Outcome) bool { return o == claimed || o == Taken && claimed == Expired }

// Span is the stretch [Lo, Hi) of one of the program's flat lists.
type Span struct{ Lo, Hi int32 }

// Len is the number of entries.
func (s Span) Len() int { return int(s.Hi - s.Lo) }

// Cond is what the client looks at before it sends a write.
type Cond uint8

// The client-side conditions.
const (
	CondNone Cond = iota
	CondChecked
	CondValid
)

// Restart says what a server that comes up again has lost.
type Restart uint8

// The kinds of restart.
const (
	RestartKept  Restart = iota // nothing
	RestartEmpty                // its lease
	RestartWiped                // its lease and its token counter
)

// Repeat says how a step is scheduled.
type Repeat uint8

// A root step fires once or every K ticks; a block step fires a number of ticks after an outcome.
const (
	Once Repeat = iota
	Every
	AfterOutcome
)

// Message overrides when a request lands or when its answer is heard, at some servers.
type Message struct {
	Servers Span // into Program.ServerIDs; empty: every server (or the resource)
	Reply   bool
	Lost    bool
	Plus    bool // At counts from the send
	At      Tick
}

// Step is one line of the schedule with every value computed. Which fields are used depends on Verb.
type Step struct {
	Line   int32
	Repeat Repeat
	Verb   Verb
	Client int32 // None for server and resource steps
	Lock   int32 // which it is about; of reads and writes the one that guards the resource
	Of     int32 // reads, writes, forget: the resource
	At     Tick  // Once: the tick; Every: the first tick; AfterOutcome: the offset
	K      Tick  // Every: the distance; AfterOutcome: likewise, or 0 to fire once
	Last   Tick  // with K: no firing after this tick or offset

	TTL        Tick // Forever for "ttl none"
	Servers    Span // into ServerIDs: acquire: asked (empty: all); server verbs: who; cut, heal: from whom
	Resource   bool // cut, heal: the resource too
	Also       Span // into LockIDs: acquire: the locks that it takes after Lock, in order
	Quorum     Tick // acquire: the votes that it counts to; 0: as the setting says; Answered
	Shared     bool // acquire: beside others who share the lock
	Steal      bool // acquire: take leases that live, too
	Afresh     bool // acquire: forget first what was seen of others' leases (judge observed)
	GiveUp     Tick // acquire, renew: its client stops waiting for answers so many ticks after the send; 0: never
	Retry      Tick // 0: none
	Tries      Tick // the most attempts of a retry; 0: no limit
	RetryUntil Tick // Forever: to the horizon
	RetryPlus  bool // RetryUntil counts from the first send
	Wait       bool // acquire: stand in the lock's queue, up to RetryUntil
	Look       Tick // acquire that waits: look how it stands every so many ticks; 0: never
	Watchdog   Tick // acquire: its renewals; connect: its keepalives; 0: none
	Owner      int32
	As         bool // the owner id is the step's own
	InSession  bool // acquire: its leases belong to a session, and end with it
	Recreate   bool
	Text       int32 // into Texts; do: into Effects
	If         Cond
	IfValue    ValueTest
	Guards     Guard
	Before     Tick
	BeforePlus bool
	PauseFor   Tick
	PauseUntil Tick // used when PauseFor is None
	UntilPlus  bool
	Messages   Span // into Messages
	ClockBy    Tick
	ClockStop  bool
	ClockRate  Rate // the zero value: the line says nothing of it
	Restart    Restart
	Frozen     bool // crash of a server: its clock stands until it is up again
	Blocks     Span // into Blocks

	// Hole is 1 plus the hole that At waits for, 0 for none: At is bound at the hole's first value.
	Hole int32
}

// TextOf gives what a step writes, or the name of the effect that it asks for.
func (p *Program) TextOf(s *Step) string {
	if s.Verb == Do {
		return p.Effects[s.Text]
	}
	return p.Texts[s.Text]
}

// OnlyEffects tells whether a schedule has effects and writes no value, so that the final value says nothing.
func (p *Program) OnlyEffects() bool {
	if len(p.Effects) == 0 {
		return false
	}
	for i := range p.Steps {
		if v := p.Steps[i].Verb; v == Append || v == Write {
			return false
		}
	}
	return true
}

// Hole is a number that the adversary chooses as late as it can: N values, By ticks apart.
type Hole struct {
	N  int32
	By Tick
}

// Block is the steps that run when their step's outcome is in On (bit 1<<Outcome).
type Block struct {
	On    uint32
	Steps Span // into Steps
}

// Lock is a lock with a name. Every server keeps every lock.
type Lock struct {
	Name     string
	Line     int32
	Settings Settings // those of the program, but for what is set for this lock alone
	Fairness bool     // who overtakes whom is a question here
}

// Guarded is a resource with a name, and the lock that protects it.
type Guarded struct {
	Name string
	Lock int32
}

// Source is where a step was read: at a line of the file and, if Use is not 0, put into the schedule by the use on that line.
// If it is Shared, steps of other clients may have been read there too.
type Source struct {
	Line, Use int32
	Shared    bool
}

// Source gives where the line of a step was read.
func (p *Program) Source(line int32) Source {
	if line < 1 || int(line) > len(p.Lines) {
		return Source{Line: line}
	}
	return p.Lines[line-1]
}

// Program is a schedule with all values known: what the engine runs. Its lists are flat so that one can be refilled for
// the next cell of a sweep without allocating.
type Program struct {
	Settings  Settings
	Clients   []string // names; everything else refers to clients by index
	Owners    []string // owner ids; the first len(Clients) are the clients' own names
	Sessions  []int32  // the owner ids that are sessions too, in ascending order
	Texts     []string // literals of append and write
	Effects   []string // the names of effects, each once
	Roots     []int32  // Steps that are scheduled by themselves, in file order
	Steps     []Step
	Blocks    []Block
	Messages  []Message
	ServerIDs []int32 // server indices, 0 is s1
	// Lines says for the lines of steps, from 1 on, where they were read; nil if each was read at its own number.
	Lines []Source

	// Locks and Resources have names, or there are none: then there is one lock, to which Settings apply, and one resource.
	Locks     []Lock
	Resources []Guarded
	LockIDs   []int32
	Whole     *Program // of a Part: what it belongs to; by itself it cannot run

	Fairness bool // who overtakes whom is a question, at some lock: somebody waits in a queue, or a claim asks

	Millis bool // a tick is a millisecond; it only affects how times are printed

	// What is left to an adversary; all empty in an ordinary run.
	Holes []Hole
	Ties  bool // who goes first within a tick is open
}

// SpeaksAs tells whether a step can carry an owner id: the one that it names, or else one under which its client asks for
// locks.
func (p *Program) SpeaksAs(s *Step, owner int32) bool {
	if s.As {
		return s.Owner == owner
	}
	return p.AsksAs(s.Client, owner)
}

// AsksAs tells whether a client asks for locks under an owner id, by itself or in a session.
func (p *Program) AsksAs(client, owner int32) bool {
	for i := range p.Steps {
		if s := &p.Steps[i]; (s.Verb == Acquire || s.Verb == Connect) && s.Client == client && s.Owner == owner {
			return true
		}
	}
	return false
}

// SettingsOf gives the settings that apply to a lock.
func (p *Program) SettingsOf(lock int32) *Settings {
	if len(p.Locks) == 0 {
		return &p.Settings
	}
	return &p.Locks[lock].Settings
}

// Queues tells whether a lock has a queue.
func (p *Program) Queues() bool {
	for i := range int32(p.LockCount()) {
		if p.SettingsOf(i).Waiting == ByQueue {
			return true
		}
	}
	return false
}

// LockCount is how many locks there are, with or without names.
func (p *Program) LockCount() int { return max(len(p.Locks), 1) }

// ResourceCount is how many resources there are, with or without names.
func (p *Program) ResourceCount() int { return max(len(p.Resources), 1) }

// GuardOf gives the lock that protects a resource.
func (p *Program) GuardOf(resource int32) int32 {
	if len(p.Resources) == 0 {
		return 0
	}
	return p.Resources[resource].Lock
}

// LocksOf gives the locks that a step is about, in the order in which it takes them.
func (p *Program) LocksOf(s *Step) iter.Seq[int32] {
	return func(yield func(int32) bool) {
		if !yield(s.Lock) {
			return
		}
		for _, lock := range p.LockIDs[s.Also.Lo:s.Also.Hi] {
			if !yield(lock) {
				return
			}
		}
	}
}
