package dsl

import (
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/alecthomas/participle/v2"
	"github.com/alecthomas/participle/v2/lexer"
)

// Parse reads one file: text in, a checked Script and what is wrong with it out. Every fault of the file is reported, at
// most one for each line. The Script goes as far as the file allows; run it only if there is no error among the diagnostics.
// Byte offsets refer to Normalise(src).
func Parse(name string, src []byte) (*Script, Diagnostics) {
	return readFile(name, src).checked()
}

// checked gives what a file says and what is wrong with it.
func (f *file) checked() (*Script, Diagnostics) {
	if f.short {
		return f.writeOut()
	}
	script := check(f)
	return script, f.diagnostics()
}

// file is a text on its way through the passes: rows of tokens, then rows with trees, and the faults found on the way.
type file struct {
	name   string
	rows   []*row
	faults Diagnostics
	broken bool // a fault of syntax: the formatter refuses the file
	// misnamed holds the words of the language that a let is called: that is answered at the let, and not again wherever
	// the name is used.
	misnamed map[string]bool
	// named holds the names that lines declare for locks and resources.
	named   map[string]bool
	numbers map[string]bool // the names of lets and of `maybe` lines
	params  map[string]bool // the parameters of all steps
	lets    map[string]bool // every let of the file; nil until it is needed
	short   bool            // some line stands for several: steps, use, a list of clients, me
	// emptySteps says that some use does nothing, which has been told.
	emptySteps bool
	written    *written // of a file that was written out: where its lines come from

	firstUnit *lexer.Token // the first duration; nil in a file without units
}

// row is one line of the file.
type row struct {
	number  int           // counted from 1
	tokens  []lexer.Token // without white space and comment
	comment string        // with its #; "" if there is none
	start   lexer.Position
	text    string // the whole line, for the checks on characters
	tree    *line  // nil: blank, only a comment, or broken
	bad     bool   // has a fault of syntax, already reported
}

// closes tells whether the row closes a block, opens whether it then opens one. Both look at the braces only: so the
// closing brace of a header with a fault does not look stray.
func (r *row) closes() bool {
	return len(r.tokens) > 0 && (r.tokens[0].Value == "}" || r.bad && braces(r.tokens) < 0)
}

func (r *row) opens() bool {
	rest := r.tokens
	if len(rest) > 0 && rest[0].Value == "}" {
		rest = rest[1:]
	}
	return braces(rest) > 0
}

// braces counts the blocks that some tokens open, less those that they close.
func braces(tokens []lexer.Token) int {
	n := 0
	for _, t := range tokens {
		switch t.Value {
		case "{":
			n++
		case "}":
			n--
		}
	}
	return n
}

// readFile scans and parses a file. A line is its unit: a bad one costs one error and spoils no other.
func readFile(name string, src []byte) *file { return readNormalised(name, Normalise(src)) }

func readNormalised(name string, src []byte) *file {
	f := &file{name: name, misnamed: map[string]bool{}, named: map[string]bool{}, numbers: map[string]bool{}, params: map[string]bool{}}
	if len(src) > MaxFileSize {
		start := lexer.Position{Line: 1, Column: 1}
		f.broken = true
		f.fault(CodeFileTooLarge, f.span(start, start), fmt.Sprintf("the file has more than %d bytes", MaxFileSize), "", "split it into several files")
		return f
	}
	text := string(src)
	if hint, at := noText(text); hint != "" {
		start := lexer.Position{Line: 1 + strings.Count(text[:at], "\n"), Column: 1, Offset: strings.LastIndexByte(text[:at], '\n') + 1}
		f.broken = true
		f.fault(CodeNotUTF8, f.span(start, start), "this is not a text file", "It holds bytes that no text has.", hint)
		return f
	}
	tokens := scan(text)
	f.split(text, tokens)
	f.parse(f.splitSubtractions(tokens))
	return f
}

// parse gives every row its tree.
func (f *file) parse(tokens []lexer.Token) {
	f.markSubjects(tokens)
	lex, err := lexer.Upgrade(&tokenList{tokens: tokens}, tokWhitespace, tokComment)
	if err != nil { // cannot be: a tokenList has no errors
		return
	}
	statements, inSteps := 0, 0
	for i, r := range f.rows {
		if len(r.tokens) > 0 {
			if statements++; statements > MaxStatements {
				f.syntaxFault(r, CodeTooManyStatements, f.rowSpan(r), fmt.Sprintf("more than %d statements in one file", MaxStatements), "", "split it into several files")
				f.rows = f.rows[:i]
				break
			}
			if inSteps > 0 || r.tokens[0].Value == "steps" {
				inSteps += braces(r.tokens)
			}
			if !r.bad && f.checkCharacters(r) && f.checkTokens(r) && f.checkCommas(r) {
				f.parseRow(lex, r, inSteps > 0)
			}
		} else {
			f.checkCharacters(r)
		}
		for t := lex.Peek(); !t.EOF() && t.Type != tokNewline; t = lex.Peek() {
			lex.Next()
		}
		lex.Next()
	}
}

// noText tells from its bytes that a file is no text: what to do, and the first byte that shows it. One zero byte is enough,
// and so are many bytes that are no characters.
func noText(text string) (hint string, at int) {
	zero := strings.IndexByte(text, 0)
	switch {
	case strings.HasPrefix(text, "\xff\xfe") || strings.HasPrefix(text, "\xfe\xff"):
		return "it looks like UTF-32 or damaged UTF-16; save it as UTF-8", 0
	case zero >= 0 && zero < 2 && len(text) > 3 && text[zero+1] != 0 && text[zero+2] == 0:
		return "it looks like UTF-16 without a byte order mark; save it as UTF-8", 0
	case zero >= 0:
		return "name a file with a schedule; such files end in .dlk", zero
	}
	odd, first := 0, -1
	for i := 0; i < len(text); {
		r, size := utf8.DecodeRuneInString(text[i:])
		if r == utf8.RuneError && size == 1 || r < ' ' && r != '\t' && r != '\n' && r != '\r' {
			if first < 0 {
				first = i
			}
			odd++
		}
		i += size
	}
	const share = 10 // one byte in so many
	if odd > 0 && odd*share > len(text) {
		return "name a file with a schedule; if this is one, save it as UTF-8", first
	}
	return "", 0
}

// split groups the tokens into rows.
func (f *file) split(text string, tokens []lexer.Token) {
	kept := make([]lexer.Token, 0, len(tokens))
	r, from := &row{number: 1, start: tokens[0].Pos}, 0
	for _, t := range tokens {
		switch {
		case t.Type == tokWhitespace:
		case t.Type == tokComment:
			r.comment = strings.TrimRightFunc(t.Value, unicode.IsSpace)
		case t.Type == tokNewline || t.EOF():
			r.tokens = kept[from:len(kept):len(kept)]
			r.text = text[r.start.Offset:t.Pos.Offset]
			f.noteDeclared(r.tokens)
			f.rows = append(f.rows, r)
			from = len(kept)
			r = &row{number: r.number + 1, start: lexer.Position{Offset: t.Pos.Offset + len(t.Value), Line: t.Pos.Line + 1, Column: 1}}
		default:
			kept = append(kept, t)
		}
	}
}

// isLet tells whether a line of the file defines a let of that name.
func (f *file) isLet(name string) bool {
	if f.lets == nil {
		f.lets = map[string]bool{}
		for _, r := range f.rows {
			if len(r.tokens) > 1 && r.tokens[0].Value == "let" {
				f.lets[r.tokens[1].Value] = true
			}
		}
	}
	return f.lets[name]
}

// checkCharacters finds what may stand nowhere, not even in a comment.
func (f *file) checkCharacters(r *row) bool {
	for i, c := range r.text {
		if c == utf8.RuneError {
			if _, size := utf8.DecodeRuneInString(r.text[i:]); size == 1 {
				pos := after(r.start, r.text[:i])
				f.syntaxFault(r, CodeNotUTF8, f.textSpan(pos, r.text[i:i+1]), fmt.Sprintf("byte 0x%02X is not valid UTF-8", r.text[i]),
					"The file mixes encodings, or has one other than UTF-8, UTF-16 and Windows-1252.", "save the file as UTF-8")
				return false
			}
		}
		if c < utf8.RuneSelf && c >= ' ' && c != 0x7f {
			continue
		}
		if c == '\r' {
			f.syntaxFault(r, CodeOddCharacter, f.textSpan(after(r.start, r.text[:i]), "\r"), "control character U+000D",
				"The file mixes CR and LF line ends, so it is unclear whether the line ends here.", "save the file with one kind of line end")
			return false
		}
		if unicode.IsControl(c) && c != '\t' || unicode.Is(unicode.Bidi_Control, c) {
			pos := after(r.start, r.text[:i])
			f.syntaxFault(r, CodeOddCharacter, f.span(pos, after(pos, string(c))), fmt.Sprintf("control character U+%04X", c),
				"It would not be seen, or would change how the rest of the line is shown.", "delete it; in a text write \\n or \\t")
			return false
		}
	}
	return true
}

// checkTokens finds what the grammar cannot say well, and the limits that keep the parse bounded.
func (f *file) checkTokens(r *row) bool {
	if len(r.tokens) > MaxLineTokens {
		f.syntaxFault(r, CodeLineTooLong, f.rowSpan(r), fmt.Sprintf("more than %d words and signs on one line", MaxLineTokens), "", "split the line")
		return false
	}
	depth := 0
	for i, t := range r.tokens {
		switch t.Type {
		case tokBad:
			f.syntaxFault(r, CodeOddCharacter, f.tokenSpan(t), "the character "+quote(t.Value)+" means nothing here", "", oddHint(r, i))
			return false
		case tokOpenString:
			f.syntaxFault(r, CodeUnterminatedString, f.tokenSpan(t), "this text has no closing quote", "A text ends on the line on which it begins.", `close it with "; write \" for a quote inside a text`)
			return false
		case tokString:
			if !f.checkString(r, t) {
				return false
			}
		case tokOp:
			if strings.HasPrefix(r.text[t.Pos.Offset-r.start.Offset:], "//") {
				f.syntaxFault(r, CodeSyntax, f.textSpan(t.Pos, "//"), "`//` could be a division or a comment here", "", "write `/` to divide, which rounds down, or `#` for a comment")
				return false
			}
		case tokIdent:
			if len(t.Value) > MaxNameLength && utf8.RuneCountInString(bareName(t.Value)) > MaxNameLength {
				f.syntaxFault(r, CodeNameTooLong, f.tokenSpan(t), fmt.Sprintf("a name has at most %d characters", MaxNameLength), "", "shorten it")
				return false
			}
		case tokInt:
			if !f.checkNumber(r, i) {
				return false
			}
		case tokSign:
			switch t.Value {
			case "(":
				depth++
			case ")":
				depth--
			}
			if depth > MaxNesting {
				f.syntaxFault(r, CodeNestingTooDeep, f.tokenSpan(t), fmt.Sprintf("more than %d parentheses inside one another", MaxNesting), "", "use a let for a part of the formula")
				return false
			}
		}
	}
	return true
}

// oddHint says what to write in place of a character that means nothing.
func oddHint(r *row, i int) string {
	before, next := tokenLine(r.tokens).at(i-1), tokenLine(r.tokens).at(i+1)
	if isFence(strings.TrimSpace(r.text)) {
		return "a Markdown fence must surround the whole file; `dlock test FILE.md` runs the blocks of a document"
	}
	switch c := r.tokens[i].Value; c {
	case ".":
		switch {
		case i > 1 && r.tokens[i-2].Value == partRate && before.Type == tokInt && next.Type == tokInt:
			return "a rate that is not whole is one number over another: `rate 3/2`"
		case before.Type == tokInt && next.Type == tokInt:
			return "numbers are whole, and a range has two dots: 1..5"
		case i+1 == len(r.tokens) || !adjacent(r.tokens[i], next):
			return "leave it out: a line ends a statement"
		case i == 2 && r.tokens[0].Value == "let":
			return r.repairedLet()
		case i == 1 && isVerb(next.Value):
			return "write `at T " + before.Value + " " + next.Value + " …`"
		case before.Type == tokIdent && isVerb(next.Value):
			if i > 2 && r.tokens[i-2].Type == tokIdent { // A lock.acquire()
				before = r.tokens[i-2]
			}
			return "write `" + before.Value + " " + next.Value + " …`"
		case before.Type == tokIdent && nameByte((next.Value + " ")[0]) && r.tokens[0].Value == "expect":
			return "words stand with a blank between them"
		case before.Type == tokIdent && nameByte((next.Value + " ")[0]):
			return "only clients and locks have dots in their names: write `" + before.Value + "_" + next.Value + "`"
		}
		return "a range has two dots: 1..5"
	case "…":
		return "a range has two dots: 1..5"
	case "“", "”", "„":
		return "this curly quote is not closed on its line"
	case "'", "‘", "’", "«", "»", "`":
		return `a text stands between straight double quotes: "A"`
	case ":":
		switch {
		case next.Value == "=":
			return "write `=` alone"
		case i == 2 && r.tokens[0].Value == "let" && next.Type == tokInt:
			return r.repairedLet()
		case i == 2 && r.tokens[0].Value == "let":
			return "a let is a number and names no type: `let " + usableLetName(before.Value) + " = 10`"
		case before.Type == tokInt && next.Type == tokInt || before.Type == tokServer && next.Type == tokServer:
			return "a range has two dots: " + before.Value + ".." + next.Value
		case i+1 == len(r.tokens) && i > 0:
			return "a block opens with { at the end of the line, and a } on a line of its own closes it"
		case isWord(before) && adjacent(before, r.tokens[i]) && adjacent(r.tokens[i], next) && tokenLine(r.tokens).is(i-2, "lock", "resource", "acquire", "renew", "release", "to", "of"):
			return "put the name in quotes: \"" + strings.Fields(r.text[before.Pos.Offset-r.start.Offset:])[0] + "\""
		case i == 1 && before.Type == tokInt:
			return "write `at " + before.Value + " …`"
		case i == 1 && settingHint(before.Value, r.tokens[2:]) != "":
			return settingHint(before.Value, r.tokens[2:])
		case i == 1 && lineHabit()[strings.ToLower(before.Value)] != "":
			return lineHabit()[strings.ToLower(before.Value)]
		}
		return "leave it out"
	case ";":
		return "leave it out; each statement has a line of its own"
	case "!", "&", "|":
		if c == "!" && before.Value == "expect" && isLaw(next.Value) {
			return "write `expect no " + next.Value + "`"
		}
		if first := r.tokens[0].Value; first == "at" || first == "every" || first == "+" {
			return "a line has one actor and one verb; write a line for each"
		}
		return "conditions are written with `not`, `and`, `or`, `==` and `!=`"
	case "[", "]":
		if before.Value == "in" {
			return "values stand without brackets: `in 1..5`, `in 1, 2, 3`"
		}
		return "blocks use { }, formulas use ( )"
	case "@":
		return "a time is written `at T`"
	case "$":
		return "a let is named without a sign: `let stall = 3`, `at stall …`"
	case "≤":
		return "write `<=`"
	case "≥":
		return "write `>=`"
	case "≠":
		return "write `!=`"
	case "×", "·":
		return "write `*`"
	case "–", "—", "−":
		return "write the sign `-`"
	default:
		if c, _ := utf8.DecodeRuneInString(c); unicode.Is(unicode.Cf, c) || unicode.IsLetter(c) || unicode.IsMark(c) {
			return fmt.Sprintf("delete the invisible character U+%04X", c)
		}
	}
	return ""
}

// parseRow gives a row its tree, or a fault that says what was expected. Only in steps may a name stand for an owner id.
func (f *file) parseRow(lex *lexer.PeekingLexer, r *row, inSteps bool) {
	tree, err := parseLine(lex)
	if err == nil {
		next := lex.Peek()
		r.tree = tree // a syntax fault removes it
		switch {
		case next.EOF() || next.Type == tokNewline:
			f.short = f.short || r.short() || r.usesMe()
			if at := r.bareOwner(); at > 0 && !inSteps {
				f.unexpected(r, r.tokens[at].Pos, "Quoted")
			}
		case r.unknownWord(f.named):
			// The checker says more about the word than can be said about what follows it.
			f.broken = true
		default:
			f.unexpected(r, next.Pos, "")
		}
		return
	}
	var perr participle.Error
	if errors.As(err, &perr) {
		f.unexpected(r, perr.Position(), expectedProduction(perr))
	}
}
