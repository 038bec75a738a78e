package selection

import (
	"fmt"
	"strings"
	"testing"

	"dlock/dsl"
	"dlock/dsl/compile"
)

func script() *dsl.Script {
	return &dsl.Script{Blocks: []*dsl.Block{
		{Name: "family", Kind: dsl.ExploreBlock}, {Name: "first", Kind: dsl.RunBlock}, {Name: "a,b", Kind: dsl.RunBlock}, {Name: "grid", Kind: dsl.SweepBlock},
	}}
}

func TestCompare(t *testing.T) {
	for texts, want := range map[string]string{
		"servers=3":     "first+0 first+1 <nil>",
		"a,b":           "first+0 a,b+0 <nil>",
		"a,b,servers=3": "a,b+0 a,b+1 <nil>",
		"family as-is":  "family+0 first+0 <nil>",
		"first":         `"first" is the run as the file has it`,
		"grid":          `"grid" is a sweep`,
		"firs":          `there is no run "firs"; did you mean "first"?`,
		"":              `there is no run ""`,
		"x=1,x=2":       "x=1,x=2: x is set twice",
	} {
		all, err := Compare(script(), "", strings.Split(texts, " "))
		got := ""
		for _, c := range all {
			got += fmt.Sprintf("%s+%d ", c.Run, len(c.Overrides))
		}
		if got += fmt.Sprint(err); !strings.HasPrefix(got, want) {
			t.Errorf("%q: %s, want %s", texts, got, want)
		}
	}
}

func TestSweeps(t *testing.T) {
	for run, want := range map[string][2]string{ // without and with an axis
		"":       {"[grid] <nil>", "[] <nil>"},
		"grid":   {"[grid] <nil>", "is a sweep"},
		"first":  {"is a run", "[first] <nil>"},
		"family": {"is an explore block", "is an explore block"},
		"other":  {`there is "grid"`, `there is "a,b", "first"`},
	} {
		for i, axes := range [][]compile.AxisSpec{nil, {{Name: "servers"}}} {
			if got := fmt.Sprint(Sweeps(script(), run, axes)); !strings.Contains(got, want[i]) {
				t.Errorf("%q over %v: %s, want %s", run, axes, got, want[i])
			}
		}
	}
}
