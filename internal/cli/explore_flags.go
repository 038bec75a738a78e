package cli

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"dlock/internal/scripttest/golden"
	"dlock/internal/study"
)

// exploreFlags are those of dlock explore.
type exploreFlags struct {
	over       overrides
	law, run   string
	format     string
	emit       string
	export     string
	jobs       int
	limit      int64
	brute      bool
	first      bool
	shard, out string
	split      string
	merge      []string
	resume     string
	checkpoint string
	autoResume bool
	force      bool
}

// usage checks the flags, and tells the scripts among the arguments from the parts behind --merge.
func (x *exploration) usage(cmd *cobra.Command, args []string) (scripts []string, err error) {
	if cmd.Flags().Changed("law") {
		if x.laws, err = parseLaws(strings.Split(x.law, ",")...); err != nil {
			return nil, err
		}
	}
	if cmd.Flags().Changed("split") {
		for name := range strings.SplitSeq(x.exploreFlags.split, ",") {
			x.split = append(x.split, strings.TrimSpace(name))
		}
	}
	for _, name := range []string{"emit", "shard", "out", "resume", "checkpoint", "split", "merge"} {
		if f := cmd.Flags().Lookup(name); f.Changed && (f.Value.String() == "" || f.Value.String() == "[]") {
			return nil, fmt.Errorf("--%s needs a value", name)
		}
	}
	switch {
	case x.export != "" && x.export != "promela":
		return nil, fmt.Errorf("--export is promela, not %q", x.export)
	case x.export != "" && (x.law != "" || x.emit != "" || x.shard != "" || x.merge != nil || x.resume != "" || x.checkpoint != "" || x.exploreFlags.split != "" ||
		x.first || x.brute || x.limit != 0 || x.jobs != 0 || cmd.Flags().Changed("format")):
		return nil, errors.New("--export writes the family and does not search; it takes only --run and the flags that set values")
	case (x.shard == "") != (x.out == ""):
		return nil, errors.New("--shard I/N and --out FILE belong together")
	case x.autoResume && (x.checkpoint == "" || x.resume != ""):
		return nil, errors.New("--auto-resume needs --checkpoint FILE, and replaces --resume")
	case x.first && (x.shard != "" || x.merge != nil):
		return nil, errors.New("--first is for one process: a shard that has found something cannot stop the others")
	case x.shard != "" && (x.merge != nil || x.emit != ""), x.merge != nil && (x.resume != "" || x.checkpoint != ""):
		return nil, errors.New("--merge runs alone, after all shards are done; so does --emit")
	}
	x.opts = study.Options{Jobs: workers(x.jobs), Limit: x.limit, Brute: x.brute, MergeOnly: x.merge != nil, PartOnly: x.shard != ""}
	if x.first {
		for _, l := range x.laws {
			x.opts.Until |= 1 << l
		}
		x.opts.Until = cmp.Or(x.opts.Until, study.Safety)
	}
	if x.shard != "" {
		if x.opts.Shard, x.opts.Shards, err = shardOf(x.shard); err != nil {
			return nil, err
		}
	}
	if x.merge == nil {
		return args, nil
	}
	// A shell expands the pattern behind --merge to several words, of which only the first is the flag's.
	at := max(0, slices.IndexFunc(args, func(s string) bool { return filepath.Ext(s) == golden.ScriptExt || s == stdinName }))
	x.merge = append(x.merge, slices.Delete(slices.Clone(args), at, at+1)...)
	if x.merge, err = expandParts(x.merge); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(x.merge, func(s string) bool { return filepath.Ext(s) == golden.ScriptExt }) {
		return nil, errors.New("--merge takes one script and its parts")
	}
	return args[at : at+1], nil
}

// checkTargets looks at the files to be written. A search may go on in the file that it goes on from.
func (x *exploration) checkTargets(scripts []string) error {
	read := append(slices.Clone(scripts), x.merge...)
	if err := checkTargets([]target{{"--checkpoint", x.checkpoint}, {"--out", x.out}}, read, x.force); err != nil {
		return err
	}
	if x.resume != "" {
		read = append(read, x.resume)
	}
	if x.checkpoint != "" {
		read = append(read, x.checkpoint)
	}
	return checkTargets([]target{{"--emit", x.emit}}, read, x.force)
}

// shardOf reads I/N; the shards are counted from 1, and by the search from 0.
func shardOf(text string) (shard, shards int, err error) {
	i, n, found := strings.Cut(text, "/")
	shard, err1 := strconv.Atoi(i)
	shards, err2 := strconv.Atoi(n)
	if !found || err1 != nil || err2 != nil || shard < 1 || shard > shards {
		return 0, 0, fmt.Errorf("--shard is I/N, the I-th of N parts counted from 1, as in 2/8, not %q", text)
	}
	return shard - 1, shards, nil
}
