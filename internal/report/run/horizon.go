package run

import (
	"dlock/internal/report/words"
	"dlock/internal/sim/rerun"
)

// Cutoff says that the horizon decided a result, and what a longer one changes. It returns "" for nil.
func Cutoff(c *rerun.Cutoff, clients []string, u words.Unit) string {
	if c == nil {
		return ""
	}
	cuts := "`horizon " + u.Tick(c.At) + "` cuts this run short"
	if g := c.Late; g != nil {
		return cuts + ": " + clients[g.Client] + " is granted the lock at " + u.Tick(g.Heard.Tick) + ", after renewals stopped there. End its retries with `until`."
	}
	if l := c.Livelock; l != nil {
		return clients[l.Client] + " is still winning votes at `horizon " + u.Tick(c.At) + "`, so another horizon may end this run differently."
	}
	if c.Longer == 0 {
		return cuts + ", and what would follow is not known: it takes more retries or renewals than one run may have. Use longer periods or fewer servers."
	}
	var changes []string
	if e := c.Event; e != nil {
		changes = append(changes, clients[e.Client]+"'s "+e.Verb.String()+" ends as "+e.Outcome.String()+" at "+u.Tick(e.At.Tick))
	}
	if c.Final {
		changes = append(changes, "the final value differs")
	}
	if n := len(c.Broken); n > 0 {
		changes = append(changes, words.LawList(c.Broken)+words.Plural(n, " is", " are")+" broken")
	}
	if n := len(c.Unbroken); n > 0 {
		changes = append(changes, words.LawList(c.Unbroken)+words.Plural(n, " is", " are")+" not broken")
	}
	if c.Observed > 0 {
		changes = append(changes, "renewals go on until the claim at "+u.Tick(c.Observed))
	}
	return cuts + ": with `horizon " + u.Tick(c.Longer) + "`, " + words.List(changes, "and") + "."
}
