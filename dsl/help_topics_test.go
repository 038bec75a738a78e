package dsl

import (
	"bytes"
	"slices"
	"strings"
	"testing"
)

// Every word that the checker knows has a page, and no page is about a word that it does not know.
func TestTopicsAreWhole(t *testing.T) {
	var known []string
	for _, list := range [][]string{LawWords(), SettingNames(), OutcomeWords(), verbWords(), suffixWords(), statementWords(),
		{"cut", "heal", "when", "any", "iff", "final", "value", "holds", "believes", "never", "blocked", "token", "grants", "writes", "wasted", "idle", "clean",
			"always", "sometimes", "in", "checked", "valid", "version", "lock", "before", "nobody"}} {
		known = append(known, list...)
	}
	for _, w := range known {
		if _, found := TopicOf(w); !found {
			t.Errorf("no page about %q", w)
		}
	}
	names := TopicNames()
	for i, n := range names {
		idea := slices.ContainsFunc(ideaTopics, func(x topic) bool { return x.name == n })
		if !isLanguageWord(n) && n != "iff" && n != "ask" && n != "vacuous" && !idea {
			t.Errorf("%q is no word of the language", n)
		}
		if slices.Contains(names[:i], n) {
			t.Errorf("two pages about %q", n)
		}
	}
	for _, g := range topicGroups() {
		for _, x := range g.list {
			for _, s := range strings.Fields(x.see) {
				if !slices.Contains(names, s) || s == x.name {
					t.Errorf("%s: see also %q", x.name, s)
				}
			}
			if x.what == "" || x.see == "" || strings.HasSuffix(x.what, ".") {
				t.Errorf("%s: half a page", x.name)
			}
			if _, ds := Parse("x.dlk", []byte(x.example)); ds.HasErrors() {
				t.Errorf("%s: the example gives %v", x.name, ds)
			}
			if out, _ := Format([]byte(x.example), "x.dlk"); !bytes.Equal(out, []byte(x.example)) {
				t.Errorf("%s: the example is not in the one form:\n%s", x.name, out)
			}
		}
	}
	for w, to := range aliasOf() {
		if !slices.Contains(names, to) || slices.Contains(names, w) {
			t.Errorf("%q is told on the page of %q", w, to)
		}
	}
}

func TestTopicOf(t *testing.T) {
	for words, want := range map[string]string{
		"stale-write": "stale-write", "Stale Write": "stale-write", "no stale-write": "stale-write", "expect final": "final", "guard version": "guard",
		"strict": "fencing", "caller-ttl": "judge", "majority": "quorum", "watchdog stop": "watchdog", "lease": "lease", "sessions": "session", "ticks": "tick", "horizon": "horizon", "fence": "fencing", "no": "no", "nonsense": "", "": "",
		"waiting": "waiting", "poll": "waiting", "runs out": "ttl", "cut off": "cut", "client": "client", "server": "server", "golden": "golden", "resource": "resource", "resource forget": "forget",
	} {
		page, _ := TopicOf(words)
		if page.Code != want {
			t.Errorf("%q: %q, want %q", words, page.Code, want)
		}
	}
	if p, _ := TopicOf("acquire"); !strings.Contains(p.Text, "Outcomes: granted, denied.") || !strings.Contains(p.Text, "What may follow: ttl, shared, on, quorum, steal, give up, timeout, retry") {
		t.Errorf("acquire:\n%s", p.Text)
	}
	if p, _ := TopicOf("fencing"); !strings.Contains(p.Text, "It takes `off`, `on` or `strict`. The default is `off`.") {
		t.Errorf("fencing:\n%s", p.Text)
	}
}
