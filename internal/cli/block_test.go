package cli

import (
	"errors"
	"os"
	"strings"
	"testing"
)

// blocks has one block of each kind. The sweep breaks its claims where p is more than 2.
const blocks = `scenario "blocks"
servers 1
let p = 5
run "plain" {
  at 0 A acquire ttl 3
  at 1 A write "A"
}
sweep "swept" over p in 1..6 {
  at 0 A acquire ttl 3
  at p A write "A"
  expect no unlocked-write
  expect unlocked-write iff p > 3
  expect final "A"
  expect A never rejected
}
explore "open" {
  at 0 A acquire ttl any 3..5
  at 4 A write "A"
}
`

// A name of a block of another kind is answered with what it is, and with the command that takes it.
func TestRunFlagNamesTheOtherKind(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "f.dlk", blocks)
	const sweep = "\"swept\" is a sweep; `dlock sweep f.dlk --run swept` runs all of it, and `dlock run f.dlk --run swept --set p=1` one cell\n"
	const open = "\"open\" is an explore block; `dlock explore f.dlk --run open` takes it\n"
	const plain = "\"plain\" is a run; `dlock run f.dlk --run plain` takes it\n"
	const cell = "\"swept\" is a sweep, and this command is about one run; choose a cell, as in --set p=1\n"
	const vary = "\"plain\" is a run; say what to vary with --over, as in --over servers=1,3,5\n"
	for args, want := range map[string]string{
		"explore --run plain":                  plain,
		"explore --run swept":                  sweep,
		"explore --export promela --run plain": plain,
		"sweep --run plain":                    vary,
		"sweep --run open":                     open,
		"why --run swept":                      cell,
		"margin --run swept":                   cell,
		"shrink --keep overlap --run swept":    cell,
		"compare --run swept fencing=on":       sweep,
		"compare plain swept":                  sweep,
		"sweep --run none":                     "there is no run \"none\"; there is \"swept\"\n",
		"explore --run none":                   "there is no run \"none\"; there is \"open\"\n",
		"why --run none":                       "there is no run \"none\"; there is \"open\", \"plain\", \"swept\"\n",
	} {
		words := strings.Fields(args)
		words = append(words[:1:1], append([]string{"f.dlk"}, words[1:]...)...)
		if code, out, err := invoke(t, words...); code != int(unusable) || out != "" || err != "dlock: "+want {
			t.Errorf("%q ends with %d, prints %q and says\n%swant\ndlock: %s", words, code, out, err, want)
		}
	}
}

// The command that a failing sweep names works, checks the claims in that cell, and so do the commands about single runs.
func TestCellOfASweep(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "f.dlk", blocks)
	code, out, _ := invoke(t, "sweep", "f.dlk", "--width", "200")
	if code != int(refuted) || !strings.Contains(out, "      dlock run f.dlk --run swept --set p=3\n") || !strings.Contains(out, "true in every cell: unlocked-write iff p > 2") {
		t.Fatalf("the sweep ends with %d:\n%s", code, out)
	}
	for _, tt := range []struct {
		set  []string
		code status
		want string
	}{
		{[]string{"--set", "p=3"}, refuted, "Claims  2 of 4 fail\n"},
		{[]string{"--set", "p=4"}, refuted, "Claims  1 of 4 fail\n"},
		{[]string{"--set", "p=2"}, ok, "Claims  4 hold\n"}, // also the one that is vacuous in each single cell
		{[]string{"--set", "p=7"}, ok, "Claims  not checked"},
		{[]string{"--set", "p=3", "--servers", "1"}, ok, "Claims  not checked"},
	} {
		code, out, err := invoke(t, append([]string{"run", "f.dlk", "--run", "swept"}, tt.set...)...)
		if code != int(tt.code) || !strings.Contains(out, tt.want) {
			t.Errorf("run %q ends with %d, want %d and %q:\n%s%s", tt.set, code, tt.code, tt.want, out, err)
		}
	}
	for _, tt := range []struct {
		args []string
		code status
	}{
		{[]string{"why", "f.dlk"}, refuted}, // a claim fails in the cell
		{[]string{"margin", "f.dlk"}, ok},
		{[]string{"shrink", "f.dlk", "--keep", "unlocked-write"}, ok},
	} {
		code, out, err := invoke(t, append(tt.args, "--run", "swept", "--set", "p=3")...)
		if code != int(tt.code) || !strings.Contains(out, "unlocked-write") {
			t.Errorf("%q of a cell ends with %d, want %d:\n%s%s", tt.args, code, tt.code, out, err)
		}
	}
}

func TestQuietIsNotForJSON(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "f.dlk", blocks)
	for _, format := range []string{"--json", "--format=json"} {
		if code, out, err := invoke(t, "run", "f.dlk", "--quiet", format); code != int(unusable) || out != "" || !strings.Contains(err, "always prints everything") {
			t.Errorf("it ends with %d, prints %q and says %s", code, out, err)
		}
	}
}

// Advice to name files is given only where it leaves some to record.
func TestUpdateAdvisesOnlyWhatHelps(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "good.dlk", starter)
	put(t, "bad.dlk", strings.Replace(starter, `final "AB"`, `final "BA"`, 1))
	put(t, "broken.dlk", "at 0\n")
	for args, advised := range map[string]bool{"bad.dlk": false, "bad.dlk good.dlk": true, "broken.dlk --force": false, "broken.dlk good.dlk --force": true} {
		_, _, err := invoke(t, append([]string{"test", "--update"}, strings.Fields(args)...)...)
		if got := strings.Contains(err, "FILE…") || strings.Contains(err, "name only"); got != advised || !strings.Contains(err, "no golden was changed") {
			t.Errorf("%s: advised to name files is %v, want %v: %s", args, got, advised, err)
		}
	}
}

// A new script has a name, and no refused one leaves a file.
func TestNamesOfNewScripts(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{".", "..", "a/..", "a/", "../", " ", "a ", ".dlk", ".hidden", "a/.dlk", "...", "-x", "X.DLK", "b\nc", "a\x1b[1m"} {
		for _, args := range [][]string{{"new", "--", name}, {"new", "--from", "pause", "--", name}, {"examples", "pause", "-o", name}} {
			if code, out, err := invoke(t, args...); code != int(unusable) || out != "" || !strings.Contains(err, "cannot be the name of a script") {
				t.Errorf("%q ends with %d, prints %q and says %s", args, code, out, err)
			}
		}
	}
	if left, err := os.ReadDir("."); err != nil || len(left) > 0 {
		t.Errorf("files were written: %v, %v", left, err)
	}
	for _, name := range []string{"mine", "a/b.dlk", "../" + "x", "v1.2"} {
		if code, _, err := invoke(t, "new", name); code != 0 {
			t.Errorf("dlock new %s ends with %d: %s", name, code, err)
		}
	}
}

func endsAs(err error, s status) bool {
	var e ended
	return errors.As(err, &e) && e.status == s
}
