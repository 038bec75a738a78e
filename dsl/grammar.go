package dsl

import "github.com/alecthomas/participle/v2/lexer"

// The grammar: one line of a file. It takes more than the language allows wherever that lets the checker say something
// better than "unexpected": any word may stand for a verb, any suffix after any verb. Every choice is made on one token.
// A bar stands at the end of a tag, not at the start of the next one: participle, which builds the parser at each start, reads a tag
// anew each time that it looks beyond the one before. What stands in nearly every line parses itself: formulas and words in formula.go, and
// what follows a verb in items.go.

type (
	line struct {
		Step     *stepLine
		After    *afterLine
		Close    *closeLine
		Expect   *expectLine
		Ask      *askLine
		Let      *letLine
		Setting  *settingLine
		Run      *runLine
		Sweep    *sweepLine
		Explore  *exploreLine
		Scenario *scenarioLine
		Where    *whereLine
		Ties     *tiesLine
		Lock     *lockLine
		Guarded  *guardedLine
		Steps    *stepsLine
		Use      *useCall
		Unknown  *word
	}

	scenarioLine struct {
		Title *quoted `parser:"'scenario' @@"` // scenario "…"
	}
	letLine struct {
		Name *word `parser:"'let' @@"` // let NAME = EXPR
		Expr *expr `parser:"'=' @@"`
	}
	settingLine struct {
		Name  *settingName  `parser:"@@"` // fencing on
		Value *settingValue `parser:"@@"`
	}
	settingName struct { // it parses itself, by the table of the settings
		Pos  lexer.Position
		Text string
	}
	settingValue struct {
		Pos  lexer.Position
		Text *quoted `parser:"@@ |"`
		Word string  `parser:"@('on'|'off'|'majority'|'none'|'caller-ttl') |"` // other words parse as a name
		Expr *expr   `parser:"@@"`
	}
	runLine struct {
		Name *quoted `parser:"'run' @@"` // run "…" {
		Open string  `parser:"@'{'"`
	}
	sweepLine struct {
		Name *quoted `parser:"'sweep' @@"` // sweep "…" over NAME in … by NAME in … {
		Axes []*axis `parser:"'over' @@ ('by' @@)*"`
		Open string  `parser:"@'{'"`
	}
	axis struct {
		Name  *word       `parser:"@@"` // NAME in ITEM, … [step K]
		Items []*axisItem `parser:"'in' @@ (',' @@)*"`
		Step  *expr       `parser:"('step' @@)?"`
	}
	axisItem struct {
		Word *settingWordItem `parser:"@@ |"`
		Lo   *expr            `parser:"@@"` // LO or LO..HI
		Hi   *expr            `parser:"('..' @@)?"`
	}
	settingWordItem struct {
		Pos  lexer.Position
		Text string `parser:"@('on'|'off'|'majority'|'none'|'caller-ttl')"`
	}
	exploreLine struct {
		Word *word   `parser:"(?= 'explore') @@"` // explore "…" {
		Name *quoted `parser:"@@"`
		Open string  `parser:"@'{'"`
	}
	whereLine struct {
		Word *word `parser:"(?= 'where') @@"` // where CONDITION
		Cond *expr `parser:"@@"`
	}
	tiesLine struct {
		Word *word  `parser:"(?= 'ties') @@"` // ties any
		Any  string `parser:"@'any'"`
	}
	lockLine struct {
		Word     *word          `parser:"(?= 'lock') @@"` // lock NAME [{ lock-delay 5 }]
		Name     *word          `parser:"@@"`
		Settings []*settingLine `parser:"('{' @@* '}')?"`
	}
	guardedLine struct {
		Word *word `parser:"(?= 'resource') @@"` // resource NAME guarded by LOCK
		Name *word `parser:"@@"`
		Lock *word `parser:"'guarded' 'by' @@"`
	}
	stepsLine struct {
		Word   *word   `parser:"(?= 'steps') @@"` // steps NAME(PARAMETER, …) {
		Name   *word   `parser:"@@"`
		Params []*word `parser:"('(' @@ (',' @@)* ')')?"`
		Open   string  `parser:"@'{'"`
	}
	useCall struct {
		Word *word      `parser:"(?= 'use') @@"` // use NAME(ARGUMENT, …)
		Name *word      `parser:"@@"`
		Args []*useItem `parser:"('(' @@ (',' @@)* ')')?"`
	}
	useItem struct {
		Pos    lexer.Position
		EndPos lexer.Position
		Text   *quoted `parser:"@@ |"` // "A", me or a number
		N      *expr   `parser:"@@"`
	}
	closeLine struct {
		Pos  lexer.Position
		End  string `parser:"@'}'"` // } or } when WORD {
		When *word  `parser:"('when' @@"`
		Open string `parser:"@'{')?"`
	}

	stepLine struct {
		Maybe *maybe   `parser:"@@?"` // [maybe [NAME]] at T … or every K from T to T …
		At    *moment  `parser:"( 'at' @@ |"`
		Every *every   `parser:"@@ )"`
		Net   *netPart `parser:"( @@ |"`
		Actor *actor   `parser:"@@"`
		Doing *doing   `parser:"@@ )"`
	}
	maybe struct {
		Pos  lexer.Position
		Word string `parser:"@'maybe'"`
		Name string `parser:"@Ident?"`
	}
	every struct {
		K    *expr `parser:"'every' @@"` // every K from T to T
		From *expr `parser:"'from' @@"`
		To   *expr `parser:"'to' @@"`
	}
	afterLine struct {
		K     *expr   `parser:"('every' @@ 'from')?"` // +N VERB … or every K from +N to +N VERB …
		Plus  *sign   `parser:"(?= '+') @@"`
		N     *expr   `parser:"@@"`
		To    *moment `parser:"('to' @@)?"`
		Doing *doing  `parser:"@@"`
	}
	actor struct {
		Resource *resourceWord `parser:"@@ |"` // resource, s1 s3..s5, A
		Servers  []*servers    `parser:"@@+ |"`
		Client   *word         `parser:"@@"` // A, or a list: A, W1..W5
		To       *word         `parser:"('..' @@)?"`
		More     []*clients    `parser:"(',' @@)*"`
	}
	clients struct {
		Lo *word `parser:"@@"`
		Hi *word `parser:"('..' @@)?"`
	}
	resourceWord struct {
		Pos  lexer.Position
		Word string `parser:"@'resource'"`
	}
	netPart struct {
		Verb     *netVerb      `parser:"@@"` // cut A from s1..s3, heal A
		Client   *word         `parser:"@@"`
		FromWord *fromWord     `parser:"( @@"`
		From     []*servers    `parser:"@@*"`
		Res      *resourceWord `parser:"@@?"`
		End      *ender        `parser:"@@?)?"`
	}
	netVerb struct {
		Pos  lexer.Position
		Text string `parser:"@('cut'|'heal')"`
	}
	fromWord struct {
		Pos  lexer.Position
		Text string `parser:"@'from'"`
	}
	// ender is a client after "from", which only the checker can explain.
	ender struct {
		Pos  lexer.Position
		Text string `parser:"@Ident"`
	}

	doing struct {
		Use   *useCall `parser:"( @@ |"` // use NAME(…)
		Verb  *word    `parser:"@@ )"`   // VERB ITEM… [when WORD] [{]
		Items []*item  `parser:"@@*"`
		When  *word    `parser:"('when' @@)?"`
		Open  *brace   `parser:"@@?"`
	}
	brace struct {
		Pos  lexer.Position
		Text string `parser:"@'{'"`
	}

	askLine struct {
		T    *expr   `parser:"'ask' 'at' @@"` // ask at T CLIENT "…"
		Who  *word   `parser:"@@"`
		Text *quoted `parser:"@@"`
	}

	expectLine struct {
		Word  *word    `parser:"(?= 'expect') @@"` // expect [always] CLAIM [in N] [iff CONDITION]
		Quant *quant   `parser:"@@?"`
		Claim *claim   `parser:"@@"`
		Of    *word    `parser:"('of' @@)?"`
		In    *inPart  `parser:"@@?"`
		Iff   *iffPart `parser:"@@?"`
	}
	quant struct {
		Pos  lexer.Position
		Text string `parser:"@('always'|'never'|'sometimes')"`
	}
	inPart struct {
		Pos lexer.Position
		N   *comparand `parser:"'in' @@"`
	}
	iffPart struct {
		Pos  lexer.Position
		Cond *expr `parser:"'iff' @@"`
	}
	claim struct {
		Final   *quoted  `parser:"'final' @@ |"`
		At      *atClaim `parser:"'at' @@ |"`
		No      *word    `parser:"'no' @@ |"`
		Subject *subject `parser:"@@"`
	}
	atClaim struct {
		T     *expr   `parser:"@@"` // T value "B", T WHO WHAT
		Value *quoted `parser:"( 'value' @@ |"`
		Who   *word   `parser:"@@"`
		What  *word   `parser:"@@"`
		Of    *name   `parser:"((?! 'of' Ident) @@)? )"` // A holds stock
	}
	subject struct {
		Name    *word      `parser:"@@"` // A never granted, A blocked N, A token N, LAW [N]
		Never   *word      `parser:"( 'never' @@ |"`
		Lost    string     `parser:"@'lost' |"` // a keyword; the other outcomes parse as N
		Blocked *comparand `parser:"'blocked' @@ |"`
		Token   *comparand `parser:"'token' @@ |"`
		N       *comparand `parser:"(?! 'of' Ident) @@ )?"`
	}

	name struct { // a word that is none of the language
		Pos  lexer.Position
		Text string `parser:"@Ident"`
	}
)
