package link

import (
	"bytes"
	"compress/flate"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

func TestALinkGivesBackEveryByte(t *testing.T) {
	t.Parallel()
	rng := rand.New(rand.NewPCG(1, 1))
	noise := make([]byte, MaxText) // cannot be compressed
	for i := range noise {
		noise[i] = byte(rng.Uint32())
	}
	pause, err := os.ReadFile(filepath.Join("..", "..", "..", "scenarios", "pause.dlk"))
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []Link{
		{nil, NoTick, ""}, {pause, 12, ""}, {pause, 0, "ä &t=5 #"}, {noise[:100], NoTick, ""}, {noise, 1_000_000_000, ""}, {bytes.Repeat([]byte("a"), MaxText), 3, ""},
		{[]byte("\xef\xbb\xbfa\r\n\x00\xff#1.&t=5\r"), NoTick, ""},
	} {
		s := want.String()
		for _, before := range []string{"", "https://example.org/play/?embed", "file:///tmp/a.b/page.html"} {
			got, err := Read(before + s)
			if err != nil || !bytes.Equal(got.Text, want.Text) || got.Tick != want.Tick || got.Run != want.Run {
				t.Errorf("%.20q at %d behind %q: %.20q at %d, %v", want.Text, want.Tick, before, got.Text, got.Tick, err)
			}
		}
		if got, err := Read(s[1:]); err != nil || !bytes.Equal(got.Text, want.Text) {
			t.Errorf("without its #: %.20q, %v", got.Text, err)
		}
	}
	if n := len((Link{pause, 12, ""}).String()); n > 700 {
		t.Errorf("pause.dlk takes %d characters", n)
	}
}

// Links lie in mails, slides and issues for years. One of each version stands here, and none may ever be changed or taken out.
func TestLinksOfEveryVersionCanBeRead(t *testing.T) {
	t.Parallel()
	const first = "# For ever.\r\nat 0 A acquire ttl 10\nat 1 A append \"é\"\n"
	for link, want := range map[string]string{
		"#1.UlZwyy9SSC1LLdLj5UosUTBQcFRITC4szSxKVSgpyVEwNACJGoJECwpS81IUlA6vVOICBAAA__8&t=12": first,
		"#1.U1Zwyy9SSC1LLdLj5UosUTBQcFRITC4szSxKVSgpyVEwNACJGoJECwpS81IUlA6vVOICAA&t=12":      first, // of a browser
	} {
		if got, err := Read(link); err != nil || string(got.Text) != want || got.Tick != 12 {
			t.Errorf("%s: %q at %d, %v", link, got.Text, got.Tick, err)
		}
	}
}

func TestWhatIsNoLinkIsExplained(t *testing.T) {
	t.Parallel()
	whole := Link{[]byte(strings.Repeat("at 0 A acquire ttl 10\nat 1 A read\n", 3)), NoTick, ""}.String()
	for address, want := range map[string]string{
		"":                                 "no link",
		"https://example.org/":             "no link",
		"https://example.org/#unfenced":    "no link",
		"#.abc":                            "no link",
		"#0.abc":                           "no link",
		"#-1.abc":                          "no link",
		"#2.abc":                           "version 2",
		"#1.":                              "end is missing",
		whole[:len(whole)-9]:               "end is missing",
		whole[:30]:                         "end is missing",
		whole[:30] + "…":                   `the character "…"`,
		whole[:30] + ")":                   `the character ")"`,
		whole + "AAAA":                     "damaged",
		"#1." + strings.Repeat("_", 40):    "damaged",
		"#1." + strings.Repeat("A", 3<<20): "longer than",
	} {
		if _, err := Read(address); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.60s: %v, want %q", address, err, want)
		}
	}
}

// A link of a megabyte can stand for a gigabyte. Reading it must not take more than a schedule does.
func TestALinkCannotFillTheMemory(t *testing.T) {
	const repeats = 900
	var packed bytes.Buffer
	w, err := flate.NewWriter(&packed, flate.BestCompression)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write(make([]byte, 1<<20)); err != nil {
		t.Fatal(err)
	}
	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}
	bomb := "#1." + letters.EncodeToString(bytes.Repeat(packed.Bytes(), repeats))
	if len(bomb) > MaxLength {
		t.Fatalf("the link has %d characters and would not even be looked at", len(bomb))
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err = Read(bomb)
	runtime.ReadMemStats(&after)
	if err == nil || !strings.Contains(err.Error(), "more than 1048576 bytes") {
		t.Errorf("%v", err)
	}
	if took := after.TotalAlloc - before.TotalAlloc; took > 16<<20 {
		t.Errorf("reading %d MiB took %d MiB of memory", repeats, took>>20)
	}
}

func FuzzRead(f *testing.F) {
	f.Add(Link{[]byte("at 0 A acquire ttl 10\n"), 12, ""}.String())
	f.Add("#2.abc")
	f.Fuzz(func(t *testing.T, address string) {
		got, err := Read(address)
		if err != nil {
			return
		}
		again, err := Read(got.String())
		if err != nil || !bytes.Equal(again.Text, got.Text) || again.Tick != got.Tick || len(got.Text) > MaxText {
			t.Errorf("%q at %d, then %q at %d, %v", got.Text, got.Tick, again.Text, again.Tick, err)
		}
	})
}
