package dsl

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	proposal    = regexp.MustCompile("(?:write|add|did you mean) `([^`]+)`( before)?")
	placeholder = regexp.MustCompile(`\b[NKT]\b`)
)

// lineErrors returns the errors of one line in a small file, without those that other lines could resolve.
func lineErrors(line string) Diagnostics {
	head := "\n"
	if strings.HasPrefix(line, "+") || strings.HasPrefix(line, "}") {
		head = "at 0 A acquire ttl 1 {\n"
	}
	_, ds := Parse("", []byte(head+line+"\n"))
	return slices.DeleteFunc(ds, func(d Diagnostic) bool {
		return d.Severity == Warning || slices.Contains([]string{CodeUnclosedBlock, CodeUnknownName, CodeUnknownClient, CodeUnknownSteps,
			CodeNoSession, CodeOutsideExplore, CodeOutsideSweep}, d.Code)
	})
}

// canFollow reports whether a proposed text makes a valid line in place of some part of a wrong one. What follows may be dropped,
// since it can have mistakes of its own.
func canFollow(line, text string) bool {
	text = placeholder.ReplaceAllString(text, "1")
	fillers := []string{""}
	if strings.Contains(text, "…") {
		fillers = []string{"", "1", "read", "A read", "ttl 1", `"x"`, "for 1", "crash", "on", "1, 2", "+1"}
	}
	tokens := scan(line)
	for _, filler := range fillers {
		for i, from := range tokens {
			for _, to := range slices.Backward(tokens[i:]) {
				if from.Type != tokWhitespace && to.Type != tokWhitespace &&
					len(lineErrors(strings.TrimSpace(line[:from.Pos.Offset]+" "+strings.ReplaceAll(text, "…", filler)+" "+line[to.Pos.Offset:]))) == 0 {
					return true
				}
			}
		}
	}
	return false
}

// wrongLines returns the recorded mistakes, and common slips combined with every verb and with the other kinds of lines.
func wrongLines(t *testing.T) []string {
	t.Helper()
	var lines []string
	files, err := filepath.Glob("testdata/errors/*.dlk")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range files {
		src, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.SplitSeq(string(src), "\n") {
			if want.MatchString(line) {
				lines = append(lines, strings.TrimSpace(want.ReplaceAllString(line, "")))
			}
		}
	}
	for step := range strings.SplitSeq(`A acquire ttl 5|A renew ttl 15|A release|A read|A write "x"|A do "x"|A check|A notice|A assume|A connect ttl 5|`+
		`A keepalive|A disconnect|A pause for 1|A crash|A restart|A watchdog stop|A clock +1|s1 crash|s1 restart|s1 revoke|resource forget`, "|") {
		for slip := range strings.SplitSeq("timeout 5|blocking|5|lease 5|forever|retry|retry 3|watchdog 3|keepalive 3|every 2|lost|wait 5|wait for 5|"+
			"give up 3|give up after 3|give up at 3|arrives lost|reply never|reply in 3|arrives after 3|ttl never|renew|reader|guard x|if x|until never|delay 3", "|") {
			lines = append(lines, "at 0 "+step+" "+slip)
		}
	}
	for name := range strings.SplitSeq("lock-timeout|max-wait-time|lease time|lock.timeout|servers|max|s1|step|x|int x|retry-2|timeout|lock-delay", "|") {
		for form := range strings.SplitSeq("let @ = 100|let @ 100|let @: 100|let @|let @ =|@ = 100|@ 100|let @ is 5 s|at 0 @ acquire ttl 1|lock @|expect @", "|") {
			lines = append(lines, strings.ReplaceAll(form, "@", name))
		}
	}
	return lines
}

func TestHintsProposeValidText(t *testing.T) {
	t.Parallel()
	tried := 0
	for _, line := range wrongLines(t) {
		for _, d := range lineErrors(line) {
			if fix, ok := d.Fix(); ok {
				fixed, _ := Fixed([]byte("\n"+line), Diagnostics{d})
				if slices.ContainsFunc(lineErrors(string(fixed[1:])), func(e Diagnostic) bool { return e.Span.Start == d.Span.Start }) {
					t.Errorf("%s: the fix `%s` is refused too", line, fix)
				}
				continue
			}
			for _, m := range proposal.FindAllStringSubmatch(d.Hint, -1) {
				if m[2] != "" {
					continue // it belongs on another line
				}
				if tried++; !canFollow(line, m[1]) {
					t.Errorf("%s: `%s` is refused too", line, m[1])
				}
			}
		}
	}
	if tried < 200 {
		t.Errorf("only %d hints were tried", tried)
	}
}

// An automatic fix replaces its span, so the span must be the wrong word and no more.
func TestFixesReplaceOneWord(t *testing.T) {
	for text, want := range map[string]string{
		"\ufeffat 0 A relase\r\n": "\ufeffat 0 A release\r\n",
		"at 0 A connect as \"pool\" ttl 5\nat 1 B acquire as \"pol\"\n": "at 0 A connect as \"pool\" ttl 5\nat 1 B acquire as \"pol\"\n",
		"at any 1..60,000 A write \"1,000\" # 2,000\n":                  "at any 1..60000 A write \"1,000\" # 2,000\n",
	} {
		_, ds := Parse("", []byte(text))
		if got, _ := Fixed([]byte(text), ds); string(got) != want {
			t.Errorf("%q is fixed to %q", text, got)
		}
	}
}
