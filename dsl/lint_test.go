package dsl

import (
	"fmt"
	"strings"
	"testing"
)

// suspicion is a text with the warnings that it gets, as "CODE:line".
type suspicion struct{ name, src, want string }

func checkSuspicions(t *testing.T, list []suspicion) {
	t.Helper()
	for _, c := range list {
		_, ds := Parse("x.dlk", []byte(c.src))
		var got []string
		for _, d := range ds {
			got = append(got, fmt.Sprintf("%s:%d", d.Code, d.Span.Start.Line))
		}
		if s := strings.Join(got, " "); s != c.want {
			t.Errorf("%s: %q, want %q\n%v", c.name, s, c.want, ds)
		}
	}
}

// An append is suspected where the file shows that another client's write can come between its copy and the append.
func TestOldCopies(t *testing.T) {
	const (
		first = "at 0 A acquire ttl 10 {\n+1 read\n+2 append \"A\"\n+3 release\n}\n"
		late  = "at 12 B acquire ttl 10 retry every 1 {\n"
	)
	checkSuspicions(t, []suspicion{
		{"no read in the block", first + late + "+1 append \"B\"\n}\n", "D110:7"},
		{"a read in the block", first + late + "+0 read\n+1 append \"B\"\n}\n", ""},
		{"a read later in the block", first + late + "+1 append \"B\"\n+2 read\n}\n", "D110:7"},
		{"lines of a block out of order", first + late + "+2 append \"B\"\n+1 read\n}\n", ""},
		{"a read around it", first + late + "+1 read {\n+1 append \"B\"\n}\n}\n", ""},
		{"a check around it", first + late + "+1 check {\n+1 append \"B\"\n}\n}\n", "D110:8"},
		{"a read in one branch", first + late + "+1 check {\n+0 read\n} when no {\n+0 read\n}\n+2 append \"B\"\n}\n", ""},
		{"the second append", first + late + "+0 read\n+1 append \"B\"\n+2 append \"C\"\n}\n", ""},
		{"once for each grant", first + late + "+1 append \"B\"\n+2 append \"C\"\n}\n", "D110:7"},
		{"a write is no append", first + late + "+1 write \"B\"\n}\n", ""},
		{"the version is guarded", first + late + "+1 append \"B\" guard version\n}\n", ""},
		{"the lock is guarded", first + late + "+1 append \"B\" guard lock\n}\n", "D110:7"},
		{"nobody else writes", "at 0 A acquire ttl 5\n" + late + "+1 append \"B\"\n}\n", ""},
		{"nobody else writes before", "at 0 A acquire ttl 5 {\n+1 append \"A\"\n}\nat 9 B acquire ttl 5 {\n+0 read\n+1 append \"B\"\n}\n", ""},
		{"it is the first to ask", "at 0 A acquire ttl 5 retry every 1 {\n+1 append \"A\"\n}\nat 1 B acquire ttl 5 retry every 1 {\n+0 read\n+1 append \"B\"\n}\n", ""},
		{"its answer may be late", "at 0 A acquire ttl 50 reply +20 {\n+1 append \"A\"\n}\nat 9 B write \"B\"\nat 0 B acquire ttl 1\n", "D110:2"},
		{"a second grant", first + late + "+0 read\n+1 append \"B\"\n+2 release {\n+30 acquire ttl 5 {\n+1 append \"B\"\n}\n}\n}\nat 30 A acquire ttl 5\nat 31 A write \"x\"\n", "D110:11"},
		{"denied", first + late + "+0 read\n} when denied {\n+1 append \"B\"\n}\n", ""},
		{"at ticks", "at 0 A acquire ttl 5\nat 1 A write \"A\"\nat 5 B acquire ttl 5\nat 6 B append \"B\"\n", "D110:4"},
		{"at ticks, with a read", "at 0 A acquire ttl 5\nat 1 A write \"A\"\nat 5 B acquire ttl 5\nat 6 B read\nat 6 B append \"B\"\n", ""},
		{"at ticks, read before the grant", "at 0 A acquire ttl 5\nat 1 A write \"A\"\nat 0 B read\nat 5 B acquire ttl 5\nat 6 B append \"B\"\n", "D110:5"},
		{"at ticks, read after all others wrote", "at 0 A acquire ttl 5\nat 1 A write \"A\"\nat 2 B read\nat 5 B acquire ttl 5\nat 6 B append \"B\"\n", ""},
		{"at ticks, read in the block", "at 0 A acquire ttl 5\nat 1 A write \"A\"\nat 5 B acquire ttl 5 {\n+0 read\n}\nat 6 B append \"B\"\n", ""},
		{"in the block, read at a tick", first + "at 12 B acquire ttl 10 {\n+5 append \"B\"\n}\nat 13 B read\n", ""},
		{"at ticks through lets", "let n = 3\nat 0 A acquire ttl 5\nat 1 A write \"A\"\nat n + 2 B acquire ttl 5\nat n * 2 B append \"B\"\n", "D110:5"},
		{"a swept tick", "let n = 6\nat 0 A acquire ttl 5\nat 1 A write \"A\"\nat 5 B acquire ttl 5\nat n B append \"B\"\nsweep \"s\" over n in 5..9 {\n}\n", ""},
		{"claimed to be denied", "at 0 A acquire ttl 5\nat 1 A write \"A\"\nat 2 B acquire ttl 5\nat 6 B append \"B\"\nexpect at 2 B denied\n", ""},
		{"claimed as damage", first + late + "+1 append \"B\"\n}\nexpect lost-update 1\n", ""},
		{"claimed as harmless", first + late + "+1 append \"B\"\n}\nexpect no lost-update\n", "D110:7"},
		{"claimed in one run", first + late + "+1 append \"B\"\n}\nrun \"a\" {\nexpect lost-update\n}\nrun \"b\" {\nfencing on\n}\n", ""},
		{"in one run only", first + "run \"a\" {\n" + late + "+1 append \"B\"\n}\n}\nrun \"b\" {\n}\n", "D110:8"},
		{"another client writes in another run", "at 5 B acquire ttl 5\nat 6 B append \"B\"\nrun \"a\" {\nat 1 A write \"A\"\nat 0 A acquire ttl 3\nexpect lost-update\n}\nrun \"b\" {\n}\n", ""},
	})
}

func TestIdleClients(t *testing.T) {
	const work = "at 0 A acquire ttl 10\n"
	checkSuspicions(t, []suspicion{
		{"a capital", work + "at 1 S1 crash\n", "D111:2"},
		{"spelled out", work + "at 1 server1 clock +3\nat 5 server1 crash\n", "D111:2"},
		{"a pause and a cut", work + "at 1 B pause for 5\nat 2 cut B from s1\n", "D111:2"},
		{"it asks", work + "at 1 S1 crash\nat 0 S1 acquire ttl 3\n", ""},
		{"it reads in a run", work + "at 5 B crash\nrun \"a\" {\nat 0 B read\n}\n", ""},
		{"in a block of its own", work + "run \"a\" {\nat 1 S1 crash\n}\n", "D111:3"},
		{"another line of it has a fault", work + "at 0 B aquire ttl 5\nat 5 B crash\n", "D050:2"},
	})
	for name, want := range map[string]string{"S1": "s1", "server2": "s2", "Server_03": "s3", "srv": "s1", "node5": "s5", "sam": "", "A": "", "worker1": ""} {
		if got := serverMeant(name); got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
}

func TestFewerThanQuorum(t *testing.T) {
	checkSuspicions(t, []suspicion{
		{"two of five", "at 0 A acquire ttl 5 on s1..s2\n", "D112:1"},
		{"three of five", "at 0 A acquire ttl 5 on s1 s2..s3\n", ""},
		{"one server twice", "at 0 A acquire ttl 5 on s1..s2 s2\n", "D112:1"},
		{"one is left open", "servers 3\nat 0 A acquire ttl 5 on s1 any s2..s3\nexplore \"a\" {\n}\n", ""},
		{"all servers are needed", "servers 4\nquorum 4\nat 0 A acquire ttl 5 on s1..s3\n", "D112:3"},
		{"a quorum of one", "quorum 1\nat 0 A acquire ttl 5 on s1\n", ""},
		{"through lets", "let n = 7\nservers n\nat 0 A acquire ttl 5 on s1..s3\n", "D112:3"},
		{"swept", "at 0 A acquire ttl 5 on s1..s2\nsweep \"s\" over servers in 3, 5 {\n}\n", ""},
		{"one run can", "at 0 A acquire ttl 5 on s1..s2\nrun \"a\" {\nservers 3\n}\nrun \"b\" {\n}\n", ""},
		{"no run can", "at 0 A acquire ttl 5 on s1\nrun \"a\" {\nservers 3\n}\nrun \"b\" {\n}\n", "D112:1"},
		{"in a block", "at 0 A acquire ttl 5 {\n+9 acquire ttl 5 on s1\n}\n", "D112:2"},
		{"claimed to be denied", "at 0 A acquire ttl 5 on s1\nexpect at 0 A denied\n", ""},
		{"a block for the denial", "at 0 A acquire ttl 5 on s1 when denied {\n+1 acquire ttl 5\n}\n", ""},
		{"its own quorum", "at 0 A acquire ttl 9 quorum 9\n", "D112:1"},
		{"its own quorum, of all", "at 0 A acquire ttl 9 quorum 5\n", ""},
		{"its own quorum, of some", "at 0 A acquire ttl 9 quorum 3 on s1..s2\n", "D112:1"},
		{"its own quorum, of as many", "at 0 A acquire ttl 9 quorum 2 on s1..s2\n", ""},
		{"its own quorum, of those that answer", "at 0 A acquire ttl 9 quorum answered on s1..s2\n", ""},
		{"its own quorum, claimed", "at 0 A acquire ttl 9 quorum 9\nexpect at 0 A denied\n", ""},
		{"its own quorum, one run has the servers", "at 0 A acquire ttl 9 quorum 6\nrun \"a\" {\n}\nrun \"b\" {\nservers 7\n}\n", ""},
		{"its own quorum, no run has the servers", "at 0 A acquire ttl 9 quorum 6\nrun \"a\" {\n}\nrun \"b\" {\nservers 3\n}\n", "D112:1"},
		{"its own quorum, other in a run", "let q = 6\nat 0 A acquire ttl 9 quorum q\nrun \"a\" {\nlet q = 2\n}\n", ""},
		{"its own quorum, swept", "let q = 6\nat 0 A acquire ttl 9 quorum q\nsweep \"s\" over q in 1..6 {\n}\n", ""},
		{"its own quorum, servers swept", "at 0 A acquire ttl 9 quorum 6\nsweep \"s\" over servers in 5, 7 {\n}\n", ""},
		{"claimed never to end", "at 0 A acquire ttl 5 on s1 retry every 1\nexpect starvation 1\n", ""},
	})
}

func TestNoStep(t *testing.T) {
	checkSuspicions(t, []suspicion{
		{"empty", "", "D113:1"},
		{"comments", "# a\n\n# b\n", "D113:1"},
		{"settings", "\nservers 3\nfencing on\n", "D113:2"},
		{"blocks", "run \"a\" {\n}\nrun \"b\" {\n}\n", "D113:1"},
		{"a run without", "run \"a\" {\nat 0 A read\n}\nrun \"b\" {\nfencing on\n}\n", "D113:4"},
		{"a step in one that is lost", "att 0 A read\n", "D021:1"},
		{"a step of the top level", "at 0 A read\nrun \"b\" {\n}\n", ""},
	})
}

// A write in a block is suspected only where nothing can have kept the lease, and nothing says that the delay is meant.
func TestLateLines(t *testing.T) {
	const ask = "at 0 A acquire ttl 10 "
	checkSuspicions(t, []suspicion{
		{"at the end of the lease", ask + "{\n+10 write \"A\"\n}\n", "D114:2"},
		{"in its last tick", ask + "{\n+9 write \"A\"\n}\n", ""},
		{"once for each block", ask + "{\n+12 write \"A\"\n+13 write \"B\"\n}\n", "D114:2"},
		{"below a read", ask + "{\n+4 read {\n+6 append \"A\"\n}\n}\n", "D114:3"},
		{"through lets", "let lease = 5\nat 0 A acquire ttl 2 * lease retry every 3 {\n+lease + 5 write \"A\"\n}\n", "D114:3"},
		{"it was denied", ask + "when denied {\n+12 write \"A\"\n}\n", ""},
		{"a watchdog", ask + "watchdog every 3 {\n+12 write \"A\"\n}\n", ""},
		{"a renewal in the block", ask + "{\n+5 renew ttl 10\n+12 write \"A\"\n}\n", ""},
		{"a renewal elsewhere", ask + "{\n+12 write \"A\"\n}\nat 5 A renew ttl 10\n", ""},
		{"another acquire", ask + "{\n+2 release {\n+1 acquire ttl 20\n}\n+12 write \"A\"\n}\n", ""},
		{"a pause", ask + "{\n+1 pause for 11\n+12 write \"A\"\n}\n", ""},
		{"a guard", ask + "{\n+12 write \"A\" guard before +1\n}\n", ""},
		{"a condition", ask + "{\n+12 write \"A\" if valid\n}\n", ""},
		{"a block for the refusal", ask + "{\n+12 write \"A\" when rejected {\n+1 release\n}\n}\n", ""},
		{"no end", "at 0 A acquire ttl none {\n+12 write \"A\"\n}\n", ""},
		{"no leases", "leases off\n" + ask + "{\n+12 write \"A\"\n}\n", ""},
		{"no leases in one run", ask + "{\n+12 write \"A\"\n}\nrun \"a\" {\nleases off\n}\nrun \"b\" {\n}\n", ""},
		{"a longer lease in one run", "let n = 10\nat 0 A acquire ttl n {\n+12 write \"A\"\n}\nrun \"a\" {\nlet n = 13\n}\nrun \"b\" {\n}\n", ""},
		{"a swept lease", "let n = 10\nat 0 A acquire ttl n {\n+12 write \"A\"\n}\nsweep \"a\" over n in 5, 10 {\n}\n", ""},
		{"in one run only", "run \"a\" {\n" + ask + "{\n+12 write \"A\"\n}\n}\nrun \"b\" {\nat 0 A read\n}\n", "D114:3"},
		{"the asker judges", "judge caller\n" + ask + "{\n+12 write \"A\"\n}\n", ""},
		{"a server's clock", ask + "{\n+12 write \"A\"\n}\nat 2 s1 clock -5\n", ""},
		{"claimed", ask + "{\n+12 write \"A\"\n}\nexpect unlocked-write 1\n", ""},
		{"claimed to be kept", ask + "{\n+12 write \"A\"\n}\nexpect no unlocked-write\n", "D114:2"},
	})
}

// A step after its client's crash is suspected where every run drops it.
func TestStepsAfterACrash(t *testing.T) {
	const ask = "at 0 A acquire ttl 10\n"
	checkSuspicions(t, []suspicion{
		{"later", ask + "at 2 A crash\nat 5 A release\n", "D115:3"},
		{"above it in the file", ask + "at 5 A release\nat 2 A crash\n", "D115:2"},
		{"after a restart", ask + "at 2 A crash\nat 4 A restart\nat 5 A release\n", ""},
		{"before the restart", ask + "at 2 A crash\nat 3 A release\nat 4 A restart\n", "D115:3"},
		{"after a restart that may be there", ask + "at 2 A crash\nmaybe at 4 A restart\nat 5 A release\nexplore \"x\" {\n}\n", ""},
		{"after the second crash", ask + "at 2 A crash\nat 4 A restart\nat 6 A crash\nat 7 A release\n", "D115:5"},
		{"between two crashes", ask + "at 2 A crash\nat 4 A restart\nat 5 A release\nat 6 A crash\n", ""},
		{"a restart before the crash", ask + "at 1 A restart\nat 2 A crash\nat 4 A release\n", "D115:4"},
		{"a restart and a crash at one tick", ask + "at 2 A restart\nat 2 A crash\nat 2 A release\n", "D115:4"},
		{"a crash and a restart at one tick", ask + "at 2 A crash\nat 2 A restart\nat 2 A release\n", ""},
		{"a block that a second crash ends", "at 0 A crash\nat 1 A restart\nat 2 A acquire ttl 10 {\n+1 read\n+4 read\n}\nat 5 A crash\n", "D115:5"},
		{"a line that is repeated after the restart too", ask + "at 2 A crash\nevery 2 from 3 to 9 A read\nat 6 A restart\n", ""},
		{"a line that is repeated after the crash", ask + "at 1 A restart\nat 2 A crash\nevery 2 from 3 to 9 A read\n", "D115:4"},
		{"a restart in a block", "at 0 A acquire ttl 10 {\n+2 crash\n+3 restart\n}\n", ""},
		{"a block after its restart", "at 0 A acquire ttl 10 {\n+2 crash\n+3 restart\n+4 read\n}\n", "D115:4"},
		{"after a restart in a block", "at 0 A acquire ttl 10 {\n+4 restart\n}\nat 2 A crash\nat 5 A release\n", ""},
		{"before a restart in a block", "at 0 A acquire ttl 10 {\n+4 restart\n}\nat 2 A crash\nat 3 A release\n", "D115:5"},
		{"in its tick, below it", ask + "at 2 A crash\nat 2 A release\n", "D115:3"},
		{"in its tick, above it", ask + "at 2 A release\nat 2 A crash\n", ""},
		{"before it", ask + "at 1 A release\nat 2 A crash\n", ""},
		{"another client", ask + "at 2 A crash\nat 5 B acquire ttl 9\n", ""},
		{"it may not crash", ask + "maybe at 2 A crash\nat 5 A release\n", ""},
		{"through lets", "let n = 2\n" + ask + "at n A crash\nat 2 * n A release\n", "D115:4"},
		{"it crashes in one of two runs", ask + "at 5 A release\nrun \"a\" {\nat 2 A crash\n}\nrun \"b\" {\n}\n", ""},
		{"in a block", "at 0 A acquire ttl 10 {\n+2 crash\n+3 append \"A\"\n}\n", "D115:3"},
		{"in a block, in its tick", "at 0 A acquire ttl 10 {\n+2 append \"A\"\n+2 crash\n+2 release\n}\n", "D115:4"},
		{"in a block, before it", "at 0 A acquire ttl 10 {\n+2 append \"A\"\n+3 crash\n}\n", ""},
		{"in a block of the block", "at 0 A acquire ttl 10 {\n+2 crash\n+1 read {\n+1 append \"A\"\n+2 release\n}\n}\n", "D115:5"},
		{"in another block", "at 0 A acquire ttl 10 {\n+2 crash\n} when denied {\n+3 read\n}\nat 5 A release\n", ""},
		{"a block that surely comes later", "at 0 A acquire ttl 10 {\n+1 read\n+5 append \"A\"\n}\nat 2 A crash\n", "D115:3"},
		{"a block that may come later", "at 0 A acquire ttl 10 {\n+2 append \"A\"\n}\nat 2 A crash\n", ""},
		{"a repeated line", ask + "at 2 A crash\nevery 5 from 3 to 20 A renew ttl 10\n", "D115:3"},
		{"a repeated line that starts before it", ask + "at 5 A crash\nevery 5 from 3 to 20 A renew ttl 10\n", ""},
		{"a block in one run of two", "at 0 A acquire ttl 10 {\n+5 append \"A\"\n}\nrun \"a\" {\nat 2 A crash\n}\nrun \"b\" {\n}\n", ""},
		{"the line is in one run", ask + "at 2 A crash\nrun \"a\" {\nat 5 A release\n}\nrun \"b\" {\n}\n", "D115:4"},
		{"a sweep", "let n = 2\n" + ask + "at n A crash\nat 5 A release\nsweep \"a\" over n in 2..9 {\n}\n", ""},
	})
}

// A renewal is suspected where nothing but a keepalive could move the end of its client's locks.
func TestUselessRenewals(t *testing.T) {
	const open = "at 0 A connect ttl 10\nat 0 A acquire\n"
	checkSuspicions(t, []suspicion{
		{"a lock of a session", open + "at 1 A renew ttl 100\n", "D101:3"},
		{"in a block", "at 0 A connect ttl 10 {\n+0 acquire {\n+1 renew ttl 5\n}\n}\n", "D101:3"},
		{"with a name", "lock x\nat 0 A connect ttl 10\nat 0 A acquire x\nat 1 A renew x ttl 5\n", "D101:4"},
		{"a lease beside the session", open + "at 1 A acquire ttl 5\nat 2 A renew ttl 5\n", ""},
		{"of another owner", open + "at 1 B acquire ttl 5\nat 2 A renew ttl 5 as \"B\"\n", ""},
		{"another client's session", open + "at 1 B acquire ttl 5\nat 2 B renew ttl 5\n", ""},
		{"it takes missing leases", open + "at 2 A renew ttl 5 recreate\n", ""},
		{"a keepalive", open + "at 2 A keepalive\n", ""},
	})
}

// A word that would give another one its effect may stand on a line with a fault: nothing is said about the other one then.
func TestNoEffectBesideAFault(t *testing.T) {
	const queue = "waiting queue\n"
	checkSuspicions(t, []suspicion{
		{"nobody waits", queue + "at 1 C acquire ttl 5\n", "D101:1"},
		{"somebody does", queue + "at 1 C acquire ttl 5 wait\n", ""},
		{"a wait without its number", queue + "at 1 C acquire ttl 5 wait every\n", "D020:2"},
		{"a wait with a slip", queue + "at 1 C acquire ttl 5 waits every 2\n", "D053:2"},
		{"a wait without end", queue + "at 1 C acquire ttl 5 wait until never\n", "D020:2"},
		{"a fence with a slip", "fencng on\nfence-at read\nat 0 A read\n", "D021:1"},
		{"a judge with a slip", "judge observd\nat 0 A acquire ttl 5 afresh\n", "D040:1"},
	})
}

// A write that waits for a check is suspected where its client never checks.
func TestNeverChecks(t *testing.T) {
	const ask, write = "at 0 A acquire ttl 9\n", "at 3 A write \"A\" if checked\n"
	checkSuspicions(t, []suspicion{
		{"no check", ask + write, "D116:2"},
		{"once for each client", ask + write + "at 4 A write \"B\" if checked\n", "D116:2"},
		{"a check", ask + "at 1 A check\n" + write, ""},
		{"a check of another client", ask + "at 1 B check\n" + write, "D116:3"},
		{"a check that may be there", ask + "explore \"e\" {\nmaybe at 1 A check\n" + write + "}\n", ""},
		{"a check in another run", ask + write + "run \"r\" {\nat 1 A check\n}\n", ""},
		{"in a block", "at 0 A acquire ttl 9 {\n+1 write \"A\" if checked\n}\n", "D116:2"},
		{"a check in steps", "steps s {\n+1 check\n}\n" + ask + "at 0 A use s\n" + write, ""},
		{"if valid", ask + "at 3 A write \"A\" if valid\n", ""},
	})
}
