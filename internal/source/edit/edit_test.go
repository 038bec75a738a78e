package edit

import (
	"testing"

	"dlock/dsl"
)

func TestApplyResolvesOverlaps(t *testing.T) {
	got := Apply("abcdef", Edit{Lo: 1, Hi: 2, Text: "x"}, Delete(1, 4), Edit{Lo: 2, Hi: 3, Text: "y"}, Insert(1, "1"), Insert(1, "2"), Insert(4, "3"))
	if got != "a123ef" {
		t.Error(got)
	}
}

func TestDropBlock(t *testing.T) {
	d := Read("at 0 A write \"#{\" when rejected { # own\r\n+1 read\r\n} when accepted { # next\r\n}\r\n")
	for i, want := range []string{
		"at 0 A write \"#{\" when accepted { # own\r\n}\r\n",
		"at 0 A write \"#{\" when rejected { # own\r\n+1 read\r\n}\r\n",
	} {
		if got := d.With(d.DropBlock(d.Top[0], i)...).Text; got != want {
			t.Errorf("block %d: %q", i, got)
		}
	}
}

func TestSetTime(t *testing.T) {
	for _, c := range []struct {
		text string
		v    int64
		want string
	}{
		{"at(any 1..3)A read", 2, "at 2 A read"},
		{"at min ((any 1..3)) A read", 2, "at min (2) A read"},
		{"at 9 - (any -3..3) A read", -2, "at 9 - (-2) A read"},
		{"at 0 A\tclock\tany -3..3", 2, "at 0 A\tclock\t+2"},
		{"at 0 A clock +any -3..3", -2, "at 0 A clock -2"},
	} {
		script, ds := dsl.Parse("", []byte(c.text))
		if ds.HasErrors() {
			t.Fatal(ds)
		}
		d := Read(c.text)
		for _, e := range []dsl.Expr{script.Steps[0].When.At, script.Steps[0].ClockBy} {
			dsl.WalkExpr(e, func(e dsl.Expr) bool {
				if a, ok := e.(*dsl.Any); ok {
					d = d.With(d.SetTime(a.Hole.Span, c.v, false))
				}
				return true
			})
		}
		if d.Text != c.want+"\n" {
			t.Errorf("%q: got %q, want %q", c.text, d.Text, c.want)
		}
	}
}
