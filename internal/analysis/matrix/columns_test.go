package matrix

import (
	"fmt"
	"strings"
	"testing"
)

func TestConfigurations(t *testing.T) {
	tests := []struct {
		axes []string
		want string // "" for an error
	}{
		{[]string{"fencing=off,on"}, "[{fencing off}] [{fencing on}]"},
		{[]string{"a=1..3:2", "b=x,-4"}, "[{a 1} {b x}] [{a 1} {b -4}] [{a 3} {b x}] [{a 3} {b -4}]"},
		{[]string{"a=-999999999999999999..999999999999999999:999999999999999999"}, "[{a -999999999999999999}] [{a 0}] [{a 999999999999999999}]"},
		{[]string{"a=-999999999999999999..999999999999999999"}, ""},
		{[]string{"a=3..1"}, ""},
		{[]string{"a"}, ""},
		{[]string{"a=1..9", "b=1..9"}, ""},
	}
	for _, tt := range tests {
		got, err := configurations(tt.axes)
		text := strings.Trim(fmt.Sprint(got), "[]")
		if want := strings.Trim(tt.want, "[]"); err != nil != (want == "") || err == nil && text != want {
			t.Errorf("configurations(%q) = %s, %v, want %s", tt.axes, text, err, want)
		}
	}
}
