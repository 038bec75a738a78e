package run

import (
	"strings"
	"testing"

	"dlock/internal/testutil/reporttest"
)

// tellerOf runs a schedule whose lines are separated by semicolons.
func tellerOf(t *testing.T, source string) *Teller {
	t.Helper()
	return Tell(reporttest.Studied(t, strings.ReplaceAll(source, ";", "\n")+"\n").Items[0].Run)
}

var incidents = map[string]struct{ source, want string }{
	"expired lease": {
		"at 0 A acquire ttl 10; at 10 B acquire ttl 10; at 15 A release",
		"A and B both acted as the holder in [10, 15): A's lease ran out at 10 without a renewal; A carried on until 15."},
	"leader cut off": {
		"servers 1; judge observed; at 0s pod-0 acquire ttl 15s watchdog every 2s; at 1s pod-1 acquire ttl 15s retry every 2s " +
			"watchdog every 2s; at 5s cut pod-0; at 40s pod-0 notice",
		"pod-0 and pod-1 both acted as the holder in [21s, 40s): pod-0's lease was taken over at 21s, after pod-0 was cut off at 5s; " +
			"pod-0 stepped down only at 40s."},
	"failover": {
		"servers 1; judge observed; at 0s pod-0 acquire ttl 15s watchdog every 2s; at 1s pod-1, pod-2 acquire ttl 15s retry every 2s " +
			"watchdog every 2s; at 5s cut pod-0; at 14s pod-0 notice",
		"pod-1 took over at 21s, 7s after pod-0 had stepped down at 14s: pod-0's lease was taken over at 21s, after pod-0 was cut off " +
			"at 5s. There were never two leaders. pod-1 leads and pod-2 stands by: pod-1 holds the lock from 21s on, keeps renewing it " +
			"and does not release it."},
	"leader crash": {
		"servers 1; judge observed; at 0s pod-0 acquire ttl 15s watchdog every 2s; at 1s pod-1 acquire ttl 15s retry every 2s " +
			"watchdog every 2s; at 5s pod-0 crash",
		"pod-1 waited 20s for the lock, from 1s to 21s. pod-0 crashed at 5s while it had the lock, which was free again at 21s."},
	"healthy election": {
		"servers 1; judge observed; at 0 A, B acquire ttl 15 retry every 2 watchdog every 2",
		"A leads and B stands by: A holds the lock from 0 on, keeps renewing it and does not release it."},
	"election in a queue": {
		"servers 1; waiting queue; at 0 A, B connect ttl 10 keepalive every 3; at 1 A, B acquire wait",
		"A leads and B stands by: A holds the lock from 1 on, keeps renewing it and does not release it."},
	"paused leader": {
		"at 0 A acquire ttl 9 watchdog every 3; at 4 A pause for 20; at 5 B acquire ttl 9 retry every 1 watchdog every 3",
		"A and B both believed that they held the lock in [12, 24): A's lease ran out at 12, while A was paused in [4, 24); A stepped " +
			"down only at 24."},
	"slow watchdog": {
		"at 0 A acquire ttl 9 watchdog every 12; at 10 B acquire ttl 9",
		"A and B both acted as the holder in [10, 12): A's lease ran out at 9, because a renewal every 12 ticks comes too late; A " +
			"stepped down only at 12."},
	"server outage": {
		"servers 1; at 0 A acquire ttl 9 watchdog every 3; at 2 s1 crash; at 10 s1 restart; at 10 B acquire ttl 9",
		"A and B both acted as the holder in [10, 12): A's lease ran out at 9, because s1 was down in [2, 10); A stepped down only at " +
			"12."},
	"lost renewal": {
		"servers 1; at 0 A acquire ttl 9; at 5 A renew ttl 9 arrives never; at 10 B acquire ttl 9",
		"A and B both acted as the holder from 10 on: A's lease ran out at 9, because its renewal at 5 did not get through; A never " +
			"noticed."},
	"freed by another": {
		"servers 1; owner-check off; at 0 A acquire ttl 5; at 6 B acquire ttl 20; at 7 A release; at 8 C acquire ttl 9",
		"B and C both acted as the holder from 8 on: at 7 A's release freed B's lease, and s1 did not check the owner. The fault is " +
			"the lock's: it let two clients in at once."},
	"shared session": {
		`servers 1; reentrant on; at 0 P connect as "s" ttl 30; at 1 A acquire as "s"; at 2 B acquire as "s"; at 5 A release`,
		`A and B both acted as the holder in [2, 5): they share the session "s", so the lock took them for one client. The fault is ` +
			"the lock's: it let two clients in at once."},
	"closed session": {
		`servers 1; at 0 P connect as "s" ttl 30; at 1 A acquire as "s"; at 3 P disconnect as "s"; at 4 B acquire ttl 9`,
		"A and B both acted as the holder from 4 on: at 3 P closed the session of A's lease. The fault is the lock's: it let two " +
			"clients in at once."},
	"own session closed": {
		`servers 1; at 0 A connect ttl 30; at 1 A acquire; at 3 A disconnect; at 4 B acquire ttl 9; at 5 A, B do "job"`,
		`"job" was done twice, by A at 5 and by B at 5. B got the lock at 4, after A had released it at 3. The fault is in the ` +
			"repetition: B did not know that A had done it, and its token is no lower, so no fence tells."},
	"shared owner id, job twice": {
		`servers 1; reentrant on; at 0 A, B acquire ttl 9 as "host"; at 1 A, B do "job"`,
		`"job" was done twice, by A at 1 and by B at 1. A and B both acted as the holder from 0 on: they share the owner id "host", ` +
			"so the lock took them for one client. The fault is the lock's: it let two clients in at once."},
	"job without a grant": {
		`at 0 A acquire ttl 10; at 1 A do "task"; at 2 B assume; at 3 B do "task"`,
		`"task" was done twice, by A at 1 and by B at 3. The fault is B's: B acted without a grant.`},
	"ignored denial": {
		`at 0 A, B acquire ttl 10; at 1 B do "task"; at 3 A do "task"`,
		`"task" was done twice, by B at 1 and by A at 3. The fault is B's: B acted without a grant, after its acquire had failed at 0.`},
	"job outlives the lease": {
		`at 0s a acquire ttl 30s; at 1s a do "job"; at 31s b acquire ttl 30s; at 32s b do "job"; at 45s a release`,
		`"job" was done twice, by a at 1s and by b at 32s. a and b both acted as the holder in [31s, 45s): a's lease ran out at 30s ` +
			"without a renewal; a carried on until 45s. The second token is no lower, so no fence would stop the repetition."},
	"early read refused": {
		`at 0 A acquire ttl none; at 1 B read; at 2 A append "a" guard version; at 3 A release; at 4 B acquire ttl none; at 5 B ` +
			`append "b" guard version`,
		`The final value is "a": the resource refused B's write at 5, because the value had changed since B took its copy (guard ` +
			"version). B read at 1, before it had the lock at 4. Move the `read` after the grant."},
	"early read": {
		`at 0 A acquire ttl none; at 1 B read; at 2 A append "a"; at 3 A release; at 4 B acquire ttl none; at 5 B append "b"`,
		`The final value is "b": B wrote at 5 and replaced A's write of 2. The fault is in the read-modify-write: B read at 1, before ` +
			"it had the lock at 4. Move the `read` after the grant."},
	"commit after release": {
		`at 0 A acquire ttl 20; at 1 A read; at 2 A release; at 3 B acquire ttl 20; at 4 B read; at 5 A append "a"; at 6 B append "b"`,
		`The final value is "b": B wrote at 6 and replaced A's write of 5. The fault is a write without the lock: A wrote at 5 while ` +
			"B held the lock (A had released the lock at 2)."},
	"lock order": {
		`lock x; lock y; at 0 A acquire x ttl none; at 0 B acquire y ttl none; at 1 A write "a" to x; at 2 A acquire y ttl none retry ` +
			"every 1; at 2 B acquire x ttl none retry every 1",
		"Deadlock: A waits for y, which B has; B waits for x, which A has. They take the locks in different orders. x: The final " +
			`value is "a", from the one write that was accepted.`},
	"deadlock at the second lock": {
		`lock x; lock y; at 0 A acquire x y ttl none; at 1 A write "a" to x; at 2 B acquire y ttl 5 retry every 1`,
		"y: Deadlock: B waits for y for ever, from 2 on. A took y at 0 and never releases it, and nothing ends its lease. x: The " +
			`final value is "a", from the one write that was accepted.`},
	"self deadlock": {
		"servers 1; at 0 A acquire ttl 9 watchdog every 3; at 1 A acquire ttl 9 retry every 1",
		"Deadlock: A waits for the lock for ever, from 1 on. A is blocked by itself: it has held the lock since 0."},
	"behind itself in a queue": {
		"servers 1; waiting queue; at 0 A connect ttl 10 keepalive every 3; at 1 A acquire wait reply lost; at 3 A acquire wait",
		"Deadlock: A waits for the lock for ever, from 1 on. Orphan: a quorum voted for A at 1, A never hears of it, and nobody gives " +
			"it back."},
	"taken after the last poll": {
		"horizon 10; at 0 A acquire ttl none; at 1 B acquire ttl 5 retry every 5; at 7 A release; at 8 C acquire ttl none",
		"Deadlock: B waits for the lock for ever, from 1 on. C took the lock at 8 and never releases it, and nothing ends its lease."},
	"upgrade deadlock": {
		"servers 1; at 0 A, B acquire ttl none shared; at 1 A, B acquire ttl none retry every 1",
		"Deadlock: A waits for the lock for ever, from 1 on. A asks for the lock alone while it is still shared by A and B."},
	"leak renewed for ever": {
		`at 0 A acquire ttl 9 watchdog every 3; at 1 A do "a"; at 2 B acquire ttl 9 watchdog every 3 retry every 2 {; +1 release; }`,
		"A took the lock at 0 and never releases it, and its lease is renewed for ever. Starvation: B asks from 2 to 202 (101 times) " +
			`and is never granted the lock. "a" was done once, by A at 1.`},
	"leak and one try": {
		`at 0 A acquire ttl 9 watchdog every 3; at 1 A do "a"; at 100 B acquire ttl 9`,
		`A took the lock at 0 and never releases it, and its lease is renewed for ever. B was refused the lock at 100. "a" was done ` +
			"once, by A at 1."},
	"leak without a waiter": {
		"at 0 A acquire ttl 9 watchdog every 3",
		"A never releases the lock, and its lease is renewed for ever. Nobody else held it."},
	"gave up": {
		`at 0 A acquire ttl 60; at 1 A write "a"; at 2 B acquire ttl 9 retry every 2 until 10; at 20 A release`,
		`B gave up at 10, after waiting 8 ticks for the lock. A held it in [0, 20). The final value is "a", from the one write that ` +
			"was accepted."},
	"out of tries": {
		"at 0 A acquire ttl 60; at 2 B acquire ttl 9 retry every 2 tries 3; at 20 A release",
		"B gave up at 6, after waiting 4 ticks for the lock. A held it in [0, 20)."},
	"idle lock": {
		`at 0 A acquire ttl 9; at 1 A write "a"; at 1 B acquire ttl 9 retry every 100; at 2 A release`,
		"B waited 100 ticks for the lock, from 1 to 101. A held it in [0, 2). Nobody held the lock in [2, 101), but B retries only " +
			`every 100 ticks. The final value is "a", from the one write that was accepted.`},
	"lost release": {
		`servers 1; at 0s a acquire ttl 1h; at 1s a write "a"; at 2s a release arrives never; at 3s b acquire ttl 1h retry every 1m`,
		"b waited 1h for the lock, from 3s to 1h3s. a's release at 2s did not free the lock, which was free again at 1h. The release " +
			`did not reach the server in time. The final value is "a", from the one write that was accepted.`},
	"lock-delay": {
		"servers 1; lock-delay 15; at 0 A connect ttl 10; at 0 A acquire; at 1 A crash; at 2 B acquire ttl 9 retry every 1",
		"B waited 23 ticks for the lock, from 2 to 25. A crashed at 1 while it had the lock, which was free again after the " +
			"lock-delay that began at 10. Nobody held the lock in [10, 25), but B's try at 24 failed: s1 closed by lock-delay."},
	"no quorum": {
		"servers 3; at 0 s1 s2 crash; at 1 A acquire ttl 9 retry every 5",
		"Deadlock: A waits for the lock for ever, from 1 on. Nobody held the lock in [1, 201), but A's try at 201 failed: 1 of 3 " +
			"votes, 2 needed; no answer from s1 s2; hands back s3."},
	"unnoticed loss": {
		"servers 1; at 0 A acquire ttl 9; at 20 A release",
		"A lost the lock: A's lease ran out at 9 without a renewal; A carried on until 20."},
	"leader steps down alone": {
		"servers 1; at 0 A acquire ttl 9 watchdog every 3; at 4 s1 restart empty",
		"A lost the lock: the servers forgot A's lease at 4; A stepped down only at 6."},
	"stepped down but kept": {
		"servers 1; at 0 A, B connect ttl 9 keepalive every 3; at 0 A acquire; at 4 A notice; at 5 B acquire retry every 2",
		"Deadlock: B waits for the lock for ever, from 5 on. A had stepped down at 4 without releasing the lock, and its lease is " +
			"renewed for ever."},
	"turns": {
		"at 0 A acquire ttl 9; at 2 A release; at 3 B acquire ttl 9; at 5 B release",
		"A and B held the lock without conflict."},
	"renewal deadline": {
		"profile kubernetes; at 0s pod-0 acquire; at 1s pod-1 acquire retry every 2s; at 5s cut pod-0",
		"pod-1 took over at 21s, 5s after pod-0 had stepped down at 16s: pod-0's lease was taken over at 21s, after pod-0 was cut off " +
			"at 5s. There were never two leaders."},
	"deadline in an outage": {
		"profile kubernetes; at 0s pod-0 acquire; at 5s s1 crash; at 40s s1 restart",
		"pod-0 gave up the lock at 16s by its renewal deadline, because s1 was down in [5s, 40s)."},
	"counted re-entry": {
		"profile redisson; at 0s a acquire; at 1s a acquire; at 2s a release; at 3s b acquire retry every 1s",
		"a acquired the lock 2 times with only 1 release, and its lease is renewed for ever. Starvation: b asks from 3s to 3m23s (201 " +
			"times) and is never granted the lock."},
	"silent loss": {
		"profile redisson; at 0s a acquire; at 5s cut a; at 50s heal a; at 3s b acquire retry every 1s; at 70s a release",
		"a and b both acted as the holder in [30s, 1m10s): a's lease ran out at 30s, after a was cut off at 5s; a carried on until " +
			"1m10s."},
	"detected deadlock": {
		"profile postgres; lock x; lock y; at 0s a acquire x; at 0s b acquire y; at 1s a acquire y wait; at 1500ms b acquire x wait",
		"y: Deadlock: a waited in a cycle for y, which b held, while a itself held x. The deadlock check cancelled its request at 2s. " +
			"x: Deadlock: b waits for x for ever, from 1.5s on. a took x at 0s and never releases it, and nothing ends its lease."},
	"revoked with a watch": {
		"profile consul; at 0s a acquire; at 5s s1 revoke",
		"a lost the lock: a's lease was revoked at 5s; a heard of it at 5s."},
	"paused session": {
		"profile etcd; at 0s a acquire; at 1s b acquire wait; at 5s a pause for 90s",
		"a and b both believed that they held the lock in [1m, 1m35s): a's session ran out at 1m, while a was paused in [5s, 1m35s); " +
			"a stepped down only at 1m35s."},
	"session failover": {
		"profile zookeeper; at 0s a acquire; at 1s b acquire wait; at 5s cut a",
		"a and b both acted as the holder in [40s, 1m6.666s): a's session ran out at 40s, after a was cut off at 5s; a stepped down " +
			"only at 1m6.666s."},
	"missing release": {
		`profile redsync; at 0s a acquire; at 100ms a do "x"; at 1s b acquire retry every 1s {; +1s do "y"; +2s release; }`,
		"b waited 7s for the lock, from 1s to 8s. a held it in [0s, 8s) and did not release it before its lease ran out. 2 effects " +
			"were carried out, none of them twice."},
	"release on another connection": {
		`servers 1; at 0 A connect as "1" ttl none; at 0 A connect as "2" ttl none; at 1 A acquire as "1"; at 5 A release as "2"; at ` +
			`6 B acquire ttl 9 retry every 5; at 40 A disconnect as "1"`,
		"B waited 35 ticks for the lock, from 6 to 41. A's release at 5 did not free the lock, which was free again at 40. The " +
			`release came from another owner: session "1" has s1.`},
}

func TestVerdictStartsWithTheIncident(t *testing.T) {
	for name, c := range incidents {
		if got := tellerOf(t, c.source).Verdict(); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", name, got, c.want)
		}
	}
}

func TestCutNamesItsEnds(t *testing.T) {
	for step, want := range map[string]string{
		"cut A":                  "all its messages are lost",
		"cut A from s1":          "messages between A and s1 are lost",
		"cut A from resource":    "messages between A and the resource are lost",
		"cut A from s1 resource": "messages between A and s1 or the resource are lost",
	} {
		if rows, _ := tellerOf(t, "at 0 "+step+"; at 1 A read").Story(MaxLines); rows[0].Why != want {
			t.Errorf("%s: got %q, want %q", step, rows[0].Why, want)
		}
	}
}

func TestBriefKeepsPunctuationInNames(t *testing.T) {
	rows, _ := tellerOf(t, `servers 1; at 0 A connect as "a, b" ttl none; at 1 A acquire; at 2 A connect as "c" ttl none; at 3 A release as "c"`).Story(MaxLines)
	if got, want := rows[3].Brief(), `taken, session "a, b" has s1`; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
