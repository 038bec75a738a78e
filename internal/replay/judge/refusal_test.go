package judge

import (
	"strings"
	"testing"

	"dlock/dsl/compile"
	"dlock/internal/replay"
)

func TestRefusalsNameWordAndLine(t *testing.T) {
	tooMany := []replay.Refusal{{Word: "servers", Reason: "at most 1"}}
	for _, tt := range []struct {
		profile, text, want string
		refusals            []replay.Refusal
		over                []compile.Override
	}{
		{profile: "postgres", text: "servers 3", refusals: tooMany, want: "line 3: `servers`: at most 1"},
		{profile: "postgres", text: `servers 1;run "a" {;};run "b" {;servers 3;}`, want: "line 7: `servers`: "},
		{profile: "postgres", text: "servers 1", over: []compile.Override{{Name: "servers", Value: "3"}}, want: "`--set servers`: "},
		{profile: "postgres", text: "quorum 3", want: "line 3: `quorum`: "},
		{profile: "postgres", text: "judge caller", want: "line 3: `judge`: "},
		{profile: "postgres", text: "at 4 s3 crash", refusals: tooMany, want: "line 3: `s3`: "},
		{profile: "postgres", text: "at 4 C acquire ttl 5 reply lost from s2..s4", refusals: tooMany, want: "line 3: `s4`: "},
		{profile: "kubernetes", text: "servers 1;waiting queue", want: "line 4: `waiting`: "},
		{profile: "kubernetes", text: "at 4 C connect ttl 5;at 5 C acquire", want: "line 3: `connect`: "},
		{profile: "kubernetes", text: "at 4 C acquire ttl 5 shared", want: "line 3: `shared`: "},
		{profile: "kubernetes", text: "permits 2", want: "line 3: `permits`: "},
		{profile: "kubernetes", text: "profile etcd", refusals: []replay.Refusal{{Word: "tokens"}, {Word: "judge"}}, want: "line 3: `profile`: "},
		{text: `profile etcd;run "a" {;}`, refusals: []replay.Refusal{{Word: "run"}}, want: "line 4: `run`: "},
	} {
		s, ds := compile.Parse("x.dlk", []byte(contended+strings.ReplaceAll(tt.text, ";", "\n")+"\n"))
		if ds.HasErrors() {
			t.Fatal(tt.text, ds)
		}
		plan, ds := (&Judge{lock: &fake{refusals: tt.refusals}, profile: tt.profile}).Plan(s, tt.over, nil)
		if plan == nil || len(plan.Refused()) != 1 {
			t.Fatalf("%s: want one refused run; diagnostics: %v", tt.text, ds)
		}
		if got := plan.Refused()[0].Reason; !strings.HasPrefix(got, tt.want) || strings.Contains(got, "; ") {
			t.Errorf("%s on %s: got %q, want only %q", tt.text, tt.profile, got, tt.want)
		}
	}
}
