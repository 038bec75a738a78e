package search

import (
	"fmt"
	"strings"

	"dlock/engine"
	"dlock/internal/sim/walkhook"
)

// Obstacle is why the states of a program cannot be merged. The zero value means that they can.
type Obstacle struct {
	What string // for people
	Line int32  // in the file, if a step is the cause
}

// ObstacleOf returns the first reason for which New refuses a program.
func ObstacleOf(p *engine.Program) Obstacle {
	switch name, step := walkhook.Unmergeable(p); {
	case step >= 0:
		return Obstacle{What: describe(name), Line: p.Source(p.Steps[step].Line).Line}
	case name != "":
		return Obstacle{What: describe(name)}
	case len(p.Clients) > MaxClients:
		return Obstacle{What: fmt.Sprintf("having more than %d clients", MaxClients)}
	case len(p.Holes) > MaxHoles:
		return Obstacle{What: fmt.Sprintf("having more than %d lazy holes", MaxHoles)}
	}
	return Obstacle{}
}

// describe translates the name of a feature into the words of the language.
func describe(feature string) string {
	if feature == "IfValue" {
		return "a condition on the value"
	}
	return "`" + strings.ToLower(feature) + "`"
}
