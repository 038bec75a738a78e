package steptext

import (
	"reflect"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
)

const examples = `at 1 A acquire b a ttl 20 on s1 s3..s5 quorum 2 steal afresh give up +9 retry every 3 until +40 tries 7 watchdog every 4 as "x"
at 1 B connect as "s" ttl 9 keepalive every 2
at 2 B acquire q shared wait until 20 every 4
at 2 C acquire a ttl none quorum answered
at 3 A renew a ttl 5 recreate as "x" arrives never at s1 s2 reply 9 from s3
at 3 A release a reply lost
at 3 A check a
every 2 from 3 to 9 A read b
at 4 A append "a\"\n" to a if checked guard version guard lock guard before +3 arrives +2
at 4 A write "é" to b if valid
at 4 A do "mail" to a unless value "done" guard once
at 5 A notice a
at 5 A assume a
at 5 A watchdog stop a
at 5 B keepalive
at 5 B keepalive stop
at 6 B disconnect as "s"
at 7 B pause for 0
at 7 C pause until +3
at 20 A crash
at 21 A restart
at 22 A clock -5
at 22 s1 clock +0
at 22 s2 clock stop
at 22 s3 clock rate 3/2
at 23 s1..s3 crash frozen
at 24 s1 restart wiped
at 24 s4 revoke a
at 25 resource forget b
at 26 cut A from s1 resource
at 27 heal A`

func TestEveryVerbAndFieldRoundTrips(t *testing.T) {
	script, ds := dsl.Parse("t.dlk", []byte("tokens ordered\nlock a\nlock b\nlock q { waiting queue }\n"+examples+"\n"))
	if ds.HasErrors() {
		t.Fatal(ds)
	}
	unit, ds := compile.Compile(script, nil)
	if unit == nil {
		t.Fatal(ds)
	}
	p, _ := unit.Plans[0].Binder().Bind(nil)
	fields := reflect.VisibleFields(reflect.TypeFor[engine.Step]())
	verbs, used := map[engine.Verb]bool{}, map[string]bool{"Blocks": true, "Hole": true} // no part of a line
	for i, want := range strings.Split(examples, "\n") {
		s, parsed := &p.Steps[i], script.Steps[i]
		if got := (Printer{Program: p, Quote: compile.Quote}).Line(s, strings.Join(parsed.Locks, " ")+parsed.Of); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
		verbs[s.Verb] = true
		for _, f := range fields {
			used[f.Name] = used[f.Name] || !reflect.ValueOf(*s).FieldByIndex(f.Index).IsZero()
		}
	}
	for _, f := range fields {
		if !used[f.Name] {
			t.Errorf("no example uses engine.Step.%s", f.Name)
		}
	}
	if len(verbs) != int(engine.NumVerbs) {
		t.Errorf("the examples have %d of %d verbs", len(verbs), engine.NumVerbs)
	}
}
