package search_test

import (
	"math/rand/v2"
	"testing"

	"dlock/audit"
	"dlock/internal/testutil/effort"
)

// lostGrants writes a small random file in which grants go unheard and releases come early, late or never.
func lostGrants(seed uint64) string {
	w := &fileWriter{Rand: rand.New(rand.NewPCG(seed, 9)), lets: []string{"x"}}
	servers := 1 + w.IntN(3)
	w.add("servers %d\nhandback %s\n", servers, w.oneOf("off", "off", "confirmed", "confirmed", "all"))
	w.WriteString(w.oneOf("", "", "reentrant on\n") + w.oneOf("", "", "judge caller\n", "judge caller-ttl\n") + w.oneOf("", "", "lock-delay 2\n"))
	w.WriteString(w.oneOf("", "", "quorum 1\n") + w.oneOf("", "validity 2\n", "", ""))
	w.add("let x = any 0..%d\n", 1+w.IntN(3))
	// Of three servers, parts of an attempt are heard, handed back and released each by itself.
	routes := func() string {
		if servers == 3 && w.IntN(3) > 0 {
			return " reply lost from s1..s2 reply +4 from s3"
		}
		return w.oneOf("", " reply lost", " reply lost", " reply lost from s1", " arrives +2", " arrives +1 reply +3", " arrives +3 at s1 reply lost", " reply +5")
	}
	for range 2 + w.IntN(3) {
		c := w.oneOf("A", "A", "B")
		w.add("at %s %s acquire ttl %s%s%s%s {\n  +%s release%s\n} when denied {\n  +%d %s\n}\n", w.oneOf("x", "0", "2", "1 + x"), c,
			w.oneOf("2", "4", "none", "9"), w.oneOf("", "", " as \"L\""), w.oneOf("", "", " retry every 3 until +4"), routes(),
			w.oneOf("1", "x"), w.oneOf("", " arrives +2"), w.IntN(4), w.oneOf("release", "release arrives +1", "check", "renew ttl 5"))
	}
	for range 1 + w.IntN(3) {
		if servers == 3 && w.IntN(2) == 0 {
			w.add("at %s A %s\n", w.oneOf("x", "1", "5"), w.oneOf("release arrives never at s1..s2", "release arrives +6 at s3 arrives never at s1..s2", "renew ttl 20"))
			continue
		}
		w.add("at %s %s\n", w.oneOf("x", "3", "5", "7", "2 + x"), w.oneOf("A release", "B release", "A release arrives +1", "A release arrives +1",
			"B acquire ttl 3", "s1 revoke", "s1 restart empty", "B release arrives +2 at s1", "A renew ttl 6 recreate", "A crash"))
	}
	return w.String() + "explore \"all\" {\n" + w.oneOf("  ties any\n", "") + "}\n"
}

// once are files that were counted wrongly, or would be by a slip that no random one finds: a hand-back that comes late leaves
// the lease to a release, which gives the same vote back again; a request of a client that is gone lands at several servers in
// one tick.
var once = [...]string{`servers 3
handback confirmed
judge caller-ttl
let x = any 7..9
at 0 A acquire ttl 2 reply lost from s1..s2 reply +6 from s3
at 1 A renew ttl 20
at x A release arrives never at s1..s2
at 8 B check
explore "all" {
  ties any
}
`, `servers 3
handback off
let x = any 0..1
at 1 B acquire ttl 4 arrives +1 reply +3
at 3 A release arrives +1
at 2 + x A crash
explore "all" {
  ties any
}
`}

// TestOrphansAreCounted holds the search to a walk of every member where a later release decides whether an attempt is an
// orphan.
func TestOrphansAreCounted(t *testing.T) {
	files := effort.Of(1000)
	counted, orphans, both := 0, 0, 0
	for seed := range uint64(files) {
		text := lostGrants(seed)
		if seed < uint64(len(once)) {
			text = once[seed]
		}
		p, ds := planOf(t, text)
		if p == nil {
			t.Fatalf("seed %d: %v\n%s", seed, ds, text)
		}
		want := map[string]int64{}
		b := p.Binder()
		var err error
		for _, choice := range members(p.Family().Holes(), func(map[string]int64) bool { return true }, 60) {
			prog, _ := b.BindMember(choice)
			if err = walk(want, prog, 200); err != nil {
				break
			}
		}
		if err != nil {
			continue
		}
		got, err := searched(p)
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, text)
		}
		if listed(got) != listed(want) {
			t.Fatalf("seed %d: the search counts\n%s\nthe members are\n%s\n%s", seed, listed(got), listed(want), text)
		}
		counted++
		var with, without int
		for k := range want {
			if k[audit.NumLaws-1-audit.Orphan] == '1' {
				with++
			} else {
				without++
			}
		}
		if with > 0 {
			orphans++
			if without > 0 {
				both++
			}
		}
	}
	if counted < files/2 || orphans < files/10 || both < files/40 {
		t.Errorf("of %d files %d were counted, %d with orphans, %d of them with members that have none", files, counted, orphans, both)
	}
}
