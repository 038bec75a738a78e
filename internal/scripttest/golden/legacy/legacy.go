// Package legacy checks goldens that have no trace: those of the releases cff75b5 and 7c90bd4.
//
// It is the only code that parses a transcript, and it is frozen: it describes what those two releases printed and must not follow
// changes to the renderer. It compares settings, events, final values, law counts, sweep cells and family counts. It does not read
// verdicts, timelines or claims.
package legacy

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"dlock/engine"
	"dlock/internal/study"
	"dlock/internal/trace"
)

// laws are the laws of those releases, gravest first, and signs their letters in a sweep's map.
var laws = []string{"stale-write", "lost-update", "done-twice", "overlap", "double-hold", "unlocked-write", "token-regress",
	"refused-holder", "deadlock", "starvation", "orphan", "unfair", "double-belief"}

const signs = "SLDOHUtrdwpfb"

// What follows a block's name. It wraps into lines that look like those of the body, so only its grammar shows where it ends.
const (
	axesLine     = `\s+\S+(?:\s+by\s+\S+)*,\s+[\d,]+\s+cells?`
	setting      = `[\w,-]+\s+(?:` + literal + `|[\w-]+)`
	settingsLine = `  ` + setting + `(?:,\s+` + setting + `)*`
)

var (
	colour    = pattern{expr: "\x1b\\[[0-9;]*m"}
	heading   = pattern{expr: `\n\n((?:run|sweep|explore)\b(?: ` + literal + `)?)(` + axesLine + `|` + settingsLine + `|)`}
	lawRow    = pattern{expr: `(?m)^  (?:\S  )?(?:BROKEN|noted) (?:in\s+)?([\d,]+)  +([a-z-]+)`}
	finalText = pattern{expr: `(?:The\s+final\s+value\s+is|what is left is|the\s+value\s+is\s+still)\s+(` + literal + `)`}
	resources = pattern{expr: `(?m)^  ([^\s:,]+(?:,\s+[^\s:,]+)*):\s+[A-Z"]`}
)

// block is the text of one run, sweep or explore block.
type block struct {
	name     string // with its kind
	headline string // settings, or axes
	body     string
}

// Compare returns the first difference between an old golden with LF line ends and the results of a script, or nil, and all law
// counts that differ. The trace must be that of file.
func Compare(golden string, file *study.File, now *trace.Trace) (first *trace.Difference, flips []trace.Flip) {
	blocks := split(colour.re().ReplaceAllString(golden, ""))
	for i, it := range file.Items {
		b := &now.Blocks[i]
		name := b.Kind
		if b.Name != "" {
			name += " " + quote(b.Name)
		}
		if i == len(blocks) {
			return cmp.Or(first, &trace.Difference{Kind: trace.Extra, What: name + " was not found in the golden", Block: b, Line: b.Line}), flips
		}
		old := &blocks[i]
		if d := check("block "+strconv.Itoa(i+1), old.name, name); d != nil {
			d.Kind, d.Block, d.Line = trace.Extra, b, b.Line
			return cmp.Or(first, d), flips
		}
		var d *trace.Difference
		switch {
		case it.Run != nil:
			d = old.run(it.Run, b.Events)
		case it.Sweep != nil:
			d = old.sweep(it.Sweep)
		case it.Explore != nil:
			d = old.family(it.Explore)
		}
		own := old.flips(b)
		if d == nil && len(own) > 0 {
			d = &trace.Difference{Kind: trace.Verdict, What: own[0].String()}
		}
		if d != nil {
			d.Block, d.Line = b, cmp.Or(d.Line, b.Line)
		}
		first, flips = cmp.Or(first, d), append(flips, own...)
	}
	if n := len(file.Items); first == nil && len(blocks) > n {
		first = &trace.Difference{Kind: trace.Extra, What: blocks[n].name + " is only in the golden"}
	}
	return first, flips
}

func split(text string) []block {
	found := heading.re().FindAllStringSubmatchIndex(text, -1)
	blocks := make([]block, len(found))
	for i, m := range slices.Backward(found) {
		blocks[i] = block{name: text[m[2]:m[3]], headline: strings.TrimSpace(text[m[4]:m[5]]), body: text[m[1]:]}
		text = text[:m[0]]
	}
	return blocks
}

func (b *block) run(r *study.Run, events []trace.Event) *trace.Difference {
	if !strings.Contains(b.body, "\nLaws") {
		return unreadable("law counts")
	}
	return cmp.Or(b.events(events), b.settings(r.Settings), checkFinals(b.body, r.Record))
}

// flips compares law counts. A sweep whose table has a column for each law has no totals.
func (b *block) flips(now *trace.Block) []trace.Flip {
	if !strings.Contains(b.body, "\nLaws") && !strings.Contains(b.body, " ok in all ") {
		return nil
	}
	counts := map[string]string{}
	for _, m := range lawRow.re().FindAllStringSubmatch(b.body, -1) {
		counts[m[2]] = ungroup(m[1])
	}
	var flips []trace.Flip
	for _, law := range laws {
		if want, got := cmp.Or(counts[law], "0"), cmp.Or(now.Laws().Get(law), "0"); want != got {
			flips = append(flips, trace.Flip{Block: now, Law: law, Want: want, Got: got})
		}
	}
	return flips
}

// settings compares the headline, which names every setting that is not at its default, except perhaps the horizon.
func (b *block) settings(now []study.Value) *trace.Difference {
	for _, v := range now {
		expr, got := `(?:^|,\s+)`+v.Name+`\s+(`+literal+`|[\w-]+)`, v.Text()
		if v.Name == "servers" {
			expr = `^([\d,]+)\s+server`
		}
		want := submatch(regexp.MustCompile(expr), b.headline)
		if v.Str {
			got = quote(v.Word)
		} else {
			want = ungroup(want)
		}
		if want == "" && (v.Name == "horizon" || v.AtDefault(0)) {
			continue
		}
		if d := check("setting "+v.Name, cmp.Or(want, "the default"), got); d != nil {
			return d
		}
	}
	return nil
}

// checkFinals compares the final values that text states. A paragraph about some of several resources starts with their names.
func checkFinals(text string, rec *engine.Record) *trace.Difference {
	for _, m := range finalText.re().FindAllStringSubmatchIndex(text, -1) {
		want := text[m[2]:m[3]]
		var names []string
		for _, start := range resources.re().FindAllStringSubmatch(text[:m[1]], -1) {
			list := strings.Fields(strings.ReplaceAll(start[1], ",", " "))
			if slices.ContainsFunc(rec.Program.Resources, func(r engine.Guarded) bool { return slices.Contains(list, r.Name) }) {
				names = list
			}
		}
		for i := range rec.Program.ResourceCount() {
			if rec.Program.ResourceCount() > 1 && !slices.Contains(names, rec.Program.Resources[i].Name) {
				continue
			}
			if d := check("the final value", want, quote(rec.Value(rec.ValueOf(int32(i))))); d != nil {
				return d
			}
		}
	}
	return nil
}

func check(subject, want, got string) *trace.Difference {
	if matches(want, got) {
		return nil
	}
	want = unwrap(want)
	return &trace.Difference{Kind: trace.Value, What: fmt.Sprintf("%s: %s in the golden, %s now", subject, want, got), Want: want, Got: got}
}

func unreadable(part string) *trace.Difference {
	return &trace.Difference{Kind: trace.Extra, What: "the golden has no trace, and its " + part + " cannot be read"}
}
