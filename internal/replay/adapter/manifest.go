package adapter

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	manifestName = "adapter.json"
	maxManifest  = 64 << 10
)

type manifest struct {
	Protocol int               `json:"protocol"`
	Name     string            `json:"name"`
	Profile  string            `json:"profile"`
	Settings map[string]string `json:"settings"`
	Needs    []need            `json:"needs"`
	Build    []string          `json:"build"`
	Client   []string          `json:"client"`
	Server   *ServerSpec       `json:"server"`
	Tick     string            `json:"tick"`
	MinTTL   string            `json:"min_ttl"`
	TTLStep  string            `json:"ttl_step"`
}

// ServerSpec says how to run a server.
type ServerSpec struct {
	Setup        []string   `json:"setup"` // runs on an empty folder
	Start        []string   `json:"start"`
	Ready        []string   `json:"ready"`        // polled until it succeeds, once the port accepts
	With         [][]string `json:"with"`         // companions, which start first and survive a crash
	StopSignal   string     `json:"stop_signal"`  // sent after the replay, a second before SIGKILL
	Max          int        `json:"max"`          // the most servers in a replay; 0 for no limit
	Unprivileged bool       `json:"unprivileged"` // runs as nobody when dlock is root
	Replies      bool       `json:"replies"`      // single messages can be told apart on the wire
}

func parseManifest(data []byte) (*Adapter, error) {
	if len(data) > maxManifest {
		return nil, fmt.Errorf("the manifest is larger than %d KiB", maxManifest>>10)
	}
	data = bytes.TrimPrefix(data, []byte("\ufeff"))
	var m manifest
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.DisallowUnknownFields()
	err := decoder.Decode(&m)
	switch {
	case m.Protocol != 0 && m.Protocol != Protocol: // first, because another version may have other keys
		return nil, fmt.Errorf("the adapter uses protocol %d, and this dlock speaks protocol %d", m.Protocol, Protocol)
	case err != nil:
		return nil, explainManifest(data, err)
	case len(bytes.TrimSpace(data[decoder.InputOffset():])) > 0:
		return nil, errors.New("unexpected text after the closing brace")
	case m.Protocol == 0:
		return nil, fmt.Errorf(`"protocol": %d is missing`, Protocol)
	case m.Name != printable(m.Name):
		return nil, errors.New(`"name" must be one line of text`)
	case slices.ContainsFunc(m.Needs, func(n need) bool { return n.Program == "" }):
		return nil, errors.New(`an entry of "needs" has no "program"`)
	}
	a := &Adapter{Name: m.Name, Profile: m.Profile, Settings: m.Settings, Server: m.Server, needs: m.Needs, build: m.Build, client: m.Client}
	if err := cmp.Or(
		checkCommand("client", m.Client, true),
		checkCommand("build", m.Build, false),
		m.Server.check(),
		parseDuration("tick", m.Tick, &a.Tick),
		parseDuration("min_ttl", m.MinTTL, &a.MinTTL),
		parseDuration("ttl_step", m.TTLStep, &a.TTLStep),
	); err != nil {
		return nil, err
	}
	return a, nil
}

func (s *ServerSpec) check() error {
	switch {
	case s == nil:
		return nil
	case s.Max < 0:
		return errors.New(`"server.max" must not be negative`)
	case s.StopSignal != "" && stopSignals[s.StopSignal] == 0:
		return errors.New(`"server.stop_signal" must be "INT", "QUIT" or "TERM"`)
	}
	err := cmp.Or(checkCommand("server.start", s.Start, true), checkCommand("server.setup", s.Setup, false), checkCommand("server.ready", s.Ready, false))
	for _, argv := range s.With {
		err = cmp.Or(err, checkCommand("server.with", argv, true))
	}
	if err == nil && !mentions("{port}", s.commands()...) {
		return errors.New(`"server.start" does not use {port}, the port that the server must listen on`)
	}
	return err
}

func (s *ServerSpec) commands() [][]string {
	if s == nil {
		return nil
	}
	return append([][]string{s.Setup, s.Start, s.Ready}, s.With...)
}

func mentions(name string, commands ...[]string) bool {
	return slices.ContainsFunc(slices.Concat(commands...), func(arg string) bool { return strings.Contains(arg, name) })
}

// placeholder also matches a shell's ${name}, so that it can be left alone.
var placeholder = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`\$?\{[a-z][a-z0-9]*\}`) })

func checkCommand(key string, argv []string, required bool) error {
	if len(argv) == 0 && required || len(argv) > 0 && argv[0] == "" {
		return fmt.Errorf(`%q needs a command, such as ["program", "argument"]`, key)
	}
	known := []string{"{adapter}", "{build}"}
	if strings.HasPrefix(key, "server.") {
		known = append(known, "{dir}", "{port}", "{port2}", "{port3}")
	}
	for _, arg := range argv {
		if strings.ContainsAny(arg, " \n") {
			continue // an inline script has braces of its own
		}
		for _, name := range placeholder().FindAllString(arg, -1) {
			if name[0] != '$' && !slices.Contains(known, name) {
				return fmt.Errorf("%q cannot use %s; its placeholders are %s", key, name, strings.Join(known, ", "))
			}
		}
	}
	return nil
}

// expand replaces the adapter's placeholders and those in extra.
func (a *Adapter) expand(args []string, extra map[string]string) []string {
	own := map[string]string{"{adapter}": a.Dir, "{build}": a.buildDir}
	out := make([]string, len(args))
	for i, arg := range args {
		out[i] = placeholder().ReplaceAllStringFunc(arg, func(name string) string { return cmp.Or(own[name], extra[name], name) })
	}
	return out
}

func parseDuration(key, text string, into *time.Duration) error {
	if text == "" {
		return nil
	}
	d, err := time.ParseDuration(text)
	if err != nil || d < time.Millisecond || d > time.Hour {
		return fmt.Errorf(`%q must be a duration from "1ms" to "1h", not %s`, key, excerpt(text))
	}
	*into = d
	return nil
}

// explainManifest rewords a decoding error for the author of a manifest.
func explainManifest(data []byte, err error) error {
	line := func(offset int64) int { return 1 + bytes.Count(data[:min(int(offset), len(data))], []byte("\n")) }
	if e, ok := errors.AsType[*json.SyntaxError](err); ok {
		return fmt.Errorf("line %d: invalid JSON: %w", line(e.Offset), err)
	}
	if e, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return fmt.Errorf("line %d: %s", line(e.Offset), wrongType(e))
	}
	if key, ok := strings.CutPrefix(err.Error(), "json: unknown field "); ok {
		return fmt.Errorf("unknown key %s\n  the keys are %s\n  in \"server\": %s\n  in \"needs\": %s", key, keys[manifest](), keys[ServerSpec](), keys[need]())
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return errors.New("invalid JSON: the file ends too early")
	}
	return err
}

func wrongType(e *json.UnmarshalTypeError) string {
	if e.Field == "" {
		return "expected a JSON object"
	}
	kinds := map[reflect.Kind]string{reflect.Slice: "a list", reflect.String: "a string", reflect.Int: "an integer", reflect.Bool: "true or false"}
	return fmt.Sprintf("expected %s in %q", cmp.Or(kinds[e.Type.Kind()], "an object"), e.Field)
}

func keys[T any]() string {
	var names []string
	for field := range reflect.TypeFor[T]().Fields() {
		names = append(names, field.Tag.Get("json"))
	}
	return strings.Join(names, ", ")
}
