package compile

import (
	"strings"
	"testing"

	"dlock/dsl"
)

func TestProposedWhereLineIsASnippet(t *testing.T) {
	script, _ := dsl.Parse("t.dlk", []byte("let x = any 0..3\nat x - 1 A read\n"))
	_, ds := Explore(script, nil)
	if len(ds) != 1 || ds[0].Snippet != "`where x - 1 >= 0`" || !strings.HasSuffix(ds[0].Hint, " "+ds[0].Snippet) {
		t.Errorf("got %+v", ds)
	}
}
