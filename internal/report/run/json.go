package run

import (
	"dlock/engine"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
)

type jsonRun struct {
	Name     string      `json:"name"`
	Kind     string      `json:"kind"` // "run"
	Line     int         `json:"line"`
	Horizon  engine.Tick `json:"horizon"`
	Limit    string      `json:"limit"` // the limit that stopped the run early, "" for none
	Settings page.Object `json:"settings"`
	Lets     page.Object `json:"lets"`
	Final    string      `json:"final"`
	Verdict  string      `json:"verdict"`
	Cutoff   string      `json:"cutoff,omitempty"` // what the horizon decided
	Real     *RealJSON   `json:"real,omitempty"`
	Numbers
	Findings []Finding     `json:"findings"`
	Votes    []jsonVote    `json:"votes"` // those that took time or were lost
	Replies  []jsonReply   `json:"replies"`
	Leases   []jsonLease   `json:"leases"`
	Holders  []jsonHold    `json:"holders"`
	Beliefs  []jsonBelief  `json:"beliefs"`
	Pauses   []jsonHold    `json:"pauses"`
	Faults   []jsonFault   `json:"faults"`
	Reads    []jsonRead    `json:"reads"`
	Writes   []jsonWrite   `json:"writes"`
	Clients  []jsonClient  `json:"clients"`
	Events   []Event       `json:"events"`
	Expects  []Expect      `json:"expects"`
	Places   []jsonPlace   `json:"places,omitempty"` // in queues
	Sessions []jsonSession `json:"sessions,omitempty"`
	Parts    []jsonPart    `json:"parts,omitempty"` // each resource with its lock, where there are several
}

// Numbers is what is counted of a run, with the word for where the fault lies.
type Numbers struct {
	Fault    string       `json:"fault"`
	Counts   page.Object  `json:"counts"`
	Measures jsonMeasures `json:"measures"`
}

type jsonMeasures struct {
	Grants  int64  `json:"grants"`
	Writes  int64  `json:"writes"`
	Effects int64  `json:"effects,omitempty"` // carried out
	Wasted  int64  `json:"wasted"`
	Idle    *int64 `json:"idle"` // null on a real lock
}

// Finding is the JSON of a broken law.
type Finding struct {
	Law    string      `json:"law"`
	T      engine.Tick `json:"t"`
	End    any         `json:"end,omitempty"` // of the stretch, for overlap, double-hold and double-belief alone
	Client string      `json:"client"`
	Other  string      `json:"other"`
	Server string      `json:"server"`
	words.Place
	Lines   []int32 `json:"lines"` // of all the steps that it is about
	Token   int64   `json:"token"`
	Applied int64   `json:"applied"`
	Says    string  `json:"says"`
}

// jsonVote is a server's part in an attempt whose messages took time: its request was sent, it answered at t, and the answer
// was heard, each of them null if it never came to that.
type jsonVote struct {
	Sent     int64  `json:"sent"`
	T        *int64 `json:"t"`
	Heard    *int64 `json:"heard"`
	Client   string `json:"client"`
	Server   string `json:"server"`
	Vote     string `json:"vote"`
	Token    int64  `json:"token"`
	Returned bool   `json:"returned"` // given back
	words.Place
}

// jsonReply is a server's part in a renew, release or check whose messages took time: its request was sent, landed at t, and the
// answer was heard, each of them null if it never came to that.
type jsonReply struct {
	Sent   int64  `json:"sent"`
	T      *int64 `json:"t"`
	Heard  *int64 `json:"heard"`
	Client string `json:"client"`
	Server string `json:"server"`
	Verb   string `json:"verb"`
	Did    string `json:"did"` // what the server did, "" for nothing
	words.Place
}

type jsonLease struct {
	Server   string      `json:"server"`
	Client   string      `json:"client"`
	Token    int64       `json:"token"`
	Shared   bool        `json:"shared,omitempty"`
	Start    engine.Tick `json:"start"`
	End      *int64      `json:"end"`
	Promised *int64      `json:"promised"` // the tick to which its client may rely on it
	Ended    string      `json:"ended"`
	words.Place
}

// jsonSession is a stretch in which a session lives at a server.
type jsonSession struct {
	Session string      `json:"session"`
	Server  string      `json:"server"`
	Client  string      `json:"client"` // who opened it
	Start   engine.Tick `json:"start"`
	End     *int64      `json:"end"`
	Ended   string      `json:"ended"`
	Locks   []string    `json:"locks"` // that ended with it; "" is the lock without a name
	words.Place
}

type jsonHold struct {
	Client string      `json:"client"`
	Start  engine.Tick `json:"start"`
	End    *int64      `json:"end"`
}

type jsonPlace struct {
	jsonHold
	Number int32  `json:"number"` // as which it was taken, 1 being the first
	Ended  string `json:"ended"`  // passed: the client got the lock; left; lost: its turn came for nothing
	words.Place
}

type jsonBelief struct {
	jsonHold
	Shared bool   `json:"shared,omitempty"`
	By     string `json:"by"` // what told the client: acquire, renew or check
	Ended  string `json:"ended"`
}

type jsonFault struct {
	Kind  string      `json:"kind"`
	Who   string      `json:"who"`
	From  string      `json:"from"` // cut: what the client is cut off from
	By    engine.Tick `json:"by"`   // clock: the jump
	Rate  string      `json:"rate,omitempty"`
	Start engine.Tick `json:"start"`
	End   *int64      `json:"end"`
	words.Place
}

type jsonRead struct {
	T       *int64 `json:"t"`
	Sent    int64  `json:"sent"`
	Heard   *int64 `json:"heard"`
	Client  string `json:"client"`
	Value   string `json:"value"`
	Version int64  `json:"version"`
	words.Place
}

type jsonWrite struct {
	Sent     int64  `json:"sent"`
	T        *int64 `json:"t"` // when the resource decided
	Heard    *int64 `json:"heard"`
	Client   string `json:"client"`
	Value    string `json:"value"`
	Does     string `json:"does,omitempty"` // the name of an effect, which writes no value
	Base     int64  `json:"base"`
	Version  int64  `json:"version"`
	Token    int64  `json:"token"`
	Accepted bool   `json:"accepted"`
	Reason   string `json:"reason"`
	words.Place
}

type jsonClient struct {
	Client  string        `json:"client"`
	Granted []engine.Tick `json:"granted"`
	Blocked *int64        `json:"blocked"` // null: it never asked or was never granted
	Token   int64         `json:"token"`
}

// Event is the JSON of an event.
type Event struct {
	T       engine.Tick `json:"t"`
	Actor   string      `json:"actor"`
	Verb    string      `json:"verb"`
	Outcome string      `json:"outcome"`
	Sent    engine.Tick `json:"sent"`
	Heard   *int64      `json:"heard"`
	Token   int64       `json:"token"`
	words.Place
	Says string `json:"says"`
}
