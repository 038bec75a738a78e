package compile_test

import (
	"slices"
	"testing"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
)

func firstProgram(t *testing.T, text string, edits ...func(steps []*dsl.Step)) *engine.Program {
	t.Helper()
	script, ds := dsl.Parse("old.dlk", []byte(text))
	for _, edit := range edits {
		edit(script.Steps)
	}
	unit, more := compile.Compile(script, nil)
	if unit == nil {
		t.Fatal(ds, more)
	}
	p, ds := unit.Plans[0].Binder().Bind(nil)
	if p == nil {
		t.Fatal(ds)
	}
	return p
}

func TestDeprecatedMachineWalks(t *testing.T) {
	p := firstProgram(t, "at 0 A acquire ttl none\nat 1 A write \"A\"\nat 1 B write \"B\"\n")
	m, rec := engine.NewMachine(), &engine.Record{}
	m.Run(p, rec)
	if !m.Holds(0) || m.Holds(1) || rec.Value(m.Final()) != "B" {
		t.Error("the machine does not answer about the end of its run")
	}
	p.Ties = true
	m.Begin(p, rec)
	m.Take(m.Look(), 0)
	m.Settle()
	fork := m.Look()
	if fork.Kind != engine.ForkOrder || m.Marks[engine.MarkGranted] != 1 {
		t.Fatalf("after the grant: %+v, marks %v", fork, m.Marks)
	}
	m.Marks[engine.MarkAccepted], m.BeliefsAside = 1, true
	snapshot := m.Snapshot(nil, fork.Tick, true)
	var finals []string
	for branch := range fork.N {
		m.Again()
		m.Restore(snapshot, fork.Tick, true)
		if m.Marks[engine.MarkAccepted] == 0 || !m.BeliefsAside {
			t.Errorf("the snapshot lost the fields: %v, %v", m.Marks, m.BeliefsAside)
		}
		m.Take(m.Look(), branch)
		for f := m.Look(); f.Kind != engine.ForkDone; f = m.Look() {
			m.Take(f, 0)
		}
		finals = append(finals, rec.Value(m.Final()))
	}
	if !slices.Equal(finals, []string{"B", "A"}) {
		t.Errorf("the two orders end with %q", finals)
	}
}

func TestDeprecatedAskCounts(t *testing.T) {
	rec := engine.Run(firstProgram(t, "at 0 A acquire ttl 9\nat 1 s1 crash\nat 2 A renew ttl 9 reply lost\nat 3 A check\n"))
	for i, want := range [][3]int32{{5, 4, 0}, {5, 4, 4}} {
		if a := rec.Asks[i]; [3]int32{a.Asked, a.Yes, a.Heard} != want {
			t.Errorf("%+v, want %v", a, want)
		}
	}
}

func TestDeprecatedStepFields(t *testing.T) {
	const text = "at 0 A append \"a\" guard version\nat 1 A write \"b\" guard lock\nat 2 s1 clock stop\n"
	p := firstProgram(t, text, func(s []*dsl.Step) {
		if !s[0].Version || s[0].Lock || !s[1].Lock || !s[2].ClockEnd {
			t.Error("the parser does not fill in the fields")
		}
		s[0].Version, s[0].Lock, s[1].Guards, s[2].ClockEnd = false, true, nil, false
	})
	if p.Steps[0].Guards != engine.GuardLock || p.Steps[1].Guards != 0 || p.Steps[2].ClockStop {
		t.Errorf("changes to old or new fields are ignored: %+v", p.Steps)
	}
}
