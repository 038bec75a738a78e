package cli

import (
	"os"
	"strconv"

	"golang.org/x/term"

	"dlock/internal/report/page"
	"dlock/internal/report/words"
)

const (
	// pageWidth is the width of everything that is kept: pipes, files, goldens.
	pageWidth = 100
	// A terminal narrower than this wraps by itself; wider than that, lines get hard to read.
	minWidth, maxWidth = 40, 200
)

// colours decides whether a stream is coloured. The order is that of the conventions: what was asked for on this command
// line, then what the user wants nowhere, then what they want everywhere, then what the stream is.
func colours(flag string, env func(string) (string, bool), terminal bool) bool {
	switch flag {
	case "always":
		return true
	case "never":
		return false
	}
	if v, set := env("NO_COLOR"); set && v != "" {
		return false
	}
	if enabled(env, "CLICOLOR_FORCE") || enabled(env, "FORCE_COLOR") {
		return true
	}
	if v, _ := env("CLICOLOR"); v == "0" {
		return false
	}
	if v, _ := env("TERM"); v == "dumb" {
		return false
	}
	return terminal
}

func isTerminal(f *os.File) bool { return f != nil && term.IsTerminal(int(f.Fd())) }

// width is what --width says, else that of a terminal or what COLUMNS says about it; anything else gets the width of a
// page. COLUMNS says nothing about a pipe: a shell sets it for its own terminal, and output that is kept must not depend on
// the window in which it was made.
func (a *app) width(f *os.File) int {
	if a.columns > 0 {
		return a.columns
	}
	if !isTerminal(f) {
		return pageWidth
	}
	columns := 0
	if v, ok := a.env("COLUMNS"); ok {
		columns, _ = strconv.Atoi(v) // what is no number is 0 and counts as not said
	}
	if columns <= 0 {
		columns, _, _ = term.GetSize(int(f.Fd())) // 0 if the terminal does not say
	}
	if columns <= 0 {
		return pageWidth
	}
	return min(max(columns, minWidth), maxWidth)
}

// options are the report's for standard output.
func (a *app) options(quiet bool) words.Options {
	return words.Options{Terminal: a.terminal(a.outFile), Quiet: quiet, Full: a.full}
}

// terminal says how a page looks on a stream.
func (a *app) terminal(f *os.File) page.Terminal {
	return page.Terminal{Width: a.width(f), Palette: page.NewPalette(colours(a.colour, a.env, isTerminal(f)))}
}

// enabled reads an environment variable that is a switch.
func enabled(env func(string) (string, bool), name string) bool {
	v, set := env(name)
	return set && v != "" && v != "0" && v != "false"
}
