// Package scripttest tests one script: it judges the claims, and compares the transcript with its golden. It reads the golden and
// writes nothing.
package scripttest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"dlock/dsl"
	"dlock/internal/golden"
	"dlock/internal/page"
	"dlock/internal/report"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// Outcome is how a test ended. Of several outcomes the later one of this list counts.
type Outcome uint8

// The outcomes.
const (
	Holds      Outcome = iota // everything is as it should be
	Unknown                   // a limit was reached, or it was interrupted
	Fails                     // a claim fails or is vacuous, or the golden differs or is missing
	Unreadable                // the script has errors, or a file cannot be read
	Broken                    // a fault of dlock's own
)

// PageWidth is the width of the transcripts in goldens, in columns.
const PageWidth = 100

// Result is what came of a script.
type Result struct {
	report.Tested // for programs; without OK, which Outcome says
	Outcome       Outcome
	Says          string // what to print about it
	LineEnds      bool   // the golden differs in nothing but its line ends
	Transcript    []byte // nil if there is none to record or to compare
	Old           []byte // the golden as it is, nil if there is none
	Blocks        int    // runs, sweeps and explore blocks
	Claimed       int    // claims
}

func (r *Result) fail(o Outcome, format string, args ...any) {
	r.Outcome = max(r.Outcome, o)
	r.Says += fmt.Sprintf(format, args...)
}

// Start gives the result of a script that was not tested yet.
func Start(name, golden string) *Result {
	return &Result{Tested: report.Tested{
		File: filepath.ToSlash(name), Golden: report.TestedGolden{File: filepath.ToSlash(golden)},
		Runs: report.ClaimsOf(&study.File{}), Diagnostics: report.FaultsOf(nil),
	}}
}

// Refuse notes that something keeps the script from being tested.
func (r *Result) Refuse(o Outcome, why string) {
	r.Error = why
	r.fail(o, "%s\n", why)
}

// Test judges a parsed script with the given text. Recording says that the transcript is to become the golden.
func (r *Result) Test(ctx context.Context, script *dsl.Script, ds dsl.Diagnostics, text []byte, recording bool) {
	st, all := prepare(script, ds)
	r.Diagnostics, r.Source = report.FaultsOf(all), text
	if st == nil {
		var b bytes.Buffer
		err := report.Diagnostics(&b, all, map[string][]byte{r.File: text}, page.Terminal{Width: PageWidth})
		r.fail(Unreadable, "%s", b.String())
		if err != nil {
			r.fail(Broken, "%v\n", err)
		}
		return
	}
	now, file, err := render(ctx, st.WithSource(text))
	if err != nil {
		r.Refuse(outcomeOf(err), err.Error())
		return
	}
	r.Blocks, r.Runs = len(file.Items), report.ClaimsOf(file)
	if r.Claimed = claims(file, r.fail); r.Outcome == Unknown {
		r.Error = r.Says
		return // what was cut off is no transcript to record or to compare
	}
	r.Transcript = now.Text
	if recording {
		again, _, err := render(ctx, st)
		if err != nil || !bytes.Equal(again.Text, now.Text) {
			r.fail(Broken, "two runs of it print different transcripts: a fault of dlock's own\n")
		}
	}
	r.compare(now, recording)
}

// compare holds the transcript against the golden.
func (r *Result) compare(now golden.Rendering, recording bool) {
	old, err := golden.Load(filepath.FromSlash(r.Golden.File))
	if err == nil {
		r.Old = old
	}
	r.Golden.State = "differs"
	switch {
	case err != nil:
		r.Golden.State = "missing"
	case golden.Equal(r.Old, now.Text):
		r.Golden.State = "same"
	}
	switch {
	case errors.Is(err, fs.ErrNotExist) && !recording:
		r.fail(Fails, "%s\n", r.noGolden())
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		r.fail(Unreadable, "%v\n", err)
	case err == nil && !recording && !golden.Equal(r.Old, now.Text):
		d := Language().Compare(r.Old, now)
		r.Golden.Difference = firstDifference(d)
		r.fail(Fails, "%s", d.Text(r.File, r.Golden.File))
	case err == nil && !recording:
		r.LineEnds = !bytes.Equal(r.Old, now.Text)
	}
}

// Flips lists the laws whose counts changed between the golden and the transcript.
func (r *Result) Flips() []golden.Flip { return Language().Flips(r.Old, r.Transcript) }

// firstDifference is the first difference that matters, for programs.
func firstDifference(d *golden.Difference) *report.TestedDifference {
	out := &report.TestedDifference{Kind: string(d.Kind), Says: d.What, Want: d.Want, Got: d.Got}
	if e := d.Event; e != nil {
		out.Run, out.T, out.Actor, out.Verb, out.Line = e.Run, e.Tick, e.Actor, e.Verb, e.Line
	}
	return out
}

// noGolden says what there is instead of a golden: the claims are judged all the same.
func (r *Result) noGolden() string {
	said := "every claim holds"
	switch {
	case r.Outcome != Holds:
		said = "claims fail"
	case r.Claimed == 0:
		said = "the file has no claim"
	case r.Claimed == 1:
		said = "the claim holds"
	}
	said = fmt.Sprintf("%s; there is no golden %s yet", said, page.Safe(r.Golden.File))
	if r.Outcome != Holds {
		return said // and none can be recorded until they hold
	}
	return fmt.Sprintf("%s: `dlock test --update %s` records it", said, dsl.ShellFile(r.File))
}

// prepare finds all that is wrong with a script; a nil study cannot be run.
func prepare(s *dsl.Script, ds dsl.Diagnostics) (*study.Study, dsl.Diagnostics) {
	if s == nil || ds.HasErrors() {
		return nil, ds
	}
	st, more := study.Open(s, nil)
	all := append(ds, more...).Sort()
	if all.HasErrors() {
		return nil, all
	}
	return st, all
}

func outcomeOf(err error) Outcome {
	if errors.Is(err, context.Canceled) {
		return Unknown
	}
	return Unreadable
}

// render runs a study and prints its transcript as goldens hold it.
func render(ctx context.Context, st *study.Study) (golden.Rendering, *study.File, error) {
	file, err := st.Do(ctx, study.Options{Jobs: 1, Decide: true})
	if err != nil {
		return golden.Rendering{}, nil, err
	}
	var b bytes.Buffer
	err = report.Transcript(&b, file, words.Options{Terminal: page.Terminal{Width: PageWidth, Palette: page.NewPalette(true)}})
	return golden.Rendering{Text: b.Bytes(), Events: events(file)}, file, err
}
