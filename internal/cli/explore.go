package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"dlock/audit"
	"dlock/dsl"
	"dlock/internal/report/family"
	"dlock/internal/report/words"
	"dlock/internal/source/display"
	"dlock/internal/study"
	"dlock/internal/study/override"
	"dlock/internal/study/selection"
)

func (a *app) exploreCommand() *cobra.Command {
	var f exploreFlags
	cmd := &cobra.Command{
		Use:   "explore FILE…",
		Short: "Check every schedule of a family, and show the smallest that breaks a law",
		Long: `A schedule that leaves something open is a family: "let stall = any 0..30" leaves a number open, "maybe at 5 s2 crash"
a line, "ties any" the order within a tick. Each way to close it is a member. explore checks every member. It counts how
many break each law, lists the final values, and shows the smallest member that breaks the gravest law.

Several machines can share the work. Each does one part with --shard I/N and --out. --merge puts the parts together and
prints what one machine would have printed. --checkpoint saves from time to time how far the search is, and --resume
continues it. In a Kubernetes indexed Job or a Slurm array, --shard kubernetes/N or slurm/N takes I from the environment,
and --auto-resume lets a restarted task continue from its checkpoint.

Exit code 1 if a claim fails or cannot fail, or if --emit has nothing to write; 3 if the search is incomplete (limit,
interrupt, --first, missing parts) and no claim has failed so far.`,
		Example: `  dlock explore scenarios/explore/every-pause.dlk
  dlock explore scenarios/explore/fence.dlk --run 'the fence learns a token from a write' --emit smallest.dlk
  dlock explore scenarios/explore/every-pause.dlk --shard 1/2 --out part-1.json
  dlock explore scenarios/explore/every-pause.dlk --shard 2/2 --out part-2.json
  dlock explore scenarios/explore/every-pause.dlk --merge part-*.json`,
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.explore(cmd, args, f)
		},
	}
	f.over.register(cmd)
	flags := cmd.Flags()
	flags.StringVar(&f.law, "law", "", "show the smallest member that breaks these laws, as in stale-write,lost-update: `LAW,…`")
	addRun(cmd, &f.run, "only the explore block called `NAME`")
	flags.StringVar(&f.emit, "emit", "", "write the smallest member, as a schedule that runs, to `FILE`")
	flags.StringVar(&f.export, "export", "", "print the family in the language of another tool and do not search; `promela` is for Spin")
	flags.IntVar(&f.jobs, "jobs", 0, "how many workers search at once; 0 means one for each core")
	flags.Int64Var(&f.limit, "limit", 0, "how many states a slice can keep, or with --brute how many members are run; 0 means the default")
	flags.BoolVar(&f.brute, "brute", false, "run every member by itself instead of counting equal ones together")
	flags.BoolVar(&f.first, "first", false, "stop at the first member that breaks a law: one of --law, or else a law of safety")
	flags.StringVar(&f.shard, "shard", "", "do only part I of N, as in 2/8, kubernetes/8 or slurm/8: `I/N`")
	flags.StringVar(&f.out, "out", "", "write the part of --shard to `FILE`")
	flags.StringVar(&f.split, "split", "", "make more slices to share: one for each value of these holes, as in stall,b: `HOLE,…`")
	flags.StringArrayVar(&f.merge, "merge", nil, "put the parts of all shards together; takes several files or a pattern: `PART…`")
	flags.StringVar(&f.resume, "resume", "", "continue from the `FILE` that --checkpoint or --out wrote")
	flags.StringVar(&f.checkpoint, "checkpoint", "", "save to `FILE` from time to time, and at an interrupt, how far the search is")
	flags.BoolVar(&f.autoResume, "auto-resume", false, "continue from the file of --checkpoint if it exists")
	addForce(cmd, &f.force)
	complete(cmd, "law", lawWords()...)
	complete(cmd, "export", "promela")
	a.addFull(cmd)
	addFormat(cmd, &f.format, "text", "json", "markdown")
	return cmd
}

// exploration is what the flags come to.
type exploration struct {
	exploreFlags
	split   []string
	laws    []audit.Law
	opts    study.Options
	printer *printer
	wit     *study.Witness // the first that is shown
	other   error          // what a block of the name that --run gives is, if it cannot be explored
}

func (a *app) explore(cmd *cobra.Command, args []string, f exploreFlags) error {
	var err error
	if f.shard, err = a.resolveShard(f.shard); err != nil {
		return err
	}
	x := &exploration{exploreFlags: f}
	args, err = x.usage(cmd, args)
	if err != nil {
		return err
	}
	found, err := a.someInputs(args)
	if err != nil {
		return err
	}
	if len(found) == 0 {
		return nil // what cannot be read has been told
	}
	if f.export != "" {
		return a.exportPromela(found, x)
	}
	if len(found) > 1 && (f.shard != "" || f.merge != nil || f.resume != "" || f.checkpoint != "" || f.emit != "") {
		return errors.New("--emit, --shard, --merge, --resume and --checkpoint are for one file at a time")
	}
	if err := x.checkTargets(inputNames(found)); err != nil {
		return err
	}
	if f.autoResume {
		a.findCheckpoint(x)
	}
	if err := x.read(); err != nil {
		return err
	}
	var known []string
	p := a.explorePrinter(f.format, x.laws)
	x.printer, p.opts.Files = p, len(found) > 1
	for i, in := range found {
		if cmd.Context().Err() != nil && i > 0 {
			a.partial(i, len(found), "files")
			break
		}
		s := a.script(in.name)
		if s == nil {
			p.refuse(a.refused())
			continue
		}
		wrong := a.told.errors
		names, err := a.exploreFile(cmd.Context(), s, x)
		switch {
		case errors.Is(err, errNothingOpen) && in.root != "":
			p.sum.closed++ // a folder may hold other schedules too
			continue
		case err != nil:
			return err
		case a.told.errors > wrong:
			p.refuse(a.refused())
		}
		known = append(known, names...)
	}
	if f.run != "" && !slices.Contains(known, f.run) && a.worst == ok {
		if x.other != nil {
			return x.other
		}
		return selection.Unknown(f.run, known)
	}
	if p.sum.closed == len(found) {
		return fmt.Errorf("no file below %s has an explore block or leaves anything open", display.Path(strings.Join(args, " ")))
	}
	p.summary()
	var unwritten error
	if f.emit != "" && a.worst != unusable && f.shard == "" {
		unwritten = a.emit(cmd.Context(), x)
	}
	return errors.Join(p.close(), unwritten)
}

// read reads the parts that are known already.
func (x *exploration) read() error {
	names := x.merge
	if x.resume != "" {
		names = []string{x.resume}
	}
	for _, name := range names {
		f, err := os.Open(name)
		if err != nil {
			return err
		}
		parts, err := study.ReadParts(f)
		f.Close() //nolint:errcheck // nothing was written
		if err != nil {
			return fmt.Errorf("%s: %w", display.Path(name), err)
		}
		for i := range parts {
			parts[i].From = display.Path(name)
		}
		x.opts.Parts = append(x.opts.Parts, parts...)
	}
	return nil
}

// errNothingOpen says of a file that there is no family to explore in it.
var errNothingOpen = errors.New("has no explore block and leaves nothing open; try `let stall = any 0..30`")

// exploreFile explores the blocks of a file and gives their names.
func (a *app) exploreFile(ctx context.Context, s *source, x *exploration) ([]string, error) {
	if b := selection.Block(s.script, x.run); x.run != "" && b != nil && b.Kind != dsl.ExploreBlock {
		x.other = selection.WrongKind(s.script, b)
		return nil, nil
	}
	st, err := a.openFamilies(s, x)
	if st == nil {
		return nil, err
	}
	names := st.Families()
	chosen := names
	if x.run != "" {
		chosen = slices.DeleteFunc(slices.Clone(names), func(n string) bool { return n != x.run })
	}
	if x.emit != "" && len(chosen) > 1 {
		return nil, fmt.Errorf("%s has several explore blocks: name the one whose member --emit writes with --run", display.Path(s.name))
	}
	if len(chosen) == 0 {
		return names, nil
	}
	if err := selection.CheckHoles(st, chosen, x.split); err != nil {
		return nil, fmt.Errorf("%s: %w", display.Path(s.name), err)
	}
	file := &study.File{Script: s.script}
	a.attention.hold() // to the end: what a stopped search found is printed and written
	began := time.Now()
	saver := &study.Checkpointer{
		Resumed: x.opts.Parts,
		Write:   func(parts []study.Part) error { return a.writeParts(x.checkpoint, parts) },
		Millis:  func() int64 { return time.Since(began).Milliseconds() },
	}
	for _, n := range chosen {
		opts := x.opts
		opts.Runs = selection.Only(n)
		opts.Notice, opts.Brief = a.notice, !a.full && x.emit == "" && x.format != "json"
		if x.checkpoint != "" {
			opts.Checkpoint = saver.Offer
		}
		stop := a.watch(&opts)
		done, err := st.Do(ctx, opts)
		stop()
		if err != nil {
			return nil, err
		}
		for _, it := range done.Items {
			file.Items = append(file.Items, it)
			saver.Done = append(saver.Done, *it.Explore.Part)
		}
	}
	if x.checkpoint != "" {
		if err := saver.Save(); err != nil {
			return nil, err
		}
	}
	if x.shard != "" {
		return names, a.shardDone(ctx, s, file, x, saver.Done)
	}
	a.judge(s.name, file, false)
	for _, it := range file.Items {
		if x.wit == nil {
			x.wit = family.GravestWitness(it.Explore, x.laws)
		}
	}
	x.printer.add(file)
	return names, nil
}

// openFamilies compiles a script for exploring. The study is nil if the script has errors, which were shown.
func (a *app) openFamilies(s *source, x *exploration) (*study.Study, error) {
	blocks := selection.Only(x.run)
	if blocks == nil {
		blocks = selection.Names(s.script, dsl.ExploreBlock)
	}
	if err := override.Check(s.script, s.text, x.over.list, blocks); err != nil {
		return nil, err
	}
	st, ds := study.Open(s.script, x.over.list, x.split...)
	if !a.diagnose(s, ds) {
		return nil, nil //nolint:nilnil // the diagnostics have been shown
	}
	if len(st.Families()) == 0 {
		return nil, fmt.Errorf("%s %w", display.Path(s.name), errNothingOpen)
	}
	return st.WithSource(s.text), nil
}

// explorePrinter prints families, with witnesses of the given laws.
func (a *app) explorePrinter(format string, laws []audit.Law) *printer {
	p, write := a.printer(format, false), family.Explore
	if format == "markdown" {
		write = family.ExploreMarkdown
	}
	p.page = func(w io.Writer, f *study.File, o words.Options) error { return write(w, f, laws, o) }
	p.json = func(w io.Writer, files []*study.File) error { return family.ExploreJSON(w, files, laws) }
	return p
}
