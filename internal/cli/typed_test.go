package cli

import (
	"strings"
	"testing"
)

func TestEveryCommandReadsTypedInput(t *testing.T) {
	t.Chdir(t.TempDir())
	const clean = `at 0 pod-0 acquire "jobs:42" ttl 2  # first
at 3 Zoë acquire "jobs:42" ttl 2
at 4 Zoë append "Z"
at 5 pod-0 append "P"
expect stale-write 1
`
	typed := strings.NewReplacer("at ", "At\xa0", "ë", "\xeb", ` "`, " \x93", `"`, "\x94", "  #", "; //", "\n", "\r").Replace(clean)
	for _, command := range []string{"run --source", "why", "margin", "mutate", "shrink --keep stale-write", "share", "fmt", "export --to shiviz"} {
		args := append(strings.Fields(command), "a.dlk")
		put(t, "a.dlk", clean)
		_, want, _ := invoke(t, args...)
		put(t, "a.dlk", typed)
		if code, got, errs := invoke(t, args...); code > 1 || got == "" || got != want || strings.Contains(got, "Pod-0") {
			t.Errorf("%s: exit code %d, %s\n%s\nwant\n%s", command, code, errs, got, want)
		}
	}
}
