package cli

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/source/display"
	"dlock/internal/source/thousands"
	"dlock/internal/study/override"
)

// overrides are the flags that go before what a file says.
type overrides struct {
	servers int
	fencing string
	set     []string
	list    []compile.Override // what the flags amount to, set before the command runs
}

func (o *overrides) register(cmd *cobra.Command) {
	cmd.Flags().IntVar(&o.servers, "servers", 0, "how many lock servers there are")
	cmd.Flags().StringVar(&o.fencing, "fencing", "", "how the resource checks tokens: `"+strings.Join(dsl.SettingWords("fencing"), "|")+"`")
	cmd.Flags().StringArrayVar(&o.set, "set", nil, "set a let or a setting, as in `NAME=VALUE`; can be repeated")
	complete(cmd, "fencing", dsl.SettingWords("fencing")...)
	completeSet(cmd, "set")
	cmd.PreRunE = o.parse
}

// parse fills o.list from the flags that were given, in order of precedence.
func (o *overrides) parse(cmd *cobra.Command, _ []string) (err error) {
	var list []compile.Override
	if cmd.Flags().Changed("servers") {
		list = append(list, compile.Override{Name: "servers", Value: strconv.Itoa(o.servers)})
	}
	if cmd.Flags().Changed("fencing") {
		list = append(list, compile.Override{Name: "fencing", Value: o.fencing})
	}
	o.list, err = settings(list, o.set)
	return err
}

// settings adds to a list what --set says.
func settings(list []compile.Override, set []string) ([]compile.Override, error) {
	for _, s := range set {
		one, err := override.Parse(s)
		if err != nil {
			return nil, fmt.Errorf("--set %w", err)
		}
		list = append(list, one)
	}
	return list, override.Unique(list)
}

// warnOfCommas warns about values of --over that are read as a list and look like one number.
func (a *app) warnOfCommas(axes []string) {
	for _, axis := range axes {
		for _, n := range thousands.Find(axis) {
			if n.Verdict == thousands.Doubtful {
				fmt.Fprintf(a.err, "warning: --over %s: the comma makes %s a list; write %s for one number, or %q for a list\n",
					display.Text(axis), n.Text, n.Plain(), n.Spaced())
			}
		}
	}
}
