package trace

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"dlock/audit"
	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/study"
)

const (
	settingFact = "setting"
	lawsFact    = "laws"
	blameFact   = "blame"
	claimFact   = "claim"
)

// Of returns the trace of a script's results, with one block for each item. The caller fills in Wording and Transcript.
func Of(file *study.File) *Trace {
	t := &Trace{Millis: file.Script.Millis}
	for _, it := range file.Items {
		var b Block
		switch {
		case it.Run != nil:
			b = runBlock(it.Run)
		case it.Sweep != nil:
			b = sweepBlock(it.Sweep)
		case it.Explore != nil:
			b = exploreBlock(it.Explore)
		default:
			b = Block{Kind: "explore", Name: it.Passed.Name, Line: it.Passed.Line}
		}
		b.locateSettings(file.Script)
		t.Blocks = append(t.Blocks, b)
	}
	return t
}

func runBlock(r *study.Run) Block {
	p := r.Record.Program
	b := Block{Kind: "run", Name: r.Name, Line: r.Line, Setup: programSetup(p, r.SetsHorizon), Events: Events(r.Record)}
	b.result("final", "", finals(r.Record.FinalText()))
	b.result(lawsFact, "", lawCounts(&r.Audit.Counts))
	b.blame("", r.Audit.Fault)
	for i, part := range r.Audit.Parts {
		b.blame(p.Resources[i].Name, part.Report.Fault)
	}
	b.intervals("holds", p, r.Audit.Holders)
	beliefs := make([]audit.Interval, len(r.Record.Beliefs))
	for i, belief := range r.Record.Beliefs {
		beliefs[i] = audit.Interval{Client: belief.Client, Lock: belief.Lock, Start: belief.Start.Tick, End: belief.End.Tick}
	}
	b.intervals("believes", p, beliefs)
	b.claims(r.Claims)
	return b
}

func programSetup(p *engine.Program, setsHorizon bool) []Fact {
	global := compile.SettingsOf(&p.Settings)
	facts := settings(global, setsHorizon, p.Millis)
	for i := range p.Locks {
		lock := Fact{Kind: "lock", Name: p.Locks[i].Name, Line: int(p.Locks[i].Line)}
		for k, v := range compile.SettingsOf(&p.Locks[i].Settings) {
			if v != global[k] && v.Name != "horizon" {
				lock.Fields.text(v.Name, abbreviate(v.InUnits(p.Millis).Text()))
			}
		}
		facts = append(facts, lock)
	}
	for _, r := range p.Resources {
		if lock := p.Locks[r.Lock].Name; lock != r.Name {
			facts = append(facts, Fact{Kind: "resource", Name: r.Name, Fields: Fields{{"lock", lock}}})
		}
	}
	return facts
}

// settings omits defaults, so that a release can add a setting without changing any trace.
func settings(values []study.Value, setsHorizon, millis bool) []Fact {
	var facts []Fact
	var servers int64
	for _, v := range values {
		if v.Name == "servers" {
			servers = v.N
		}
		if !v.AtDefault(servers) && (v.Name != "horizon" || setsHorizon) {
			facts = append(facts, Fact{Kind: settingFact, Name: v.Name, Fields: Fields{{"value", abbreviate(cmp.Or(v.Word, v.InUnits(millis).Text()))}}})
		}
	}
	return facts
}

func (b *Block) locateSettings(script *dsl.Script) {
	lines := script.Settings
	for _, block := range script.Blocks {
		if block.Name == b.Name {
			lines = slices.Concat(lines, block.Settings)
		}
	}
	for _, s := range lines {
		for i := range b.Setup {
			if f := &b.Setup[i]; f.Kind == settingFact && f.Name == s.Name {
				f.Line = s.Span.Start.Line
			}
		}
	}
}

func (b *Block) result(kind, name string, f Fields) {
	b.Results = append(b.Results, Fact{Kind: kind, Name: name, Fields: f})
}

func (b *Block) blame(resource string, fault audit.Fault) {
	if fault == audit.FaultNone {
		return
	}
	words := map[audit.Fault]string{
		audit.FaultLock: "lock", audit.FaultTokens: "tokens", audit.FaultResource: "resource", audit.FaultIntrusion: "intrusion",
		audit.FaultSnapshot: "snapshot", audit.FaultRepeat: "repetition", audit.FaultBypass: "bypass",
	}
	b.result(blameFact, resource, Fields{{"on", cmp.Or(words[fault], strconv.Itoa(int(fault)))}})
}

func (b *Block) intervals(kind string, p *engine.Program, all []audit.Interval) {
	spans := map[string][]string{}
	for _, in := range all {
		name := p.Clients[in.Client]
		if len(p.Locks) > 0 {
			name += "/" + p.Locks[in.Lock].Name
		}
		spans[name] = append(spans[name], "["+ticks(p, in.Start)+","+ticks(p, in.End)+")")
	}
	for _, name := range slices.Sorted(maps.Keys(spans)) {
		b.result(kind, name, Fields{{"in", abbreviate(strings.Join(spans[name], ""))}})
	}
}

func (b *Block) claims(claims []study.Claim) {
	for _, c := range claims {
		f := Fact{Kind: claimFact, Name: c.Expect.Source, Line: c.Expect.Span.Start.Line}
		f.Fields.flag("fails", !c.OK)
		f.Fields.flag("vacuous", c.Vacuous != "")
		b.Results = append(b.Results, f)
	}
}

func finals(final string) Fields {
	var f Fields
	named := engine.NamedValues(final)
	if named == nil {
		f.text("value", abbreviate(final))
	}
	for _, v := range named {
		f.text("value."+v.Name, abbreviate(v.Value))
	}
	return f
}

func lawCounts(counts *[audit.NumLaws]int64) Fields {
	var f Fields
	for l := range audit.NumLaws {
		f.number(l.String(), counts[l])
	}
	return f
}
