package judge

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"testing"

	"dlock/audit"
	"dlock/dsl"
	"dlock/engine"
	"dlock/internal/report"
	"dlock/internal/report/show"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/randprog"
	"dlock/internal/testutil/randtext"
)

// replayable returns a random program without the words that only the simulation supports.
func replayable(seed uint64) *engine.Program {
	extra := []randprog.Features{0, randprog.Messages, randprog.Locks, randprog.Effects, randprog.Queues, randprog.Shares, randprog.Sessions, randprog.Faults}
	p := randprog.New(seed, randprog.Renewals|extra[seed%uint64(len(extra))])
	p.Settings.Fencing = engine.FencingOff
	for i := range p.Locks {
		p.Locks[i].Settings.Fencing = engine.FencingOff
	}
	for i := range p.Steps {
		s := &p.Steps[i]
		if s.Recreate, s.Steal = false, false; s.Verb == engine.Acquire {
			s.Servers = engine.Span{}
		}
	}
	return p
}

func TestOutsideViewAgreesWithTheFullAudit(t *testing.T) {
	var seen [audit.NumLaws]int64
	for seed := range uint64(effort.Of(4000)) {
		p := replayable(seed)
		full := audit.Judge(engine.Run(p))
		outside, laws := observe(clientSide(p, true), true, 0)
		for l := range audit.NumLaws {
			got, want := outside.Counts[l], full.Counts[l]
			seen[l] += got
			if got > want || laws[l] == study.Visible && got != want || laws[l] == study.Hidden && got > 0 {
				t.Fatalf("seed %d: %s is %d from outside and %d in truth\n%s", seed, l, got, want, randtext.Write(p, false))
			}
		}
	}
	for _, l := range []audit.Law{audit.LostUpdate, audit.UnlockedWrite, audit.DoubleBelief} {
		if seen[l] == 0 {
			t.Errorf("no program broke %s", l)
		}
	}
}

func TestReportsInventNoServerState(t *testing.T) {
	invented := regexp.MustCompile(`(token \d|\d+ votes?|quorum|leases \[|lease of|ran out|runs out|of \d+ servers?|wrongly|The fault|fencing on|"holds [\[s]|"column":"(holds|token))`)
	for seed := range uint64(effort.Of(200)) {
		p := replayable(seed)
		if slices.ContainsFunc(p.Steps, func(s engine.Step) bool { return s.Verb == engine.ServerRevoke }) {
			continue
		}
		rec := clientSide(p, false)
		rep, laws := observe(rec, false, 0)
		file := &study.File{Script: &dsl.Script{}, Items: []study.Item{{Run: &study.Run{Record: rec, Audit: rep, Real: &study.Real{Laws: laws}}}}}
		var b bytes.Buffer
		for _, err := range []error{
			report.Markdown(&b, file, words.Options{Full: true}), report.JSON(&b, []*study.File{file}), json.NewEncoder(&b).Encode(show.Of(file, nil)),
		} {
			if err != nil {
				t.Fatal(err)
			}
		}
		text := bytes.ReplaceAll(b.Bytes(), []byte("waits or runs out"), nil) // the caption of every shortened chart
		if found := invented.Find(text); found != nil {
			t.Fatalf("seed %d: %s", seed, found)
		}
	}
}
