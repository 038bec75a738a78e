// What the playground's editor takes from CodeMirror. `go generate` packs it into codemirror.js.
export {autocompletion, closeBrackets, closeBracketsKeymap, completionKeymap} from '@codemirror/autocomplete';
export {defaultKeymap, history, historyKeymap} from '@codemirror/commands';
export {StreamLanguage, indentUnit, syntaxHighlighting} from '@codemirror/language';
export {lintKeymap, setDiagnostics} from '@codemirror/lint';
export {EditorState, StateEffect, StateField} from '@codemirror/state';
export {Decoration, EditorView, WidgetType, drawSelection, highlightActiveLine, highlightActiveLineGutter, keymap, lineNumbers} from '@codemirror/view';
export {classHighlighter, tags} from '@lezer/highlight';
