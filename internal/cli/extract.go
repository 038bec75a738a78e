package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"os"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/internal/disk"
	"dlock/internal/report/page"
	"dlock/internal/share/enclosure"
	"dlock/internal/share/link"
)

func (a *app) extractCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "extract FILE",
		Short: "Give back the schedule that a report, a figure or a link was made of",
		Long: `The schedule comes back byte for byte. A report of several schedules holds all of them; --file chooses one.

A transcript holds its schedule if "dlock run --source" printed it, without blanks at the ends of lines. Some programs take
the schedule out of a picture when they make that smaller.`,
		Example: `  dlock extract docs/pause.svg
  dlock extract docs/pause.svg -o again.dlk`,
		Args: oneFile,
	}
	a.givesBack(cmd)
	return cmd
}

// givesBack makes a command of one that is given what holds a schedule.
func (a *app) givesBack(cmd *cobra.Command) {
	var out, file string
	var force bool
	cmd.Flags().StringVarP(&out, "output", "o", "", "write the schedule to `FILE`, not to standard output")
	cmd.Flags().StringVar(&file, "file", "", "of several schedules, the one of this `NAME`")
	addForce(cmd, &force)
	cmd.RunE = func(_ *cobra.Command, args []string) error {
		text, name, err := a.holder(args[0])
		if err != nil {
			return err
		}
		found, err := sources(text)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		one, err := theSchedule(found, file)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		if there, err := os.ReadFile(out); out != stdinName && (err != nil || string(there) != one) { // the same text again does no harm
			if err := checkTargets([]target{{"-o", out}}, args, force); err != nil {
				return err
			}
		}
		return a.giveText(one, out)
	}
}

// maxHolder is how large a page or a picture may be that a schedule is looked for in, in bytes.
const maxHolder = 64 << 20

// holder gives the text of a file, or an argument that names none: it is a link then.
func (a *app) holder(arg string) (text, name string, err error) {
	if _, err := os.Stat(arg); err != nil && arg != stdinName {
		if _, wrong := link.Read(arg); errors.Is(wrong, link.ErrNone) {
			return "", "", fmt.Errorf("%s: %w; and it is no link, which has #1. and then many letters", shown(arg), cause(err))
		}
		return arg, "the link", nil
	}
	return a.readHolder(arg)
}

// readHolder gives the text of a file that may hold a schedule, and what messages call it.
func (a *app) readHolder(arg string) (text, name string, err error) {
	r, name := a.in, "standard input"
	if arg != stdinName {
		f, err := os.Open(arg)
		if err != nil {
			return "", "", err
		}
		defer f.Close() //nolint:errcheck // nothing was written
		r, name = f, shown(arg)
	}
	all, err := io.ReadAll(io.LimitReader(r, maxHolder+1))
	switch {
	case err != nil:
		return "", "", fmt.Errorf("cannot read %s: %w", name, cause(err))
	case len(all) > maxHolder:
		return "", "", fmt.Errorf("%s has more than %d MiB, and is no page of dlock", name, maxHolder>>20)
	}
	return string(all), name, nil
}

// held is a schedule as reports and pictures hold it.
type held struct {
	File   string  `json:"file"`
	Source *string `json:"source"`
}

// errNothingHeld says what holds a schedule.
var errNothingHeld = errors.New("there is no schedule in it; reports, figures and links hold theirs, and transcripts only with --source")

// sources finds the schedules that a text holds.
func sources(text string) ([]held, error) {
	_, e, damaged := enclosure.Read(text)
	if damaged == nil {
		return []held{{e.File, &e.Source}}, nil
	}
	var found []held
	for _, kind := range []struct {
		begin, end string
		plain      func(string) string
	}{{`<script type="application/json"`, "</script", func(s string) string { return s }}, {"<metadata", "</metadata", html.UnescapeString}} {
		for rest := text; ; {
			_, after, is := strings.Cut(rest, kind.begin)
			if !is {
				break
			}
			_, after, _ = strings.Cut(after, ">")
			inner, after, is := strings.Cut(after, kind.end)
			if !is {
				break
			}
			var h held
			if err := json.Unmarshal([]byte(kind.plain(inner)), &h); err == nil && h.Source != nil {
				found = append(found, h)
			}
			rest = after
		}
	}
	if len(found) > 0 {
		return found, nil
	}
	if !errors.Is(damaged, enclosure.ErrNone) {
		return nil, damaged
	}
	l, err := link.Read(strings.Join(strings.Fields(text), "")) // mail programs break long links into lines
	if errors.Is(err, link.ErrNone) || strings.Contains(text, "<") {
		return nil, errNothingHeld
	}
	return []held{{Source: new(string(l.Text))}}, err
}

// theSchedule gives the only schedule, or the one of a name.
func theSchedule(found []held, file string) (string, error) {
	if file == "" && len(found) == 1 {
		return *found[0].Source, nil
	}
	var names, quoted []string
	for _, h := range found {
		if h.File == file && file != "" {
			return *h.Source, nil
		}
		names, quoted = append(names, h.File), append(quoted, strconv.Quote(h.File))
	}
	switch near := dsl.Nearest(file, names); {
	case file == "":
		return "", fmt.Errorf("it holds %d schedules; choose one with --file: %s", len(found), fewOf(quoted))
	case near != "":
		return "", fmt.Errorf("it holds no schedule of the name %q; did you mean %q?", file, near)
	case len(found) == 1:
		return "", errors.New("it holds one schedule without a name; leave out --file")
	}
	return "", fmt.Errorf("it holds no schedule of the name %q; there is %s", file, fewOf(quoted))
}

// fewOf names the first few of many, and counts the others.
func fewOf(names []string) string {
	const most = 5
	if len(names) <= most+1 {
		return series(names)
	}
	return strings.Join(names[:most], ", ") + fmt.Sprintf(" and %d more", len(names)-most)
}

// giveText hands a schedule over byte for byte. On a terminal it shows what it cannot print: a stranger's text could otherwise
// move the cursor or change the title of the window.
func (a *app) giveText(text, out string) error {
	if out != "" && out != stdinName {
		if err := a.write([]disk.File{{Path: out, Text: []byte(text)}}, nil); err != nil {
			return err
		}
		a.wrote(out)
		return nil
	}
	if !isTerminal(a.outFile) {
		a.printf("%s", text)
		return nil
	}
	for line := range strings.Lines(text) {
		parts := strings.Split(strings.TrimRight(line, "\r\n"), "\t")
		for i := range parts {
			parts[i] = page.Safe(parts[i])
		}
		a.printf("%s\n", strings.Join(parts, "\t"))
	}
	return nil
}
