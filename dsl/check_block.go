package dsl

import (
	"cmp"
	"fmt"
	"strings"
)

func (c *checker) settingLine(l *settingLine) {
	sc := c.top().scope
	name := l.Name.Text
	if first, ok := sc.settings[name]; ok {
		c.fault(CodeDuplicate, c.f.textSpan(l.Name.Pos, name), quote(name)+" is set twice", fmt.Sprintf("Line %d sets it first.", first.Span.Start.Line), "delete one")
	}
	s := &Setting{Span: c.f.rowSpan(c.row), Name: name, Value: c.settingValue(name, l.Value)}
	if _, ok := sc.settings[name]; !ok {
		sc.settings[name] = s
	}
	sc.body.Settings = append(sc.body.Settings, s)
}

func (c *checker) settingValue(name string, v *settingValue) SettingValue {
	last := c.row.tokens[len(c.row.tokens)-1]
	out := SettingValue{Span: c.f.span(v.Pos, after(last.Pos, last.Value))}
	words := SettingWords(name)
	text := words[0] == "text"
	switch {
	case v.Text != nil && text:
		out.Text = unquote(v.Text.Text)
	case v.Text != nil:
		c.badValue(name, out.Span, "", quote(name)+" takes no text")
	case text:
		c.fault(CodeSettingValue, out.Span, quote(name)+" takes a text", "", "put it in quotes")
	case v.Word != "" || v.Expr.name() != "" && settingWord(name, v.Expr.name()):
		out.Word = cmp.Or(v.Word, v.Expr.name())
		if !settingWord(name, out.Word) {
			c.badValue(name, out.Span, out.Word, quote(name)+" cannot be "+quote(out.Word))
		}
	case takesNumber(name):
		c.holes = true
		out.Expr = c.numberOr(v.Expr, words)
		c.holes = false
		if c.f.meansSetting(name) {
			nameHole(out.Expr, name)
		}
	default:
		c.badValue(name, out.Span, v.Expr.name(), quote(name)+" takes a word")
	}
	return out
}

func (c *checker) badValue(name string, at Span, got, summary string) {
	words := SettingWords(name)
	if got == "" {
		got = c.hanging(at.Start.Offset)
	}
	if got != "" {
		summary = quote(name) + " cannot be " + quote(got)
	}
	hint := didYouMean(got, words, "")
	if meant := wordMeant(got, words); meant != "" {
		hint = suggestion{hint: "write `" + name + " " + meant + "`"}
	}
	c.f.faultWith(CodeSettingValue, at, summary, "It takes "+values(words)+".", hint)
}

// values says what a setting takes, for people.
func values(words []string) string {
	var out []string
	last := ""
	for _, w := range words {
		switch w {
		case "number":
			last = "a number"
		case "text":
			last = "a text"
		default:
			out = append(out, w)
		}
	}
	switch {
	case len(out) == 0:
		return last
	case last == "":
		return listed(out)
	}
	return listed(out) + " or " + last
}

// blockLine opens a run, sweep or explore block.
func (c *checker) blockLine(r *row, kind BlockKind, name *quoted) *Block {
	b := &Block{Span: c.f.rowSpan(r), Kind: kind, Name: unquote(name.Text)}
	at := c.f.quotedSpan(name)
	if open := c.top(); open.kind == blockFrame {
		if c.surplus > 0 {
			c.unclosed(open)
			c.surplus--
			c.pop()
		} else {
			c.fault(CodeNestedBlocks, c.f.tokenSpan(r.tokens[0]), "a "+kind.String()+" cannot stand inside another block", "", "close the block before it with }")
		}
	}
	if strings.TrimSpace(b.Name) == "" {
		c.fault(CodeEmptyName, at, "a "+kind.String()+" needs a name", "The name is how --run and the transcript refer to it.", "")
	} else if first, ok := c.runNames[b.Name]; ok {
		c.fault(CodeDuplicate, at, "two blocks are called "+quote(b.Name), fmt.Sprintf("Line %d has the first one. The name is how --run and the transcript refer to a block.", first.Start.Line), "give it another name")
	} else {
		c.runNames[b.Name] = at
	}
	if len(c.script.Blocks) == MaxBlocks {
		c.fault(CodeTooManyBlocks, b.Span, fmt.Sprintf("more than %d blocks in one file", MaxBlocks), "", "split it into several files")
	}
	if len(c.script.Blocks) >= MaxBlocks {
		c.pushBad()
		return b
	}
	c.script.Blocks = append(c.script.Blocks, b)
	sc := newScope(&b.Body, b)
	c.scopes = append(c.scopes, sc)
	c.push(&frame{kind: blockFrame, scope: sc})
	return b
}

func (c *checker) sweepLine(r *row, l *sweepLine) {
	b := c.blockLine(r, SweepBlock, l.Name)
	seen := map[string]bool{}
	for _, a := range l.Axes {
		ax := &Axis{Span: c.f.wordSpan(a.Name), Name: a.Name.Text, Setting: c.f.meansSetting(a.Name.Text)}
		if seen[ax.Name] {
			c.fault(CodeDuplicate, ax.Span, quote(ax.Name)+" is swept twice", "", "delete one")
		}
		seen[ax.Name] = true
		if ax.Name == "initial" {
			c.fault(CodeSettingValue, ax.Span, "`initial` cannot be swept", "It is a text.", "use a run for each text")
		}
		if ax.Name == "profile" && ax.Setting {
			c.fault(CodeSettingValue, ax.Span, "`profile` cannot be swept", "It changes the steps.", "use a run for each profile, or `dlock matrix --over profile=etcd,consul`")
		}
		if !ax.Setting {
			c.refs = append(c.refs, nameRef{name: ax.Name, at: ax.Span, scope: c.top().scope, also: SettingNames()})
		}
		for _, it := range a.Items {
			ax.Items = append(ax.Items, c.axisItem(ax, it))
		}
		if a.Step != nil {
			ax.Step = c.number(a.Step)
		}
		b.Axes = append(b.Axes, ax)
	}
}

func (c *checker) axisItem(ax *Axis, it *axisItem) AxisItem {
	if it.Word == nil {
		name := it.Lo.name()
		if ax.Setting && it.Hi == nil && settingWord(ax.Name, name) {
			at := c.f.textSpan(it.Lo.First.Pos, name)
			return AxisItem{Span: at, Word: name}
		}
		if ax.Setting && !takesNumber(ax.Name) {
			c.badValue(ax.Name, c.exprSpan(it.Lo), name, quote(ax.Name)+" takes no number")
			return AxisItem{Span: c.exprSpan(it.Lo)}
		}
		out := AxisItem{Span: c.exprSpan(it.Lo), Lo: c.numberOr(it.Lo, SettingWords(ax.Name))}
		if it.Hi != nil {
			out.Hi = c.number(it.Hi)
			out.Span.End = c.exprSpan(it.Hi).End
		}
		return out
	}
	at := c.f.textSpan(it.Word.Pos, it.Word.Text)
	switch {
	case !ax.Setting:
		c.fault(CodeNotANumber, at, quote(it.Word.Text)+" is not a number", "A let is a number.", "")
	case !settingWord(ax.Name, it.Word.Text):
		c.badValue(ax.Name, at, it.Word.Text, "")
	}
	return AxisItem{Span: at, Word: it.Word.Text}
}
