// The editor: colours, faults under the words, completion, and behind each line what came of it.
import {make} from '../parts.js';

const {EditorView, EditorState, StateEffect, StateField, Decoration, WidgetType, tags} = CodeMirror;

// The colour of a group of words; what has none is plain.
const colours = {
  verbs: 'keyword', lines: 'definitionKeyword', claims: 'definitionKeyword', settings: 'propertyName', laws: 'typeName', outcomes: 'atom', profiles: 'atom', 'after a verb': 'modifier', others: 'modifier',
};

/**
 * @typedef {{text: string, means?: string}} Word
 * @typedef {{name: string, words: Word[]}} Group
 */

/** Makes the language of the editor from the words that the checker knows. */
function languageOf(/** @type {Group[]} */ vocabulary) {
  const kinds = new Map(vocabulary.flatMap((group) => group.words.map((word) => [word.text, colours[group.name]])));
  return CodeMirror.StreamLanguage.define({
    token(stream) {
      if (stream.eatSpace()) return null;
      if (stream.match(/^(?:#|\/\/).*/)) return 'comment';
      if (stream.match(/^"(?:[^"\\]|\\.)*"?/)) return 'string';
      if (stream.match(/^\d(?:\.\d|[\wµ])*/)) return 'number';
      const word = stream.match(/^[\p{L}_](?:[-.]?[\p{L}\p{M}\w])*/u);
      if (!word) {
        stream.next();
        return null;
      }
      return kinds.get(word[0]) ?? (/^s\d+$/.test(word[0]) ? 'literal' : null);
    },
    tokenTable: {definitionKeyword: tags.definitionKeyword, modifier: tags.modifier, propertyName: tags.propertyName, typeName: tags.typeName, atom: tags.atom, literal: tags.literal},
    languageData: {commentTokens: {line: '#'}, closeBrackets: {brackets: ['(', '{', '"']}},
  });
}

/** Offers the words that can stand at a place, judged by what stands before it in the line. */
function completionsOf(/** @type {Group[]} */ vocabulary) {
  const options = new Map(vocabulary.map((group) => [group.name, group.words.map((word) => ({label: word.text, detail: word.means, type: 'keyword'}))]));
  const verbs = new Set(options.get('verbs')?.map((option) => option.label));
  return (context) => {
    const word = context.matchBefore(/[\w-]*/);
    if (!word || (word.from === word.to && !context.explicit)) return null;
    const line = context.state.doc.lineAt(context.pos);
    const before = line.text.slice(0, word.from - line.from);
    if (/^[^"]*("[^"]*"[^"]*)*#/.test(before) || (before.match(/"/g) ?? []).length % 2) return null;
    const words = before.match(/[\w-]+/g) ?? [];
    const names = [...new Set(context.state.doc.toString().match(/(?<=^\s*let\s+)\w+/gm) ?? [])].map((label) => ({label, type: 'variable'}));
    let groups = ['after a verb', 'others'];
    if (words.length === 0) groups = ['lines', 'settings', 'claims', 'verbs'];
    else if (words[0] === 'expect') groups = ['claims', 'laws', 'outcomes'];
    else if (!words.some((w) => verbs.has(w))) groups = ['verbs', 'settings', 'others'];
    return {from: word.from, options: [...names, ...groups.flatMap((name) => options.get(name) ?? [])], validFor: /^[\w-]*$/};
  };
}

/** What came of a line, behind it. */
class Outcome extends WidgetType {
  constructor(text, tone) {
    super();
    this.text = text;
    this.tone = tone;
  }

  eq(other) {
    return other.text === this.text && other.tone === this.tone;
  }

  toDOM() {
    return make('span', {class: 'came ' + this.tone}, '→ ' + this.text);
  }
}

const setOutcomes = StateEffect.define();
const setCurrent = StateEffect.define();
const setCovered = StateEffect.define();

/** Decorations that an effect replaces, and that move along with the text. */
function decorations(effect, of) {
  return StateField.define({
    create: () => Decoration.none,
    update(marks, change) {
      marks = marks.map(change.changes);
      for (const e of change.effects) if (e.is(effect)) marks = Decoration.set(of(e.value, change.state.doc), true);
      return marks;
    },
    provide: (field) => EditorView.decorations.from(field),
  });
}

const outcomes = decorations(setOutcomes, (list, doc) => list.filter((o) => o.line >= 1 && o.line <= doc.lines)
  .map((o) => Decoration.widget({widget: new Outcome(o.text, o.tone), side: 1}).range(doc.line(o.line).to)));

const current = decorations(setCurrent, (line, doc) => line >= 1 && line <= doc.lines ? [Decoration.line({class: 'current-line'}).range(doc.line(line).from)] : []);

/** Stands for a claim, which would give an answer away. */
class Cover extends WidgetType {
  eq() {
    return true;
  }

  toDOM() {
    return make('span', {class: 'came'}, '…');
  }
}

const covered = decorations(setCovered, (on, doc) => Array.from({length: on ? doc.lines : 0}, (_, i) => doc.line(i + 1))
  .filter((line) => /^\s*expect\b/.test(line.text)).map((line) => Decoration.replace({widget: new Cover()}).range(line.from, line.to)));

/** Gives the place of a line and a column, which counts characters and not the halves of which JavaScript makes some. */
export function placeOf(doc, line, column) {
  const at = doc.line(Math.min(Math.max(line, 1), doc.lines));
  return at.from + [...at.text].slice(0, Math.max(column - 1, 0)).join('').length;
}

/**
 * Puts an editor into an element.
 * @param {HTMLElement} parent
 * @param {{text: string, vocabulary: Group[], nonce: string, onChange: () => void, onFormat: () => void}} options
 */
export function edit(parent, {text, vocabulary, nonce, onChange, onFormat}) {
  const state = (doc) => EditorState.create({doc, extensions: [
    EditorView.cspNonce.of(nonce),
    CodeMirror.lineNumbers(), CodeMirror.highlightActiveLineGutter(), CodeMirror.highlightActiveLine(), CodeMirror.drawSelection(), CodeMirror.history(),
    CodeMirror.indentUnit.of('  '), CodeMirror.closeBrackets(),
    languageOf(vocabulary), CodeMirror.syntaxHighlighting(CodeMirror.classHighlighter),
    CodeMirror.autocompletion({override: [completionsOf(vocabulary)], icons: false}),
    CodeMirror.keymap.of([
      {key: 'Mod-s', run: () => (onFormat(), true), preventDefault: true},
      ...CodeMirror.closeBracketsKeymap, ...CodeMirror.completionKeymap, ...CodeMirror.lintKeymap, ...CodeMirror.historyKeymap, ...CodeMirror.defaultKeymap,
    ]),
    outcomes, current, covered, EditorView.lineWrapping,
    EditorView.contentAttributes.of({'aria-label': 'schedule', tabindex: '0', spellcheck: 'false', autocapitalize: 'off'}),
    EditorView.updateListener.of((update) => update.docChanged && onChange()),
  ]});
  const view = new EditorView({state: state(text), parent});
  return {
    view,
    get text() {
      return view.state.doc.toString();
    },
    /** Begins with another text, whose history is empty. */
    open: (doc) => view.setState(state(doc)),
    /** Replaces the text as one step that can be undone, and keeps the cursor in its line. */
    replace(doc) {
      const line = view.state.doc.lineAt(view.state.selection.main.head);
      const column = view.state.selection.main.head - line.from;
      view.dispatch({changes: {from: 0, to: view.state.doc.length, insert: doc}});
      const at = view.state.doc.line(Math.min(line.number, view.state.doc.lines));
      view.dispatch({selection: {anchor: Math.min(at.from + column, at.to)}});
    },
    change: (from, to, insert) => view.dispatch({changes: {from, to, insert}}),
    /** Marks what the checker found. */
    mark(faults) {
      const {doc} = view.state;
      const list = faults.map((f) => {
        const from = placeOf(doc, f.line, f.column);
        return {from, to: Math.max(from, placeOf(doc, f.endLine, f.endColumn)), severity: f.severity, source: f.code,
          message: [f.says, f.detail, f.hint && 'Hint: ' + f.hint].filter(Boolean).join('\n')};
      });
      view.dispatch(CodeMirror.setDiagnostics(view.state, list));
    },
    outcomes: (list) => view.dispatch({effects: setOutcomes.of(list)}),
    /** Hides the claims, or shows them. */
    cover: (on) => view.dispatch({effects: setCovered.of(on)}),
    point: (line) => view.dispatch({effects: setCurrent.of(line)}),
    /** Leads to a place. */
    go(line, column) {
      view.dispatch({selection: {anchor: placeOf(view.state.doc, line, column)}, scrollIntoView: true});
      view.focus();
    },
  };
}
