package dsl

import (
	"bytes"
	"maps"
	"runtime"
	"slices"
	"strings"
	"testing"

	"dlock/internal/testutil/effort"
)

// hostileTexts returns texts that are made to be slow: each would be quadratic, or deep, for a front end that is not careful.
func hostileTexts() map[string]func(size int) string {
	repeat := func(s string, size int) string { return strings.Repeat(s, size/len(s)) }
	return map[string]func(size int) string{
		"open strings":     func(n int) string { return repeat("\"\n", n) },
		"one open string":  func(n int) string { return "scenario \"" + repeat("\\\"", n) },
		"odd characters":   func(n int) string { return repeat("$", n) },
		"bad bytes":        func(n int) string { return repeat("\xff", n) },
		"bad bytes, lines": func(n int) string { return repeat("\xff\n", n) },
		"opening braces":   func(n int) string { return repeat("run \"x\" {\n", n) },
		"closing braces":   func(n int) string { return repeat("}\n", n) },
		"braces on a line": func(n int) string { return repeat("{", n) },
		"nested blocks":    func(n int) string { return "at 0 A read {\n" + repeat("+1 read {\n", n) },
		"balanced blocks":  func(n int) string { return "at 0 A read {\n" + repeat("+1 read {\n", n/2) + repeat("}\n", n/10) },
		"parentheses":      func(n int) string { return "let a = " + repeat("(", n) },
		"minus signs":      func(n int) string { return "let a = " + repeat("-", n) + "1\n" },
		"nots":             func(n int) string { return "expect clean iff " + repeat("not ", min(n, 12_000)) + "1\n" },
		"sums":             func(n int) string { return repeat("let a = "+strings.Repeat("1+", 2000)+"1\n", n) },
		"a chain of lets":  func(n int) string { return numbered("let a% = b + a1%\n", n/20) },
		"a circle of lets": func(n int) string {
			return "let a = b\nlet b = " + repeat("a + ", min(n, 8000)) + "a\n" + numbered("let x% = a + b + x%\n", n/24)
		},
		"blocks that change lets": func(n int) string {
			k := min(n/60, MaxBlocks)
			return numbered("let z% = z1%\n", n/40) + numbered("run \"r%\" {\n let z1 = z11\n}\n", k)
		},
		"unknown names":   func(n int) string { return numbered("let abcdef% = ghijkl%\n", n/24) },
		"unknown clients": func(n int) string { return numbered("at 0 abc% read\nexpect at 0 abd% holds\n", n/45) },
		"unknown servers": func(n int) string { return repeat("at 0 s9 s99..s999 crash\n", n) },
		"many runs":       func(n int) string { return repeat("at 0 A acquire ttl 3\n", n/2) + numbered("run \"%\" {\n}\n", n/40) },
		"one long time": func(n int) string {
			return "at 1" + strings.Repeat("+1", 1500) + " A read\n" + repeat("at 0 A read\n", n)
		},
		"one long text": func(n int) string {
			return "at 0 A write \"" + strings.Repeat("x", 4000) + "\" # x\n" + repeat("at 0 A read # y\n", n)
		},
		"one long line": func(n int) string { return "at 0 A acquire ttl 3 " + repeat("on s1 ", n) },
		"uses of uses": func(n int) string {
			return numbered("steps a% {\nuse a%1\nuse a%1\n}\n", n/30) + "at 0 A use a1\n"
		},
		"doubled uses": func(n int) string {
			var b strings.Builder
			for i := range 40 {
				b.WriteString("steps a" + itoa(i) + " {\nuse a" + itoa(i+1) + "\nuse a" + itoa(i+1) + "\n}\n")
			}
			return b.String() + "steps a40 {\n}\nat 0 A use a0\n" + repeat("at 0 A use a39\n", n)
		},
		"long arguments": func(n int) string {
			return "steps a(n) {\n+0" + strings.Repeat("+n", 1500) + " read\n}\n" + repeat("at 0 A use a(1"+strings.Repeat("+1", 500)+")\n", n)
		},
		"many clients":       func(n int) string { return repeat("at 0 W1..W1000 acquire ttl 3 {\n+1 read\n}\n", n) },
		"unknown suffixes":   func(n int) string { return "at 0 A acquire ttl 3 " + repeat("xyz ", min(n, 16_000)) },
		"misspelt long word": func(n int) string { return repeat("x", n) + " on\n" },
	}
}

// Allocated bytes stand for work here, since they do not depend on the machine. BenchmarkHostileTexts has the times.
// The test is not parallel, because the count is that of the process.
func TestHostileTexts(t *testing.T) {
	for name, shape := range hostileTexts() {
		work := func(size int) uint64 {
			src := []byte(shape(size))
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			Parse("x.dlk", src)
			out, _ := Format(src, "x.dlk")
			runtime.ReadMemStats(&after)
			if len(out) > 8*len(src) {
				t.Errorf("%s: %d bytes are formatted into %d", name, len(src), len(out))
			}
			return after.TotalAlloc - before.TotalAlloc
		}
		size := max(effort.Of(16<<10), 4<<10) // enough for the longest line, and to reach maxSuggestions
		// Four times the text may cost eight times the work; quadratic growth would be sixteen.
		if small, large := work(size), work(4*size); large > 8*small {
			t.Errorf("%s: a text allocates %d bytes, and four times the text %d", name, small, large)
		}
	}
}

func BenchmarkHostileTexts(b *testing.B) {
	shapes := hostileTexts()
	for _, name := range slices.Sorted(maps.Keys(shapes)) {
		b.Run(name, func(b *testing.B) {
			src := []byte(shapes[name](64 << 10))
			b.ReportAllocs()
			for b.Loop() {
				Parse("x.dlk", src)
				Format(src, "x.dlk")
			}
		})
	}
}

// A limit stops at the limit and not before it.
func TestLimitsAreExact(t *testing.T) {
	effort.Slow(t, "it parses the largest files that there can be")
	t.Parallel()
	fits := map[string]string{
		"file":        "at 0 A read\n" + strings.Repeat("# x\n", MaxFileSize/4-3),
		"statements":  strings.Repeat("at 0 A read\n", MaxStatements),
		"parentheses": "let x = " + strings.Repeat("(", MaxNesting) + "1" + strings.Repeat(")", MaxNesting) + "\nat x A read\n",
		"blocks":      "at 0 A read\n" + numbered("run \"r%\" {\n}\n", MaxBlocks),
		"clients":     numbered("at 0 A% read\n", MaxClients),
		"name":        "at 0 " + strings.Repeat("A", MaxNameLength) + " read\n",
		"text":        "at 0 A read\nscenario \"" + strings.Repeat("x", MaxTextLength) + "\"\n",
		"line":        "at 0" + strings.Repeat("+1", MaxLineTokens/2-2) + " A read\n",
		"nesting":     "at 0 A read {\n" + strings.Repeat("+1 read {\n", MaxNesting-1) + strings.Repeat("}\n", MaxNesting),
		"parameters":  "steps x(" + strings.TrimSuffix(numbered("p%, ", MaxParameters), ", ") + ") {\n+p1 read\n}\nat 0 A use x(" + strings.TrimSuffix(strings.Repeat("1, ", MaxParameters), ", ") + ")\n",
		"uses":        numbered("steps x% {\n+0 read\n}\n", 1) + chain(MaxNesting) + "at 0 A use x" + itoa(MaxNesting) + "\n",
		"written out": "steps x {\n" + strings.Repeat("+0 read\n", 99) + "}\n" + strings.Repeat("at 0 A use x\n", MaxWritten/100),
		"servers":     "servers 1000\nat 0 s1000 crash\n",
	}
	for name, src := range fits {
		if _, ds := Parse("x.dlk", []byte(src)); len(ds) > 0 {
			t.Errorf("%s: %s %s", name, ds[0].Code, ds[0].Summary)
		}
	}
	deep := "at 0 A read {\n" + strings.Repeat("+1 read {\n", MaxNesting) + strings.Repeat("}\n", MaxNesting+1)
	if _, ds := Parse("x.dlk", []byte(deep)); len(ds) != 1 || ds[0].Code != CodeNestingTooDeep {
		t.Errorf("too deep: %v", ds)
	}
	if out, ds := Format([]byte(deep), "x.dlk"); out != nil || !ds.HasErrors() {
		t.Errorf("too deep: formatted with %v", ds)
	}
	if !bytes.Contains([]byte(pages()[0].rule), []byte("1 MiB")) || MaxFileSize != 1<<20 {
		t.Error("the page of the largest file names another size")
	}
}

// chain makes steps x2 that use x1, x3 that use x2 and so on.
func chain(n int) string {
	var b strings.Builder
	for i := 2; i <= n; i++ {
		b.WriteString("steps x" + itoa(i) + " {\nuse x" + itoa(i-1) + "\n}\n")
	}
	return b.String()
}

// What steps and lists of clients stand for has limits too.
func TestLimitsOfSteps(t *testing.T) {
	t.Parallel()
	one := "steps x1 {\n+0 read\n}\n"
	for name, c := range map[string]struct{ src, want string }{
		"parameters": {"steps x(" + strings.TrimSuffix(numbered("p%, ", MaxParameters+1), ", ") + ") {\n}\n", CodeArguments},
		"uses":       {one + chain(MaxNesting+1) + "at 0 A use x" + itoa(MaxNesting+1) + "\n", CodeNestingTooDeep},
		"statements": {"steps x {\n" + strings.Repeat("+0 read\n", 99) + "}\n" + strings.Repeat("at 0 A use x\n", MaxWritten/100+1), CodeTooManyStatements},
		"bytes":      {"steps x(t) {\n" + strings.Repeat("+0 write t\n", 500) + "}\nat 0 A use x(\"" + strings.Repeat("x", MaxTextLength) + "\")\n", CodeTooManyStatements},
		"clients":    {"at 0 A1..A1001 read\n", CodeTooManyClients},
	} {
		if _, ds := Parse("x.dlk", []byte(c.src)); len(ds) == 0 || ds[0].Code != c.want {
			t.Errorf("%s: %v, want %s", name, ds, c.want)
		}
	}
}

// A file that is no text is told once, and not line by line.
func TestNoText(t *testing.T) {
	binary := make([]byte, 4000)
	for i := range binary {
		binary[i] = byte(i*7 + i/256)
	}
	sparse := []byte("at 0 A read\n" + strings.Repeat("\x80\x81 ab\n", 50))
	for name, c := range map[string]struct {
		src  []byte
		want string
	}{
		"a program":          {append([]byte("\x7fELF\x02\x01\x01\x00"), binary...), "D010 1-1 this is not a text file | name a file with a schedule; such files end in .dlk"},
		"cut UTF-16":         {[]byte("\xff\xfea\x00t\x00 \x000"), "D010 1-1 this is not a text file | it looks like UTF-32 or damaged UTF-16; save it as UTF-8"},
		"no zero byte":       {sparse, "D010 1-1 this is not a text file | name a file with a schedule; if this is one, save it as UTF-8"},
		"one odd byte":       {[]byte("at 0 A read\n# a caf\xe9 and a café\n"), "D010 8-9 byte 0xE9 is not valid UTF-8 | save the file as UTF-8"},
		"a zero in a script": {[]byte("at 0 A read\nat 1 A \x00\n"), "D010 1-1 this is not a text file | name a file with a schedule; such files end in .dlk"},
	} {
		_, ds := Parse("x.dlk", c.src)
		if len(ds) != 1 || said(ds[0]) != c.want {
			t.Errorf("%s: %v, want %s", name, ds, c.want)
		}
		if out, ds := Format(c.src, "x.dlk"); out != nil || !ds.HasErrors() {
			t.Errorf("%s: formatted", name)
		}
	}
}
