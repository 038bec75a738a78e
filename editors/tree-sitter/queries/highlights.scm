; Colours of dlock schedules, made by `go generate ./editors` of the words of the language; do not edit.
(comment) @comment
(text) @string
(number) @constant.numeric
((word) @variable.builtin (#match? @variable.builtin "^s[0-9]+$"))
((word) @type.builtin (#any-of? @type.builtin "double-hold" "double-belief" "stale-write" "lost-update" "unlocked-write" "done-twice" "token-regress" "refused-holder"))
((word) @type (#any-of? @type "fence-at" "lock-delay" "owner-check" "queue-grace" "renew-deadline" "loss-notice" "renew-overdue" "renew-retry" "restart-leases" "drift-percent" "timeout-percent" "ttl-factor" "delay-after" "crash-closes" "deadlock-check"))
((word) @keyword (#any-of? @keyword "caller-ttl"))
((word) @type.builtin (#any-of? @type.builtin "overlap" "unfair" "starvation" "deadlock" "orphan"))
((word) @function (#any-of? @function "acquire" "renew" "release" "read" "append" "write" "do" "check" "notice" "assume" "pause" "crash" "watchdog" "connect" "keepalive" "disconnect" "restart" "clock" "revoke" "forget" "cut" "heal"))
((word) @keyword (#any-of? @keyword "ttl" "on" "rate" "retry" "shared" "afresh" "wait" "steal" "give" "up" "timeout" "as" "recreate" "if" "unless" "guard" "arrives" "reply" "tries"))
((word) @constant (#any-of? @constant "granted" "denied" "renewed" "lost" "released" "expired" "taken" "accepted" "rejected" "yes" "no" "unheard" "skipped" "heard" "done" "connected"))
((word) @type (#any-of? @type "servers" "quorum" "fencing" "leases" "handback" "tokens" "validity" "judge" "reentrant" "permits" "initial" "waiting" "horizon" "upgrade" "profile"))
((word) @constant (#any-of? @constant "redsync" "redisson" "etcd" "zookeeper" "consul" "kubernetes" "postgres"))
((word) @keyword.control (#any-of? @keyword.control "scenario" "lock" "let" "at" "every" "when" "steps" "use" "me" "run" "ask" "sweep" "explore" "any" "maybe" "where" "ties"))
((word) @keyword (#any-of? @keyword "expect" "final" "value" "holds" "believes" "never" "blocked" "token" "grants" "writes" "effects" "wasted" "idle" "clean" "iff" "always"))
((word) @keyword (#any-of? @keyword "and" "answered" "by" "checked" "from" "guarded" "in" "min" "max" "nobody" "none" "not" "of" "off" "or" "over" "resource" "sometimes" "step" "stop" "to" "until" "valid" "for" "empty" "wiped" "frozen" "version" "before" "once" "majority" "strict" "grant" "all" "confirmed" "everywhere" "counters" "ordered" "server" "caller" "observed" "counted" "poll" "queue" "early" "late" "renewal" "deadline" "silent" "watch" "skip" "send" "kept" "dropped" "expiry"))
