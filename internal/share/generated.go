package share

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"regexp"

	"dlock/dsl"
	"dlock/internal/disk"
	"dlock/internal/report/picture"
	"dlock/internal/source/display"
	"dlock/internal/web"
)

// CheckSchedule returns an error for a report, a figure or a link that is given as a schedule.
func CheckSchedule(name string, text []byte) error {
	var what string
	command := "extract"
	switch {
	case bytes.HasPrefix(text, []byte(web.Begins)):
		what = "report"
	case bytes.HasPrefix(text, []byte(picture.Begins)):
		what = "figure"
	case IsLink(string(text)):
		what, command = "link", "open"
	default:
		return nil
	}
	return fmt.Errorf("%s is a %s and no schedule; `dlock %s %s` gives back the schedule in it", display.Path(name), what, command, dsl.ShellFile(name))
}

// Replaceable reports whether overwriting a file loses none of the user's work: it is missing or empty, or dlock generated it.
func Replaceable(path string) (bool, error) {
	const most = 1 << 20 // a part can be large, and a schedule has its title near the top
	text, err := disk.ReadAtMost(path, most)
	if errors.Is(err, fs.ErrNotExist) {
		return true, nil
	}
	const part = `{"dlock":`
	begins := func(prefix string) bool { return bytes.HasPrefix(text, []byte(prefix)) }
	title := regexp.MustCompile(`(?m)^(scenario|run) ".*\b(member that breaks |schedule that breaks .*, shrunk from )`)
	return len(text) == 0 || begins(part) || begins(picture.Begins) || begins(web.Begins) || title.Match(text), err
}
