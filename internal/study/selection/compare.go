package selection

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/study/override"
)

// Configuration is one column of a comparison.
type Configuration struct {
	Label     string // as the user wrote it
	Run       string // "" for a file without blocks
	Overrides []compile.Override
}

// Compare parses configurations; run is the default for those that name none. A single one is preceded by its baseline: its own
// run without the overrides, or the default run if it has none.
func Compare(s *dsl.Script, run string, texts []string) ([]Configuration, error) {
	if len(texts) > override.MaxConfigurations {
		return nil, fmt.Errorf("at most %d configurations can be compared", override.MaxConfigurations)
	}
	base, err := baseRun(s, run)
	if err != nil {
		return nil, err
	}
	all := make([]Configuration, len(texts))
	for i, text := range texts {
		if all[i], err = parseConfiguration(s, base, text); err != nil {
			return nil, err
		}
	}
	if len(all) != 1 {
		return all, nil
	}
	c, baseline := all[0], override.AsIs
	switch {
	case c.Run == base && len(c.Overrides) == 0:
		return nil, fmt.Errorf("%q is the run as the file has it; what should it be compared with?", c.Label)
	case c.Run != base && len(c.Overrides) > 0:
		baseline = c.Run
	}
	return Compare(s, run, []string{baseline, c.Label})
}

// baseRun is the run that configurations are about: the named one, else the first, else the first explore block, which a
// configuration may close; "" for a file without either.
func baseRun(s *dsl.Script, run string) (string, error) {
	names := append(Names(s, dsl.RunBlock), Names(s, dsl.ExploreBlock)...)
	switch {
	case run != "" && !slices.Contains(names, run):
		return "", notTaken(s, run, dsl.RunBlock, dsl.ExploreBlock)
	case run != "":
		return run, nil
	case len(names) > 0:
		return names[0], nil
	case len(s.Blocks) > 0:
		return "", errors.New("the file has sweeps, but no run to start from")
	}
	return "", nil
}

// parseConfiguration parses "fencing=off,servers=3", "fenced", "fenced,stall=3" or "as-is".
func parseConfiguration(s *dsl.Script, base, text string) (c Configuration, err error) {
	c = Configuration{Label: text, Run: base}
	parts := override.Split(text, Names(s))
	switch {
	case slices.Contains(Names(s, dsl.RunBlock, dsl.ExploreBlock), parts[0]):
		c.Run, parts = parts[0], parts[1:]
	case text == override.AsIs:
		return c, nil
	case !strings.Contains(parts[0], "="):
		return c, notTaken(s, parts[0], dsl.RunBlock, dsl.ExploreBlock)
	}
	for _, part := range parts {
		o, err := override.Parse(part)
		if err != nil {
			return c, err
		}
		c.Overrides = append(c.Overrides, o)
	}
	if err := override.Unique(c.Overrides); err != nil {
		return c, fmt.Errorf("%s: %w", text, err)
	}
	return c, nil
}
