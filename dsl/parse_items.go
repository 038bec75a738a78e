package dsl

import (
	"errors"

	"github.com/alecthomas/participle/v2"
	"github.com/alecthomas/participle/v2/lexer"
)

type (
	// item is a part of a line after its verb. Its first word says what it is.
	item struct {
		Pos     lexer.Position
		EndPos  lexer.Position
		Text    *quoted       // "A"
		TTL     *numberOrWord // ttl N, ttl none
		On      []*servers    // on s1 s3..s5
		Quorum  *numberOrWord // quorum N, quorum answered
		Flag    string        // a word that stands alone: shared, steal, afresh, recreate
		GiveUp  *moment       // give up +N
		Timeout bool          // GiveUp is spelled timeout N
		Retry   *retry        // retry every K [until T]
		Wait    *wait         // wait [until T] [every K], in any order
		Number  *suffixValue  // a row of numberSuffixes
		As      *ownerID      // as "id"
		If      *word         // if checked, if valid
		Value   *valueTest    // if value "x", unless value "x"
		Guard   *guard        // guard before T, guard version, guard lock
		Arrives *message      // arrives T or never [at s3]
		Reply   *message      // reply T or lost [from s3]
		For     *expr         // for N
		Until   *moment       // until T
		Stop    string        // stop
		Lose    string        // empty, wiped
		Frozen  string        // frozen
		To      *word         // to WORD
		Rate    *expr         // rate 3/2
		Jump    *moment       // +20, -5, any -3..3
		Unknown string        // any other word or number
	}
	suffixValue struct {
		Word string
		N    *expr
	}
	valueTest struct {
		Unless bool
		Text   *ownerID // nil if it is missing
	}
	// numberOrWord is a number, or the one word that can replace it.
	numberOrWord struct {
		N *expr // nil for the word
	}
	retry struct {
		K     *expr
		Until *moment
	}
	wait struct {
		Until *moment
		Every *expr
		After *moment // an until behind the every
	}
	guard struct {
		Before *moment
		Word   *word
	}
	message struct {
		Lost string // never, lost
		When *moment
		At   []*servers
		From []*servers
	}
	servers struct {
		Pos lexer.Position
		Any string // [any] s3 or s3..s5
		Lo  *serverName
		Hi  *serverName
	}
	serverName struct {
		Pos  lexer.Position
		Text string
	}
	// ownerID is a text in quotes, or a name that stands for one in steps.
	ownerID struct {
		Pos  lexer.Position
		Text string
	}
)

// Parse implements participle.Parseable.
func (it *item) Parse(lex *lexer.PeekingLexer) error {
	first := lex.Peek()
	it.Pos = first.Pos
	if first.Pos.Filename == declaredMark {
		it.Unknown = lex.Next().Value
		it.EndPos = lex.RawPeek().Pos
		return nil
	}
	var err error
	switch first.Value {
	case "shared", "steal", "afresh", "recreate":
		it.Flag = lex.Next().Value
	case "stop":
		it.Stop = lex.Next().Value
	case "empty", "wiped":
		it.Lose = lex.Next().Value
	case "frozen":
		it.Frozen = lex.Next().Value
	case "+", "-", "any":
		it.Jump, err = parseMoment(lex)
	case "ttl", "on", "quorum", "give", "timeout", "unless", "retry", "wait", "as", "if", "guard", "arrives", "reply", "for", "until", "to", "rate":
		lex.Next()
		err = it.parseRest(lex, first.Value)
	default:
		switch suffix := numberSuffixOf(first.Value); {
		case suffix != nil:
			lex.Next()
			it.Number = &suffixValue{Word: suffix.word}
			if suffix.second != "" {
				err = expect(lex, suffix.second)
			}
			if err == nil {
				it.Number.N, err = parseExpr(lex)
			}
		case first.Type == tokString:
			it.Text = &quoted{Pos: first.Pos, Text: lex.Next().Value}
		case first.Type == tokIdent || first.Type == tokHyphen || first.Type == tokInt || first.Type == tokServer:
			it.Unknown = lex.Next().Value
		default:
			return participle.NextMatch
		}
	}
	it.EndPos = lex.RawPeek().Pos
	return err
}

// parseRest parses what follows the first word of an item.
func (it *item) parseRest(lex *lexer.PeekingLexer, first string) (err error) {
	switch first {
	case "ttl":
		it.TTL, err = parseNumberOr(lex, "none")
	case "on":
		it.On, err = parseServers(lex)
	case "quorum":
		it.Quorum, err = parseNumberOr(lex, "answered")
	case "give":
		if err = expect(lex, "up"); err == nil {
			it.GiveUp, err = parseMoment(lex)
		}
	case "timeout":
		it.Timeout = true
		it.GiveUp, err = parseMoment(lex)
	case "unless":
		it.Value = parseValueTest(lex, true)
	case "retry":
		it.Retry = new(retry)
		if it.Retry.K, err = parseEvery(lex); err == nil && skip(lex, "until") {
			it.Retry.Until, err = parseMoment(lex)
		}
	case "wait":
		it.Wait, err = parseWait(lex)
	case "as":
		t := lex.Peek()
		if t.Type != tokString && t.Type != tokIdent {
			return unexpected(lex, "OwnerID")
		}
		it.As = &ownerID{Pos: t.Pos, Text: lex.Next().Value}
	case "if":
		if lex.Peek().Value == "value" {
			it.Value = parseValueTest(lex, false)
			return nil
		}
		it.If, err = parseWord(lex, "Word")
	case "guard":
		it.Guard = new(guard)
		if skip(lex, "before") {
			it.Guard.Before, err = parseMoment(lex)
		} else {
			it.Guard.Word, err = parseWord(lex, "Guard")
		}
	case "arrives":
		it.Arrives, err = parseMessage(lex)
	case "reply":
		it.Reply, err = parseMessage(lex)
	case "for":
		it.For, err = parseExpr(lex)
	case "until":
		it.Until, err = parseMoment(lex)
	case "to":
		it.To, err = parseWord(lex, "Word")
	case "rate":
		it.Rate, err = parseExpr(lex)
	}
	return err
}

// parseValueTest parses `value "x"`. It skips the rest of a malformed step, so that the checker can show the right form.
func parseValueTest(lex *lexer.PeekingLexer, unless bool) *valueTest {
	v := &valueTest{Unless: unless}
	if skip(lex, "value") && (lex.Peek().Type == tokString || lex.Peek().Type == tokIdent) {
		t := lex.Next()
		v.Text = &ownerID{Pos: t.Pos, Text: t.Value}
		return v
	}
	for t := lex.Peek(); !t.EOF() && t.Type != tokNewline && t.Value != "{"; t = lex.Peek() {
		lex.Next()
	}
	return v
}

func parseNumberOr(lex *lexer.PeekingLexer, word string) (*numberOrWord, error) {
	if skip(lex, word) {
		return &numberOrWord{}, nil
	}
	n, err := parseExpr(lex)
	return &numberOrWord{n}, err
}

func parseWait(lex *lexer.PeekingLexer) (*wait, error) {
	w := new(wait)
	var err error
	if skip(lex, "until") {
		if w.Until, err = parseMoment(lex); err != nil {
			return nil, err
		}
	}
	if lex.Peek().Value != "every" {
		return w, nil
	}
	if w.Every, err = parseEvery(lex); err == nil && skip(lex, "until") {
		w.After, err = parseMoment(lex)
	}
	return w, err
}

func parseMessage(lex *lexer.PeekingLexer) (*message, error) {
	m := new(message)
	var err error
	if word := lex.Peek().Value; word == "never" || word == "lost" {
		m.Lost = lex.Next().Value
	} else if m.When, err = parseMoment(lex); err != nil {
		return nil, err
	}
	switch {
	case skip(lex, "at"):
		m.At, err = parseServers(lex)
	case skip(lex, "from"):
		m.From, err = parseServers(lex)
	}
	return m, err
}

// parseServers parses one or more names or ranges of servers.
func parseServers(lex *lexer.PeekingLexer) ([]*servers, error) {
	var out []*servers
	for {
		s := new(servers)
		switch err := s.Parse(lex); {
		case err == nil:
			out = append(out, s)
		case !errors.Is(err, participle.NextMatch):
			return nil, err
		case len(out) == 0:
			return nil, unexpected(lex, "Servers")
		default:
			return out, nil
		}
	}
}

func parseEvery(lex *lexer.PeekingLexer) (*expr, error) {
	if err := expect(lex, "every"); err != nil {
		return nil, err
	}
	return parseExpr(lex)
}

func parseMoment(lex *lexer.PeekingLexer) (*moment, error) {
	m := new(moment)
	return m, m.Parse(lex)
}

// parseWord parses a word that has to come next; expected says what it is.
func parseWord(lex *lexer.PeekingLexer, expected string) (*word, error) {
	w := new(word)
	if w.Parse(lex) != nil {
		return nil, unexpected(lex, expected)
	}
	return w, nil
}

// Parse implements participle.Parseable.
func (s *servers) Parse(lex *lexer.PeekingLexer) error {
	first := lex.Peek()
	s.Pos = first.Pos
	if skip(lex, "any") {
		s.Any = first.Value
	} else if first.Type != tokServer {
		return participle.NextMatch
	}
	var err error
	if s.Lo, err = parseServer(lex); err == nil && skip(lex, "..") {
		s.Hi, err = parseServer(lex)
	}
	return err
}

func parseServer(lex *lexer.PeekingLexer) (*serverName, error) {
	t := lex.Peek()
	if t.Type != tokServer {
		return nil, unexpected(lex, "ServerName")
	}
	return &serverName{Pos: t.Pos, Text: lex.Next().Value}, nil
}
