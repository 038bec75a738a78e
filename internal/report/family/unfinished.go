package family

import (
	"fmt"

	"dlock/internal/study"
)

// Unfinished says where an inconclusive block stopped.
func Unfinished(it study.Item) string {
	switch {
	case it.Run != nil:
		return fmt.Sprintf("a limit was reached at tick %d; what comes after is not known", it.Run.Record.Last)
	case it.Sweep != nil:
		return fmt.Sprintf("a limit was reached in %d of %d cells; what comes after is not known", it.Sweep.Limited, it.Sweep.Cells)
	}
	return NotAll(it.Explore)
}
