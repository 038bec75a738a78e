package report

import (
	"encoding/json"
	"io"
	"strings"
	"testing"

	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/effort"
	"dlock/internal/testutil/reporttest"
)

// What a line says of the servers is what they had done by its tick.
func TestServersAreCountedByTheTickOfTheLine(t *testing.T) {
	for source, want := range map[string][]string{
		"servers 3\nat 0 A acquire ttl 10\nat 3 A release arrives 5 at s1\n": {"released on 2 of 3 servers"},
		"servers 3\nat 0 A acquire ttl 10\nat 3 A renew ttl 10 reply 5 from s1\n": {
			"renewed on 2 of 3 servers, as far as it hears (3 did it)"},
		"servers 3\nat 0 A acquire ttl 10\nat 2 s1 crash\nat 3 A check arrives +1\n": {
			"sent under way, lands at 4", "yes A has 2 of 3 servers"},
		"servers 3\nat 0 A acquire ttl 9 as \"job\"\nat 1 A acquire ttl 9 as \"other\"\nat 2 A release\n": {
			"taken its owner id \"job\" has s1..s3; nothing is given back"},
		"servers 3\nat 0 A acquire ttl 10\nat 3 A renew ttl 10 arrives never at s1..s2\n": {
			"lost only on 1 of 3 servers; no answer from s1 s2"},
	} {
		got := reporttest.Narrowed(transcript(t, reporttest.Studied(t, source), words.Options{}))
		for _, w := range want {
			if !strings.Contains(got, w) {
				t.Errorf("%q is not in\n%s", w, got)
			}
		}
	}
}

// JSON tells when a request of a renewal, release or check landed, what the server did, and when the answer was heard.
func TestRepliesInJSON(t *testing.T) {
	source := "servers 3\nat 0 A acquire ttl 10\nat 2 s3 crash\nat 3 A release arrives 5 at s1 reply +2 from s2\n"
	got := reporttest.Text(t, func(out io.Writer) error { return JSON(out, []*study.File{reporttest.Studied(t, source)}) })
	run := reporttest.Decode[struct {
		Runs []struct{ Replies json.RawMessage }
	}](t, got).Runs[0]
	type reply struct {
		T, Heard    *int64
		Server, Did string
	}
	var is []string
	for _, r := range reporttest.Decode[[]reply](t, string(run.Replies)) {
		line := r.Server + " " + r.Did
		for _, tick := range []*int64{r.T, r.Heard} {
			if tick == nil {
				line += " -"
			} else {
				line += " " + words.Number(*tick)
			}
		}
		is = append(is, line)
	}
	if got, want := strings.Join(is, ", "), "s2 released 3 5, s3  3 -, s1 released 5 5"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// Refused polls are one line, also where their answers take time.
func TestSlowPollsAreOneLine(t *testing.T) {
	got := reporttest.Narrowed(transcript(t, reporttest.Studied(t, "servers 1\nat 0 A acquire ttl 40\nat 1 B acquire ttl 5 retry every 1 reply +1\n"), words.Options{}))
	if n := strings.Count(got, "waiting"); n != 1 || !strings.Contains(got, "2..40 B acquire ttl 5 reply +1 waiting A has s1; it asks again every 1 40") {
		t.Errorf("%d lines wait in\n%s", n, got)
	}
}

// A run that was stopped tells nothing of what lies beyond its stop.
func TestNothingIsToldBeyondAStop(t *testing.T) {
	effort.Slow(t, "it runs to the limit of values")
	file := reporttest.Studied(t, `
servers 1
at 0 A acquire ttl 700000
at 1 A pause until 700000
every 1 from 1 to 20000 B write "`+strings.Repeat("x", 4000)+`"
`)
	full := transcript(t, file, words.Options{Full: true})
	if i := strings.Index(full, "Who holds"); i < 0 || strings.Contains(full[i:], "700000") || !strings.Contains(reporttest.Narrowed(full), "A 1 [0, …) not known s1") {
		t.Errorf("got\n%s", full)
	}
	run := reporttest.Decode[struct {
		Runs []struct{ Leases, Holders, Pauses []struct{ End *int64 } }
	}](t, reporttest.Text(t, func(out io.Writer) error { return JSON(out, []*study.File{file}) })).Runs[0]
	for _, list := range [][]struct{ End *int64 }{run.Leases, run.Holders, run.Pauses} {
		if len(list) != 1 || list[0].End != nil {
			t.Errorf("got %+v", list)
		}
	}
}

// A renewal that moves another client's lease teaches its client nothing true.
func TestARenewalOfAnothersLeaseIsNoNews(t *testing.T) {
	for source, want := range map[string]string{
		"servers 1\nowner-check off\nat 0 A acquire ttl 10\nat 1 B acquire ttl 10\nat 2 B renew ttl 10\n":   "it now believes that it holds the lock",
		"servers 1\nowner-check off\nhandback off\nat 0 B acquire ttl 10 reply lost\nat 2 B renew ttl 10\n": "it learns that it holds the lock",
	} {
		if got := reporttest.Narrowed(transcript(t, reporttest.Studied(t, source), words.Options{})); !strings.Contains(got, want) {
			t.Errorf("%q is not in\n%s", want, got)
		}
	}
}
