package legacy

import (
	"cmp"
	"strings"

	"dlock/internal/study"
	"dlock/internal/trace"
)

var (
	quietCells = pattern{expr: `^([\d,]+)\s+cells?:`}
	quietLaw   = pattern{expr: `([a-z-]+)\s+in\s+(\d(?:,?\d)*)`}
)

// MinWidth is the narrowest page whose tables Compare can read.
const MinWidth = 60

// CompareVerdicts is Compare for a transcript without readable tables. It compares the final values of runs and, if `run --quiet`
// printed it, the law counts of sweeps. checked is false if the text states none of these.
func CompareVerdicts(text string, quiet bool, file *study.File, now *trace.Trace) (first *trace.Difference, checked bool) {
	blocks := split(text)
	if len(blocks) == 0 { // a file without blocks had no heading
		_, verdict, _ := strings.Cut(text, "\n")
		blocks = []block{{name: "run", body: verdict}}
	}
	if d := check("the number of blocks", decimal(int64(len(blocks))), decimal(int64(len(file.Items)))); d != nil {
		return d, true
	}
	for i, it := range file.Items {
		old, b := &blocks[i], &now.Blocks[i]
		if b.Name != "" {
			first = cmp.Or(first, check("the block", old.name, b.Kind+" "+quote(b.Name)))
		}
		switch {
		case it.Run != nil:
			first, checked = cmp.Or(first, checkFinals(old.body, it.Run.Record)), checked || finalText.re().MatchString(old.body)
		case it.Sweep != nil && quiet:
			summary, _, _ := strings.Cut(strings.TrimSpace(old.body), "\n\n")
			first, checked = cmp.Or(first, checkSummary(summary, it.Sweep)), true
		}
	}
	return first, checked
}

func checkSummary(text string, s *study.Sweep) *trace.Difference {
	counts := map[string]string{}
	for _, m := range quietLaw.re().FindAllStringSubmatch(text, -1) {
		counts[m[1]] = ungroup(m[2])
	}
	d := check("cells", ungroup(submatch(quietCells.re(), text)), decimal(s.Cells))
	for _, law := range laws {
		d = cmp.Or(d, check("cells with "+law, cmp.Or(counts[law], "0"), decimal(count(&s.Broken, law))))
	}
	return d
}
