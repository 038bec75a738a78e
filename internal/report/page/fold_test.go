package page

import (
	"strings"
	"testing"
)

func TestFullStopIsNotAlone(t *testing.T) {
	for n := 1; n < 40; n++ {
		lines := wrap([]Span{Say("a law is "), Bad.Say("broken now"), Say(".")}, n)
		for i, line := range lines {
			if s := Cell(line).Width(); s == 1 && line[0].text == "." && n > len("broken.") {
				t.Errorf("in %d columns line %d is a full stop", n, i+1)
			}
		}
	}
}

// A large number that is longer than its line goes on after a comma, if a group has room.
func TestGroupsOfDigitsStayWhole(t *testing.T) {
	number := "in 1,234,567,890,123,456 members"
	for n := 4; n < 30; n++ {
		lines := Fold(number, n)
		for i, line := range lines[:len(lines)-1] {
			if line[len(line)-1] != ',' && strings.ContainsAny(line[len(line)-1:], "0123456789") && strings.HasPrefix(lines[i+1], ",") {
				t.Errorf("in %d columns a line starts with a comma: %q", n, lines)
			}
			if last := line[strings.LastIndexByte(line, ',')+1:]; len(last) < 3 && strings.Trim(last, "0123456789") == "" && last != "" && line != "1" {
				t.Errorf("in %d columns a group is broken: %q", n, lines)
			}
		}
		if got := strings.Join(strings.Fields(strings.Join(lines, "")), ""); got != strings.ReplaceAll(number, " ", "") {
			t.Errorf("in %d columns: %q", n, lines)
		}
	}
}
