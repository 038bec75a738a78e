package dsl

import (
	"sync"

	"github.com/alecthomas/participle/v2"
	"github.com/alecthomas/participle/v2/lexer"
)

// production parses lines of one kind. Its parser is built when a file first has such a line: to build those for all kinds would take
// longer than to parse most files.
type production[T any] struct {
	once   sync.Once
	parser *participle.Parser[anyTree] // not of T: each type would bring a copy of the library's code
}

type anyTree any // participle writes its name in messages

func (p *production[T]) parse(lex *lexer.PeekingLexer) (*T, error) {
	p.once.Do(func() { p.parser = newParser(new(T)) })
	tree, err := p.parser.ParseFromLexer(lex, participle.AllowTrailing(true))
	if err != nil {
		return nil, err
	}
	line, _ := (*tree).(*T) // the parser makes nothing else
	return line, nil
}

func newParser(tree anyTree) *participle.Parser[anyTree] {
	return participle.MustBuild[anyTree](participle.Union(tree), participle.Lexer(definition{}), participle.Elide("Whitespace", "Comment"),
		participle.UseLookahead(0))
}

var grammar struct {
	step     production[stepLine]
	after    production[afterLine]
	close    production[closeLine]
	expect   production[expectLine]
	ask      production[askLine]
	let      production[letLine]
	setting  production[settingLine]
	run      production[runLine]
	sweep    production[sweepLine]
	explore  production[exploreLine]
	scenario production[scenarioLine]
	where    production[whereLine]
	ties     production[tiesLine]
	lock     production[lockLine]
	guarded  production[guardedLine]
	steps    production[stepsLine]
	doing    production[doingTree]
	use      production[useTree]
	net      production[netTree]
}

// parseLine gives the tree of the next line, whose first word says of which kind it is.
func parseLine(lex *lexer.PeekingLexer) (*line, error) {
	l := new(line)
	var err error
	switch first := lex.Peek(); first.Value {
	case "maybe", "at", "every":
		if first.Value == "every" && repeatsAfterOutcome(*lex) {
			l.After, err = grammar.after.parse(lex)
			break
		}
		l.Step, err = grammar.step.parse(lex)
	case "+":
		l.After, err = grammar.after.parse(lex)
	case "}":
		l.Close, err = grammar.close.parse(lex)
	case "expect":
		l.Expect, err = grammar.expect.parse(lex)
	case "ask":
		l.Ask, err = grammar.ask.parse(lex)
	case "let":
		l.Let, err = grammar.let.parse(lex)
	case "run":
		l.Run, err = grammar.run.parse(lex)
	case "sweep":
		l.Sweep, err = grammar.sweep.parse(lex)
	case "explore":
		l.Explore, err = grammar.explore.parse(lex)
	case "scenario":
		l.Scenario, err = grammar.scenario.parse(lex)
	case "where":
		l.Where, err = grammar.where.parse(lex)
	case "ties":
		l.Ties, err = grammar.ties.parse(lex)
	case "lock":
		l.Lock, err = grammar.lock.parse(lex)
	case "resource":
		l.Guarded, err = grammar.guarded.parse(lex)
	case "steps":
		l.Steps, err = grammar.steps.parse(lex)
	case "use":
		l.Use = new(useCall)
		err = l.Use.Parse(lex)
	default:
		if isSetting(first.Value) {
			l.Setting, err = grammar.setting.parse(lex)
			break
		}
		l.Unknown = new(word)
		if err = l.Unknown.Parse(lex); err != nil {
			err = unexpected(lex, "Line")
		}
	}
	return l, err
}

// What several kinds of lines have is a production of its own, and so is what few lines have.
type (
	doingTree doing
	useTree   useCall
	netTree   netPart
)

// Parse implements participle.Parseable.
func (d *doing) Parse(lex *lexer.PeekingLexer) error {
	tree, err := grammar.doing.parse(lex)
	if err == nil {
		*d = doing(*tree)
	}
	return err
}

// Parse implements participle.Parseable.
func (u *useCall) Parse(lex *lexer.PeekingLexer) error {
	if lex.Peek().Value != "use" {
		return participle.NextMatch
	}
	tree, err := grammar.use.parse(lex)
	if err == nil {
		*u = useCall(*tree)
	}
	return err
}

// Parse implements participle.Parseable.
func (n *netPart) Parse(lex *lexer.PeekingLexer) error {
	if first := lex.Peek().Value; first != "cut" && first != "heal" {
		return participle.NextMatch
	}
	tree, err := grammar.net.parse(lex)
	if err == nil {
		*n = netPart(*tree)
	}
	return err
}
