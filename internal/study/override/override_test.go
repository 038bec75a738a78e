package override

import (
	"slices"
	"testing"
)

func TestConfigurationPartsKeepNamesAndTextsWhole(t *testing.T) {
	names := []string{"late", "late, by one", "a=b"}
	for text, want := range map[string][]string{
		"late, by one":          {"late, by one"},
		"late, by one,stall=3":  {"late, by one", "stall=3"},
		"late,stall=3":          {"late", "stall=3"},
		"a=b,servers=3":         {"a=b", "servers=3"},
		`initial="a,b",stall=3`: {`initial="a,b"`, "stall=3"},
		"fencing=on,servers=3":  {"fencing=on", "servers=3"},
		"later, and more,x=1":   {"later", " and more", "x=1"},
	} {
		if got := Split(text, names); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
