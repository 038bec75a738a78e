package words

import "dlock/internal/report/page"

// Options says for which terminal a text is, and how much it tells.
type Options struct {
	page.Terminal
	Quiet bool // only the answer
	Files bool // the name of each file before its title
	Full  bool // also what only proves or repeats the answer: long tables, maps, files
}

// MaxRows is how many rows the tables of leases and writes show. The events above them and the JSON have all.
const MaxRows = 100

// More says how much a table leaves out.
func More(p *page.Page, total int, noun string) {
	if total > MaxRows {
		p.Para(page.Dim.Say("and " + Count(total-MaxRows, "more "+noun) + "; --format json has all"))
	}
}
