package cli

import (
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"
)

// nextVersion is the release that the source leads to.
const nextVersion = "v0.1.0"

func (a *app) printVersion() error {
	info, _ := debug.ReadBuildInfo()
	a.printf("dlock %s %s %s/%s\n", version(info), runtime.Version(), runtime.GOOS, runtime.GOARCH)
	return nil
}

// version words what a program was built from: a release that was fetched as a module, or a checkout with its commit and
// the day of the commit.
func version(info *debug.BuildInfo) string {
	const unknown = nextVersion + "-dev (built without version control)"
	if info == nil {
		return unknown
	}
	vcs := map[string]string{}
	for _, s := range info.Settings {
		vcs[s.Key] = s.Value
	}
	name, commit := info.Main.Version, vcs["vcs.revision"]
	short := commit[:min(len(commit), 12)]
	fetched := strings.HasPrefix(name, "v")
	switch {
	case commit == "" && fetched:
		return name // Go names a commit that is no release by its day and its hash
	case commit == "":
		return unknown
	case !fetched || strings.Contains(name, "+") || strings.HasSuffix(name, short): // changed since, or without a tag
		name = nextVersion + "-dev"
	}
	about := "commit " + short
	if day, _, found := strings.Cut(vcs["vcs.time"], "T"); found {
		about += " of " + day
	}
	if vcs["vcs.modified"] == "true" {
		about += ", changed since"
	}
	return name + " (" + about + ")"
}

func (a *app) versionCommand() *cobra.Command {
	return &cobra.Command{
		Use:     "version",
		Short:   "Print the version",
		Example: "  dlock version",
		Args:    cobra.NoArgs,
		RunE:    func(*cobra.Command, []string) error { return a.printVersion() },
	}
}
