package why

import (
	"dlock/audit"
	"dlock/engine"
	"dlock/internal/study"
)

// cycle returns the clients that wait for each other: for ever, or else two until a timeout, a lease or a deadlock check parts them.
func cycle(run *study.Run) []audit.Wait {
	rec := run.Record
	if len(run.Audit.Circle) > 1 || rec.Program.LockCount() == 1 {
		return run.Audit.Circle
	}
	var waits []audit.Wait
	var ends []engine.Tick
	for i := range rec.Trials[:min(len(rec.Trials), mostLines*mostLines)] {
		t := &rec.Trials[i]
		w := audit.Wait{Client: t.Client, Lock: rec.Program.Steps[t.Step].Lock, Holder: engine.None, Line: t.Line}
		for _, h := range run.Audit.Holders {
			if h.Start > t.First {
				break
			}
			if h.Lock == w.Lock && h.Client != t.Client && t.First < h.End {
				w.Holder = h.Client
			}
		}
		for j, o := range waits {
			if o.Client == w.Holder && o.Holder == w.Client && o.Lock != w.Lock && t.First <= ends[j] {
				return []audit.Wait{o, w}
			}
		}
		waits, ends = append(waits, w), append(ends, t.Ended.Tick)
	}
	return nil
}
