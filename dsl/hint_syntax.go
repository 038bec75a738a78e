package dsl

import (
	"errors"
	"slices"
	"strings"

	"github.com/alecthomas/participle/v2"
	"github.com/alecthomas/participle/v2/lexer"
)

// unexpected words a line that the grammar does not take: where it stopped, and what could have stood there. expected
// starts with the production that the parser expected; "" if it expected nothing more.
func (f *file) unexpected(r *row, pos lexer.Position, expected string) {
	i := r.index(pos)
	last := r.tokens[len(r.tokens)-1]
	end := after(last.Pos, last.Value)
	at, found := f.span(end, end), "the end of the line"
	if i < len(r.tokens) {
		at, found = f.tokenSpan(r.tokens[i]), quote(r.tokens[i].Value)
	}
	if i < len(r.tokens) && f.misnamed[r.tokens[i].Value] {
		r.bad, r.tree, f.broken = true, nil, true
		return
	}
	if n, ok := numberAround(r.groupedNumbers(), pos.Offset); ok { // no list can stand here
		f.commaInNumber(r, n)
		return
	}
	if word, from := hyphenSlip(r, i); word != "" {
		f.syntaxFaultWith(r, CodeSyntax, f.textSpan(r.tokens[from].Pos, word), quote(word)+" is not a word of the language", "", didYouMean(word, hyphenWords(), ""))
		return
	}
	before := tokenLine(r.tokens).at(i - 1)
	want := wanted(expected, before.Value)
	p := place{row: r, i: i, before: before, want: want, named: f.named, isLet: f.isLet}
	p.t = p.token(0)
	switch {
	case i == 0:
		f.syntaxFault(r, CodeSyntax, at, "no line starts with "+found, "", p.startHint())
	case r.tokens[0].Value == "maybe" && (i == 1 || i == 2 && before.Type == tokIdent):
		hint := "write `maybe at T …`, `maybe every …` or `maybe NAME at …`"
		if before.Type == tokIdent && isVerb(found[1:len(found)-1]) {
			hint = "write `maybe at T " + before.Value + " " + p.t.Value + "`"
		}
		if before.Value == "maybe" && p.t.Type == tokServer {
			hint = "write `maybe at T " + p.t.Value + " …`"
		}
		if i == 1 && i < len(r.tokens) && isKeyword(found[1:len(found)-1]) {
			hint = "it is a word of the language; give the line another name"
		}
		if i < len(r.tokens) && r.tokens[i].Value == "+" {
			hint = "a line of an outcome block is there whenever its step is; write `maybe` before the step"
		}
		f.syntaxFault(r, CodeSyntax, at, "expected `at` or `every` after "+quote(before.Value)+", found "+found, "", hint)
	case r.tokens[0].Value == "ask":
		f.syntaxFault(r, CodeSyntax, at, "a question has a tick, a client and a text; found "+found, "", askHint)
	case i == 1 && isSetting(before.Value):
		hint := "it takes " + values(SettingWords(before.Value))
		if p.t.Value == "=" {
			hint = "leave the = out; " + hint
		}
		f.syntaxFault(r, CodeSyntax, at, "expected a value after "+quote(before.Value)+", found "+found, "", hint)
	case want != "" && i > 1 && strings.Contains(comparisons, " "+before.Value+" ") && isSetting(r.tokens[i-2].Value) && !compared(r.tokens[i-2].Value):
		f.syntaxFault(r, CodeSettingRef, f.tokenSpan(r.tokens[i-2]), notANumber(r.tokens[i-2].Value), conditionsCompare(), wordHint)
	case want != "":
		f.syntaxFaultWith(r, CodeSyntax, at, "expected "+string(want)+" after "+quote(before.Value)+", found "+found, "", p.strayHint())
	default:
		f.syntaxFaultWith(r, CodeSyntax, at, "unexpected "+found, "Nothing more was expected on this line.", p.strayHint())
	}
}

// comparisons are the operators that a condition compares with.
const comparisons = " == != < <= > >= "

// conditionsCompare and wordHint answer a condition that names a setting whose values are words.
func conditionsCompare() string {
	return "A condition compares numbers: " + strings.Join(comparedSettings(), ", ") + "."
}

const wordHint = "set it in a run or sweep block, and claim there what holds with it"

func notANumber(setting string) string { return "the setting " + quote(setting) + " is not a number" }

// expectation is what the grammar expected. Its value is the wording for messages; hints compare it with the constants only.
type expectation string

const (
	wantText   expectation = "a text in quotes"
	wantNumber expectation = "a number"
	wantVerb   expectation = "a verb"
	wantClaim  expectation = "a claim"
	wantClient expectation = "a client"
	wantActor  expectation = "an actor"
	wantServer expectation = "a server such as s1 or s2..s4"
)

func wantToken(token string) expectation { return expectation(quote(token)) }

// expectedProduction returns the production that a parse error expected. Our own productions name it in a field. For those
// declared by tags, participle reveals it only in its message, and not at all for the choice between a verb and `use`.
func expectedProduction(err participle.Error) string {
	if token, ok := errors.AsType[*participle.UnexpectedTokenError](err); ok && token.Expect != "" {
		return token.Expect
	}
	const marker = "(expected "
	if i := strings.LastIndex(err.Message(), marker); i >= 0 { // the user's token comes first, and may contain the marker
		return err.Message()[i+len(marker):]
	}
	return "Doing"
}

// wanted names the first thing that the grammar expected, for people.
func wanted(expected, before string) expectation {
	expected = strings.ToLower(expected) // participle spells productions that parse themselves as the code does, and others in capitals
	switch {
	case strings.HasPrefix(expected, "(<int>") || strings.HasPrefix(expected, "expr") || strings.HasPrefix(expected, "term") ||
		strings.HasPrefix(expected, "moment") || strings.HasPrefix(expected, "ttl"):
		if before == "iff" || before == "where" {
			return "a condition"
		}
		return wantNumber
	case strings.HasPrefix(expected, `"`):
		word, _, _ := strings.Cut(expected[1:], `"`)
		return wantToken(word)
	}
	production := expected
	if i := strings.IndexAny(production, " +*?)"); i >= 0 {
		production = production[:i]
	}
	switch production {
	case "doing":
		return wantVerb
	case "retry":
		return wantToken("every")
	case "servers", "servername":
		return wantServer
	case "quoted", "ownerid":
		return wantText
	case "clients":
		return wantClient
	case "axis":
		return "a let or a setting"
	case "axisitem", "settingvalue":
		return "a value"
	case "claim":
		return wantClaim
	case "guard":
		return "`version`, `lock` or `before`"
	case "(netpart":
		return wantActor
	case `(("value"`:
		return "a client, `nobody` or `value`"
	case "word":
		switch before {
		case "at", "cut", "heal":
			return wantClient
		case "let":
			return "a name"
		case "if":
			return "`checked` or `valid`"
		case "when", "never":
			return "an outcome"
		case "no":
			return "a law"
		case "steps", "use":
			return "a name"
		case "(", ",":
			return "the name of a parameter"
		}
		return "a word"
	case "message":
		return "a time"
	}
	return ""
}

// hyphenSlip finds a mistyped word with a hyphen where a line stopped making sense: it comes as several tokens. It gives
// the word and the index of its first token.
func hyphenSlip(r *row, i int) (string, int) {
	if i == 0 || i >= len(r.tokens) || r.tokens[i].Value != "-" || !adjacent(r.tokens[i-1], r.tokens[i]) {
		return "", 0
	}
	word := joinedWord(r.tokens[i-1:])
	if Nearest(word, hyphenWords()) == "" {
		return "", 0
	}
	return word, i - 1
}

func adjacent(a, b lexer.Token) bool { return a.Pos.Offset+len(a.Value) == b.Pos.Offset }

// joinedWord gives the first word of some tokens together with what hangs on it by hyphens.
func joinedWord(tokens []lexer.Token) string {
	var b strings.Builder
	for i, t := range tokens {
		if i > 0 && (!adjacent(tokens[i-1], t) || (t.Type == tokSign || t.Type == tokOp) && t.Value != "-") {
			break
		}
		b.WriteString(t.Value)
	}
	return b.String()
}

// unknownWord tells whether a line holds a word that the checker will answer; named are the locks and resources.
func (r *row) unknownWord(named map[string]bool) bool {
	l, d := r.tree, r.doing()
	switch {
	case l.Unknown != nil:
		return true
	case l.Expect != nil:
		cl := l.Expect.Claim
		if s := cl.Subject; s != nil && (s.Lost != "" || slices.Contains(OutcomeWords(), s.N.name())) {
			return false
		}
		return cl.No != nil && !isLaw(cl.No.Text) || cl.Subject != nil && cl.Subject.Never == nil && cl.Subject.Blocked == nil && cl.Subject.Token == nil && !isLaw(cl.Subject.Name.Text) && !isMeasure(cl.Subject.Name.Text)
	}
	return d != nil && d.Verb != nil && (!isVerb(d.Verb.Text) || slices.ContainsFunc(d.Items, func(it *item) bool { return it.Unknown != "" && !named[it.Unknown] }))
}
