package cli

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// addWatch registers --watch for a command about files.
func (a *app) addWatch(cmd *cobra.Command) {
	watch := cmd.Flags().Bool("watch", false, "run again whenever a file changes, until Ctrl+C")
	once := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if *watch {
			return a.follow(cmd, args)
		}
		return once(cmd, args)
	}
}

// lookAgain is how often files are looked at. That is cheap, and it works on every disk and system.
const lookAgain = 250 * time.Millisecond

// stamp is what shows that a file is another one.
type stamp struct {
	changed time.Time
	size    int64
}

// follow runs the command line for all files, and again for those that change. Each time is an invocation of its own.
func (a *app) follow(cmd *cobra.Command, args []string) error {
	if slices.Contains(args, stdinName) {
		return errors.New("--watch needs files: standard input does not change")
	}
	a.stays = true
	line := append([]string{cmd.Name()}, given(cmd.Flags())...)
	seen := map[string]stamp{}
	for first := true; ; first = false {
		now := a.stamps(args)
		var files []string
		for _, name := range slices.Sorted(maps.Keys(now)) {
			if now[name] != seen[name] {
				files = append(files, name)
			}
		}
		if first {
			files = args
		}
		if len(files) > 0 || first {
			if !first && !maps.Equal(now, a.settled(args)) {
				continue // it is still being written
			}
			if isTerminal(a.outFile) {
				a.printf("\x1b[H\x1b[2J\x1b[3J")
				a.flush()
			}
			Main(slices.Concat(line, []string{"--"}, files), Streams{In: a.in, Out: a.out.w, Err: a.err.w, Env: a.env})
			if first && isTerminal(a.errFile) {
				fmt.Fprintf(a.err, "\nThis runs again when a file changes. Ctrl+C ends it.\n")
			}
		}
		seen = now
		select {
		case <-cmd.Context().Done():
			return nil
		case <-time.After(lookAgain):
		}
	}
}

// settled looks once more a moment later: editors write in steps.
func (a *app) settled(args []string) map[string]stamp {
	time.Sleep(lookAgain / 5)
	return a.stamps(args)
}

// stamps looks at every file that the arguments mean.
func (a *app) stamps(args []string) map[string]stamp {
	scripts, documents := splitDocuments(args)
	if len(scripts) == 0 && len(documents) == 0 {
		scripts = defaultDir()
	}
	quiet := newApp(Streams{Out: io.Discard, Err: io.Discard, Env: a.env})
	for _, in := range quiet.inputs(scripts) {
		documents = append(documents, in.name)
	}
	all := map[string]stamp{}
	for _, name := range documents {
		if info, err := os.Stat(name); err == nil {
			all[name] = stamp{info.ModTime(), info.Size()}
		}
	}
	return all
}

// given spells the flags of a command line again, but for --watch.
func given(flags *pflag.FlagSet) []string {
	var out []string
	flags.Visit(func(f *pflag.Flag) {
		switch list, is := f.Value.(pflag.SliceValue); {
		case f.Name == "watch":
		case is:
			for _, v := range list.GetSlice() {
				out = append(out, "--"+f.Name+"="+v)
			}
		case f.Value.String() == "" && f.NoOptDefVal != "": // another name for a flag with its value
			out = append(out, "--"+f.Name)
		default:
			out = append(out, "--"+f.Name+"="+f.Value.String())
		}
	})
	return out
}
