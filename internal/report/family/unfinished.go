package family

import (
	"fmt"

	"dlock/internal/report/words"
	"dlock/internal/study"
)

// Unfinished says where an inconclusive block stopped.
func Unfinished(it study.Item) string {
	switch {
	case it.Run != nil:
		return fmt.Sprintf("a limit was reached at %s; what comes after is not known", words.UnitOf(it.Run.Record.Program).Instant(it.Run.Record.Last))
	case it.NotRun != nil:
		return words.NotRunReason(it.NotRun)
	case it.Sweep != nil:
		return fmt.Sprintf("a limit was reached in %d of %d cells; what comes after is not known", it.Sweep.Limited, it.Sweep.Cells)
	}
	return NotAll(it.Explore)
}
