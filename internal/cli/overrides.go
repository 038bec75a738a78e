package cli

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/source/thousands"
)

// overrides are the flags that go before what a file says.
type overrides struct {
	servers int
	fencing string
	set     []string
}

func (o *overrides) register(cmd *cobra.Command) {
	cmd.Flags().IntVar(&o.servers, "servers", 0, "how many lock servers there are")
	cmd.Flags().StringVar(&o.fencing, "fencing", "", "how the resource checks tokens: `"+strings.Join(dsl.SettingWords("fencing"), "|")+"`")
	cmd.Flags().StringArrayVar(&o.set, "set", nil, "set a let or a setting, as in `NAME=VALUE`; can be repeated")
	complete(cmd, "fencing", dsl.SettingWords("fencing")...)
	completeSet(cmd, "set")
}

// list gives the overrides in the order in which they count; the flags that were not given are no overrides.
func (o *overrides) list(cmd *cobra.Command) ([]compile.Override, error) {
	var list []compile.Override
	if cmd.Flags().Changed("servers") {
		list = append(list, compile.Override{Name: "servers", Value: strconv.Itoa(o.servers)})
	}
	if cmd.Flags().Changed("fencing") {
		list = append(list, compile.Override{Name: "fencing", Value: o.fencing})
	}
	return settings(list, o.set)
}

// settings adds to a list what --set says.
func settings(list []compile.Override, set []string) ([]compile.Override, error) {
	for _, s := range set {
		one, err := override(s)
		if err != nil {
			return nil, fmt.Errorf("--set %w", err)
		}
		list = append(list, one)
	}
	return list, setOnce(list)
}

// setOnce refuses a configuration that says two things about one name.
func setOnce(list []compile.Override) error {
	for i, one := range list {
		if slices.ContainsFunc(list[:i], func(p compile.Override) bool { return p.Name == one.Name }) {
			return fmt.Errorf("%s is set twice", one.Name)
		}
	}
	return nil
}

// override reads NAME=VALUE.
func override(s string) (compile.Override, error) {
	name, value, found := strings.Cut(s, "=")
	name, value = strings.TrimSpace(name), strings.TrimSpace(value)
	if !found || name == "" || value == "" && name != "initial" {
		return compile.Override{}, fmt.Errorf("%q is not NAME=VALUE", s)
	}
	return compile.Override{Name: name, Value: value}, nil
}

// warnOfCommas warns about values of --over that are read as a list and look like one number.
func (a *app) warnOfCommas(axes []string) {
	for _, axis := range axes {
		for _, n := range thousands.Find(axis) {
			if n.Verdict == thousands.Doubtful {
				fmt.Fprintf(a.err, "warning: --over %s: the comma makes %s a list; write %s for one number, or %q for a list\n",
					printable(axis), n.Text, n.Plain(), n.Spaced())
			}
		}
	}
}

// knownNames finds overrides that the script has no place for.
func knownNames(s *dsl.Script, over []compile.Override) error {
	lets := letNames(s)
	known := append(slices.Clone(lets), dsl.SettingNames()...)
	for _, o := range over {
		if slices.Contains(known, o.Name) {
			continue
		}
		hint := "the file has no lets"
		if line, n := written(s, o.Name); line > 0 {
			hint = fmt.Sprintf("line %d has the number %d after `%s`: write `let %s = %d` and `%s %s`", line, n, o.Name, o.Name, n, o.Name, o.Name)
		} else if n := dsl.Nearest(o.Name, known); n != "" {
			hint = fmt.Sprintf("did you mean %q?", n)
		} else if len(lets) > 0 {
			hint = "the lets of the file are " + strings.Join(lets, ", ")
		}
		return fmt.Errorf("%s has no let or setting %q; %s", shown(s.File), o.Name, hint)
	}
	return nil
}

// written finds the first step that has a plain number after a word, such as ttl, that no let has for its name.
func written(s *dsl.Script, word string) (line int, n int64) {
	if word != "ttl" {
		return 0, 0
	}
	var find func(steps []*dsl.Step) bool
	find = func(steps []*dsl.Step) bool {
		for _, st := range steps {
			if st.TTL != nil {
				if num, ok := st.TTL.N.(*dsl.Num); ok {
					line, n = st.Span.Start.Line, num.Value
					return true
				}
			}
			for _, o := range st.Outcomes {
				if find(o.Steps) {
					return true
				}
			}
		}
		return false
	}
	if !find(s.Steps) {
		for _, b := range s.Blocks {
			if find(b.Steps) {
				break
			}
		}
	}
	return line, n
}
