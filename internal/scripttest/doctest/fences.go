package doctest

import (
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
	"github.com/yuin/goldmark/v2/util"
)

// fence is a fenced code block.
type fence struct {
	line   int // of the opening fence, counted from 1
	info   string
	body   []string // without indentation and quote markers
	closed bool
	nested bool // in a list or a quote
}

// findFences returns the fenced code blocks of a CommonMark text with LF line ends.
func findFences(source string) []*fence {
	r := &fenceRecorder{BlockParser: parser.NewFencedCodeBlockParser()}
	// HTML blocks are left out so that examples in a comment or directly below <details> are tested too.
	parser.New(parser.WithDefaultParsers(false), parser.WithBlockParsers(
		util.Prioritized(parser.NewSetextHeadingParser(), 100),
		util.Prioritized(parser.NewThematicBreakParser(), 200),
		util.Prioritized(parser.NewListParser(), 300),
		util.Prioritized(parser.NewListItemParser(), 400),
		util.Prioritized(parser.NewCodeBlockParser(), 500),
		util.Prioritized(parser.NewATXHeadingParser(), 600),
		util.Prioritized[parser.BlockParser](r, 700),
		util.Prioritized(parser.NewBlockquoteParser(), 800),
		util.Prioritized(parser.NewParagraphParser(), 1000),
	)).Parse([]byte(source + "\n"))
	return r.fences
}

// fenceRecorder wraps goldmark's parser, whose syntax tree does not say whether a block has a closing fence.
type fenceRecorder struct {
	parser.BlockParser
	fences []*fence
}

// Open records where a fence starts.
func (r *fenceRecorder) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	line, _ := reader.Position()
	node, state := r.BlockParser.Open(parent, reader, pc)
	if block, ok := node.(*ast.CodeBlock); ok {
		r.fences = append(r.fences, &fence{line: line + 1, info: block.Info.Str(reader.Source()), nested: parent.Kind() != ast.KindDocument})
	}
	return node, state
}

// Continue records the body of a fence when it closes.
func (r *fenceRecorder) Continue(node ast.Node, reader text.Reader, pc parser.Context) parser.State {
	state := r.BlockParser.Continue(node, reader, pc)
	if block, ok := node.(*ast.CodeBlock); ok && state&parser.Close != 0 {
		f := r.fences[len(r.fences)-1]
		f.closed = true
		for _, s := range block.Value.Segments() {
			f.body = append(f.body, strings.TrimSuffix(string(s.Bytes(reader.Source())), "\n"))
		}
	}
	return state
}
