package cli

import (
	"io/fs"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"dlock/internal/testutil/effort"
	"dlock/scenarios"
)

// No line of a transcript or of a list is wider than the page, in any example. Commands to be copied are in one piece: they
// stand alone on a line that is set in further than all others.
func TestNoLineIsTooWide(t *testing.T) {
	dir := filepath.Join("..", "..", "scenarios")
	var commands [][]string
	err := fs.WalkDir(scenarios.Files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		file := filepath.Join(dir, name)
		commands = append(commands, []string{"run", file}, []string{"run", file, "--full"})
		return nil
	})
	if err != nil || len(commands) == 0 {
		t.Fatalf("%d commands: %v", len(commands), err)
	}
	every := filepath.Join(dir, "explore", "every-pause.dlk")
	commands = append(commands, []string{"examples"}, []string{"explain"}, []string{"list", dir}, []string{"why", filepath.Join(dir, "pause.dlk")},
		[]string{"explore", every}, []string{"explore", every, "--full"}, []string{"matrix", dir, "--over", "fencing=off,on"})
	for w, columns := range []int{60, 80, 100} {
		for i, c := range commands {
			if !effort.Full && i/2%3 != w {
				continue // each file has a turn at one width
			}
			_, out, _ := invoke(t, append(c, "--width", strconv.Itoa(columns))...)
			for _, line := range strings.Split(out, "\n") {
				if n := utf8.RuneCountInString(line); n > columns && !strings.HasPrefix(line, "      dlock ") {
					t.Errorf("%s: %d columns for %d: %s", strings.Join(c, " "), n, columns, line)
				}
			}
		}
	}
}
