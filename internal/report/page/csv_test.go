package page

import (
	"bytes"
	"encoding/csv"
	"testing"
)

func TestCSVCellsAreNoFormulas(t *testing.T) {
	for cell, want := range map[string]string{
		"=1+1": "'=1+1", "+1": "'+1", "@SUM(A1)": "'@SUM(A1)", "-1+1": "'-1+1", "-A1": "'-A1", "＝1": "'＝1", "  =1": "'  =1",
		"\t=1": `\t=1`, "\r=1": `\x0d=1`, "a\n=1": `a\n=1`, "\ufeff=1": `\ufeff=1`,
		"": "", "-12": "-12", "12": "12", "a=1": "a=1", `a",=1`: `a",=1`,
	} {
		var b bytes.Buffer
		w := csv.NewWriter(&b)
		if err := WriteCSV(w, []string{cell, "next"}); err != nil {
			t.Fatal(err)
		}
		w.Flush()
		if got, err := csv.NewReader(&b).Read(); err != nil || len(got) != 2 || got[0] != want {
			t.Errorf("%q is read as %q, %v; want %q", cell, got, err, want)
		}
	}
}
