package replay

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/sim/feature"
	"dlock/internal/source/profile"
)

// Refusal is something in a schedule that a lock cannot replay.
type Refusal struct {
	Word   string
	Line   int // 0 for a setting, whose name is Word, or for the whole run
	Reason string
}

// String returns the refusal as one line.
func (r Refusal) String() string {
	text := "`" + r.Word + "`: " + r.Reason
	if r.Line > 0 {
		return fmt.Sprintf("line %d: %s", r.Line, text)
	}
	return text
}

const (
	maxProcesses  = 64
	simulatedOnly = "only the simulation supports it"
)

var (
	replayedProgram = feature.Allow[engine.Program]("Settings", "Clients", "Owners", "Sessions", "Texts", "Effects", "Roots", "Steps", "Blocks",
		"Messages", "ServerIDs", "Lines", "Locks", "Resources", "LockIDs", "Fairness", "Millis")
	replayedSteps = feature.Steps{
		Verbs: []engine.Verb{engine.Acquire, engine.Renew, engine.Release, engine.Read, engine.Append, engine.Write, engine.Do, engine.Check,
			engine.Notice, engine.Pause, engine.Crash, engine.WatchdogStop, engine.Assume, engine.Connect, engine.Keepalive, engine.Disconnect,
			engine.ClientRestart, engine.ServerCrash, engine.ServerRestart, engine.ResourceForget, engine.Cut, engine.Heal},
		Guards: engine.GuardVersion | engine.GuardBefore | engine.GuardOnce,
		Fields: feature.Allow[engine.Step]("Line", "Repeat", "Verb", "Client", "Lock", "Of", "At", "K", "Last", "TTL", "Servers", "Resource", "Also",
			"Shared", "GiveUp", "Retry", "Tries", "RetryUntil", "RetryPlus", "Wait", "Watchdog", "Owner", "As", "InSession", "Text", "If", "IfValue",
			"Guards", "Before", "BeforePlus", "PauseFor", "PauseUntil", "UntilPlus", "Messages", "Restart", "Blocks"),
	}
	// featureWords has the features whose word is not their name in lower case.
	featureWords = map[feature.Name]string{"Hole": "any", "Holes": "any", "Look": "wait every"}
)

func wordOf(name feature.Name) string {
	return cmp.Or(featureWords[name], strings.ToLower(string(name)))
}

type checker struct {
	*Lock
	p        *engine.Program
	clock    clock
	line     int
	refusals []Refusal
}

// Check returns what the lock cannot replay of a program, in line order. It starts no process.
func (l *Lock) Check(p *engine.Program, o Options) []Refusal {
	c := checker{Lock: l, p: p, clock: l.clockFor(p, o.Tick)}
	if c.clock.tick < minTick || c.clock.tick > maxLength {
		return []Refusal{{Word: "--tick", Reason: fmt.Sprintf("it must be between %v and an hour", minTick)}}
	}
	if name := replayedProgram.Unsupported(p); name != "" {
		return []Refusal{{Word: wordOf(name), Reason: simulatedOnly}}
	}
	c.settings()
	for i := range p.Steps {
		c.line = int(p.Source(p.Steps[i].Line).Line)
		c.step(&p.Steps[i])
	}
	if len(c.refusals) == 0 {
		c.limits(o)
	}
	slices.SortStableFunc(c.refusals, func(a, b Refusal) int { return a.Line - b.Line })
	return c.refusals
}

func (c *checker) refuse(used bool, word, reason string) {
	if r := (Refusal{word, c.line, reason}); used && !slices.Contains(c.refusals, r) {
		c.refusals = append(c.refusals, r)
	}
}

func (c *checker) need(used bool, word, capability string) {
	c.refuse(used && !c.info.Has(capability), word, "the adapter lacks the capability `"+capability+"`")
}

// settings refuses those that describe another lock than the adapter's.
func (c *checker) settings() {
	own, ok := c.ownSettings()
	if !ok {
		c.refuse(true, "profile", "the profile and settings in adapter.json do not compile for this file")
		return
	}
	for lock := range int32(c.p.LockCount()) {
		set := c.p.SettingsOf(lock)
		for i, v := range compile.SettingsOf(set) {
			switch v.Name {
			case "initial", "horizon", "waiting", "fence-at", profile.Setting:
			case "validity": // it states what is expected of the library, and the replay shows whether it does that
			case "fencing":
				c.refuse(set.Fencing != engine.FencingOff && !c.Tokens, v.Name, "this lock has no fencing tokens")
			case "servers":
				if s := c.adapter.Server; s != nil && s.Max > 0 {
					c.refuse(set.Servers > s.Max, v.Name, fmt.Sprintf("the schedule has %d, and the adapter supports at most %d", set.Servers, s.Max))
				}
			default:
				majority := v.Name == "quorum" && c.Settings[v.Name] == ""
				if majority {
					own[i].N = int64(set.Servers/2 + 1)
				}
				c.refuse(v != own[i], v.Name, "a schedule cannot change this setting of a real lock")
			}
		}
	}
}

// ownSettings returns the settings of a file that sets none itself.
func (c *checker) ownSettings() ([]compile.Value, bool) {
	text := "at 0 A read\n"
	if c.p.Millis {
		text = "at 1s A read\n"
	}
	var over []compile.Override
	if c.Profile != "" {
		text = "profile " + c.Profile + "\n" + text
	}
	for _, name := range slices.Sorted(maps.Keys(c.Settings)) {
		over = append(over, compile.Override{Name: name, Value: c.Settings[name]})
	}
	script, problems := dsl.Parse("adapter", []byte(text))
	if problems.HasErrors() {
		return nil, false
	}
	unit, problems := compile.Compile(script, over)
	if problems.HasErrors() {
		return nil, false
	}
	p, _ := unit.Plans[0].Binder().Bind(nil) // Compile has checked the values
	return compile.SettingsOf(&p.Settings), true
}

func (c *checker) step(s *engine.Step) {
	name, word := replayedSteps.Unsupported(c.p, s), s.Verb.String()
	c.refuse(name != "", wordOf(name), simulatedOnly)
	c.need(s.If == engine.CondValid, "if valid", "valid")
	c.need(s.Verb.OfSession(), word, "sessions")
	switch s.Verb {
	case engine.Acquire:
		c.need(s.Wait, "wait", "wait")
		c.need(namesOwner(s), "as", "owner")
		c.need(s.Shared, "shared", "shared")
		c.need(s.Watchdog > 0 && !c.info.Has("renew"), "watchdog", "watchdog")
		c.refuse(s.Servers.Len() > 0 && s.Servers.Len() < c.p.Settings.Servers, "on", "the library chooses its servers; use `cut`")
	case engine.Renew, engine.Check:
		c.need(true, word, word)
		c.refuse(s.GiveUp > 0, "give up", "only an acquire has a timeout")
	case engine.WatchdogStop:
		c.refuse(c.info.Has("watchdog"), word, "the library's own renewal cannot be stopped")
	case engine.ServerCrash, engine.ServerRestart, engine.Cut:
		c.refuse(c.adapter.Server == nil && len(serversOf(c.p, s)) > 0, word, "this lock has no server")
	}
	if hasTTL(s) && c.p.Settings.Leases {
		c.ttl(s.TTL)
	}
	if s.As || s.Verb == engine.Connect && s.Owner != s.Client { // a connect never has Step.As
		c.owner(s)
	}
	if !s.Verb.AtResource() {
		c.messages(s)
	}
}

func (c *checker) ttl(ttl engine.Tick) {
	switch system := profile.Named(c.Profile); {
	case ttl == engine.Forever:
		c.refuse(system != nil && system.Lease != "" || c.adapter.MinTTL > 0, "ttl none", "this lock always expires")
	case ttl == 0:
		c.refuse(true, "ttl 0", simulatedOnly)
	case !c.clock.fits(ttl):
		reason := fmt.Sprintf("it lasts %v, and the next ttl that this lock supports is %v", c.clock.length(ttl), c.clock.ttl(ttl))
		if !c.p.Millis {
			reason += fmt.Sprintf("; use --tick %v", c.clockFor(c.p, 0).tick)
		}
		c.refuse(true, "ttl", reason)
	}
}

// owner checks an `as`. A process has one session at a time, and only an acquire carries an owner id.
func (c *checker) owner(s *engine.Step) {
	if c.p.SessionOf(s.Owner) == 0 {
		c.refuse(s.Verb != engine.Acquire, "as", "only an acquire can name an owner")
		return
	}
	restarts := slices.ContainsFunc(c.p.Steps, func(o engine.Step) bool { return o.Verb == engine.ClientRestart && o.Client == s.Client })
	for i := range c.p.Steps {
		if o := &c.p.Steps[i]; o.Verb == engine.Connect {
			c.refuse(o.Client != s.Client && o.Owner == s.Owner, "as", "real clients cannot share a session")
			c.refuse(o.Client == s.Client && o.Owner != s.Owner && !restarts, "as", "a real client has one session")
			c.refuse(o != s && s.Verb == engine.Connect && o.Owner == s.Owner && restarts && !strings.HasPrefix(c.p.Owners[s.Owner], c.p.Clients[s.Client]+"/"),
				"as", "a restarted client cannot rejoin a session") // a profile names the session of a second life A/2
		}
	}
}

func (c *checker) messages(s *engine.Step) {
	for _, m := range c.p.Messages[s.Messages.Lo:s.Messages.Hi] {
		switch word := messageWord(m); {
		case c.adapter.Server == nil:
			c.refuse(true, word, "this lock has no server")
		case m.Reply && s.Wait:
			c.refuse(true, word, "the message that wakes a waiter cannot be singled out; use `cut`")
		case m.Reply && m.Lost:
			c.refuse(!c.adapter.Server.Replies, word, "one reply cannot be singled out in this server's protocol; use `cut`")
		}
	}
}

// limits refuses a run that, going by its simulation, is too large or goes on after its horizon.
func (c *checker) limits(o Options) {
	model, stop := engine.Run(c.p), explicitHorizon(c.p, o.Until)
	processes, first, last := 0, engine.Forever, engine.Tick(0)
	for _, n := range lives(model) {
		processes += n
	}
	for i := range model.Events {
		if e := &model.Events[i]; !e.Background && (e.Verb != engine.Acquire || e.Outcome == engine.Granted || !persists(&c.p.Steps[e.Step])) {
			first, last = min(first, e.At.Tick), e.At.Tick
		}
	}
	last = max(last, o.Until)
	c.line = 0
	c.refuse(processes > maxProcesses, "run", fmt.Sprintf("it needs %d client processes, and the limit is %d", processes, maxProcesses))
	c.refuse(last > first && c.clock.length(last-first) > maxLength, "run", "it would take more than an hour")
	c.refuse(last > stop && slices.ContainsFunc(c.p.Steps, func(s engine.Step) bool { return c.libraryRenews(&s) }),
		"horizon", "the schedule goes on after it, and the library's own renewal cannot be stopped")
}
