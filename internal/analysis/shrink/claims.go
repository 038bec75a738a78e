package shrink

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/engine"
	"dlock/internal/sim/rerun"
	"dlock/internal/source/duration"
	"dlock/internal/source/edit"
	"dlock/internal/study"
)

// maxClaims bounds the claims that are written; the first ones say most.
const maxClaims = 20

// grace is how long an interrupted search may take to format its result and check its claims.
const grace = 300 * time.Millisecond

// finish returns the text of the result. If an interrupt leaves no time to run it again, it stays unformatted and claims only the laws,
// which every accepted candidate is known to break.
func (s *shrinker) finish(ctx context.Context) []byte {
	text := s.entitled()
	late, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	stop := context.AfterFunc(ctx, func() { time.AfterFunc(grace, cancel) })
	defer stop()
	if out, err := rerun.Await(late, func() []byte { return s.withClaims(context.WithoutCancel(ctx), text) }); err == nil {
		return out
	}
	out := []byte(text + "\n")
	for _, l := range s.keep {
		out = fmt.Appendf(out, "expect %s\n", l)
	}
	return out
}

// withClaims formats a schedule, with claims that hold and could have failed.
func (s *shrinker) withClaims(ctx context.Context, text string) []byte {
	claims := s.claims(text)
	for {
		out := text
		if len(claims) > 0 {
			out += "\n" + strings.Join(claims, "\n") + "\n"
		}
		formatted, ds := dsl.Format([]byte(out), s.name)
		if ds.HasErrors() { // cannot be: the claims are written from a record
			return []byte(text)
		}
		bad := failing(ctx, s.name, formatted, len(claims))
		if bad < 0 {
			return formatted
		}
		claims = slices.Delete(claims, bad, bad+1)
	}
}

// entitled returns the schedule with a title that is true of the result.
func (s *shrinker) entitled() string {
	laws := make([]string, len(s.keep))
	for i, l := range s.keep {
		laws[i] = l.String()
	}
	from := strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return '?'
		}
		return r
	}, s.name[strings.LastIndexAny(s.name, `/\`)+1:])
	if from == "-" {
		from = "standard input"
	}
	head := "scenario " + compile.Quote("a schedule that breaks "+strings.Join(laws, " and ")+", shrunk from "+from)
	if n := findDefinition(s.doc.Top, "scenario"); n != nil {
		return edit.Apply(s.doc.Text, append(uncomment(s.doc, n), edit.Tokens(n.Tokens, head))...)
	}
	return head + "\n\n" + s.doc.Text
}

// claims pins the result: the laws, the effects, the final value, and the outcome of each write.
func (s *shrinker) claims(text string) []string {
	rec, rep, _ := judge(s.name, text)
	if rec == nil {
		return nil
	}
	var all []string
	add := func(format string, args ...any) {
		if c := fmt.Sprintf(format, args...); len(all) < maxClaims && !slices.Contains(all, c) {
			all = append(all, c)
		}
	}
	for _, l := range s.keep {
		add("expect %s %d", l, rep.Counts[l])
	}
	if len(rec.Program.Effects) > 0 {
		add("expect effects %d", rep.Effects)
	}
	for i := range int32(rec.Program.ResourceCount()) {
		of := ""
		if len(rec.Program.Resources) > 0 {
			of = " of " + dsl.QuoteName(rec.Program.Resources[i].Name)
		}
		if final := rec.Value(rec.ValueOf(i)); len(final) <= dsl.MaxTextLength/2 && !rec.Program.OnlyEffects() {
			add("expect final %s%s", compile.Quote(final), of)
		}
	}
	for i := range rec.Events {
		e := &rec.Events[i]
		switch e.Outcome {
		case engine.Accepted, engine.Rejected, engine.Performed, engine.Skipped:
			add("expect at %s %s %s", duration.Format(e.At.Tick, rec.Program.Millis), rec.Program.Clients[e.Client], e.Outcome)
		}
	}
	return all
}

// failing gives the first of a file's claims that does not hold or could not have failed, -1 if there is none.
func failing(ctx context.Context, name string, text []byte, n int) int {
	script, ds := dsl.Parse(name, text)
	if ds.HasErrors() || len(script.Expects) != n {
		return n - 1
	}
	st, _ := study.New(script, nil)
	if st == nil {
		return n - 1
	}
	f, err := st.Do(ctx, study.Options{})
	if err != nil || len(f.Items) != 1 || f.Items[0].Run == nil {
		return n - 1
	}
	return slices.IndexFunc(f.Items[0].Run.Claims, func(c study.Claim) bool { return c.Failed() || c.Inconclusive })
}
