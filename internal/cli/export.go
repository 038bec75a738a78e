package cli

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"dlock/internal/report/export"
	"dlock/internal/report/words"
	"dlock/internal/source/display"
	"dlock/internal/study"
)

func (a *app) exportCommand() *cobra.Command {
	var over overrides
	var name, to string
	formats := []string{"mermaid", "plantuml", "shiviz", "asciicast"}
	cmd := &cobra.Command{
		Use:   "export FILE --to FORMAT",
		Short: "Write a run for other tools, such as Mermaid or asciinema",
		Long: `mermaid and plantuml are sequence diagrams. shiviz is a log with vector clocks. asciicast is a recording of
a terminal with a marker for each tick: a player that stops at markers goes through the run step by step.`,
		Example: `  dlock export scenarios/pause.dlk --run unfenced --to mermaid
  dlock export scenarios/pause.dlk --run unfenced --to asciicast > pause.cast`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if to == "" {
				return errors.New("dlock export needs --to " + words.List(formats, "or"))
			}
			s, err := a.oneScript(args[0])
			if err != nil || s == nil {
				return err
			}
			file, err := a.singleRuns(cmd.Context(), s, name, over.list)
			if err != nil || file == nil {
				return err
			}
			r, err := onlyOne(file)
			if err != nil {
				return err
			}
			return a.export(file, r, to)
		},
	}
	over.register(cmd)
	addRun(cmd, &name, "the run of this name, or with --set one cell of the sweep")
	addChoice(cmd, &to, "to", "", "the format", formats...)
	return cmd
}

// onlyOne gives the run of a file that has one, or says how to choose.
func onlyOne(file *study.File) (*study.Run, error) {
	var runs []*study.Run
	var names []string
	for _, it := range file.Items {
		if it.Run != nil {
			runs, names = append(runs, it.Run), append(names, strconv.Quote(it.Run.Name))
		}
	}
	switch len(runs) {
	case 0:
		return nil, fmt.Errorf("%s has no single run; --set makes one of a sweep's cells", display.Path(file.Script.File))
	case 1:
		return runs[0], nil
	}
	return nil, fmt.Errorf("%s has %d runs; choose one with --run: %s", display.Path(file.Script.File), len(runs), words.List(names, "and"))
}

func (a *app) export(file *study.File, r *study.Run, to string) error {
	a.unfinished(display.Block(file.Script.File, r.Name), study.Item{Run: r})
	title := export.Title(file, r)
	switch to {
	case "mermaid":
		return export.Mermaid(a.buffered, title, r)
	case "plantuml":
		return export.PlantUML(a.buffered, title, r)
	case "shiviz":
		return export.ShiViz(a.buffered, r)
	default:
		return export.Asciicast(a.buffered, title, r)
	}
}
