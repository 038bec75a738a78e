package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"dlock/internal/disk"
	"dlock/internal/report"
	"dlock/internal/report/ci"
	"dlock/internal/report/words"
)

// reportFlags say for which programs a test tells its result, beside the text for people.
type reportFlags struct {
	reports     []string // FORMAT=FILE
	annotations string
	site        string // of a playground
}

// testReport is a result in one format.
type testReport struct{ format, path string }

var testFormats = []string{"junit", "tap", "json"}

func (f *reportFlags) register(cmd *cobra.Command) {
	cmd.Flags().StringArrayVar(&f.reports, "report", nil, "also write the result as `FORMAT=FILE`; the format is "+words.List(testFormats, "or")+"; can be repeated")
	addChoice(cmd, &f.annotations, "annotations", "auto", "mark the lines that fail on GitHub; auto does it in GitHub Actions", "auto", "always", "never")
	cmd.Flags().StringVar(&f.site, "site", "", "link each failure in the summary on GitHub to the playground at `URL`")
}

// check finds what speaks against the reports before anything is tested. Scripts are what the test reads.
func (f *reportFlags) check(scripts []string) ([]testReport, error) {
	if err := checkSite(f.site); err != nil && f.site != "" {
		return nil, fmt.Errorf("--site: %w", err)
	}
	if scheme, _, _ := strings.Cut(f.site, "://"); f.site != "" && !slices.Contains([]string{"https", "http", "file"}, scheme) {
		return nil, errors.New("--site needs a whole address, as in https://example.org/play/")
	}
	var all []testReport
	var targets []target
	for _, text := range f.reports {
		format, path, _ := strings.Cut(text, "=")
		if !slices.Contains(testFormats, format) || path == "" {
			return nil, fmt.Errorf("--report is FORMAT=FILE with %s, as in junit=result.xml, not %q", words.List(testFormats, "or"), text)
		}
		if path == stdinName {
			if slices.ContainsFunc(all, func(r testReport) bool { return r.path == stdinName }) {
				return nil, errors.New("only one --report can go to standard output")
			}
		} else {
			targets = append(targets, target{"--report", path})
		}
		all = append(all, testReport{format, path})
	}
	return all, checkTargets(targets, scripts, true)
}

// tell writes the reports and what GitHub reads.
func (a *app) tell(t *tests, reports []testReport, f *reportFlags) error {
	results := &ci.Results{Files: t.Files(), Orphans: t.Orphans}
	var files []disk.File
	for _, r := range reports {
		var b bytes.Buffer
		if err := a.writeReport(&b, r.format, t, results); err != nil {
			return err
		}
		if r.path != stdinName {
			files = append(files, disk.File{Path: r.path, Text: b.Bytes()})
		} else {
			a.printf("%s", b.Bytes())
		}
	}
	if err := a.write(files, nil); err != nil {
		return fmt.Errorf("no report was written: %w", err)
	}
	actions, _ := a.env("GITHUB_ACTIONS")
	if f.annotations == "never" || f.annotations == "auto" && actions != "true" {
		return nil
	}
	a.flush()
	// Standard error, so that what a program reads stays whole. GitHub looks at both.
	if err := ci.Annotations(a.err, results, a.fromRoot); err != nil {
		return err
	}
	return a.stepSummary(results, f.site)
}

func (a *app) writeReport(w io.Writer, format string, t *tests, results *ci.Results) error {
	switch format {
	case "junit":
		// GitLab and CircleCI need the file attribute, but Jenkins's xUnit plugin rejects a report that has it.
		if jenkins, _ := a.env("JENKINS_URL"); jenkins != "" {
			return ci.JUnit(w, results, nil)
		}
		return ci.JUnit(w, results, a.fromRoot)
	case "tap":
		return ci.TAP(w, results)
	}
	return report.TestJSON(w, results.Files, t.Orphans, t.Totals())
}

// fromRoot names a file as GitHub and GitLab do, from the folder of the repository.
func (a *app) fromRoot(name string) string {
	root, _ := a.env("GITHUB_WORKSPACE")
	if root == "" {
		root, _ = a.env("CI_PROJECT_DIR")
	}
	if abs, err := filepath.Abs(name); err == nil && root != "" {
		if rel, err := filepath.Rel(root, abs); err == nil && filepath.IsLocal(rel) {
			return filepath.ToSlash(rel)
		}
	}
	return name
}

// stepSummary adds the result to the page of the workflow's run. Other commands of the step write to the same file.
func (a *app) stepSummary(results *ci.Results, site string) error {
	path, ok := a.env("GITHUB_STEP_SUMMARY")
	if !ok || path == "" {
		return nil
	}
	var used int64
	if info, err := os.Stat(path); err == nil {
		used = info.Size()
	}
	var b bytes.Buffer
	if err := ci.Summary(&b, results, site, used); err != nil {
		return err
	}
	return disk.Append(path, b.Bytes())
}
