package show

import (
	"slices"

	"dlock/engine"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
	"dlock/internal/trace/facts"
)

// sessions says at which servers each session lives.
func sessions(t *run.Teller) []row {
	var out []row
	for i, owner := range t.Record.Program.Sessions {
		lives := make([][]span, t.Settings().Servers)
		var edges []engine.Moment
		for k := range t.Record.Sessions {
			if x := &t.Record.Sessions[k]; int(x.Session) == i+1 {
				lives[x.Server], edges = append(lives[x.Server], span{x.Start, x.End}), append(edges, x.Start, x.End)
			}
		}
		slices.SortFunc(edges, facts.Order)
		var on history
		for _, m := range slices.Compact(edges) {
			var servers []int32
			for s := range lives {
				if around(lives[s], m) >= 0 {
					servers = append(servers, int32(s))
				}
			}
			on.add(m, words.ServerList(servers), "")
		}
		if len(on) > 0 {
			out = append(out, row{"sessions", words.Value(t.Record.Program.Owners[owner]), engine.None, []column{{"lives on", on.at}}})
		}
	}
	return out
}
