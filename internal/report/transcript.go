package report

import (
	"io"
	"strings"

	"dlock/internal/report/family"
	"dlock/internal/report/page"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/study"
)

// Transcript writes everything that a file says and what came of it, for a terminal. It is also what a golden holds, so
// the same file always gives the same bytes. It returns the first error of w.
func Transcript(w io.Writer, f *study.File, o words.Options) error {
	return filePage(f, o).Print(w, o.Terminal)
}

// Markdown writes what Transcript writes, as Markdown. It returns the first error of w.
func Markdown(w io.Writer, f *study.File, o words.Options) error {
	return filePage(f, o).Markdown(w)
}

// HTML writes what Transcript writes below the title and the description, as a part of an HTML document that has these two. It returns
// the first error of w.
func HTML(w io.Writer, f *study.File, o words.Options) error {
	p := &page.Page{}
	items(p, f, o)
	return p.HTML(w)
}

func filePage(f *study.File, o words.Options) *page.Page {
	p := &page.Page{}
	if f.Script != nil {
		words.Titled(p, f.Script, o)
		if !o.Quiet {
			words.About(p, f.Script.About)
		}
	}
	items(p, f, o)
	return p
}

// items adds the runs, sweeps and families of a file.
func items(p *page.Page, f *study.File, o words.Options) {
	told := "" // what a member of a family is
	for _, item := range f.Items {
		switch {
		case item.Run != nil && o.Quiet:
			run.Quiet(p, item.Run, o)
		case item.Run != nil:
			run.Page(p, item.Run, o)
		case item.Sweep != nil && o.Quiet:
			family.QuietSweep(p, item.Sweep, o)
		case item.Sweep != nil:
			family.SweepPage(p, f.Script, item.Sweep, o)
		case item.Explore != nil && o.Quiet:
			family.QuietExplore(p, item.Explore, o)
		case item.Explore != nil:
			family.ExplorePage(p, item.Explore, nil, &told, o)
		case item.NotRun != nil:
			p.Heading(page.Bold.Say(words.NotRunName(item.NotRun)))
			for line := range strings.SplitSeq(words.NotRunReason(item.NotRun), "\n") {
				p.Para(page.Say(line))
			}
		case item.Passed != nil:
			family.PassedPage(p, item.Passed)
		}
	}
}
