package adapter

import (
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"
)

func wantError(t *testing.T, err error, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if err == nil || !strings.Contains(err.Error(), part) {
			t.Fatalf("got the error %v, want one with %q", err, part)
		}
	}
}

const (
	minimal  = `{"protocol": 1, "client": ["c"]`
	complete = minimal + `, "name": "n", "profile": "p", "settings": {"servers": "1"}, "tick": "50ms", "min_ttl": "2s", "ttl_step": "1s",
		"needs": [{"program": "s", "install": "i", "search": ["/x/*"]}], "build": ["sh", "-c", "awk '{print}' ${file}"],
		"server": {"start": ["s", "{port}"], "with": [["w", "{port2}"]], "stop_signal": "QUIT", "max": 1, "replies": true}}`
)

var badManifests = map[string]string{
	``:                              "ends too early",
	`[]`:                            "expected a JSON object",
	`{}`:                            `"protocol": 1 is missing`,
	`{"new": 1, "protocol": 2}`:     "uses protocol 2",
	`{"protocol": 1}`:               `"client" needs a command`,
	`{"client": "node c.js"}`:       `line 1: expected a list in "client"`,
	minimal + ",\n}":                "line 2: invalid JSON",
	minimal + `}}`:                  "after the closing brace",
	minimal + `, "biuld": []}`:      `unknown key "biuld"`,
	minimal + `, "name": "a\nb"}`:   "one line",
	minimal + `, "tick": "100"}`:    `"tick" must be a duration`,
	minimal + `, "ttl_step": "0s"}`: `"ttl_step" must be a duration`,
	minimal + `, "needs": [{}]}`:    `no "program"`,
	minimal + `, "settings": {"servers": 1}}`:     `expected a string in "settings`,
	minimal + `, "build": ["b", "{dir}"]}`:        `"build" cannot use {dir}`,
	minimal + `, "server": {}}`:                   `"server.start" needs a command`,
	minimal + `, "server": {"max": -1}}`:          "negative",
	minimal + `, "server": {"stop_signal": "X"}}`: "QUIT",
	minimal + `, "server": {"start": ["s"]}}`:     "does not use {port}",
	minimal + `, "server": {"start": ["{prt}"]}}`: "cannot use {prt}",
}

func TestManifest(t *testing.T) {
	a, err := parseManifest([]byte("\ufeff" + complete))
	if err != nil || a.Name != "n" || a.Profile != "p" || a.Settings["servers"] != "1" || !a.Server.Replies ||
		a.Tick != 50*time.Millisecond || a.MinTTL != 2*time.Second || a.TTLStep != time.Second {
		t.Fatalf("got %+v, %v", a, err)
	}
	for text, want := range badManifests {
		_, err := parseManifest([]byte(text))
		wantError(t, err, want)
	}
	_, err = parseManifest(make([]byte, maxManifest+1))
	wantError(t, err, "larger than 64 KiB")
}

func TestLoadErrors(t *testing.T) {
	_, err := Load(t.TempDir())
	if runtime.GOOS != "linux" && runtime.GOOS != "darwin" {
		wantError(t, err, "needs Linux or macOS")
		return
	}
	wantError(t, err, "there is no file", "dlock new")
	_, err = Load("absent")
	wantError(t, err, `there is no folder "absent"`)
}

func TestPlaceholdersExpandOnce(t *testing.T) {
	a := &Adapter{Dir: "/a {port}"}
	got := a.expand([]string{"{adapter}/x", "${port}:{port}", "{other}"}, map[string]string{"{port}": "7"})
	if want := []string{"/a {port}/x", "${port}:7", "{other}"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func FuzzManifest(f *testing.F) {
	f.Add(complete)
	for text := range badManifests {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		a, err := parseManifest([]byte(text))
		if err == nil && (len(a.client) == 0 || a.Tick < 0 || a.Server != nil && len(a.Server.Start) == 0) {
			t.Errorf("accepted an adapter that cannot run: %+v", a)
		}
	})
}
