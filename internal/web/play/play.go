// Package play answers what a playground asks about a text: what its runs do, what its families hold, how it is laid out. A page asks
// dlock itself or the same code as WASM, and both give the same JSON.
package play

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"

	"dlock/dsl"
	"dlock/internal/report"
	"dlock/internal/report/family"
	"dlock/internal/report/show"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// The questions.
const (
	Play    = "run"    // play the single runs
	Compute = "block"  // compute a sweep, or search a family
	Format  = "format" // write the text in the standard layout
)

// Query says what is asked about a text.
type Query struct {
	Do    string // Play, Compute or Format
	File  string // what diagnostics call the text
	Block string // for Compute: the sweep or explore block to compute; "" for a file without blocks
	// Progress, if set, tells other goroutines how far a search has come.
	Progress *study.Progress
}

// Answer is what comes back. What there is nothing of is left out.
type Answer struct {
	Faults  []Fault    `json:"faults,omitempty"`
	Show    *show.Show `json:"show,omitempty"`
	Blocks  []Block    `json:"blocks,omitempty"`
	Numbers []Number   `json:"numbers,omitempty"`
	Text    string     `json:"text,omitempty"`  // in the standard layout
	HTML    string     `json:"html,omitempty"`  // what a block comes to, as a part of a document
	Error   string     `json:"error,omitempty"` // why there is no answer
}

// Fault is a diagnostic. Lines and columns count from 1, columns in characters; the end is behind the last one.
type Fault struct {
	Line      int    `json:"line"`
	Column    int    `json:"column"`
	EndLine   int    `json:"endLine"`
	EndColumn int    `json:"endColumn"`
	Code      string `json:"code"`
	Severity  string `json:"severity"`
	Says      string `json:"says"`
	Detail    string `json:"detail,omitempty"`
	Hint      string `json:"hint,omitempty"`
}

// Block is a sweep or a family of the file. They are computed on request, since they may take long.
type Block struct {
	Name string `json:"name"`
	Kind string `json:"kind"`
	Line int    `json:"line"`
}

// Progress is how far a search has come.
type Progress struct {
	Members int64 `json:"members"` // that are decided
	States  int64 `json:"states"`  // that were kept while counting
}

// ProgressOf looks at a search that goes on.
func ProgressOf(p *study.Progress) *Progress {
	_, _, members := p.Done()
	return &Progress{members, p.States()}
}

// Ask answers a query. Whatever is wrong, with the text or with dlock itself, is part of the answer.
func Ask(ctx context.Context, text []byte, q Query) (a *Answer) {
	defer func() {
		if fault := recover(); fault != nil {
			a = &Answer{Error: fmt.Sprintf("This is a fault of dlock's own, not of your text: %v", fault)}
		}
	}()
	a, err := ask(ctx, dsl.Normalise(text), q)
	if err != nil {
		a = &Answer{Error: err.Error()}
	}
	return a
}

func ask(ctx context.Context, text []byte, q Query) (*Answer, error) {
	switch q.Do {
	case Play:
		return run(ctx, text, q)
	case Compute:
		return block(ctx, text, q)
	case Format:
		out, ds := dsl.Format(text, q.File)
		return &Answer{Text: string(out), Faults: faults(ds)}, nil
	}
	return nil, fmt.Errorf("there is no question %q", q.Do)
}

// run plays the single runs of a file.
func run(ctx context.Context, text []byte, q Query) (*Answer, error) {
	script, st, ds := study.Load(q.File, text)
	a := &Answer{Faults: faults(ds)}
	if st == nil {
		return a, nil
	}
	a.Numbers = numbersOf(script)
	var runs []string
	for _, b := range script.Blocks {
		if b.Kind == dsl.RunBlock {
			runs = append(runs, b.Name)
		} else {
			a.Blocks = append(a.Blocks, Block{b.Name, b.Kind.String(), b.Span.Start.Line})
		}
	}
	if len(script.Blocks) == 0 && len(st.Families()) > 0 {
		a.Blocks = append(a.Blocks, Block{Kind: dsl.ExploreBlock.String()})
	}
	f := &study.File{Script: script}
	if len(a.Blocks) == 0 || len(runs) > 0 {
		var err error
		if f, err = st.Do(ctx, study.Options{Runs: runs, Decide: true}); err != nil {
			return nil, err
		}
	}
	a.Show = show.Of(f, text)
	return a, nil
}

// block computes a sweep or searches a family. The run that it shows is the smallest member that breaks the gravest law.
func block(ctx context.Context, text []byte, q Query) (*Answer, error) {
	script, st, ds := study.Load(q.File, text)
	if st == nil {
		return &Answer{Faults: faults(ds)}, nil
	}
	o := study.Options{Progressing: q.Progress, Jobs: runtime.GOMAXPROCS(0)}
	if q.Block != "" {
		o.Runs = []string{q.Block}
	}
	f, err := st.WithSource(text).Do(ctx, o)
	if err != nil {
		return nil, err
	}
	if ctx.Err() != nil {
		return nil, errors.New("it was stopped")
	}
	var b strings.Builder
	if err := report.HTML(&b, f, words.Options{}); err != nil {
		return nil, err
	}
	shown := &study.File{Script: script}
	for _, it := range f.Items {
		if it.Explore == nil {
			continue
		}
		if w := family.GravestWitness(it.Explore, nil); w != nil {
			r := *w.Run
			r.Name, r.Claims = "the smallest member that breaks "+w.Law.String(), nil // the claims are about all members
			shown.Items = append(shown.Items, study.Item{Run: &r})
		}
	}
	return &Answer{HTML: b.String(), Show: show.Of(shown, text)}, nil
}

func faults(ds dsl.Diagnostics) []Fault {
	var all []Fault
	for _, d := range ds {
		all = append(all, Fault{d.Span.Start.Line, d.Span.Start.Col, d.Span.End.Line, d.Span.End.Col, d.Code, d.Severity.String(), d.Summary, d.Detail, d.Hint})
	}
	return all
}
