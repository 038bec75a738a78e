package profile

// All lists the profiles.
var All = []Profile{
	{
		Name: "redsync", Title: "Redlock on independent Redis servers, with the Go library redsync",
		Source: "redsync v4.18.1: redsync.go, mutex.go",
		Omits:  "the random retry delay of 50ms to 250ms, of which it takes the mean; Redis replication; that Extend has no timeout of its own",
		Lease:  "8s",
		Rules:  "validity on\ndrift-percent 1\ntimeout-percent 5\nhandback everywhere\n",
		Holds:  "acquire ttl lease",
		Waits:  "acquire ttl lease retry every 150ms tries 32",
	},
	{
		Name: "redisson", Title: "Redisson's RLock on one Redis server",
		Source: "Redisson, development version of December 2026: Config, RedissonLock, LockTask",
		Omits: "the race between woken waiters, who are served in order here; failover to a replica; the fenced lock. " +
			"For the fair lock, add `queue-grace 5m`",
		Lease: "30s",
		Rules: "servers 1\nreentrant counted\nwaiting queue\nloss-notice silent\nrenew-overdue send\n",
		Holds: "acquire ttl lease watchdog every lease / 3",
		Fixed: true,
	},
	{
		Name: "etcd", Title: "the mutex of etcd's clientv3/concurrency",
		Source: "etcd v3.6.5: client/v3/concurrency, lease.go, lessor.go",
		Omits:  "Raft, so the cluster is one server and an election is a crash and a restart; the 500ms granularity of its timers; that a waiter learns of its expired session only when its turn comes",
		Tokens: true,
		Lease:  "60s",
		Rules:  "servers 1\ntokens ordered\nreentrant on\nwaiting queue\nrenew-deadline ttl\nrenew-overdue send\nrestart-leases renewed\n",
		Holds:  "connect ttl lease keepalive every lease / 3",
	},
	{
		Name: "zookeeper", Title: "Curator's InterProcessMutex on ZooKeeper",
		Source: "Curator and ZooKeeper, development versions of December 2026: InterProcessMutex, ConnectionStateManager, ClientCnxn",
		Omits: "the ensemble, which is one server; the negotiation of the timeout (Curator asks for 60s, the sample configuration grants 40s). " +
			"The holder stops at LOST; `renew-deadline early` stops it at SUSPENDED",
		Lease: "40s",
		Rules: "servers 1\ntokens ordered\nreentrant counted\nwaiting queue\nrenew-deadline late\nrenew-overdue send\nrestart-leases renewed\n",
		Holds: "connect ttl lease keepalive every lease / 3",
	},
	{
		Name: "consul", Title: "the Lock of Consul's Go API",
		Source: "Consul API v1.32.1: lock.go, session.go; the server's session_ttl.go",
		Omits:  "health checks; Raft, so the cluster is one server; the blocking read, in place of which a waiter polls",
		Lease:  "15s",
		Rules: "servers 1\nreentrant on\nttl-factor 2\ndelay-after disconnect\nloss-notice watch\nrenew-deadline ttl\nrenew-overdue send\n" +
			"restart-leases renewed\n",
		Times: "lock-delay 15s\nrenew-retry 1s\n",
		Holds: "connect ttl lease keepalive every lease / 2",
		Waits: "acquire ttl lease retry every 100ms",
	},
	{
		Name: "kubernetes", Title: "leader election with client-go and a Lease",
		Source:   "client-go v0.34.1: tools/leaderelection/leaderelection.go",
		Omits:    "the jitter of a candidate's retry period; the time that a deposed leader takes to stop its work; ReleaseOnCancel, with which a cut-off leader stops one renew deadline later; that a paused leader retakes a free Lease",
		Lease:    "15s",
		Rules:    "servers 1\njudge observed\nreentrant on\nloss-notice deadline\nrenew-overdue send\n",
		Times:    "renew-deadline 10s\n",
		Unitless: "renew-deadline early\n",
		Holds:    "acquire ttl lease watchdog every 2s",
		Waits:    "acquire ttl lease retry every 2s",
	},
	{
		Name: "postgres", Title: "session-level advisory locks of PostgreSQL",
		Source:   "PostgreSQL 15: pg_advisory_lock, deadlock_timeout",
		Omits:    "transaction-level locks; connection pools; the reordering of waiters by the deadlock check; TCP keepalives, so a dead host (`cut`, then `crash`) keeps its locks for ever",
		Rules:    "servers 1\nreentrant counted\nwaiting queue\nupgrade on\ncrash-closes on\nrestart-leases dropped\n",
		Times:    "deadlock-check 1s\n",
		Unitless: "deadlock-check on\n",
		Holds:    "connect ttl none",
	},
}
