package dsl

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"
)

func inUTF16(text string, order binary.AppendByteOrder) string {
	var out []byte
	for _, unit := range utf16.Encode([]rune("\ufeff" + text)) {
		out = order.AppendUint16(out, unit)
	}
	return string(out)
}

func TestTypedInputFormatsToTheCleanFile(t *testing.T) {
	const clean = "at 0 Zoë write \"€; //\"  # it\nexpect no stale-write\n"
	for _, typed := range []string{
		inUTF16(clean, binary.LittleEndian),
		inUTF16(strings.ReplaceAll(clean, "\n", "\r"), binary.BigEndian),
		"at\xa00 Zo\xeb write \x93\x80; //\x94 # it\nexpect no stale-write",
		"At 0 Zoë WRITE „€; //“; // it\r\nExpect No Stale-Write ;\r\n",
		"\ufeff\n```dlk\n" + clean + "```\n\n",
		"~~~\n" + strings.Replace(clean, `/"`, "/”", 1) + "~~~",
	} {
		if got, ds := Format([]byte(typed), ""); string(got) != clean {
			t.Errorf("%q gives %q, %v", typed, got, ds)
		}
	}
}

func TestCapitalisedNamesStay(t *testing.T) {
	for typed, want := range map[string]string{
		"AT 0 Read Read\nEXPECT AT 0 Read HEARD":      "at 0 Read read\nexpect at 0 Read heard",
		"LET TTL = 5\nAT 0 A ACQUIRE TTL TTL ON S1":   "let TTL = 5\nat 0 A acquire ttl TTL on s1",
		"AT 0 S1..S3 CRASH\nAT 1 RESOURCE FORGET":     "at 0 s1..s3 crash\nat 1 resource forget",
		"At 0 S1 read\nat 1 S1 crash":                 "at 0 S1 read\nat 1 S1 crash",
		"At 0 Lock-Server read\nat 1 Cut Lock-Server": "at 0 Lock-Server read\nat 1 cut Lock-Server",
		"at 0 S1 crash":                        "at 0 S1 crash",
		"at any 1..3 Step read":                "at any 1..3 Step read",
		"at 0 A write \"AT “a”\u00a0;\" # AT;": "at 0 A write \"AT “a”\u00a0;\" # AT;",
	} {
		if got := Normalise([]byte(typed)); string(got) != want {
			t.Errorf("%q gives %q", typed, got)
		}
	}
}

func TestAmbiguousInputNamesTheCause(t *testing.T) {
	for typed, cause := range map[string]string{
		"let a = 4\nlet b = a // 2":                                "division or a comment",
		"\n# a\rat 0 A read\n":                                     "mixes CR and LF",
		"at 0 Zoë read\nat 1 Zo\xeb read":                          "mixes encodings",
		"at 0 A read\n```\nat 1 A read":                            "Markdown fence",
		"\nat 0 A write “x":                                        "curly quote",
		"\nat 0 A read; at 1 A read":                               "a line of its own",
		"\nat 0 W1-W3 read":                                        "W1..W3",
		"\nat 0 A\u200b read":                                      "U+200B",
		"```\nlock jobs:42\n```":                                   `"jobs:42"`,
		"\nlock \"\"":                                              "empty",
		"lock a\nat 0 A acquire \"b:1\" ttl 1":                     `lock "b:1"`,
		"\nat 0 A acquire \"A\" ttl 1\nat 0 B acquire \"B\" ttl 1": `as "A"`,
	} {
		_, ds := Parse("", []byte(typed))
		if !slices.ContainsFunc(ds, func(d Diagnostic) bool {
			return d.Severity == Error && d.Span.Start.Line == 2 && strings.Contains(d.Summary+d.Detail+d.Hint, cause)
		}) {
			t.Errorf("%q: %v, want %q on line 2", typed, ds, cause)
		}
	}
}

func TestNamesInEveryPlace(t *testing.T) {
	const text = `let lease = 5
lock LOCK { lock-delay lease-1 }
resource "a b" guarded by LOCK
at lease-1 NAME acquire LOCK ttl lease-1 {
  +lease-1 write me to LOCK
  +1 renew ttl 3 LOCK
  every 1 from +1 to +2 read LOCK
}
every 1 from 0 to lease-1 pod-8..pod-9, NAME read "a b"
at min(1, 2) cut NAME from s1..s2
at 3 NAME clock-5
ask at 4 NAME "?"
expect at lease-1 NAME holds LOCK
expect NAME token lease-1 of LOCK
`
	for _, name := range []string{"pod-0", "worker.1", "api-server", "web-7d9f8-x2k", "Zoë", "節点", "lease-1", "read-1", "cut-1", "to-do", "at-1", "db-1.5s", "s3-sync", "lock-delay-1", "a--b", "ttl-1"} {
		for _, lock := range []string{name, `"` + name + `:#"`} {
			src := []byte(strings.NewReplacer("NAME", name, "LOCK", lock).Replace(text))
			script, ds := Parse("", src)
			if ds.HasErrors() || script.Millis || !slices.Equal(script.Clients, []string{name, "pod-8", "pod-9"}) || QuoteName(script.Locks[0].Name) != lock {
				t.Errorf("%s, %s: clients %v, %v", name, lock, script.Clients, ds)
			}
			checkFormat(t, src)
		}
	}
}

func TestOneQuotedLockNeedsNoDeclaration(t *testing.T) {
	script, ds := Parse("", []byte("at 0 A acquire \"jobs:42\" ttl 5\nat 1 A write \"x\"\nat 2 A release"))
	if ds.HasErrors() || script.Steps[1].Of != "jobs:42" || !slices.Equal(script.Steps[2].Locks, []string{"jobs:42"}) {
		t.Errorf("%+v, %v", script.Steps, ds)
	}
}

// Commands normalise a text and Parse does so again, so offsets are only right if the second time changes nothing.
func FuzzNormalise(f *testing.F) {
	f.Add([]byte("```\nLet a = 4 // 2;\nAT a-1 pod-0, S1 Acquire “j:1” TTL\u00a05; // c\nExpect at 1 pod-0 holds \"j:1\"\n```"))
	f.Add([]byte("lock a.b\rat 0 Zo\xeb write \x93x\x94 to a.b\rAt 1 S1 crash"))
	f.Add([]byte(inUTF16("at 0 cut a-1\r\n", binary.LittleEndian)))
	f.Fuzz(func(t *testing.T, src []byte) {
		once := Normalise(src)
		if twice := Normalise(once); !bytes.Equal(once, twice) {
			t.Fatalf("%q, then %q", once, twice)
		}
		Occurrences(src)
		checkFormat(t, once)
	})
}
