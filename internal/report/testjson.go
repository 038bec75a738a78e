package report

import (
	"io"

	"dlock/dsl"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// Checked is a script after dlock check.
type Checked struct {
	File        string
	Millis      bool
	Diagnostics dsl.Diagnostics
}

type jsonChecked struct {
	Dlock    int               `json:"dlock"`
	Errors   int               `json:"errors"`
	Warnings int               `json:"warnings"`
	Files    []jsonCheckedFile `json:"files"`
}

type jsonCheckedFile struct {
	File        string             `json:"file"`
	Unit        string             `json:"unit,omitempty"` // of all times; absent for ticks
	Diagnostics []words.Diagnostic `json:"diagnostics"`
}

// CheckJSON writes what is wrong with scripts, as one object. It returns the first error of w.
func CheckJSON(w io.Writer, files []Checked) error {
	out := jsonChecked{Dlock: words.JsonVersion, Files: make([]jsonCheckedFile, len(files))}
	for i, f := range files {
		out.Files[i] = jsonCheckedFile{f.File, words.Unit{Millis: f.Millis}.Symbol(), words.DiagnosticsJSON(f.Diagnostics)}
		for _, d := range f.Diagnostics {
			if d.Severity == dsl.Error {
				out.Errors++
			} else {
				out.Warnings++
			}
		}
	}
	return page.WriteJSON(w, out)
}

// Tested is a script after dlock test.
type Tested struct {
	File        string         `json:"file"`
	Unit        string         `json:"unit,omitempty"` // of all times; absent for ticks
	OK          bool           `json:"ok"`
	Skipped     bool           `json:"skipped,omitempty"` // nothing could be judged on a real lock; then OK is false
	Error       string         `json:"error"`             // why it did not run to its end, "" if it did or if diagnostics say so
	Golden      TestedGolden   `json:"golden"`
	Runs        []TestedClaims `json:"runs"`
	Diagnostics TestedFaults   `json:"diagnostics"`
	Source      []byte         `json:"-"` // the text of the script
}

// TestedGolden is how a transcript stands to its golden.
type TestedGolden struct {
	File  string `json:"file"`
	State string `json:"state"` // "same", "differs", "missing", "new" or "updated"; "" if nothing was compared
	// Outdated qualifies "same": the golden has an older wording or no matching trace, so only its results had to agree.
	Outdated bool `json:"outdated,omitempty"`
	// Difference is the first that matters, null unless the state is "differs".
	Difference *TestedDifference `json:"difference"`
}

// TestedDifference is where a transcript leaves its golden. Run to Line say which event that is; Line is 0 if no event differs.
type TestedDifference struct {
	Kind  string `json:"kind"`
	Says  string `json:"says"`
	Run   string `json:"run"`
	T     int64  `json:"t"`
	Actor string `json:"actor"`
	Verb  string `json:"verb"`
	Line  int    `json:"line"`
	Want  string `json:"want"` // the line of the golden
	Got   string `json:"got"`
}

// TestedClaims holds the claims of a run, a sweep or an explore block.
type TestedClaims struct {
	Name    string        `json:"name"`
	Kind    string        `json:"kind"`
	Claims  []TestedClaim `json:"claims"`
	Skipped string        `json:"skipped,omitempty"` // why it was not run on a real lock
	Real    *run.RealJSON `json:"real,omitempty"`
}

// TestedClaim is a claim and whether it holds.
type TestedClaim struct {
	Line int    `json:"line"`
	Text string `json:"text"`
	OK   bool   `json:"ok"` // it is true, and could have failed
	Why  string `json:"why"`
	T    *int64 `json:"t,omitempty"` // the tick at which a claim of a run fails, if there is a single one

	NotJudged string `json:"not-judged,omitempty"` // why it cannot be observed on a real lock
}

// TestedFaults is what is wrong with a script.
type TestedFaults []words.Diagnostic

// FaultsOf makes diagnostics ready for TestJSON.
func FaultsOf(ds dsl.Diagnostics) TestedFaults { return words.DiagnosticsJSON(ds) }

// ClaimsOf gives the claims of a file by its blocks, for TestJSON. What happened in them is left behind.
func ClaimsOf(f *study.File) []TestedClaims {
	out := []TestedClaims{}
	for _, it := range f.Items {
		var block TestedClaims
		var claims []study.Claim
		switch {
		case it.Run != nil:
			block, claims = TestedClaims{Name: it.Run.Name, Kind: "run", Real: run.RealObject(it.Run.Real)}, it.Run.Claims
		case it.NotRun != nil && !it.NotRun.Inconclusive:
			block = TestedClaims{Name: it.NotRun.Name, Kind: it.NotRun.Kind.String(), Skipped: it.NotRun.Reason}
		case it.Sweep != nil:
			block, claims = TestedClaims{Name: it.Sweep.Name, Kind: "sweep"}, it.Sweep.Claims
		case it.Explore != nil:
			block, claims = TestedClaims{Name: it.Explore.Name, Kind: "explore"}, it.Explore.Claims
		default:
			continue
		}
		block.Claims = make([]TestedClaim, len(claims))
		for i := range claims {
			c := &claims[i]
			why := c.Got
			switch {
			case c.Inconclusive:
				why = "a limit was reached before it could be judged"
			case c.OK && c.Vacuous != "":
				why = "it could not have failed: " + c.Vacuous
			}
			block.Claims[i] = TestedClaim{Text: run.ClaimText(c), OK: run.Holds(c), Why: why, NotJudged: c.Unjudged}
			if !c.OK && c.Tick != nil {
				block.Claims[i].T = new(int64(*c.Tick))
			}
			if c.Expect != nil {
				block.Claims[i].Line = c.Expect.Span.Start.Line
			}
		}
		out = append(out, block)
	}
	return out
}

// TestTotals counts what dlock test did.
type TestTotals struct {
	Scripts   int `json:"scripts"`
	Documents int `json:"documents,omitempty"`
	Failed    int `json:"failed"` // of both
	Runs      int `json:"runs"`
	Claims    int `json:"claims"`
	Skipped   int `json:"skipped,omitempty"`    // scripts
	NotJudged int `json:"not-judged,omitempty"` // claims, which Claims does not count
}

// TestJSON writes the results of a test as one object. Orphans are goldens without a script. It returns the first error of w.
func TestJSON(w io.Writer, files []Tested, orphans []string, totals TestTotals) error {
	return page.WriteJSON(w, struct {
		Dlock   int        `json:"dlock"`
		Totals  TestTotals `json:"totals"`
		Files   []Tested   `json:"files"`
		Orphans []string   `json:"orphans"`
	}{words.JsonVersion, totals, append([]Tested{}, files...), append([]string{}, orphans...)})
}
