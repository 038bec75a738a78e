package engine

// Moment is a place in the order of a run: first by tick, then by the running number of the piece of work. Seq 0 is the
// start of the tick, when leases end, before any line has its turn.
type Moment struct {
	Tick Tick
	Seq  int32
}

// Before tells whether m comes earlier than o.
func (m Moment) Before(o Moment) bool {
	return m.Tick < o.Tick || m.Tick == o.Tick && m.Seq < o.Seq
}

// Never is the moment that does not come.
func Never() Moment { return Moment{Tick: Forever} }

// Ending says why an interval of the record ended.
type Ending uint8

// The endings of leases, promises and beliefs.
const (
	Open       Ending = iota // it never ended
	RanOut                   // leases: the server's clock passed its end; promises: start + ttl came
	ByRelease                // its client released
	ByHandback               // a failed attempt gave it back
	ByRevoke                 // forced unlock
	ByRestart                // the server came up without it
	ByTakeover               // another asker judged it over and took the lock
	ByOther                  // another client's unchecked release
	ByCrash                  // the client crashed; leases only with crash-closes
	ByLost                   // beliefs: a renewal came back lost
	ByNo                     // beliefs: a check came back no
	ByRefusal                // beliefs: a write was refused by the fence or by guard lock
	ByNotice                 // beliefs: notice
	BySteal                  // another client's acquire took it although it lived
	ByDenied                 // beliefs: an acquire was denied that the holder's would not have been (reentrant)
	BySession                // beliefs: the client heard that its session is over
	ByGrant                  // it shared the lock and has it alone now, or the other way round
	ByDeadline               // beliefs: the client gave up by its own clock
	ByWatch                  // beliefs: a watch reported the loss
)

// String gives the word used in JSON and transcripts.
func (e Ending) String() string {
	return [...]string{"", "expired", "release", "handback", "revoked", "forgotten", "taken over", "freed by another", "crash",
		"lost", "no", "refused", "notice", "stolen", "denied", "session", "granted", "deadline", "watch"}[e]
}

// Where a program has several locks, a server's part for each is told apart: Server is lock*servers+server in leases, promises,
// votes and forced unlocks. Part gives the record as one lock and one resource of it see it.

// Lease is what a server's record says: the server counts it as live in [Start, End). It may be moved or destroyed by others.
type Lease struct {
	Server  int32
	Place   int32 // which of the server's places it has, where a lock has several
	Shared  bool
	Client  int32 // whose vote opened it
	Owner   int32
	Token   int64
	Attempt int32
	Promise int32
	Line    int32
	Start   Moment
	End     Moment // Never() if nothing ends it
	Ended   Ending
	// What an asker looks at who is its own judge of whether the lease is over.
	Stamp Tick   // the reading at which it is over: the server's clock, with judge caller the asker's; Forever for none
	Voted Tick   // the server's reading at its last vote or renewal; judge caller-ttl counts from it
	Gone  Moment // when the server forgot it; Never() if it still has it, living or over

	Session int32 // that it belonged to at its end, 0 for none
	// Outlived is when a keepalive first moved it although its client was down: somebody else keeps the session. Never() if none did.
	Outlived Moment
}

// SessionSpan is a stretch in which a session lives at a server, by the server's own clock.
type SessionSpan struct {
	Session int32 // 1 plus its place in Program.Sessions
	Server  int32
	Client  int32 // who opened it
	Line    int32
	Start   Moment
	End     Moment
	Ended   Ending // RanOut, ByRelease (a disconnect), ByRestart or Open
	Locks   uint16 // of those whose leases ended with it, as bits
}

// Promise is what a client may rely on: from the vote to vote+ttl in true ticks (judge caller: send+ttl), moved by its own
// renewals, cut by hand-back and by its own release; not by crashes, clocks or forced unlock (docs/laws.md).
type Promise struct {
	Server int32
	Shared bool
	Client int32
	Token  int64
	Line   int32
	Start  Moment
	End    Moment
	Ended  Ending // Open, RanOut, ByRelease or ByHandback
	Need   int32  // as in the Attempt that won it

	Session int32 // whose keepalives move its end, 0 for none
}

// VoteKind is a server's answer to an acquire (or to a renew with recreate).
type VoteKind uint8

// The answers.
const (
	VoteNo      VoteKind = iota // somebody's lease lives there, or the server is closed by lock-delay
	VoteYes                     // a new lease
	VoteAgain                   // reentrant: the living lease of the same owner, moved
	VoteNothing                 // the server is down or the request never arrives: no answer
)

// Vote is one server's part in one attempt.
type Vote struct {
	Attempt  int32
	Server   int32
	Kind     VoteKind
	Holder   int32  // VoteNo: whose lease refused it, None for lock-delay
	Token    int64  // VoteYes, VoteAgain
	Lease    int32  // VoteYes, VoteAgain
	Before   int32  // the attempt's vote before this one, None for its first
	Applied  Moment // when the request landed; Never() if it did not
	Heard    Tick   // when the answer reached the client; Forever if it did not
	Lost     bool   // the answer was lost on its way, or never sent
	Returned bool   // handed back: the hand-back reached the server
	Late     bool   // the hand-back freed nothing, because the lease had ended
	Queue    bool   // VoteNo: the server is free, but somebody waits in the queue
	Freed    bool   // a release under its owner id ended the lease that it won or moved
	Stray    bool   // VoteNo: the session that it asks in is not there
}

// Attempt is one round of asking: an acquire, or one poll of its retries.
type Attempt struct {
	Client    int32
	Step      int32
	Trial     int32
	Line      int32
	Sent      Moment
	Decided   Moment // Never() if the run ended first
	Outcome   Outcome
	Token     int64
	Cast      Moment // when the vote that made the quorum was cast; Never() if none did
	Yes       int32  // votes cast for it, heard or not
	HeardYes  int32  // votes it heard
	Need      int32  // votes that it counted to, if that is not the setting's quorum; else 0
	Lock      int32
	Session   int32 // that it asks in, 0 for none, -1 where its client has none
	Again     bool  // its owner held the lock already (reentrant)
	GaveUp    bool  // its client stopped waiting for answers
	Invalid   bool  // denied by the validity rule although a quorum was heard
	Upgrade   bool  // it made a shared lease of its owner exclusive
	Victim    bool  // denied by the deadlock check
	Abandoned bool  // denied since its client had given up the session
}

// TrialEnd says how an acquire with its retries ended.
type TrialEnd uint8

// The ends of a trial.
const (
	TrialOpen    TrialEnd = iota // an answer was still under way at the end of the run
	TrialGranted                 // a grant was heard
	TrialDenied                  // no retry, and denied
	TrialUntil                   // its "until" came
	TrialHorizon                 // the horizon came: it would still be asking
	TrialCrash                   // the client crashed
)

// Trial is one firing of an acquire with all of its polls.
type Trial struct {
	Client int32
	Step   int32
	Line   int32
	First  Tick // the first send
	Last   Tick // the last send
	Polls  int32
	End    TrialEnd
	Ended  Moment
	Retry  bool
}

// Grant is an attempt that was granted, as its client heard it.
type Grant struct {
	Client  int32
	Attempt int32
	Token   int64
	Cast    Moment // when the quorum was cast
	Heard   Moment
	Again   bool // reentrant
	Line    int32
}

// Belief is a stretch in which a client believes that it holds the lock.
type Belief struct {
	Client int32
	Lock   int32
	Shared bool // that it shares the lock
	Start  Moment
	End    Moment
	By     Verb // what began it: Acquire for a grant, Renew or Check for what told it so, Assume for nothing
	Ended  Ending
	Line   int32 // of what it heard of
	// Token is what a check, or a renewal of leases that lived, taught the client; 0 where it took a token elsewhere.
	Token int64
}

// Learned tells whether a check or a renewal told the client that it has the lock.
func (b *Belief) Learned() bool { return b.By == Check || b.By == Renew }

// ReadOp is one read of the resource.
type ReadOp struct {
	Client  int32
	Of      int32 // the resource
	Sent    Moment
	Applied Moment // when the resource answered
	Heard   Tick   // Forever if it was not heard
	Value   int32
	Version int64
	Token   int64
	Line    int32
}

// Reason says why a write was refused or held back.
type Reason uint8

// The reasons.
const (
	ReasonNone      Reason = iota
	ReasonStale            // its token is lower than the highest the resource knows
	ReasonStrict           // fencing strict: its token is that of an accepted write
	ReasonUnchecked        // if checked: the last check did not say yes
	ReasonInvalid          // if valid: by its own clock the lease is over
	ReasonVersion          // guard version; those of the other guards follow, in the order of the guards
	ReasonLock
	ReasonBefore
	ReasonOnce // the effect was carried out before, and the client hears so
)

// String gives the word used in JSON.
func (r Reason) String() string {
	words := [...]string{"", "stale token", "token used", "not checked", "lease over", "version changed", "not the holder", "too late", "done before"}
	if int(r) < len(words) {
		return words[r]
	}
	if r == ReasonValue {
		return "value condition"
	}
	return "guard " + r.Guard()
}

// WriteOp is one append, write or do that was sent. An effect leaves the resource's value and version as they are.
type WriteOp struct {
	Client   int32
	Verb     Verb // Append, Write or Do
	Sent     Moment
	Applied  Moment // when the resource decided; Never() if it never arrived
	Heard    Tick   // Forever if it was not heard
	Of       int32  // the resource
	Value    int32  // what it wrote, or would have; None for an effect
	Effect   int32  // of a do: into Program.Effects
	Base     int64  // the version of the client's copy
	Version  int64  // the resource's version after it; 0 if refused
	Token    int64
	Highest  int64 // the highest token the resource knew when it landed
	Accepted bool  // the value was written, or the effect carried out
	Again    bool  // it was an effect that had been carried out before
	Reason   Reason
	Line     int32
}

// Outcome is what the resource answered; the write must have landed.
func (w *WriteOp) Outcome() Outcome {
	switch {
	case w.Verb == Do && (w.Accepted || w.Reason == ReasonOnce): // as the first time: that is what makes a retry safe
		return Performed
	case w.Accepted:
		return Accepted
	}
	return Rejected
}

// PauseOp is a stretch [Start, End) in which a client executes nothing.
type PauseOp struct {
	Client int32
	Start  Moment
	End    Tick
	Line   int32
}

// FaultKind is what broke, or was mended, in the world.
type FaultKind uint8

// The kinds of faults.
const (
	FaultServerCrash FaultKind = iota
	FaultClientCrash
	FaultClock
	FaultClockStop
	FaultRevoke
	FaultForget
	FaultCut
)

// String gives the word used in JSON.
func (k FaultKind) String() string {
	return [...]string{"crash", "crash", "clock", "clock-stop", "revoke", "forget", "cut"}[k]
}

// Fault is one fault. Client or Server says who; for a cut both are set, Server None meaning the resource.
type Fault struct {
	Kind    FaultKind
	Client  int32
	Server  int32
	Of      int32 // forget: the resource
	Start   Moment
	End     Moment  // crash: the restart; cut: the heal; a clock that stands while its server is down: the restart; else Start
	Restart Restart // server crash: how it came up
	By      Tick    // clock: the jump
	Rate    Rate    // clock: its rate from here on; the zero value if it jumps
	Line    int32
}

// Event is one thing that happened, in order: a line of the transcript.
type Event struct {
	At      Moment // when it happened
	Verb    Verb
	Outcome Outcome
	Client  int32 // None: servers or the resource
	Step    int32
	Line    int32
	Sent    Tick
	Heard   Tick // Forever if the answer was not heard
	Token   int64
	// Index is the entry of the list that the verb belongs to: attempts for acquire, reads, writes, pauses; faults for the
	// world's verbs; asks for renew, release and check; None otherwise.
	Index  int32
	Reason Reason
	// Background is set for a watchdog's renewals.
	Background bool
	// Cause is ByDeadline or ByWatch for a Notice that is no step; Step is then what took the lock or opened the session.
	// With a Remote it is ByLost or BySession.
	Cause Ending
	lock  int8 // with Cause; None for a session
}

// Ask is one round of renew, release or check, or of connect, keepalive or disconnect.
type Ask struct {
	Client  int32
	Verb    Verb
	Lock    int32
	Line    int32
	Sent    Moment
	Decided Moment
	Outcome Outcome
	Nested  bool  // release: its client undoes a counted re-entry, and goes on believing
	Kept    bool  // release: a server undid a counted re-entry, and keeps the lease
	Ignored bool  // renew, keepalive: refused, but the holder is not told (loss-notice)
	Invalid bool  // renew: lost since the answers came after the ttl, less the drift
	Token   int64 // renew with recreate: the new token, else 0
	Session int32 // of what is asked about a session, which is about no lock

	// How many servers were asked, how many did as asked, and how many of those were heard.
	//
	// Deprecated: Use Record.Replies.
	Asked, Yes, Heard int32
}

// Reply is one server's part in one Ask.
type Reply struct {
	Ask     int32
	Server  int32
	Outcome Outcome // what it did, in the words of the Ask's outcome; Done if it was down or never asked
	Applied Moment  // when the request landed; Never() if it did not
	Heard   Tick    // when the answer reached the client; Forever if it did not
}

// Yes tells whether the server did as asked.
func (r *Reply) Yes() bool {
	return r.Outcome == Renewed || r.Outcome == Released || r.Outcome == Yes || r.Outcome == Connected
}

// ValueNode is a value of the resource as a chain: Prev (None: nothing) plus the text Text.
type ValueNode struct {
	Prev int32
	Text string
}

// LimitKind says which of the engine's limits a run reached.
type LimitKind uint8

// The limits; NoLimit is the ordinary end of a run.
const (
	NoLimit LimitKind = iota
	LimitRequests
	LimitEvents
	LimitTicks
	LimitValue
)

// Record is everything that happened in a run, in order, by index instead of by name. It is what the laws are judged on
// and what a transcript is made from; it holds no pointer into the engine's live state.
type Record struct {
	Program  *Program
	Events   []Event
	Attempts []Attempt
	Trials   []Trial
	Votes    []Vote
	Leases   []Lease
	Promises []Promise
	Grants   []Grant
	Beliefs  []Belief
	Reads    []ReadOp
	Writes   []WriteOp
	Pauses   []PauseOp
	Faults   []Fault
	Asks     []Ask
	Sessions []SessionSpan
	Places   []Place // in queues, in the order in which they were taken
	Replies  []Reply // empty in the cells of a sweep and in a search
	Editions []Edition
	Sights   []Sight // with judge observed, as the editions
	Values   []ValueNode
	Tokens   []int64 // by client: its last token, 0 for none; with several locks lock*clients+client
	Final    int32   // into Values: the last value of the (first) resource
	Finals   []int32 // those of all resources, if there are several
	Last     Tick    // the last tick at which something happened
	Limit    LimitKind
}

// reset empties the record for a program; its memory is kept.
func (r *Record) reset(p *Program) {
	r.Program, r.Final, r.Last, r.Limit = p, 0, 0, NoLimit
	r.Events, r.Attempts, r.Trials, r.Votes = r.Events[:0], r.Attempts[:0], r.Trials[:0], r.Votes[:0]
	r.Leases, r.Promises, r.Grants, r.Beliefs = r.Leases[:0], r.Promises[:0], r.Grants[:0], r.Beliefs[:0]
	r.Reads, r.Writes, r.Pauses, r.Faults, r.Asks = r.Reads[:0], r.Writes[:0], r.Pauses[:0], r.Faults[:0], r.Asks[:0]
	r.Editions, r.Sights = r.Editions[:0], r.Sights[:0]
	r.Places = r.Places[:0]
	r.Replies, r.Values, r.Tokens, r.Finals = r.Replies[:0], r.Values[:0], r.Tokens[:0], r.Finals[:0]
	r.Sessions = r.Sessions[:0]
}
