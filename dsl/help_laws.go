package dsl

// Unfair is the law that is judged where somebody waits in a queue or a claim names it.
const Unfair = "unfair"

// LawWords lists every law. Package audit has the same words in the same order.
func LawWords() []string {
	words := make([]string, len(lawTopics))
	for i := range lawTopics {
		words[i] = lawTopics[i].name
	}
	return words
}

// LawMeaning says in one clause when a law is broken, for transcripts, maps and pages; "" for what is no law.
func LawMeaning(law string) string {
	for _, t := range lawTopics {
		if t.name == law {
			return t.what
		}
	}
	return ""
}

// lawTopics are the pages of the laws; each example breaks its law and claims that it does.
var lawTopics = []topic{
	{name: "overlap", what: "one server promised the lock to two clients at once",
		text:    "A law of safety, counted in pairs of leases on one server. The lock itself failed: a server forgot a lease, was forced to unlock, or its clock ran ahead.",
		example: "servers 3\n\nat 0 A acquire ttl 10\nat 1 s1 restart empty\nat 2 B acquire ttl 10 reply +1\n\nexpect overlap 1\nexpect no double-hold\n",
		see:     "double-hold restart revoke"},
	{name: "double-hold", what: "two clients were promised a quorum at once",
		text:    "A law of safety, counted in pairs of clients. This is mutual exclusion, judged by what the clients were promised. A quorum below a majority breaks it without any overlap.",
		example: "servers 1\n\nat 0 A acquire ttl 10\nat 1 s1 restart empty\nat 2 B acquire ttl 10\n\nexpect double-hold 1\n",
		see:     "overlap quorum holds"},
	{name: "double-belief", what: "two clients believed at once that they hold the lock",
		text:    "A law of belief, counted in pairs of clients. The lock may be innocent: a client that does not look, or does not run, cannot learn that its lease is over. It does harm only if the client then writes.",
		example: "at 0 A acquire ttl 1\nat 2 B acquire ttl 1\n\nexpect double-belief 1\nexpect no overlap\n",
		see:     "believes check stale-write"},
	{name: "stale-write", what: "a write was accepted after one with a higher token",
		text:    "A law of safety, counted in writes. An older holder wrote over the work of a newer one. Fencing prevents it: the resource refuses a token that is lower than the highest it knows.",
		example: "at 0 A acquire ttl 1\nat 1 B acquire ttl 1\nat 1 B write \"B\"\nat 2 A write \"A\"\n\nrun \"broken\" {\n  expect stale-write 1\n}\n\nrun \"saved\" {\n  fencing on\n  expect no stale-write\n}\n",
		see:     "fencing token lost-update"},
	{name: "lost-update", what: "an accepted write vanished under one computed from an older copy",
		text:    "A law of safety, counted in writes that vanished. An `append` writes the client's copy with its text after it, so what others wrote after that copy is gone. Reading after the grant prevents it, and so does `guard version`.",
		example: "at 0 A acquire ttl 2\nat 1 A append \"A\"\nat 2 B acquire ttl 2\n\nrun \"broken\" {\n  at 3 B append \"B\"\n  expect lost-update 1\n}\n\nrun \"saved\" {\n  at 2 B read\n  at 3 B append \"B\"\n  expect no lost-update\n}\n",
		see:     "append read guard"},
	{name: "unlocked-write", what: "a write was accepted whose client was not the holder",
		text:    "A law of safety, counted in writes. If nobody else came, no data is wrong yet. A write at exactly the end of the lease is late. Fencing alone does not prevent it; `guard lock` does.",
		example: "at 0 A acquire ttl 1\nat 1 A write \"A\"\n\nexpect unlocked-write 1\n",
		see:     "holds guard ttl"},
	{name: "done-twice", what: "an effect was carried out again",
		text:    "A law of safety, counted in repetitions. A client that heard no answer asks again, or two clients do the same job. A fence refuses an older holder only. `guard once` prevents it: the resource compares names.",
		example: "at 0 A acquire ttl 9\nat 1 A do \"mail\" reply lost\n\nrun \"broken\" {\n  at 2 A do \"mail\"\n  expect done-twice 1\n}\n\nrun \"saved\" {\n  at 2 A do \"mail\" guard once\n  expect no done-twice\n}\n",
		see:     "do guard effects fencing"},
	{name: "token-regress", what: "a grant's token was not higher than an earlier one's",
		text:    "A law of tokens, counted in grants. Counters of single servers drift apart, since the votes of denied attempts move them too. One ordered log prevents it.",
		example: "servers 3\n\nat 0 C acquire ttl 1 on s1\nat 1 A acquire ttl 1 on s1 s2\nat 2 B acquire ttl 1 on s2 s3\n\nexpect at 0 C denied\nexpect token-regress 1\n",
		see:     "tokens token fencing"},
	{name: "refused-holder", what: "the fence refused a write of the holder",
		text:    "A law of tokens, counted in writes. Its token is not the highest that the resource knows, or `fencing strict` takes each token once. Refusals by a guard are not counted.",
		example: "fencing strict\n\nat 0 A acquire ttl 9\nat 1 A write \"one\"\nat 2 A write \"two\"\n\nexpect refused-holder 1\n",
		see:     "fencing token-regress rejected"},
	{name: Unfair, what: "the lock went to one who came later than somebody who still waited",
		text:    "A law of liveness, counted in grants. Who polls can be overtaken by anybody who asks at the right moment. A queue serves those who live in the order in which they came; only one that is cut off for longer than `queue-grace` is passed over.",
		example: "servers 1\n\nat 0 A acquire ttl 10\nat 1 B acquire ttl 5 retry every 4\nat 2 C acquire ttl 5 retry every 4\n\nexpect at 10 C granted\nexpect unfair 1\n",
		see:     "waiting wait retry starvation"},
	{name: "starvation", what: "a client asked to the end and was never granted the lock",
		text:    "A law of liveness, counted in clients. The client lives, retries, and is still asking at the horizon. A retry that ended at its own `until` is not counted.",
		example: "horizon 3\n\nat 0 A acquire ttl 10\nat 1 B acquire ttl 1 retry every 1\n\nexpect starvation 1\n",
		see:     "deadlock retry horizon"},
	{name: "deadlock", what: "a client asked to the end, and nothing to come would free the lock",
		text:    "A law of liveness, counted in runs. No lease will run out, no server will restart, and no later line lets the client in. Leases that end prevent it.",
		example: "leases off\nhorizon 9\n\nat 0 A acquire ttl 2\nat 1 B acquire ttl 2 retry every 1\n\nexpect deadlock 1\n",
		see:     "starvation leases ttl"},
	{name: "orphan", what: "a quorum voted for an attempt that its client never hears of",
		text:    "A law of liveness, counted in attempts. The answers were lost and the votes were not handed back, so nobody works under the lock until its leases end. A lock in a session is an orphan too, if its client is down and another one's keepalives go on.",
		example: "handback confirmed\n\nat 0 A acquire ttl 10 reply lost\n\nexpect orphan 1\n",
		see:     "handback reply unheard"},
}
