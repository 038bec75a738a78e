package search_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"dlock/internal/study/search"
	"dlock/internal/testutil/effort"
)

// contendedFile returns a family in which leases, deadlines, pauses and the horizon all fall within a few ticks of each other.
func contendedFile(seed uint64) string {
	w := &fileWriter{Rand: rand.New(rand.NewPCG(seed, 6))}
	w.add("servers %s\nhorizon %d\n", w.oneOf("1", "1", "3"), 6+w.IntN(14))
	for _, setting := range []string{"judge observed", "reentrant on", "renew-overdue send", "handback everywhere", `initial "A"`,
		w.oneOf("lock-delay 1", "renew-retry 1", "timeout-percent 30", "drift-percent 30"),
		"renew-deadline " + w.oneOf("2", "3", "ttl", "early"), "loss-notice " + w.oneOf("deadline", "silent")} {
		w.add("%s\n", w.oneOf("", setting))
	}
	ties := w.oneOf("", "ties any")
	client := ""
	for _, name := range []string{"A", "B"} {
		if client == "" || w.IntN(3) > 0 {
			client = fmt.Sprintf("at any 0..2 @ acquire ttl %d retry every %d%s watchdog every %d%s {\n+1 %s\n+(any 2..3) %s\n} when lost {\n+%d append \"@\"\n}\n",
				2+w.IntN(5), 2+w.IntN(2), w.oneOf("", "", " tries 3"), 2+w.IntN(3),
				w.oneOf("", "", " reply +2", " arrives +1", " reply +3 give up +2", " reply +4 from s1", " steal", " arrives +1 reply +4 give up +1"),
				w.oneOf(`append "@"`, "read", "pause for 5"), w.oneOf("release", "watchdog stop", "pause for 7", "crash", "renew ttl 2"), w.IntN(2))
			client += fmt.Sprintf("at %d %s\n", 3+w.IntN(10), w.oneOf("cut @", "@ restart", "@ restart", "@ clock rate 2", "@ clock -3", "@ clock stop",
				"@ pause for 3", "s1 restart empty", "s1 crash", "@ acquire ttl 2 retry every 3"))
			client += w.oneOf("", "at 16 @ append \"@\"\n")
		}
		w.WriteString(strings.ReplaceAll(client, "@", name))
	}
	w.add("explore \"all\" {\n%s\n}\n", ties)
	return w.String()
}

func TestContendedFamiliesAgreeWithWalking(t *testing.T) {
	t.Parallel()
	files, compared := effort.Of(4000), 0
	for seed := range uint64(files) {
		text := contendedFile(seed)
		p, ds := planOf(t, text)
		if p == nil {
			t.Fatalf("seed %d: %v\n%s", seed, ds, text)
		}
		want, b := map[string]int64{}, p.Binder()
		var err error
		for _, choice := range members(p.Family().Holes(), func(map[string]int64) bool { return true }, 100) {
			prog, _ := b.BindMember(choice)
			if err = walk(want, prog, 130); err != nil {
				break
			}
		}
		if errors.Is(err, errEnough) {
			continue
		}
		got, err := searched(p)
		if errors.Is(err, search.ErrTrait) {
			continue
		}
		if compared++; err != nil || listed(got) != listed(want) {
			t.Errorf("seed %d: %v: the search counts\n%s\nthe members are\n%s\n%s", seed, err, listed(got), listed(want), text)
		}
	}
	t.Logf("compared %d families", compared)
	if compared < files/2 {
		t.Errorf("only %d of %d families were compared", compared, files)
	}
}
