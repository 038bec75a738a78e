package cli

import (
	"bytes"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"dlock/internal/report/picture"
	"dlock/internal/report/run"
	"dlock/internal/source/display"
	"dlock/internal/study"
)

func (a *app) figureCommand() *cobra.Command {
	var over overrides
	var name, out string
	var force bool
	at := int64(-1)
	atFlag := &timeFlag{tick: &at}
	cmd := &cobra.Command{
		Use:   "figure FILE",
		Short: "Draw the runs of a schedule as a picture, for slides and documents",
		Long: `The picture is an SVG file. It has a lane for each client, for the servers and for the resource, and a number where a law
breaks. It takes the light or the dark colours of whoever looks at it. Without -o it goes to standard output.
The text of the schedule is in the file too, unseen: "dlock extract" gives it back.

With --at the picture ends after that tick: a row of such pictures tells the story step by step.`,
		Example: `  dlock figure scenarios/pause.dlk -o pause.svg
  dlock figure scenarios/pause.dlk --run unfenced --at 12 -o step.svg`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if ext := filepath.Ext(out); ext != "" && !strings.EqualFold(ext, ".svg") {
				return fmt.Errorf("-o %s: the picture is an SVG file; name it %s.svg", display.Path(out), display.Path(strings.TrimSuffix(out, ext)))
			}
			if err := checkOutput(out, args, force); err != nil {
				return err
			}
			s, err := a.oneScript(args[0])
			if err != nil || s == nil {
				return err
			}
			if err := atFlag.check(s.script); err != nil {
				return err
			}
			file, err := a.singleRuns(cmd.Context(), s, name, over.list)
			if err != nil || file == nil {
				return err
			}
			return a.figure(file, s.text, at, out)
		},
	}
	over.register(cmd)
	addRun(cmd, &name, "only the run of this name, or with --set one cell of the sweep")
	cmd.Flags().Var(atFlag, "at", "draw what has happened by this tick")
	cmd.Flags().StringVarP(&out, "output", "o", "", "write the picture to this file, not to standard output")
	addForce(cmd, &force)
	return cmd
}

func (a *app) figure(file *study.File, source []byte, at int64, out string) error {
	var scenes []*picture.Scene
	for _, it := range file.Items {
		if it.Run == nil {
			continue
		}
		a.unfinished(display.Block(file.Script.File, it.Run.Name), it)
		for _, s := range run.Scenes(it.Run) {
			if at >= 0 {
				s = s.Until(at)
			}
			scenes = append(scenes, s)
		}
	}
	if len(scenes) == 0 {
		return fmt.Errorf("%s has no single run to draw; --set makes one of a sweep's cells", display.Path(file.Script.File))
	}
	var b bytes.Buffer
	if err := picture.SVG(&b, file.Script.Title, scenes); err != nil {
		return err
	}
	image := picture.Embed(b.Bytes(), string(source))
	return a.output(out, image)
}
