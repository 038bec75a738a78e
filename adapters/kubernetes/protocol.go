package main

import (
	"encoding/json"
	"errors"
	"io"
	"log"
	"os"
	"runtime/debug"
	"slices"
	"sync"
	"time"
)

type request struct {
	ID        int      `json:"id"`
	Op        string   `json:"op"`
	Client    string   `json:"client"`
	Servers   []string `json:"servers"`
	Lock      string   `json:"lock"`
	Owner     string   `json:"owner"`
	Shared    bool     `json:"shared"`
	Wait      bool     `json:"wait"`
	Tries     int      `json:"tries"`
	TTL       millis   `json:"ttl_ms"`
	Keepalive millis   `json:"keepalive_ms"`
	Watchdog  millis   `json:"watchdog_ms"`
	Retry     millis   `json:"retry_ms"`
	Timeout   millis   `json:"timeout_ms"`
}

type millis int64

func (m millis) duration() time.Duration { return time.Duration(m) * time.Millisecond }

// message is an answer or an event.
type message map[string]any

// serve answers requests until stdin ends. Each has a goroutine, because an acquire may wait.
func serve(handle func(request) message) {
	for in := json.NewDecoder(os.Stdin); ; {
		var r request
		if err := in.Decode(&r); errors.Is(err, io.EOF) {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		go func() {
			answer := handle(r)
			answer["id"] = r.ID
			send(answer)
		}()
	}
}

var stdout sync.Mutex

func send(m message) {
	stdout.Lock()
	err := json.NewEncoder(os.Stdout).Encode(m)
	stdout.Unlock()
	if err != nil {
		log.Fatal(err)
	}
}

func outcome(word string) message { return message{"outcome": word} }

func either(ok bool, yes, no string) message {
	if ok {
		return outcome(yes)
	}
	return outcome(no)
}

func unknown(err error) message { return message{"outcome": "unknown", "detail": err.Error()} }

func unsupported(why string) message { return message{"outcome": "unsupported", "detail": why} }

// version returns the linked version of the module that has one of these paths.
func version(paths ...string) string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, m := range info.Deps {
			if slices.Contains(paths, m.Path) {
				if m.Replace != nil {
					return m.Replace.Version
				}
				return m.Version
			}
		}
	}
	return "(unknown version)"
}
