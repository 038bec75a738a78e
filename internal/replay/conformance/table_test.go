package conformance

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"dlock/internal/testutil/effort"
)

// manual returns the manual's section on the suite, and its table of results by adapter and schedule.
func manual(t *testing.T) (section string, table map[string]map[string]string) {
	t.Helper()
	_, section, _ = strings.Cut(read(t, root+"docs/real-locks.md"), "\n## Conformance suite\n")
	section, _, _ = strings.Cut(section, "\n## ")
	start := strings.Index(section, "| schedule |")
	if start < 0 {
		t.Fatal("docs/real-locks.md has no conformance table")
	}
	text, _, _ := strings.Cut(section[start:], "\n\n")
	rows := strings.Split(strings.NewReplacer("`", "", "*", "", "|", " ").Replace(text), "\n")
	header := strings.Fields(rows[0])
	table = map[string]map[string]string{}
	for _, name := range header[1:] {
		table[name] = map[string]string{}
	}
	for _, row := range rows[2:] {
		cells := strings.Fields(row)
		if len(cells) != len(header) {
			t.Fatalf("malformed row %q", row)
		}
		for i := 1; i < len(cells); i++ {
			table[header[i]][cells[0]] = cells[i]
		}
	}
	return section, table
}

func TestTableIsComplete(t *testing.T) {
	section, table := manual(t)
	manifests, err := filepath.Glob(adapters + "*/adapter.json")
	must(t, err)
	if len(table) != len(manifests) {
		t.Errorf("%d columns for %d adapters", len(table), len(manifests))
	}
	files := schedules(t)
	for _, manifest := range manifests {
		lock := filepath.Base(filepath.Dir(manifest))
		if len(table[lock]) != len(files) {
			t.Errorf("%s: %d rows for %d schedules", lock, len(table[lock]), len(files))
		}
		for _, file := range files {
			switch name := nameOf(file); table[lock][name] {
			case passed, skipped:
			case failed:
				if !strings.Contains(section, "\n- **"+lock+", `"+name+"`") {
					t.Errorf("the manual does not explain why %s fails %s", lock, name)
				}
			default:
				t.Errorf("%s has no result for %s", lock, name)
			}
		}
	}
}

func TestTableMatchesRealLocks(t *testing.T) {
	realTime(t)
	section, table := manual(t)
	for _, lock := range slices.Sorted(maps.Keys(table)) {
		t.Run(lock, func(t *testing.T) {
			if (lock == "zookeeper" || lock == "kubernetes") && !effort.Full {
				t.Skip("NOT RUN without -tags long,full: its server is slow to start")
			}
			build(t, adapters+lock)
			results := replay(t, adapters+lock, suite)
			for name, want := range table[lock] {
				if got := settle(t, adapters+lock, name, results[name]); got.status != want {
					t.Errorf("%s: got %q, the manual says %q: %s", name, got.status, want, got.detail)
				}
			}
			// kazoo comes with the system; the other libraries are pinned.
			if library := results["exclusion"].library; lock != "zookeeper" && !strings.Contains(section, library) {
				t.Errorf("the manual does not name the version %q", library)
			}
		})
	}
}
