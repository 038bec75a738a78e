package show

import (
	"fmt"

	"dlock/engine"
	"dlock/internal/report/run"
	"dlock/internal/report/words"
)

// seen is what a cell has at a moment.
type seen struct{ text, tone string }

// row is one of a table, before it is known after which steps its cells change.
type row struct {
	group, name string
	server      int32 // engine.None for a row that is not about one
	columns     []column
}

type column struct {
	name string
	at   func(engine.Moment) seen
}

// cells gives the state of the world after each row of a transcript. Servers that are alike share their cells.
func cells(t *run.Teller, lines []run.Happening) []Cell {
	type shared struct {
		cells   []Cell
		servers []int32
	}
	var all []*shared
	same := map[string]*shared{}
	for _, r := range rows(t) {
		s := &shared{}
		for _, c := range r.columns {
			s.cells = append(s.cells, Cell{r.group, r.name, c.name, changes(c, lines)})
		}
		if r.server != engine.None {
			key := fmt.Sprint(s.cells)
			if first := same[key]; first != nil {
				first.servers = append(first.servers, r.server)
				continue
			}
			same[key], s.servers = s, []int32{r.server}
		}
		all = append(all, s)
	}
	out := []Cell{}
	for _, s := range all {
		for _, c := range s.cells {
			if s.servers != nil {
				c.Name = words.ServerList(s.servers)
			}
			out = append(out, c)
		}
	}
	return out
}

func changes(c column, lines []run.Happening) []Change {
	out, last := []Change{}, c.at(engine.Moment{})
	if last != (seen{}) {
		out = append(out, Change{-1, last.text, last.tone})
	}
	for i := range lines {
		if now := c.at(lines[i].At); now != last {
			last = now
			out = append(out, Change{i, now.text, now.tone})
		}
	}
	return out
}

// rows lists the tables of a run: for each lock its servers and its clients, and what the resources hold.
func rows(t *run.Teller) []row {
	n := len(t.Record.Program.Resources)
	if n == 0 {
		return append(append(append(servers(t, "servers"), clients(t, "clients")...), sessions(t)...), resource(t, "resource"))
	}
	var out, resources []row
	told := map[int32]bool{}
	for i := range int32(n) {
		p, lock := t.Part(i), t.Record.Program.GuardOf(i)
		if !told[lock] {
			told[lock] = true
			name := t.Record.Program.Locks[lock].Name
			out = append(append(out, servers(p, "servers, lock "+name)...), clients(p, "clients, lock "+name)...)
		}
		resources = append(resources, resource(p, t.Record.Program.Resources[i].Name))
	}
	return append(append(out, sessions(t)...), resources...)
}
