package words

import (
	"dlock/dsl"
	"dlock/internal/report/page"
	"dlock/internal/study"
	"strings"
)

// RunName names a run in headings.
func RunName(r *study.Run) string {
	if r.Name == "" {
		return "run"
	}
	return "run " + QuotedName(r.Name)
}

// ScriptTitle is the scenario's title, or its file's name without the folders, which are no part of the story.
func ScriptTitle(s *dsl.Script) string {
	if s.Title != "" {
		return Name(s.Title)
	}
	return Name(s.File[strings.LastIndexAny(s.File, `/\`)+1:])
}

// Titled starts what is said of a file.
func Titled(p *page.Page, s *dsl.Script, o Options) {
	said := ScriptTitle(s)
	if o.Files {
		said = s.File + ": " + said // the whole name: where long ones differ is their end
	}
	p.Title(page.Bold.Say(said))
}

// About shows the file's description; an empty line of it starts a new paragraph, and an indented one stays as it is.
func About(p *page.Page, text string) {
	var lines []string
	flush := func() {
		if len(lines) > 0 {
			p.Para(page.Say(strings.Join(lines, " ")))
		}
		lines = nil
	}
	for _, line := range strings.Split(text, "\n") {
		bare := strings.TrimSpace(line)
		switch line = page.Safe(strings.TrimRight(strings.ReplaceAll(line, "\t", "    "), " ")); {
		case bare == "":
			flush()
		case strings.HasPrefix(line, "  ") && page.Width(line) <= maxKeptLine:
			flush()
			p.Draw(page.Say(line))
		default:
			lines = append(lines, bare)
		}
	}
	flush()
}

// maxKeptLine is how wide an indented line of a description may be; a wider one would have to be wrapped anyhow.
const maxKeptLine = 80
