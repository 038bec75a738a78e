// Package scripttest tests one script: it judges the claims, and compares the transcript and the trace with the recorded ones.
// It writes nothing.
package scripttest

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"dlock/dsl"
	"dlock/internal/report"
	"dlock/internal/report/page"
	"dlock/internal/report/words"
	"dlock/internal/scripttest/golden"
	"dlock/internal/study"
	"dlock/internal/trace"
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

// Mode says what a test does about the golden.
type Mode uint8

// The modes.
const (
	Compare    Mode = iota // a missing or different golden fails
	Record                 // the result is to become the golden
	ClaimsOnly             // the golden is ignored
)

// Result is what came of a script.
type Result struct {
	report.Tested // for programs; without OK, which Outcome says
	Outcome       Outcome
	Excluded      bool         // a filter left it out
	Says          string       // what to print about it
	Summary       string       // the first failure, in one line
	LineEnds      bool         // the golden matches, and has CRLF line ends
	Transcript    []byte       // nil if there is none to record or to compare
	Trace         []byte       // encoded; recorded with Transcript
	UpToDate      bool         // the golden and its trace have exactly these bytes
	Flips         []trace.Flip // law counts that differ from the golden's
	Blocks        int          // runs, sweeps and explore blocks
	Claimed       int          // claims that were judged
	Unjudged      int          // claims that cannot be observed on a real lock
	Notes         []string     // about a replay: what was left out, and how it differs from the model

	Options study.Options // set before Test, to follow its progress
}

func (r *Result) fail(o Outcome, format string, args ...any) {
	r.Outcome = max(r.Outcome, o)
	r.Says += fmt.Sprintf(format, args...)
	first, _, _ := strings.Cut(r.Says, "\n")
	r.Summary = cmp.Or(r.Summary, first)
}

// Start gives the result of a script that was not tested yet.
func Start(name, golden string) *Result {
	return &Result{Tested: report.Tested{
		File: filepath.ToSlash(name), Golden: report.TestedGolden{File: filepath.ToSlash(golden)},
		Runs: report.ClaimsOf(&study.File{}), Diagnostics: report.FaultsOf(nil),
	}}
}

// Pending reports whether a test that was started is neither excluded nor refused.
func (r *Result) Pending() bool { return !r.Excluded && r.Outcome == Holds }

// Refuse notes that something keeps the script from being tested.
func (r *Result) Refuse(o Outcome, why string) {
	r.Error = why
	r.fail(o, "%s\n", why)
}

// Invalid notes the errors of a script that cannot be run.
func (r *Result) Invalid(all dsl.Diagnostics, text []byte) {
	var b bytes.Buffer
	err := report.Diagnostics(&b, all, map[string][]byte{r.File: text}, page.Terminal{Width: PageWidth})
	r.fail(Unreadable, "%s", b.String())
	if err != nil {
		r.fail(Broken, "%v\n", err)
	}
}

// Test judges a parsed script with the given text.
func (r *Result) Test(ctx context.Context, script *dsl.Script, ds dsl.Diagnostics, text []byte, mode Mode) {
	st, all := study.Prepare(script, ds)
	r.Diagnostics, r.Source = report.FaultsOf(all), text
	if st == nil {
		r.Invalid(all, text)
		return
	}
	r.Unit = words.Unit{Millis: script.Millis}.Symbol()
	options := r.Options
	options.Jobs, options.Decide = 1, true
	file, err := st.WithSource(text).Do(ctx, options)
	if err != nil {
		r.Refuse(outcomeOf(err), err.Error())
		return
	}
	r.Blocks, r.Runs = len(file.Items), report.ClaimsOf(file)
	if r.Claimed = claims(file, r.fail); r.Outcome == Unknown {
		r.Error = r.Says
		return // what was cut off is no transcript to record or to compare
	}
	if mode == ClaimsOnly {
		return
	}
	now, err := render(file)
	if err != nil {
		r.Refuse(Broken, err.Error())
		return
	}
	encoded := now.trace.Encode()
	if mode == Record && max(len(encoded), len(now.text)) > golden.MaxSize {
		r.Refuse(Unreadable, fmt.Sprintf("its golden or trace would be larger than %d MiB; split the script, or test it with --claims-only", golden.MaxSize>>20))
		return
	}
	r.Transcript, r.Trace = now.text, encoded
	if mode == Record {
		r.checkRepeatable(ctx, st, options)
	}
	r.compare(now, mode == Record)
}

// checkRepeatable runs the script again. Comparing the traces covers the transcripts, whose checksums they hold.
func (r *Result) checkRepeatable(ctx context.Context, st *study.Study, options study.Options) {
	file, err := st.Do(ctx, options)
	if err != nil {
		r.Refuse(outcomeOf(err), err.Error())
		return
	}
	if again, err := render(file); err != nil || !bytes.Equal(again.trace.Encode(), r.Trace) {
		r.fail(Broken, "two runs of it print different transcripts: a fault of dlock's own\n")
	}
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

func outcomeOf(err error) Outcome {
	if errors.Is(err, context.Canceled) {
		return Unknown
	}
	return Unreadable
}

// render returns the transcript, as goldens hold it, and the trace.
func render(file *study.File) (rendering, error) {
	var b bytes.Buffer
	err := report.Transcript(&b, file, words.Options{Terminal: page.Terminal{Width: PageWidth, Palette: page.NewPalette(true)}})
	t := trace.Of(file)
	t.Wording, t.Transcript = Wording, trace.Digest(b.Bytes())
	return rendering{file: file, text: b.Bytes(), trace: t}, err
}
