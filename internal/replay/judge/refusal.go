package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/dsl/compile"
	"dlock/internal/replay"
	"dlock/internal/source/profile"
)

// maxRefusals is how many refusals of a run are spelled out.
const maxRefusals = 5

// refuse skips a block if there are refusals. Each reason is given once, with its first line.
func (b *block) refuse(refusals []replay.Refusal) {
	var said []string
	seen := map[string]bool{}
	for _, r := range refusals {
		if r.Line == 0 {
			r = b.locate(r)
		}
		if key := r.Word + ": " + r.Reason; !seen[key] {
			seen[key] = true
			said = append(said, r.String())
		}
	}
	if more := len(said) - maxRefusals; more > 0 {
		said = append(said[:maxRefusals], fmt.Sprintf("and %d more", more))
	}
	if len(said) > 0 {
		b.skip(strings.Join(said, "; "))
	}
}

// locate points a refusal without a line at what the user wrote: the setting, its --set, the profile that implies it, or the run.
func (b *block) locate(r replay.Refusal) replay.Refusal {
	if slices.Contains(dsl.SettingNames(), r.Word) && !b.sets(r.Word) && b.sets(profile.Setting) {
		r.Word, r.Reason = profile.Setting, "its settings do not fit this adapter"
	}
	switch {
	case b.overrides(r.Word):
		r.Word = "--set " + r.Word
	case r.Word == "run":
		r.Line = b.Line
	default:
		r.Line = b.settingLine(r.Word)
	}
	return r
}

// refuseConflict skips a block that compiles as written, but has the error d with the adapter's settings.
func (j *Judge) refuseConflict(b *block, d *dsl.Diagnostic) {
	cause := b.causeOf(d)
	cause.Reason = d.Summary + ", with the settings of " + j.Name
	// The adapter's own objection to that word is more direct than the compiler's. Its others may be about the simulation's defaults.
	for _, r := range j.lock.Check(b.Program, j.optionsFor(b.Prepared)) {
		if r.Word == cause.Word {
			cause.Reason = r.Reason
			break
		}
	}
	b.refuse([]replay.Refusal{cause})
}

// conflicting returns the words that can conflict with an adapter's settings under an error code. The compiler reports one side of a
// conflict, which has no line if it is the adapter's.
func (b *block) conflicting(code string) []string {
	switch code {
	case dsl.CodeSessionJudge:
		return []string{"judge", "connect"}
	case dsl.CodeSharedPermits:
		return []string{"shared", "permits", "judge"}
	case dsl.CodeQuorumRange:
		return []string{"quorum", "servers"}
	case dsl.CodeLimit:
		return []string{"permits", "servers"}
	case dsl.CodeQueue:
		if !b.Program.Settings.JudgesQueue() {
			return []string{"judge"}
		}
		return []string{"waiting", "servers", "tokens"}
	}
	return nil
}

// causeOf returns the word of the schedule that leads to a compile error, with its line if it is part of a step.
func (b *block) causeOf(d *dsl.Diagnostic) replay.Refusal {
	words, line := b.conflicting(d.Code), d.Span.Start.Line
	for _, s := range b.settings() {
		if s.Span.Start.Line == line && s.Name != profile.Setting {
			words = slices.Concat(words, []string{s.Name})
		}
	}
	var steps []*dsl.Step
	for _, body := range b.bodies() {
		steps = slices.AppendSeq(steps, dsl.WalkSteps(body.Steps...))
	}
	if i := slices.IndexFunc(steps, func(s *dsl.Step) bool { return s.Span.Start.Line == line }); i >= 0 {
		return replay.Refusal{Word: stepWord(steps[i], d.Code), Line: line}
	}
	for _, word := range slices.Concat(words, []string{profile.Setting}) {
		if b.sets(word) {
			return replay.Refusal{Word: word}
		}
		if i := slices.IndexFunc(steps, func(s *dsl.Step) bool { return stepWord(s, d.Code) == word }); i >= 0 {
			return replay.Refusal{Word: word, Line: steps[i].Span.Start.Line}
		}
	}
	return replay.Refusal{Word: "run", Line: cmp.Or(line, b.Line)}
}

// stepWord returns the word of a step that an error code is about.
func stepWord(s *dsl.Step, code string) string {
	switch {
	case code == dsl.CodeSharedPermits && s.Shared:
		return "shared"
	case code == dsl.CodeQueue && s.Wait != nil:
		return "wait"
	case code == dsl.CodeQuorumRange && s.Quorum != nil:
		return "quorum"
	case code == dsl.CodeServerBeyond:
		return fmt.Sprintf("s%d", highestServer(s))
	}
	return string(s.Verb)
}

func highestServer(s *dsl.Step) (highest int) {
	ranges := slices.Concat(s.Actor.Servers, s.From, s.On)
	for _, m := range s.Messages {
		ranges = append(ranges, m.Servers...)
	}
	for _, r := range ranges {
		highest = max(highest, r.Hi)
	}
	return highest
}

// bodies returns the top level of the file and the block's own body.
func (b *block) bodies() []*dsl.Body {
	bodies := []*dsl.Body{&b.script.Body}
	for _, own := range b.script.Blocks {
		if own.Name == b.Name {
			bodies = append(bodies, &own.Body)
		}
	}
	return bodies
}

// settings returns the file's settings for the block. A later one overrides an earlier one.
func (b *block) settings() (all []*dsl.Setting) {
	for _, body := range b.bodies() {
		all = append(all, body.Settings...)
	}
	for _, l := range b.script.Locks {
		all = append(all, l.Settings...)
	}
	return all
}

// settingLine returns the line that gives a setting its value in the block, or 0.
func (b *block) settingLine(name string) int {
	for _, s := range slices.Backward(b.settings()) {
		if s.Name == name {
			return s.Span.Start.Line
		}
	}
	return 0
}

func (b *block) overrides(name string) bool {
	return slices.ContainsFunc(b.over, func(o compile.Override) bool { return o.Name == name })
}

func (b *block) sets(name string) bool { return b.overrides(name) || b.settingLine(name) > 0 }
