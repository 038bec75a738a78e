package ci

import (
	"io"
	"net/url"
	"path/filepath"
	"strings"

	"dlock/dsl"
	"dlock/internal/report"
	"dlock/internal/report/page"
)

// What is used of SARIF 2.1.0, the format in which GitHub and others take what a checker finds.
type (
	sarifLog struct {
		Schema  string     `json:"$schema"`
		Version string     `json:"version"`
		Runs    []sarifRun `json:"runs"`
	}
	sarifRun struct {
		Tool       sarifTool     `json:"tool"`
		ColumnKind string        `json:"columnKind"`
		Results    []sarifResult `json:"results"`
	}
	sarifTool struct {
		Driver sarifDriver `json:"driver"`
	}
	sarifDriver struct {
		Name  string      `json:"name"`
		Rules []sarifRule `json:"rules"`
	}
	sarifRule struct {
		ID   string    `json:"id"`
		Help sarifText `json:"help"`
		Name sarifText `json:"shortDescription"`
	}
	sarifText struct {
		Text string `json:"text"`
	}
	sarifResult struct {
		RuleID    string          `json:"ruleId"`
		Level     string          `json:"level"`
		Message   sarifText       `json:"message"`
		Locations []sarifLocation `json:"locations"`
	}
	sarifLocation struct {
		Physical sarifPlace `json:"physicalLocation"`
	}
	sarifPlace struct {
		File   sarifFile   `json:"artifactLocation"`
		Region sarifRegion `json:"region"`
	}
	sarifFile struct {
		URI string `json:"uri"`
	}
	sarifRegion struct {
		StartLine   int `json:"startLine"`
		StartColumn int `json:"startColumn"`
		EndLine     int `json:"endLine"`
		EndColumn   int `json:"endColumn"`
	}
)

// SARIF writes what is wrong with scripts, with the page of each code that occurs. Path returns the path of a file, from the
// root of the repository if that is known. It returns the first error of w.
func SARIF(w io.Writer, files []report.Checked, path func(string) string) error {
	run := sarifRun{Tool: sarifTool{sarifDriver{Name: "dlock", Rules: []sarifRule{}}}, ColumnKind: "unicodeCodePoints", Results: []sarifResult{}}
	known := map[string]bool{}
	for _, f := range files {
		for _, d := range f.Diagnostics {
			if !known[d.Code] {
				known[d.Code] = true
				if p, is := dsl.CodePageOf(d.Code); is {
					run.Tool.Driver.Rules = append(run.Tool.Driver.Rules, sarifRule{d.Code, sarifMessage(p.Text), sarifMessage(p.Title)})
				}
			}
			says := d.Summary
			for _, more := range []string{d.Detail, d.Hint} {
				if more != "" {
					says += "\n" + more
				}
			}
			run.Results = append(run.Results, sarifResult{d.Code, d.Severity.String(), sarifMessage(says), []sarifLocation{{sarifPlace{
				sarifFile{fileURI(path(f.File))},
				sarifRegion{max(d.Span.Start.Line, 1), max(d.Span.Start.Col, 1), max(d.Span.End.Line, 1), max(d.Span.End.Col, 1)},
			}}}})
		}
	}
	return page.WriteJSON(w, sarifLog{"https://json.schemastore.org/sarif-2.1.0.json", "2.1.0", []sarifRun{run}})
}

// sarifMessage doubles braces, which SARIF reserves for placeholders such as {0}.
func sarifMessage(text string) sarifText {
	return sarifText{strings.ReplaceAll(strings.ReplaceAll(text, "{", "{{"), "}", "}}")}
}

// fileURI returns a file: URI for an absolute path, and a relative reference for any other.
func fileURI(name string) string {
	u := url.URL{Path: filepath.ToSlash(filepath.Clean(name))}
	if rest, rooted := strings.CutPrefix(u.Path, "/"); rooted || filepath.IsAbs(name) {
		u.Scheme, u.Path = "file", "/"+rest // a Windows drive letter needs the slash too
	}
	return u.String()
}
