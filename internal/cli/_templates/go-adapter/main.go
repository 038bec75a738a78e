// A dlock adapter (docs/real-locks.md). Replace the example in handle with calls to your lock.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strconv"
	"time"
)

type request struct {
	ID            int
	Op, Lock, Dir string
	Servers       []string
	TTL           int64 `json:"ttl_ms"`
}

var hello request
var mine = map[string]int{} // the last version of each lock that this client created
var success = map[string]string{"acquire": "granted", "renew": "renewed", "release": "released", "check": "yes"}
var failure = map[string]string{"acquire": "denied", "renew": "lost", "release": "expired", "check": "no"}

// The example is a lease in symlinks: LOCK.N points to the expiry time, and only one client can create version N+1.
func handle(r request) map[string]any {
	if r.Op == "hello" {
		hello = r
		return map[string]any{"id": r.ID, "protocol": 1, "library": "file lease", "capabilities": []string{"renew", "check", "tokens"}}
	}
	if success[r.Op] == "" || r.Op == "acquire" && r.TTL == 0 {
		return map[string]any{"id": r.ID, "outcome": "unsupported", "detail": "only leases with a ttl"}
	}
	version, expiry, now := 0, int64(0), time.Now().UnixMilli()
	next := func() string { return fmt.Sprintf("%s/%s.%d", hello.Dir, r.Lock, version+1) }
	for target, err := os.Readlink(next()); err == nil; target, err = os.Readlink(next()) {
		expiry, _ = strconv.ParseInt(target, 10, 64)
		version++
	}
	ok := r.Op == "acquire" && now >= expiry || r.Op != "acquire" && now < expiry && mine[r.Lock] == version
	if ok && r.Op != "check" { // A release has ttl 0, so its version expires at once.
		if ok = os.Symlink(fmt.Sprint(now+r.TTL), next()) == nil; ok {
			mine[r.Lock] = version + 1
		}
	}
	if !ok {
		return map[string]any{"id": r.ID, "outcome": failure[r.Op]}
	}
	return map[string]any{"id": r.ID, "outcome": success[r.Op], "token": mine[r.Lock]}
}

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for r := (request{}); in.Decode(&r) == nil; r = (request{}) {
		if err := out.Encode(handle(r)); err != nil {
			log.Fatal(err)
		}
	}
}
