package dsl

import (
	"slices"
	"strings"
	"sync"

	"github.com/alecthomas/participle/v2/lexer"
)

// Words that people bring along from other languages, and what dlock says instead. They are hints only: nothing here makes a
// line right or wrong.

// habit is an answer to some words, which are divided by blanks.
type habit struct{ words, hint string }

// byWord makes a table of habits.
func byWord(list []habit) map[string]string {
	m := map[string]string{}
	for _, h := range list {
		for w := range strings.FieldsSeq(h.words) {
			m[w] = h.hint
		}
	}
	return m
}

// habitTables are made once, and only if a file has such a fault.
var habitTables = sync.OnceValue(func() (t struct{ line, setting, claim, broken, client, server map[string]string }) {
	t.line, t.setting = byWord(lineHabits), byWord(settingHabits)
	t.claim, t.broken = byWord(claimHabits), byWord(brokenHabits)
	t.client, t.server = byWord(clientVerbs), byWord(serverVerbs)
	return t
})

func lineHabit() map[string]string    { return habitTables().line }
func settingHabit() map[string]string { return habitTables().setting }
func claimHabit() map[string]string   { return habitTables().claim }
func brokenHabit() map[string]string  { return habitTables().broken }
func clientVerb() map[string]string   { return habitTables().client }
func serverVerb() map[string]string   { return habitTables().server }

// lineHabits answers first words of lines, in small letters.
var lineHabits = []habit{
	{"client clients actor actors process processes worker workers thread threads user users", "clients are not declared; the first line about A makes A a client: `at 0 A acquire ttl 10`"},
	{"server node nodes replica replicas host hosts cluster", "write `servers 5`; they are called s1 to s5"},
	{"const var set define def int integer val param parameter constant variable declare number", "write `let NAME = …`"},
	{"given and then but when", "a step names its tick: `at 0 A acquire ttl 10`; a claim starts with `expect`"},
	{"assert assume verify ensure ensures require requires should must claim property invariant theorem always never sometimes eventually", "a claim starts with `expect`, such as `expect no overlap`"},
	{"for foreach repeat while loop do until times", "`every K from T to T A …` repeats a line; `sweep \"NAME\" over x in 1..5 {` runs the file for each value"},
	{"if else elif elseif case switch otherwise try catch on", "lines that depend on an outcome stand in a block: `at 0 A acquire ttl 10 {`, and `} when denied {`"},
	{"import include use extends require module package", "a file stands alone; no file takes in another one"},
	{"end done fi begin endfor endif", "a block ends with } on a line of its own"},
	{"feature title name test description model spec story background example examples", "a title is written `scenario \"…\"`, anything else in a comment: `# …`"},
	{"ttl lease timeout expiry", "the ttl stands in the acquire: `at 0 A acquire ttl 10`; `let ttl = 10` gives it a name"},
	{"fence fenced tokens-on", "write `fencing on`"},
	{"after wait sleep later next pause delay tick time", "a step names its tick: `at 5 A …`; `+5` counts from an outcome, in a block"},
	{"from during between range", "`at T A pause for N` is a pause, `every K from T to T A …` repeats a line"},
	{"init initially value start state", "the first value of the resource is written `initial \"…\"`"},
	{"print echo log show return", "nothing is printed by a line; `dlock run` shows everything that happens"},
	{"deadline limit max end-time duration stop", "write `horizon N`"},
	{"majority votes", "write `quorum majority` or `quorum N`"},
	{"semaphore permit slots capacity concurrency max-holders", "write `permits N`"},
	{"queue queued queues queueing queuing fifo fair fairness", "a lock with a queue has `waiting queue`, one without has `waiting poll`"},
	{"rwlock readers writers shared", "readers share the lock: `at 0 A acquire shared ttl 10`"},
	{"partition disconnect isolate", "write `at T cut A from s1..s3`"},
	{"reconnect rejoin", "write `at T heal A`"},
}

// settingHabits gives first words of lines the setting that is meant, if it can have the value that follows.
var settingHabits = []habit{
	{"server node nodes replica replicas host hosts cluster", "servers"},
	{"fence fenced tokens-on", "fencing"},
	{"deadline limit max end-time duration stop", "horizon"},
	{"majority votes", "quorum"},
	{"semaphore permit slots capacity concurrency max-holders", "permits"},
	{"init initially start state", "initial"},
	{"queue queued queues queueing queuing fifo fair fairness wait", "waiting"},
}

// settingHint writes a line with the setting that its first word stands for, alone or with the second one (lock delay 3), and the
// value that follows; "" if there is none.
func settingHint(word string, rest []lexer.Token) string {
	word = strings.ToLower(word)
	name := settingHabit()[word]
	sign := false
	if len(rest) == 2 {
		second := strings.ToLower(rest[0].Value)
		if two := word + "-" + second; isSetting(two) {
			name, rest = two, rest[1:]
		} else if sign = second == "="; sign {
			rest = rest[1:]
		}
	}
	if name == "" || len(rest) != 1 {
		return ""
	}
	value := rest[0].Value
	if meant := wordMeant(value, SettingWords(name)); meant != "" {
		value = meant
	}
	switch {
	case rest[0].Type == tokInt && takesNumber(name), rest[0].Type == tokString && slices.Contains(SettingWords(name), "text"), settingWord(name, value):
	default:
		return ""
	}
	hint := "write `" + name + " " + value + "`"
	if sign && rest[0].Type == tokInt {
		hint += ", or `let " + word + " = " + value + "` for a number of your own"
	}
	return hint
}

// clientVerbs and serverVerbs answer words in the place of a verb by the verb that is meant.
var clientVerbs = []habit{
	{"lock take ask request grab obtain try trylock get-lock want claim enter begin demand", "acquire"},
	{"unlock free give drop leave exit finish done yield", "release"},
	{"extend refresh heartbeat ping prolong keep touch", "keepalive"}, // or `renew`, in a file without sessions
	{"sleep wait stall freeze hang halt block suspend gc idle stuck", "pause"},
	{"stop", "pause"},
	{"kill die fail exit shutdown down terminate off power-off disappear leave", "crash"},
	{"get load fetch query look see", "read"},
	{"set put store save update commit modify change overwrite", "write"},
	{"add increment incr push", "append"},
	{"execute perform run launch trigger start send mail email notify charge pay bill publish submit", "do"},
	{"verify validate test holds ask-lock query-lock", "check"},
	{"lose learn know realise hear observe", "notice"},
	{"believe believes think presume suppose pretend", "assume"},
	{"drift skew jump time tick slow fast", "clock"},
}

var serverVerbs = []habit{
	{"sleep wait stall freeze hang halt block suspend gc idle stuck", "crash"},
	{"stop", "crash"},
	{"kill die fail exit shutdown down terminate off power-off disappear leave", "crash"},
	{"up start reboot boot resume recover reset revive on back", "restart"},
	{"wipe format clear empty", "restart wiped"},
	{"expire evict unlock release steal remove delete forget", "revoke"},
	{"drift skew jump time tick slow fast", "clock"},
}

// verbMeant gives the verb that a word stands for in the mouth of a client or a server, or "". It knows other forms of a word
// too: sleeps, waited.
func verbMeant(word string, by actors) string {
	word = strings.ToLower(word)
	for _, end := range [...]string{"", "s", "es", "d", "ed", "ing"} {
		w := strings.TrimSuffix(word, end)
		if slices.Contains(verbsOf(by), w) {
			return w
		}
		verb := clientVerb()[w]
		if by == byServer {
			verb = serverVerb()[w]
		}
		if verb != "" {
			return verb
		}
	}
	return ""
}

// wakes tells whether a word ends a pause, which ends by itself.
func wakes(word string) bool {
	switch strings.TrimSuffix(strings.ToLower(word), "s") {
	case "resume", "wake", "wakeup", "continue", "unpause", "awake", "return":
		return true
	}
	return false
}

// parts and heals tell whether a word is about the network.
func parts(word string) bool {
	return slices.Contains([]string{"partition", "isolate", "split", "block", "drop", "network"}, strings.ToLower(word))
}

func heals(word string) bool {
	return slices.Contains([]string{"reconnect", "rejoin", "unblock", "join", "mend"}, strings.ToLower(word))
}

// preposition tells whether a word may stand before a number in English, and says nothing here.
func preposition(word string) bool {
	return slices.Contains([]string{"after", "within", "for", "about", "in", "by"}, strings.ToLower(word))
}

// endless tells whether a word is about a time without end.
func endless(word string) bool {
	return slices.Contains([]string{"forever", "ever", "infinite", "infinity", "inf", "never", "unlimited", "unbounded", "endless", "eternal", "permanent", "always", "off", "no"}, strings.ToLower(word))
}

// isUnit tells whether a word is a unit of time.
func isUnit(word string) bool {
	switch strings.ToLower(word) {
	case "s", "ms", "us", "ns", "sec", "secs", "second", "seconds", "min", "mins", "minute", "minutes", "h", "m", "tick", "ticks", "t", "step", "steps", "milliseconds":
		return true
	}
	return false
}

// brokenHabits answers words after `expect no` that name something good: the claim is that a law is broken.
var brokenHabits = []habit{
	{"clean safe safety correct ok valid consistent sound good fine pass passes success", brokenHint},
	{"mutual-exclusion mutex mutual exclusion exclusive one-holder", "write `expect double-hold`"},
	{"liveness progress", "write `expect starvation`"},
}

const brokenHint = "name the law that is broken, as in `expect stale-write`"

// claimHabits answers words in the place of a claim.
var claimHabits = []habit{
	{"safe safety correct ok valid consistent sound good fine pass passes success", "write `expect clean`: no law of safety is broken"},
	{"unclean dirty unsafe broken incorrect inconsistent", brokenHint},
	{"mutual-exclusion mutex mutual exclusion exclusive one-holder", "write `expect no double-hold`"},
	{"corruption corrupted corrupt", "write `expect no lost-update` or `expect no stale-write`"},
	{"value result data resource state", "write `expect final \"A\"`, or `expect at T value \"A\"`"},
	{"eventually liveness progress", "name the tick (`expect at T A granted`), or write `expect no starvation`"},
	{"livelock", "write `expect wasted 0`: no grant comes to nothing"},
	{"error errors failure failures fault faults violation violations", "a claim names a law: `expect no overlap`"},
	{"all every each", "in an explore block `expect always …` is about all members; a sweep's claim is about all cells anyway"},
	{"holder owner leader", "write `expect at T A holds`"},
	{"releases reads acquires renewals releases denials", "only `grants` and `writes` are counted"},
}

// outcomeMeant gives the outcome of a verb that a general word stands for.
func outcomeMeant(word string, can []string) string {
	switch strings.ToLower(word) {
	case "ok", "success", "succeeded", "successful", "done", "true", "won", "got", "acquired", "locked":
		return can[0]
	case "failed", "fail", "failure", "error", "refused", "false", "timeout", "busy", "taken", "blocked", "else", "otherwise":
		if len(can) > 1 {
			return can[1]
		}
	}
	return ""
}

// wordMeant gives the word of a setting that a general one stands for.
func wordMeant(word string, words []string) string {
	var meant []string
	switch strings.ToLower(word) {
	case "true", "yes", "enabled", "enable", "y", "on":
		meant = []string{"on", "queue"}
	case "false", "no", "disabled", "disable", "n", "none", "never", "off":
		meant = []string{"off", "poll"}
	case "fifo", "fair":
		meant = []string{"queue"}
	case "all", "half", "most":
		meant = []string{"majority"}
	}
	for _, w := range meant {
		if slices.Contains(words, w) {
			return w
		}
	}
	return ""
}
