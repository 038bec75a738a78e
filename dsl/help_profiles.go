package dsl

import "dlock/internal/source/profile"

// profileTopics returns the titles of the profiles' pages. profilePage writes the rest on demand, to keep start-up short.
func profileTopics() []topic {
	topics := make([]topic, len(profile.All))
	for i, p := range profile.All {
		topics[i] = topic{name: p.Name, what: p.Title, see: "profile acquire wait"}
	}
	return topics
}

func profilePage(t topic, p *profile.Profile) *topic {
	t.text = "`profile " + p.Name + "` supplies these settings, and a bare `acquire` behaves like `holder`."
	if p.Waits != "" {
		t.text += " `acquire wait` retries like `waiter`."
	}
	if p.Fixed {
		t.text += " An acquire with its own ttl has no watchdog."
	}
	t.text += "\n\n```text\n" + p.Text(true) + "```\n\nSource: " + p.Source + ".\n\nNot modelled: " + p.Omits + "."
	if !p.Tokens {
		t.text += "\n\nThis lock has no fencing token."
	}
	t.text += "\n\n`dlock examples profiles/" + p.Name + "` prints a schedule with its typical failure."
	t.example = "profile " + p.Name + "\n\nat 0s A acquire\nat 1s B acquire wait\nat 2s A release\n\nexpect at 5s B holds\n"
	return &t
}
