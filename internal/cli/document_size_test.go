package cli

import (
	"os"
	"strings"
	"testing"

	"dlock/dsl"
)

func TestOversizedDocumentIsNotTruncated(t *testing.T) {
	t.Chdir(t.TempDir())
	text := "```console\n$ dlock version\nwrong\n```\n" + strings.Repeat("a", dsl.MaxFileSize)
	if err := os.WriteFile("a.md", []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	noEnv := func(string) (string, bool) { return "", false }
	code := Main([]string{"test", "a.md", "--update"}, Streams{In: strings.NewReader(""), Out: &out, Err: &out, Env: noEnv})
	if code != 2 || !strings.Contains(out.String(), "at most 1 MiB") {
		t.Errorf("exit code %d: %s", code, out.String())
	}
	if after, err := os.ReadFile("a.md"); err != nil || string(after) != text {
		t.Errorf("%d of %d bytes are left: %v", len(after), len(text), err)
	}
}
