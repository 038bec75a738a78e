package study

import (
	"context"
	"fmt"
	"math/big"
	"math/rand/v2"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/internal/testutil/effort"
)

// said is a random schedule that is told twice: with steps, uses and lists of clients, and expanded.
type said struct {
	rng         *rand.Rand
	short, long strings.Builder
	steps       []named
	open        bool // numbers of steps may be left open
}

// named is steps with a number n and a text t.
type named struct{ lines []told }

// told is a line of steps. Its own tick is at, or with n the parameter and at; a verb of "use" puts steps in.
type told struct {
	at    int
	n     bool
	verb  string
	text  bool // the parameter follows the verb, or `me`
	me    bool
	use   int
	give  int // to the steps that are used
	block []told
	open  int // the tick is `any 0..open`
}

func (s *said) define() {
	d := named{}
	for range 1 + s.rng.IntN(4) {
		d.lines = append(d.lines, s.tell(true))
	}
	s.steps = append(s.steps, d)
	fmt.Fprintf(&s.short, "steps job%d(n, t) {\n", len(s.steps))
	s.body(d.lines)
	s.short.WriteString("}\n")
}

func (s *said) tell(deep bool) told {
	l := told{at: s.rng.IntN(4), n: s.rng.IntN(3) == 0}
	switch k := s.rng.IntN(8); {
	case k == 0 && len(s.steps) > 0:
		l.verb, l.use, l.give = "use", s.rng.IntN(len(s.steps)), s.rng.IntN(3)
	case k < 4:
		l.verb, l.text, l.me = "append", true, s.rng.IntN(2) == 0
	default:
		l.verb = []string{"read", "release", "check", "renew ttl 3"}[s.rng.IntN(4)]
	}
	if s.open && l.verb != "use" && s.rng.IntN(4) == 0 {
		l.n, l.open = false, 1+s.rng.IntN(2)
	}
	if l.verb == "append" && deep && s.rng.IntN(3) == 0 {
		l.block = []told{s.tell(false), s.tell(false)}
	}
	return l
}

func (s *said) body(lines []told) {
	for _, l := range lines {
		tick := strconv.Itoa(l.at)
		switch {
		case l.open > 0:
			tick = fmt.Sprintf("(any 0..%d)", l.open)
		case l.n:
			tick = "n + " + tick
		}
		fmt.Fprintf(&s.short, "+%s %s", tick, l.verb)
		text := " t"
		if l.me {
			text = " me"
		}
		switch {
		case l.verb == "use":
			fmt.Fprintf(&s.short, " job%d(n + %d,%s)", l.use+1, l.give, text)
		case l.text:
			s.short.WriteString(text)
		}
		if l.block != nil {
			s.short.WriteString(" {\n")
			s.body(l.block)
			s.short.WriteString("}")
		}
		s.short.WriteString("\n")
	}
}

// writeOut writes lines as people would without steps. begin gives the start of a line that comes so many ticks later.
func (s *said) writeOut(lines []told, client string, n int, t string, begin func(tick string) string, after int) {
	for _, l := range lines {
		at := after + l.at
		if l.n {
			at += n
		}
		text := t
		if l.me {
			text = client
		}
		if l.verb == "use" {
			s.writeOut(s.steps[l.use].lines, client, n+l.give, text, begin, at)
			continue
		}
		tick := strconv.Itoa(at)
		if l.open > 0 {
			tick = fmt.Sprintf("%d + (any 0..%d)", after, l.open)
		}
		fmt.Fprintf(&s.long, "%s %s", begin(tick), l.verb)
		if l.text {
			fmt.Fprintf(&s.long, " %q", text)
		}
		if l.block != nil {
			s.long.WriteString(" {\n")
			s.writeOut(l.block, client, n, t, plus, 0)
			s.long.WriteString("}")
		}
		s.long.WriteString("\n")
	}
}

func plus(tick string) string { return "+" + tick }

// schedule tells some workers that do the same, one client that uses steps at a time of the schedule, and perhaps one that does
// so again and again.
func (s *said) schedule() {
	for range 1 + s.rng.IntN(3) {
		s.define()
	}
	use := func() (int, int, string) {
		return s.rng.IntN(len(s.steps)), s.rng.IntN(3), string(rune('a' + s.rng.IntN(3)))
	}
	workers, ttl := 2+s.rng.IntN(2), 2+s.rng.IntN(6)
	job, n, t := use()
	fmt.Fprintf(&s.short, "at 0 W1..W%d acquire ttl %d retry every 2 until 9 {\n  use job%d(%d, %q)\n}\n", workers, ttl, job+1, n, t)
	for w := range workers {
		fmt.Fprintf(&s.long, "at 0 W%d acquire ttl %d retry every 2 until 9 {\n", w+1, ttl)
		s.writeOut(s.steps[job].lines, fmt.Sprintf("W%d", w+1), n, t, plus, 0)
		s.long.WriteString("}\n")
	}
	if s.open {
		return
	}
	job, n, t = use()
	fmt.Fprintf(&s.short, "at 3 A, B use job%d(%d, %q)\n", job+1, n, t)
	for _, c := range []string{"A", "B"} {
		s.writeOut(s.steps[job].lines, c, n, t, func(tick string) string { return "at 3 + " + tick + " " + c }, 0)
	}
	job, n, t = use()
	fmt.Fprintf(&s.short, "every 5 from 1 to 12 A use job%d(%d, %q)\n", job+1, n, t)
	s.writeOut(s.steps[job].lines, "A", n, t, func(tick string) string { return "every 5 from 1 + " + tick + " to 12 + " + tick + " A" }, 0)
}

// record writes a run as text, without the numbers of its lines.
func record(v reflect.Value, b *strings.Builder) {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			if name := v.Type().Field(i).Name; name != "Line" && name != "Program" {
				b.WriteString(name + " ")
				record(v.Field(i), b)
			}
		}
	case reflect.Slice:
		for i := range v.Len() {
			record(v.Index(i), b)
			b.WriteString("\n")
		}
	default:
		fmt.Fprintf(b, "%v ", v)
	}
}

// A file with steps and lists of clients runs as its expansion.
func TestStepsAreTheirLines(t *testing.T) {
	t.Parallel()
	for seed := range uint64(effort.Of(1000)) {
		s := said{rng: rand.New(rand.NewPCG(seed, 1))}
		s.schedule()
		var told [2]string
		for i, text := range []string{s.short.String(), s.long.String()} {
			script, ds := dsl.Parse("x.dlk", []byte(text))
			if ds.HasErrors() {
				t.Fatalf("seed %d: %v\n%s", seed, ds, text)
			}
			st, ds := New(script, nil)
			if st == nil {
				t.Fatalf("seed %d: %v\n%s", seed, ds, text)
			}
			f, err := st.Do(context.Background(), Options{Jobs: 1})
			if err != nil {
				t.Fatal(err)
			}
			var b strings.Builder
			record(reflect.ValueOf(*f.Items[0].Run.Record), &b)
			told[i] = b.String()
		}
		if told[0] != told[1] {
			t.Fatalf("seed %d: the runs differ\n%s\n---\n%s", seed, s.short.String(), s.long.String())
		}
	}
}

// Counting the members of a family with steps gives what walking them gives, and what the file gives that is expanded.
func TestStepsInFamilies(t *testing.T) {
	t.Parallel()
	sums := func(e *Explore) string {
		var b strings.Builder
		fmt.Fprintln(&b, e.Members, e.Clean, e.Broken)
		for _, c := range e.Classes {
			fmt.Fprintln(&b, c.Final, c.Broken, c.Members)
		}
		return b.String()
	}
	found := 0
	for seed := uint64(0); found < effort.Of(100) && seed < 5000; seed++ {
		s := said{rng: rand.New(rand.NewPCG(seed, 2)), open: true}
		s.schedule()
		const family = "maybe at 3 W1..W2 pause for 2\nexplore \"all\" {\n  ties any\n}\n"
		const written = "maybe at 3 W1 pause for 2\nmaybe at 3 W2 pause for 2\nexplore \"all\" {\n  ties any\n}\n"
		short, long := s.short.String()+family, s.long.String()+written
		const most = 1000
		counted := exploreText(t, short, Options{Jobs: 1, Limit: 10_000})
		if counted.Inconclusive() || counted.Members.Cmp(big.NewInt(most)) > 0 && seed%10 != 0 { // a count that is too large shows in the tenth
			continue
		}
		walked := exploreText(t, short, Options{Jobs: 1, Brute: true, Limit: most})
		if walked.Inconclusive() {
			if counted.Members.Cmp(big.NewInt(most)) <= 0 {
				t.Fatalf("seed %d: counted %v members, and walking finds more\n%s", seed, counted.Members, short)
			}
			continue
		}
		found++
		byHand := exploreText(t, long, Options{Jobs: 1})
		if a, b, c := sums(walked), sums(counted), sums(byHand); a != b || b != c {
			t.Fatalf("seed %d: walked %s\ncounted %s\nexpanded %s\n%s", seed, a, b, c, short)
		}
		for i, w := range counted.Smallest {
			if w.Harm != byHand.Smallest[i].Harm || w.Source != "" && byHand.Smallest[i].Source != "" && w.InPlace != byHand.Smallest[i].InPlace {
				t.Fatalf("seed %d: the witnesses differ:\n%s\n---\n%s", seed, w.Source, byHand.Smallest[i].Source)
			}
		}
	}
	if found == 0 {
		t.Fatal("no family was small enough")
	}
}
