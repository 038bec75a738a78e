package adapter

import (
	"slices"
	"time"
)

// Protocol is the version of the manifest and of the messages.
const Protocol = 1

// Hello is the first request to a client.
type Hello struct {
	Client  string   `json:"client"`
	Servers []string `json:"servers"`
	Dir     string   `json:"dir"` // shared by all clients of a replay; see TempDir
	TickMS  int64    `json:"tick_ms"`
}

// Info is a client's answer to Hello.
type Info struct {
	Library      string
	Capabilities []string
}

// Has reports whether the adapter declared a capability.
func (i Info) Has(capability string) bool { return slices.Contains(i.Capabilities, capability) }

// Request is an operation for a client. Zero values are sent too, so an adapter needs no defaults.
type Request struct {
	Op          string `json:"op"`
	Lock        string `json:"lock"`
	TTLMS       int64  `json:"ttl_ms"`
	KeepaliveMS int64  `json:"keepalive_ms"`
	WatchdogMS  int64  `json:"watchdog_ms"`
	Wait        bool   `json:"wait"`
	RetryMS     int64  `json:"retry_ms"`
	Tries       int    `json:"tries"`
	TimeoutMS   int64  `json:"timeout_ms"`
	Shared      bool   `json:"shared"`
	Owner       string `json:"owner"`
}

// Message is a validated answer, an event, or the error that ended a client.
type Message struct {
	At      time.Time // when dlock read it
	ID      int       // of the request; 0 for an event
	Outcome string
	Token   int64 // 0 if there is none
	Detail  string
	Event   string // "lost"
	Lock    string // of an event; empty for the whole session
	Err     error  // an *Error, in the last message
}
