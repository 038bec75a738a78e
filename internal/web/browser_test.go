package web

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/internal/report"
	"dlock/internal/report/show"
	"dlock/internal/report/words"
	"dlock/internal/study"
	"dlock/internal/testutil/webtest"
)

// TestInBrowsers writes reports and lets browsers do with them what people do.
func TestInBrowsers(t *testing.T) {
	webtest.Wanted(t)
	pages := t.TempDir()
	for name, files := range map[string][]File{
		"pause.html":   {example(t, "pause")},
		"several.html": {example(t, "pause"), example(t, "two-locks"), example(t, "session"), example(t, "explore/fence")},
		"locks.html":   {example(t, "two-locks")},
		"maps.html":    {mapped(t)},
		"hostile.html": {reported(t, "\"><img src=x onerror=pwned=1>.dlk", hostile)},
		"long.html":    {reported(t, "long.dlk", long)},
		"units.html":   {reported(t, "units.dlk", "at 0s A acquire ttl 2h\nat 500ms A read\nat 1.5s A read\nat 90s A read\nat 1h1ms A release\n")},
	} {
		f, err := os.Create(filepath.Join(pages, name))
		if err != nil {
			t.Fatal(err)
		}
		if err := Report(f, files, false); err != nil {
			t.Fatal(err)
		}
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
	}
	webtest.Run(t, "test", "DLOCK_PAGES="+pages)
}

const hostile = `# <!-- </script><script>pwned = 1</script> -->
scenario "</title><script>pwned = 1</script><img src=x onerror=pwned=1>"

at 0 A acquire ttl 9 as "</script><svg onload=pwned=1>"
at 1 A append "<img src=x onerror=pwned=1> <!-- ${pwned = 1} ]]>"

run "\"><script>pwned = 1</script>/t=1" {
  expect final "<b>"
}
`

func example(t *testing.T, name string) File {
	t.Helper()
	text, err := os.ReadFile(filepath.FromSlash("../../scenarios/" + name + ".dlk"))
	if err != nil {
		t.Fatal(err)
	}
	return reported(t, name+".dlk", string(text))
}

// mapped is a file whose sweeps have runs.
func mapped(t *testing.T) File {
	t.Helper()
	const text = `let stall = 0

at 0         A acquire ttl 9
at 1 + stall A append "A"
at 9         B acquire ttl 9
at 10        B append "B"

run "one" {
  fencing on
}

sweep "every stall" over stall in 0..12 by servers in 1, 3 {
  expect no overlap
}
`
	return studied(t, "maps.dlk", text, study.Options{Samples: true})
}

func reported(t *testing.T, name, text string) File {
	t.Helper()
	return studied(t, name, text, study.Options{RunsOnly: true})
}

func studied(t *testing.T, name, text string, o study.Options) File {
	t.Helper()
	script, ds := dsl.Parse(name, []byte(text))
	if ds.HasErrors() {
		t.Fatal(ds)
	}
	st, ds := study.New(script, nil)
	if ds.HasErrors() {
		t.Fatal(ds)
	}
	file, err := st.Do(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	var html strings.Builder
	if err := report.HTML(&html, file, words.Options{}); err != nil {
		t.Fatal(err)
	}
	return File{Show: show.Of(file, []byte(text)), Transcript: html.String()}
}

// long is a run of 10,000 steps.
const long = `
every 20 from 0 to 24980 A acquire ttl 8 {
  +1 read
  +2 append "a"
  +3 release
}
every 20 from 10 to 24990 B acquire ttl 8 {
  +1 read
  +2 append "b"
  +3 release
}
`
