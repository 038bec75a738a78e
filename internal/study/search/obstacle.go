package search

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"dlock/engine"
	"dlock/engine/walk"
)

// Obstacle is why the states of a program cannot be merged. The zero value means that they can.
type Obstacle struct {
	What    string // for people
	Line    int32  // in the file, if a step is the cause
	Setting string // if a setting is the cause
}

// ObstacleOf returns the first reason for which New refuses a program.
func ObstacleOf(p *engine.Program) Obstacle {
	switch name, step := walk.Unmergeable(p); {
	case step != nil:
		return Obstacle{What: describe(name), Line: p.Source(step.Line).Line}
	case name != "":
		if field, ok := reflect.TypeFor[engine.Settings]().FieldByName(name); ok {
			setting := field.Tag.Get("setting")
			return Obstacle{What: "`" + setting + "`", Setting: setting}
		}
		return Obstacle{What: describe(name)}
	case len(p.Clients) > MaxClients:
		return Obstacle{What: fmt.Sprintf("having more than %d clients", MaxClients)}
	case len(p.Holes) > MaxHoles:
		return Obstacle{What: fmt.Sprintf("having more than %d lazy holes", MaxHoles)}
	case keepsAndWaits(p):
		i := slices.IndexFunc(p.Steps, func(s engine.Step) bool { return s.Watchdog > 0 })
		return Obstacle{What: "`watchdog` with retries and several locks", Line: p.Source(p.Steps[i].Line).Line}
	}
	return Obstacle{}
}

// describe translates the name of a feature into the words of the language.
func describe(feature string) string {
	switch feature {
	case "InSession", "Sessions":
		return "a session"
	case "IfValue":
		return "a condition on the value"
	case "K":
		return "`every` in a block"
	case "Fairness":
		return "the law `unfair`"
	}
	return "`" + strings.ToLower(feature) + "`"
}
