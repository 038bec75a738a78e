package cli

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"dlock/internal/testutil/effort"
)

// grantsAll is the client of a lock that excludes nobody.
const grantsAll = `: > started
while read -r line; do
  id=${line#*\"id\":}
  case $line in
    *'"op":"hello"'*) answer='"protocol":1,"library":"open v1","capabilities":[]' ;;
    *'"op":"acquire"'*) answer='"outcome":"granted"' ;;
    *) answer='"outcome":"released"' ;;
  esac
  echo "{\"id\":${id%%[!0-9]*},$answer}"
done
`

func withAdapter(t *testing.T) {
	t.Helper()
	effort.Unix(t, "signals")
	t.Chdir(t.TempDir())
	put(t, "open/adapter.json", `{"protocol": 1, "name": "open", "client": ["sh", "client.sh"], "tick": "200ms"}`)
	put(t, "open/client.sh", grantsAll)
	const acquire = "at 0 A acquire ttl 9\n"
	put(t, "s/fails.dlk", acquire+"at 1 B acquire ttl 9\nexpect no double-hold\n")
	put(t, "s/good/passes.dlk", acquire+"expect at 0 A granted\nexpect at 0 A holds\n")
	put(t, "s/good/none/hidden.dlk", acquire+"expect at 0 A holds\n")
	put(t, "s/good/none/refused.dlk", acquire+"at 1 A check\nexpect at 1 A yes\n")
}

func TestCommandsOnARealLock(t *testing.T) {
	withAdapter(t)
	for _, tt := range []struct {
		args string
		code status
		want []string
	}{
		{"run s/fails.dlk", refuted, []string{"on open v1, fencing off", "(line 2): B acquire granted at 1", "second replay confirmed"}},
		{"run s/good --json", ok, []string{`"overlap": null`, `"lost-update": 0`, `"idle": null`, `"leases": []`, `"not-run": [`, `"not-judged": "it needs`}},
		{"run s/good/none/refused.dlk", unusable, []string{"cannot run on open: line 2: `check`"}},
		{"test s/good", ok, []string{"skip s/good/none/refused.dlk not run: line 2: `check`", "1 script passed, 2 skipped; 1 claim judged, 2 not judged"}},
		{"test s/good --report tap=-", ok, []string{"expect at 0 A holds # SKIP not judged"}},
		{"test s --report junit=-", refuted, []string{`failures="1"`, `<skipped message="not run: line 2`}},
		{"test s/good/none --report tap=-", refuted, []string{"not ok", "no claim was judged"}},
		{"test s/good/none/hidden.dlk s/good/passes.dlk", refuted, []string{"no claim was judged"}},
		{"test s/good/none/refused.dlk", unusable, []string{"line 2: `check`"}},
		{"matrix s --on ./open --markdown", ok, []string{"FAIL", "| pass | pass |", "| skipped | skipped |", "open v1"}},
		{"report s/good/none/refused.dlk", unusable, []string{"line 2: `check`", "nothing to report"}},
		{"report s/good", ok, []string{"refused.dlk cannot run on open", "on open v1", "not judged"}},
		{"test s --update", unusable, []string{"--update is about the simulation"}},
		{"run s/fails.dlk --source", unusable, []string{"--source is about the simulation"}},
		{"run s --on open", unusable, []string{"--on can be given once"}},
		{"run s --tick 0s", unusable, []string{"--tick must be between"}},
	} {
		code, out, errs := invoke(t, append(strings.Fields(tt.args), "--on", "open")...)
		said := strings.Join(strings.Fields(out+errs), " ")
		for _, want := range tt.want {
			if code != int(tt.code) || !strings.Contains(said, want) {
				t.Errorf("%s: exit code %d, want %d and %q in\n%.3000s%s", tt.args, code, tt.code, want, out, errs)
			}
		}
	}
	if isDir("s/golden") {
		t.Error("a golden was written")
	}
}

func TestOnlyTheCommandLineStartsAnAdapter(t *testing.T) {
	withAdapter(t)
	dir, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for _, command := range []string{"run x.dlk", "x.dlk", "test x.dlk", "report x.dlk", "matrix x.dlk"} {
		put(t, "doc.md", "```dlk x.dlk\nat 0 A acquire ttl 9\n```\n\n```console\n$ dlock "+command+" --on="+dir+"/open\n```\n")
		if code, out, _ := invoke(t, "test", "doc.md"); code == 0 || !strings.Contains(out, "a document may not") {
			t.Errorf("%s: exit code %d\n%s", command, code, out)
		}
	}
	for _, command := range []string{"test doc.md", "verify x.txt", "open x", "lsp", "play"} {
		if code, _, errs := invoke(t, append(strings.Fields(command), "--on", "open")...); code != int(unusable) || !strings.Contains(errs, "--on") {
			t.Errorf("%s: exit code %d\n%s", command, code, errs)
		}
	}
	if _, err := os.Stat("open/started"); err == nil {
		t.Error("the adapter was started")
	}
}

func TestEditorsLinksAndPagesCannotReachAdapters(t *testing.T) {
	list := exec.CommandContext(t.Context(), effort.Program(t, "go"), "list", "-deps", "../lsp", "../web/...", "../share/...", "../scripttest/...", "../../dlocktest")
	out, err := list.Output()
	if err != nil || !strings.Contains(string(out), "dlock/engine") || strings.Contains(string(out), "dlock/internal/replay") {
		t.Errorf("%v\n%s", err, out)
	}
}
