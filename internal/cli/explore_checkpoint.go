package cli

import (
	"bytes"
	"context"
	"fmt"
	"math/big"
	"strconv"
	"strings"

	"dlock/internal/disk"
	"dlock/internal/report/words"
	"dlock/internal/source/display"
	"dlock/internal/study"
)

// shardDone writes what a shard found out.
func (a *app) shardDone(ctx context.Context, s *source, file *study.File, x *exploration, parts []study.Part) error {
	if err := a.writeParts(x.out, parts); err != nil {
		return err
	}
	members, done, slices := new(big.Int), int64(0), int64(0)
	var late []string
	for _, it := range file.Items {
		e := it.Explore
		members.Add(members, e.Members)
		done, slices = done+e.Done, slices+e.Slices
		for _, h := range e.Holes {
			if h.Late {
				late = append(late, h.Name)
			}
		}
		if e.Halted {
			goesOn := fmt.Sprintf("; `--resume %s` goes on", display.Path(x.out))
			if e.Part.Begun == nil && ctx.Err() == nil {
				goesOn = fmt.Sprintf("; `--resume %s` goes on, with a larger --limit", display.Path(x.out))
			}
			a.fail(failf(inconclusive, "%s: %s%s", display.Block(s.name, e.Name), e.Stopped, goesOn))
		}
	}
	a.printf("shard %s: %d of %s, %s members\n", x.shard, done, count(int(slices), "slice"), study.Grouped(members))
	if slices < int64(x.opts.Shards) && len(late) > 0 {
		name := late[0]
		if strings.Contains(name, " ") {
			name = strconv.Quote(name)
		}
		fmt.Fprintf(a.err, "dlock: %s: %s for %d shards; `--split %s`, with every shard and the merge, makes more\n", display.Path(s.name),
			count(int(slices), "slice"), x.opts.Shards, name)
	}
	return nil
}

// emit writes the witness that is shown first.
func (a *app) emit(ctx context.Context, x *exploration) error {
	switch {
	case x.wit == nil && ctx.Err() != nil:
		return failf(inconclusive, "%s was not written: interrupted before a member that breaks such a law was located", display.Path(x.emit))
	case x.wit == nil && a.worst == inconclusive:
		return failf(inconclusive, "%s was not written: no member that was looked at breaks such a law", display.Path(x.emit))
	case x.wit == nil:
		return failf(refuted, "%s was not written: no member breaks such a law", display.Path(x.emit))
	case x.wit.Source == "":
		return failf(refuted, "%s was not written: lines of a file cannot say in which order things happen within the %s of the smallest "+
			"member that breaks %s; --law names another law", display.Path(x.emit),
			words.UnitOf(x.wit.Run.Record.Program).Either("ticks", "milliseconds"), x.wit.Law)
	}
	return a.output(x.emit, []byte(x.wit.Source))
}

func (a *app) writeParts(path string, parts []study.Part) error {
	var b bytes.Buffer
	if err := study.WriteParts(&b, parts); err != nil {
		return err
	}
	return a.write([]disk.File{{Path: path, Text: b.Bytes()}}, nil)
}
