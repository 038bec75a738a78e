package words

import (
	"dlock/engine"
	"dlock/internal/study"
)

// NotJudged is said of a law or a claim that cannot be observed on a real lock.
const NotJudged = "not judged"

// NotRun is the JSON of a block without a result on a real lock.
type NotRun struct {
	Name         string `json:"name"`
	Kind         string `json:"kind"`
	Line         int    `json:"line"`
	Inconclusive bool   `json:"inconclusive"`
	Reason       string `json:"reason"`
}

// NotRunName names a block without a result.
func NotRunName(n *study.NotRun) string {
	if n.Name == "" {
		return n.Kind.String()
	}
	return n.Kind.String() + " " + QuotedName(n.Name)
}

// NotRunReason says why a block has no result.
func NotRunReason(n *study.NotRun) string {
	if n.Inconclusive {
		return "inconclusive: " + n.Reason
	}
	return "not run: " + n.Reason
}

// realHeadline names the library and the settings that dlock applies itself. The others only describe the model.
func realHeadline(r *study.Run) []string {
	parts := []string{"on " + Name(r.Real.Library)}
	for _, v := range ShownSettings(r.Settings) {
		switch v.Name {
		case "servers":
			if !r.Real.Serverless {
				parts = append(parts, Count(v.N, "server"))
			}
		case "fencing", "fence-at", "initial":
			parts = append(parts, v.Name+" "+SettingText(v))
		}
	}
	if r.Record.Program.Millis {
		return append(parts, "real time to within "+Unit{Millis: true}.Tick(r.Real.Tolerance))
	}
	return append(parts, "tick "+Unit{Millis: true}.Tick(engine.Tick(r.Real.TickMillis)))
}
