package lsp

// What is used of the Language Server Protocol, version 3.17. Lines and characters count from 0, characters in UTF-16 units.

type position struct {
	Line      int `json:"line"`
	Character int `json:"character"`
}

// span is a stretch [Start, End) of a text.
type span struct {
	Start position `json:"start"`
	End   position `json:"end"`
}

type documentID struct {
	URI     string `json:"uri"`
	Version int    `json:"version"`
	Text    string `json:"text"` // of didOpen
}

// place has the parameters of any message about a document.
type place struct {
	TextDocument documentID `json:"textDocument"`
	Position     position   `json:"position"`
	Range        span       `json:"range"`
	NewName      string     `json:"newName"`
	Context      *struct {
		IncludeDeclaration bool `json:"includeDeclaration"`
	} `json:"context"`
	ContentChanges []struct {
		Text string `json:"text"`
	} `json:"contentChanges"`
}

type diagnostic struct {
	Range    span   `json:"range"`
	Severity int    `json:"severity"`
	Code     string `json:"code"`
	Source   string `json:"source"`
	Message  string `json:"message"`
}

type published struct {
	URI         string       `json:"uri"`
	Version     int          `json:"version"`
	Diagnostics []diagnostic `json:"diagnostics"`
}

type textEdit struct {
	Range   span   `json:"range"`
	NewText string `json:"newText"`
}

type workspaceEdit struct {
	Changes map[string][]textEdit `json:"changes"`
}

type codeAction struct {
	Title       string        `json:"title"`
	Kind        string        `json:"kind"`
	Diagnostics []diagnostic  `json:"diagnostics"`
	IsPreferred bool          `json:"isPreferred"`
	Edit        workspaceEdit `json:"edit"`
}

type completionItem struct {
	Label  string `json:"label"`
	Kind   int    `json:"kind"`
	Detail string `json:"detail,omitempty"`
}

type markup struct {
	Kind  string `json:"kind"`
	Value string `json:"value"`
}

type hover struct {
	Contents markup `json:"contents"`
	Range    span   `json:"range"`
}

type inlayHint struct {
	Position    position `json:"position"`
	Label       string   `json:"label"`
	Tooltip     string   `json:"tooltip,omitempty"`
	PaddingLeft bool     `json:"paddingLeft"`
}

type symbol struct {
	Name           string   `json:"name"`
	Detail         string   `json:"detail,omitempty"`
	Kind           int      `json:"kind"`
	Range          span     `json:"range"`
	SelectionRange span     `json:"selectionRange"`
	Children       []symbol `json:"children,omitempty"`
}

type location struct {
	URI   string `json:"uri"`
	Range span   `json:"range"`
}

type codeLens struct {
	Range   span    `json:"range"`
	Command command `json:"command"`
}

type command struct {
	Title     string `json:"title"`
	Command   string `json:"command"`
	Arguments []any  `json:"arguments"`
}

// Numbers of the protocol.
const (
	codeNotInitialised = -32002
	codeCancelled      = -32800

	severityError   = 1
	severityWarning = 2

	kindVariable = 13 // of a symbol
	kindFunction = 12 // of a symbol

	completeVariable = 6
	completeKeyword  = 14
)

type object map[string]any

// capabilities is what this server can do. Code lenses are for editors that have the commands behind them.
func capabilities(commands bool) object {
	can := object{
		"textDocumentSync":           object{"openClose": true, "change": 1, "save": false}, // the whole text each time
		"completionProvider":         object{"triggerCharacters": []string{" "}},
		"hoverProvider":              true,
		"inlayHintProvider":          true,
		"documentSymbolProvider":     true,
		"documentFormattingProvider": true,
		"definitionProvider":         true,
		"referencesProvider":         true,
		"renameProvider":             object{"prepareProvider": true},
		"codeActionProvider":         object{"codeActionKinds": []string{"quickfix"}},
	}
	if commands {
		can["codeLensProvider"] = object{"resolveProvider": false}
	}
	return can
}
