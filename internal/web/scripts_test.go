package web

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"dlock/internal/testutil/effort"
)

// The modules of a page are joined into one script. It has to be one still when a module gets a new name.
func TestScriptsAreWhole(t *testing.T) {
	effort.Program(t, "node")
	var play, report strings.Builder
	if err := (&Playground{Worker: "class Go {}"}).Write(&play); err != nil {
		t.Fatal(err)
	}
	if err := Report(&report, nil, false); err != nil {
		t.Fatal(err)
	}
	scripts := regexp.MustCompile(`(?s)<script(?: type="text/plain" id="worker")?>(.*?)</script>`).FindAllStringSubmatch(play.String()+report.String(), -1)
	if len(scripts) != 4 {
		t.Fatalf("there are %d scripts", len(scripts))
	}
	for _, script := range scripts {
		node := exec.CommandContext(t.Context(), "node", "--check", "-")
		node.Stdin = strings.NewReader(script[1])
		if out, err := node.CombinedOutput(); err != nil {
			t.Errorf("%v: %.500s", err, out)
		}
	}
}

// lean would take the text of an inner template for code, and remove its spaces.
func TestScriptsHaveNoNestedTemplates(t *testing.T) {
	literal := regexp.MustCompile("'[^'\n]*'|`[^`]*`")
	for _, name := range append([]string{"report.js"}, modules...) {
		for _, text := range literal.FindAllString(replaced(asset(name), remarks, ""), -1) {
			if text[0] == '`' && strings.Count(text, "${") > strings.Count(text, "}") {
				t.Errorf("%s: a template inside %s", name, text)
			}
		}
	}
}
