package words

import (
	"dlock/internal/study"
	"strings"
)

// Headline lists the settings that say what kind of world it is, those that are not the default, and the lets.
func Headline(r *study.Run) string {
	var parts, lets []string
	for i, v := range ShownSettings(r.Settings) {
		if i == 0 && v.Name == "servers" {
			parts = append(parts, Count(v.N, "server"))
			continue
		}
		parts = append(parts, v.Name+" "+SettingText(v))
	}
	if r.Real != nil {
		parts = realHeadline(r)
	}
	for _, v := range r.Settings {
		if v.Name == "horizon" && r.SetsHorizon {
			parts = append(parts, "horizon "+v.Text())
		}
	}
	for _, v := range r.Lets {
		lets = append(lets, v.Name+" = "+v.Text())
	}
	return Join([]string{strings.Join(parts, ", "), strings.Join(lets, ", ")}, "; ")
}

// ShownSettings keeps the number of servers, the quorum and the fencing, which every reader asks for, and what is not
// the default.
func ShownSettings(settings []study.Value) []study.Value {
	var shown []study.Value
	for _, v := range settings {
		switch v.Name {
		case "servers", "quorum", "fencing":
		case "horizon":
			continue // it follows from the schedule, unless it is set
		default:
			if v.AtDefault(0) {
				continue
			}
		}
		shown = append(shown, v)
	}
	return shown
}

// SettingText writes the value of a setting as the language does.
func SettingText(v study.Value) string {
	if v.Str {
		return Value(v.Word)
	}
	return v.Text()
}

// CellName names a cell by the values of its axes.
func CellName(at []study.Value) string {
	parts := make([]string, len(at))
	for i, v := range at {
		parts[i] = v.Name + " " + v.Text()
	}
	return strings.Join(parts, ", ")
}
