package study

// Status is the result of one block, whatever its kind. Exit codes, test results and mutation scores derive from it.
type Status struct {
	Name   string
	Claims []Claim
	// Failed is set if a claim is false or vacuous. An unfinished search can have failed; an unfinished run or sweep is only Inconclusive.
	Failed       bool
	Inconclusive bool // it stopped at a limit or was interrupted
	Unsafe       bool // a finished run or sweep breaks a safety law
}

// Status returns the status of a block. A block that was skipped has the zero Status.
func (it Item) Status() Status {
	var s Status
	switch r, w, e := it.Run, it.Sweep, it.Explore; {
	case r != nil:
		s = Status{Name: r.Name, Claims: r.Claims, Inconclusive: r.Inconclusive()}
		s.Unsafe = !s.Inconclusive && !r.Audit.Clean()
	case w != nil:
		s = Status{Name: w.Name, Claims: w.Claims, Inconclusive: w.Inconclusive()}
		s.Unsafe = !s.Inconclusive && w.Clean < w.Cells
	case it.NotRun != nil:
		s = Status{Name: it.NotRun.Name, Inconclusive: it.NotRun.Inconclusive}
	case e != nil:
		s = Status{Name: e.Name, Claims: e.Claims, Inconclusive: e.Inconclusive()}
	}
	s.Failed = anyFailed(s.Claims) && (!s.Inconclusive || it.Explore != nil)
	return s
}
