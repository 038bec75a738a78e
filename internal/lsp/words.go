package lsp

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"dlock/dsl"
	"dlock/internal/report/run"
)

// completion offers the words that can stand at a place, judged by what stands before it in the line.
func completion(_ context.Context, a *analysis, p *place) (any, error) {
	line := a.line(p.Position.Line)
	at := offset(line, p.Position.Character)
	if !inCode(line, at) {
		return []completionItem{}, nil // a comment or a text
	}
	var before []string
	for _, w := range a.words(p.Position.Line) {
		if w.to < at && (line[w.to] != '-' || strings.ContainsAny(line[w.to:at], " \t")) { // `lock-de` is one unfinished word
			before = append(before, w.text)
		}
	}
	out := []completionItem{}
	groups := fitting(before)
	if len(before) > 0 && a.acts(before) {
		groups = []string{"verbs"}
	} else if len(before) > 0 {
		for _, name := range a.names() {
			out = append(out, completionItem{Label: name, Kind: completeVariable})
		}
	}
	for _, g := range dsl.Vocabulary() {
		if !slices.Contains(groups, g.Name) {
			continue
		}
		for _, w := range g.Words {
			out = append(out, completionItem{Label: w.Text, Kind: completeKeyword, Detail: w.Means})
		}
	}
	return out, nil
}

// acts tells whether a line has come to its client, behind which only a verb can stand. The line is not finished, so that the checker
// does not know yet who its client is.
func (a *analysis) acts(before []string) bool {
	last := before[len(before)-1]
	return before[0] == "at" && len(before) > 2 && isWord(last) && !slices.Contains(a.lets(), last) &&
		!slices.ContainsFunc(dsl.Vocabulary(), func(g dsl.WordGroup) bool {
			return slices.ContainsFunc(g.Words, func(w dsl.Word) bool { return w.Text == last })
		})
}

// fitting names the groups of words that can come after others in a line.
func fitting(before []string) []string {
	isVerb := func(w string) bool { return dsl.VerbMeaning(w) != "" }
	switch {
	case len(before) == 0:
		return []string{"lines", "settings", "claims", "verbs"}
	case before[0] == "expect":
		return []string{"claims", "laws", "outcomes", "others"}
	case !slices.ContainsFunc(before, isVerb):
		return []string{"verbs", "others"}
	}
	return []string{"after a verb", "others"}
}

// inCode tells whether a byte of a line is neither in a comment nor in a text.
func inCode(line string, at int) bool {
	t := dsl.Tokens(line[:at] + " x") // a comment or an open text would swallow the word
	return t[len(t)-1].Word
}

// names lists the lets, clients, locks and resources of the file. In a text with errors they are found where they are written.
func (a *analysis) names() []string {
	var out []string
	if a.script != nil {
		out = append(out, a.script.Clients...)
		for _, l := range a.script.Locks {
			out = append(out, dsl.QuoteName(l.Name))
		}
		for _, r := range a.script.Resources {
			out = append(out, dsl.QuoteName(r.Name))
		}
	}
	out = append(out, a.lets()...)
	slices.Sort(out)
	return slices.Compact(out)
}

func (a *analysis) lets() []string {
	var out []string
	for n := range a.lines {
		if words := a.words(n); len(words) > 1 && words[0].text == "let" {
			out = append(out, words[1].text)
		}
	}
	return out
}

// hovered tells what a word means, and after a step also what the world is.
func hovered(ctx context.Context, a *analysis, p *place) (any, error) {
	w, found := a.wordAt(p.Position)
	if !found {
		return nil, nil
	}
	var parts []string
	_, isName := a.nameAt(p.Position)
	if topic, is := dsl.TopicOf(w.text); is && !isName {
		parts = append(parts, "**"+topic.Title+"**\n\n"+strings.TrimSpace(topic.Text))
	}
	for _, o := range a.play(ctx)[w.line+1] {
		name := ""
		if o.run != "" {
			name = "**" + o.run + "** "
		}
		after := o.at
		after.Seq++
		parts = append(parts, name+o.says+"\n\nAfter it: "+run.World(o.record, after))
	}
	if len(parts) == 0 {
		return nil, nil
	}
	return hover{markup{"markdown", strings.Join(parts, "\n\n---\n\n")}, a.wordSpan(w)}, nil
}

// hints put what came of each line behind it.
func hints(ctx context.Context, a *analysis, p *place) (any, error) {
	out := []inlayHint{}
	for line, list := range a.play(ctx) {
		at := position{line - 1, units(a.line(line - 1))}
		if at.Line < p.Range.Start.Line || at.Line > p.Range.End.Line {
			continue
		}
		says := make([]string, len(list))
		for i, o := range list {
			if says[i] = o.says; o.run != "" {
				says[i] = o.run + ": " + o.says
			}
		}
		out = append(out, inlayHint{Position: at, Label: hint(list), Tooltip: strings.Join(says, "\n"), PaddingLeft: true})
	}
	slices.SortFunc(out, func(x, y inlayHint) int { return cmp.Compare(x.Position.Line, y.Position.Line) })
	return out, nil
}
