package export

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"dlock/dsl"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/study"
	"dlock/scenarios"
)

// hostile has texts and names that mean something to one of the formats, and messages of every kind.
const hostile = `scenario "<b>t</b> [[http://x]] %date() ** // \"\" ;#35; --> end @enduml !include x ${y} $$z$$"
at 0 constructor acquire ttl 30
at 0 __proto__ acquire ttl 5 on s1 retry every 3 until 9
at 1 constructor append "style:x#;<script>alert(1)</script>"
at 1 constructor append "~~w~~ <:smile:> <&heart> <U+0041> {{x}}"
at 1 constructor write "a\n{\"a\":1}\n%% é漢🔒"
at 2 end append "..a.." arrives +3 reply +5
at 2 participant append "note over h1 : x\n@enduml" reply lost
at 3 participant write "a" arrives never
at 4 note append "x" if valid
at 5 s1..s2 crash
at 6 resource forget
at 7 cut note from s1..s3 resource
at 8 constructor pause for 3
at 12 constructor release arrives +2
`

// named is a run with its title.
type named struct {
	title string
	*study.Run
}

// allRuns gives the runs of every example, and some that are none.
func allRuns(t *testing.T) []named {
	t.Helper()
	all, err := examples()
	if err != nil || len(all) < 50 {
		t.Fatalf("%d runs, %v", len(all), err)
	}
	return all
}

var examples = sync.OnceValues(func() ([]named, error) {
	texts := map[string]string{"0.dlk": hostile, "idle.dlk": "let a = 1\n", "many.dlk": "at 0 A acquire ttl none\nevery 2 from 1 to 1999 A write \"x\"\n"}
	err := fs.WalkDir(scenarios.Files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := scenarios.Files.ReadFile(name)
		texts[name] = string(text)
		return err
	})
	if err != nil {
		return nil, err
	}
	var all []named
	for _, name := range slices.Sorted(maps.Keys(texts)) { // the hostile one comes first
		s, ds := dsl.Parse(name, []byte(texts[name]))
		if ds.HasErrors() {
			return nil, &study.ScriptError{Diagnostics: ds}
		}
		var names []string
		for _, b := range s.Blocks {
			if b.Kind == dsl.RunBlock {
				names = append(names, b.Name)
			}
		}
		st, _ := study.New(s, nil)
		if st == nil || len(s.Blocks) > 0 && len(names) == 0 {
			continue // it has families or sweeps only
		}
		f, err := st.Do(context.Background(), study.Options{Runs: names})
		if err != nil {
			return nil, err
		}
		for _, it := range f.Items {
			all = append(all, named{Title(f, it.Run), it.Run})
		}
	}
	return all, nil
})

func written(t *testing.T, write func(io.Writer) error) string {
	t.Helper()
	var b strings.Builder
	if err := write(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// Each line of a diagram has the form of one statement, and no text can leave its place.
func TestSequenceDiagramsHaveTheirForm(t *testing.T) {
	t.Parallel()
	const plain = `[^#;<>%$&"*~_\[\]{}|@!\\/'=-]`
	mermaid := `(?:` + plain + `|#\d+;|<br/>)*`
	plantuml := `(?:` + plain + `|<U\+[0-9A-F]{4,5}>|\\n)*`
	formats := []struct {
		name  string
		write func(io.Writer, string, *study.Run) error
		form  *regexp.Regexp
	}{
		{"mermaid", Mermaid, regexp.MustCompile(`^sequenceDiagram\n  title ` + mermaid + `\n(  participant h\d+ as ` + mermaid + `\n)+(  (h\d+(->>|-->>|--x)h\d+|Note over h\d+): ` + mermaid + `\n)*$`)},
		{"plantuml", PlantUML, regexp.MustCompile(`^@startuml\ntitle ` + plantuml + `\n(participant h\d+ as "` + plantuml + `"\n)+((h\d+ (->|-->|-->x) h\d+|note over h\d+) : ` + plantuml + `\n)*@enduml\n$`)},
	}
	for _, r := range allRuns(t) {
		for _, f := range formats {
			got := written(t, func(w io.Writer) error { return f.write(w, r.title, r.Run) })
			if !f.form.MatchString(got) || len(got) > 50_000 {
				t.Errorf("%s as %s has another form, or %d bytes:\n%.3000s", r.title, f.name, len(got), got)
			}
		}
	}
}

// ShiViz refuses a log unless the clock of every host counts its events from 1 and knows of no event that is not there.
func TestShiVizLogsHaveTheirClocks(t *testing.T) {
	t.Parallel()
	for _, r := range allRuns(t) {
		form, log, _ := strings.Cut(written(t, func(w io.Writer) error { return ShiViz(w, r.Run) }), "\n\n")
		entry, err := regexp.Compile(strings.Replace(form, "{.*}", `\{.*\}`, 1)) // to a browser a lone brace is itself
		if err != nil {
			t.Fatal(err)
		}
		events := entry.FindAllStringSubmatch(log, -1)
		if 2*len(events) != strings.Count(log, "\n") {
			t.Errorf("%s: %d events in %d lines", r.title, len(events), strings.Count(log, "\n"))
		}
		seen := map[string][]map[string]int{}
		for _, e := range events {
			var clock map[string]int
			if err := json.Unmarshal([]byte(e[2]), &clock); err != nil {
				t.Fatal(err)
			}
			host := e[1]
			if clock[host] != len(seen[host])+1 {
				t.Errorf("%s: event %d of %s has %v", r.title, len(seen[host])+1, host, clock)
			}
			for other, n := range clock {
				if other == host {
					continue
				}
				if n < 1 || n > len(seen[other]) {
					t.Fatalf("%s: %s knows event %d of %s, which has not happened", r.title, host, n, other)
				}
				for third, m := range seen[other][n-1] { // whoever knows an event knows what that knew
					if clock[third] < m {
						t.Errorf("%s: %v knows less than %v", r.title, clock, seen[other][n-1])
					}
				}
			}
			seen[host] = append(seen[host], clock)
		}
	}
}

// A recording shows the transcript, and stops once at every tick at which something happens.
func TestRecordingsHaveAMarkerForEachTick(t *testing.T) {
	t.Parallel()
	for _, r := range allRuns(t) {
		in := bufio.NewReader(strings.NewReader(written(t, func(w io.Writer) error { return Asciicast(w, r.title, r.Run) })))
		var head struct {
			Version, Width, Height int
			Title                  string
		}
		d := json.NewDecoder(in)
		if err := d.Decode(&head); err != nil || head.Version != 2 || head.Width < 80 || head.Height < 3 || head.Height > castHeight || head.Title != r.title {
			t.Errorf("%s: %+v, %v", r.title, head, err)
		}
		var shown strings.Builder
		var marks []string
		last := 0.0
		for d.More() {
			var event [3]any
			if err := d.Decode(&event); err != nil {
				t.Fatal(err)
			}
			at, isTime := event[0].(float64)
			text, isText := event[2].(string)
			if !isTime || !isText {
				t.Fatalf("%s: %v", r.title, event)
			}
			if at < last {
				t.Errorf("%s: %v comes after %v", r.title, at, last)
			}
			last = at
			switch event[1] {
			case "o":
				shown.WriteString(text)
			case "m":
				marks = append(marks, text)
			default:
				t.Errorf("%s: an event of the kind %v", r.title, event[1])
			}
		}
		var want []string
		teller := run.Tell(r.Run)
		lines, _ := teller.Story(run.MaxLines)
		for i := range lines {
			if i == 0 || lines[i].From != lines[i-1].From {
				want = append(want, teller.Instant(lines[i].From))
			}
		}
		if want = append(want, "the end"); strings.Join(marks, ",") != strings.Join(want, ",") {
			t.Errorf("%s: it stops at %q, want %q", r.title, marks, want)
		}
		var p page.Page
		run.Events(&p, teller)
		if table := strings.ReplaceAll(text(&p, page.Terminal{Width: castWidth, Palette: page.NewPalette(true)}), "\n", "\r\n"); !strings.Contains(shown.String(), table) {
			t.Errorf("%s: it does not show the events:\n%s", r.title, shown.String())
		}
	}
}

func text(p *page.Page, on page.Terminal) string {
	var b strings.Builder
	_ = p.Print(&b, on) // a builder cannot fail
	return b.String()
}
