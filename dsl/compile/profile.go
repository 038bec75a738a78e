package compile

import (
	"slices"
	"sync"

	"dlock/dsl"
	"dlock/internal/source/profile"
)

// parsedProfiles caches the scripts of profiles by their text, since mutate and margin compile a file thousands of times.
var parsedProfiles sync.Map

func parseProfile(text string) *dsl.Script {
	cached, _ := parsedProfiles.Load(text)
	script, ok := cached.(*dsl.Script)
	if !ok {
		script, _ = dsl.Parse("profile", []byte(text)) // a test checks every profile
		parsedProfiles.Store(text, script)
	}
	return script
}

// withProfile returns the bodies of a plan with its profile applied: the profile's settings come first, so that the file overrides them,
// and the steps have its defaults. The script itself is not changed.
func (u *Unit) withProfile(bodies []*dsl.Body, f *faultList) []*dsl.Body {
	name, at := u.wordOf(profile.Setting, bodies)
	p := profile.Named(name)
	if p == nil {
		requireTTLs(bodies, f)
		return bodies
	}
	script := parseProfile(p.Text(u.Script.Millis))
	d := newDefaults(p, script, u.Script.Millis, bodies, f)
	rules := &dsl.Body{}
	for _, s := range script.Settings {
		rules.Settings = append(rules.Settings, &dsl.Setting{Span: at, Name: s.Name,
			Value: dsl.SettingValue{Span: at, Word: s.Value.Word, Expr: d.instance(s.Value.Expr, nil, at)}})
	}
	out := []*dsl.Body{rules}
	waiting, _ := u.wordOf("waiting", append(out, bodies...))
	d.queue = waiting == "queue"
	for _, b := range bodies {
		filled := *b
		filled.Steps = d.steps(b.Steps, false)
		out = append(out, &filled)
	}
	if fencing, where := u.wordOf("fencing", bodies); !p.Tokens && fencing != "" && fencing != "off" {
		if where == (dsl.Span{}) {
			where = at
		}
		f.warn(dsl.CodeNoEffect, where, "the lock of `profile "+p.Name+"` has no fencing token",
			"dlock numbers the grants, but the real client has no such number to send.", "write `guard version` after the writes, unless you issue tokens yourself")
	}
	return out
}

// wordOf returns the word that a setting has in a plan, and where the file sets it.
func (u *Unit) wordOf(setting string, bodies []*dsl.Body) (word string, at dsl.Span) {
	for _, b := range bodies {
		for _, s := range b.Settings {
			if s.Name == setting {
				word, at = s.Value.Word, s.Span
			}
		}
	}
	if i := slices.IndexFunc(u.over, func(o setValue) bool { return o.setting && o.name == setting }); i >= 0 {
		word = decode(setting, u.over[i].value).Word
	}
	return word, at
}

// requireTTLs reports the steps that rely on a profile in a plan that has none. The checker accepts them if any block has one.
func requireTTLs(bodies []*dsl.Body, f *faultList) {
	for _, b := range bodies {
		for s := range dsl.WalkSteps(b.Steps...) {
			if s.TTL == nil && (s.Verb == dsl.Renew || s.Verb == dsl.Connect || s.Watchdog != nil) {
				f.add(dsl.CodeMissingPart, s.Span, "`"+string(s.Verb)+"` has no ttl, and no profile supplies one", "", "add a `ttl`")
			}
		}
	}
}
