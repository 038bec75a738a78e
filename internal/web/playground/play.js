// The playground: a text, what it does, and what there is to try.
import {mount} from '../viewer.js';
import {make, worded} from '../parts.js';
import {edit, placeOf} from './editor.js';
import {engines} from './engine.js';
import {Sliders, byId, offerExamples, offerLink} from './dialogs.js';
import {Search} from './search.js';
import {fromLink} from './sharing.js';

const data = JSON.parse(byId('data').textContent);
const wishes = new URLSearchParams(location.search);
const embedded = wishes.has('embed'), asks = wishes.has('ask');

class Playground {
  /** @param {string} text @param {{tick?: number, run?: string}} [moment] where to begin */
  constructor(text, moment) {
    [this.live, this.search] = engines();
    this.moment = moment;
    this.editor = edit(byId('editor'), {text, vocabulary: data.vocabulary, nonce: data.nonce, onChange: () => this.changed(), onFormat: () => this.format()});
    this.sliders = new Sliders((number, value) => {
      const from = placeOf(this.editor.view.state.doc, number.line, number.column);
      this.editor.change(from, from + number.length, value);
    });
    byId('format').addEventListener('click', () => this.format());
    if (data.answer && text === data.examples[0].files[0].text) {
      this.answered(data.answer); // the core is not loaded yet
      performance.measure('answer');
    }
    this.run();
  }

  changed() {
    keepDraft(this.editor.text);
    if (location.hash) history.replaceState(null, '', location.pathname + location.search); // its text is another one
    this.run();
  }

  /** Begins with another text. */
  open(text, moment) {
    this.editor.open(text);
    this.viewer = undefined;
    this.moment = moment;
    this.run();
  }

  /** Runs the text. What is typed meanwhile is run next, and nothing in between. */
  async run() {
    this.stale = true;
    if (this.runs) return;
    this.runs = true;
    while (this.stale) {
      this.stale = false;
      const text = this.editor.text, start = performance.now();
      const answer = await this.live.ask(text, {do: 'run', file: data.file?.name ?? 'schedule.dlk'}).catch((error) => ({error: error.message}));
      if (text !== this.editor.text) continue;
      this.answered(answer);
      performance.measure('answer', {start}); // a budget is held by it
    }
    this.runs = false;
  }

  /** Shows an answer. Where a text has errors, the picture stays that of the last one that had none. */
  answered({error, faults = [], show, numbers = [], blocks = []}) {
    this.editor.mark(faults);
    this.complain(error ? [{says: error, severity: 'error'}] : faults);
    document.body.classList.toggle('old', !show);
    if (!show) return;
    this.sliders.show(numbers);
    this.offer(blocks);
    this.show(show);
  }

  show(show) {
    this.shown = show;
    document.title = show.title + ' – dlock playground';
    byId('title').textContent = show.title;
    byId('about').replaceChildren(...show.about.split('\n').filter(Boolean).map((line) => make('p', {}, line)));
    const [run] = show.runs;
    if (!run) {
      byId('viewer').replaceChildren();
      this.viewer = undefined;
      this.editor.outcomes([]);
      this.editor.point(0);
    } else if (this.viewer) {
      this.viewer.update(show);
    } else {
      this.viewer = mount(byId('viewer'), show, {source: false, embed: embedded, ask: asks, onMove: (step, name) => this.moved(step, name)});
      const first = show.runs.find((r) => r.name === this.moment?.run) ?? run;
      const step = first.steps.findLastIndex((s) => s.t <= this.moment?.tick);
      if (step >= 0 || first !== run) this.viewer.go(first.name, step >= 0 ? step : first.open);
    }
    this.moment = undefined;
  }

  moved(at, name) {
    const run = this.shown.runs.find((r) => r.name === name);
    const step = run?.steps[at];
    this.now = {tick: step?.t ?? 0, unit: run?.unit, run: run === this.shown.runs[0] ? '' : name};
    this.editor.point(step?.line ?? 0);
    const asked = Boolean(byId('viewer').querySelector('.ask[aria-pressed=true]'));
    if (run === this.told && asked === this.asked) return;
    [this.told, this.asked] = [run, asked];
    // While the page asks what will happen, the text must not tell.
    this.editor.outcomes(asked ? [] : outcomesOf(run));
    this.editor.cover(asked);
  }

  /** Lists what is wrong below the text: a finger cannot rest on a word to see what is wrong with it. */
  complain(faults) {
    byId('faults').replaceChildren(...faults.slice(0, 5).map((fault) => {
      const text = [make('strong', {}, ...worded(fault.line ? `Line ${fault.line}: ${fault.says}` : fault.says)), ...fault.hint ? [make('span', {}, ...worded(fault.hint))] : []];
      if (!fault.line) return make('li', {class: fault.severity}, ...text);
      const button = make('button', {type: 'button'}, ...text);
      button.addEventListener('click', () => this.editor.go(fault.line, fault.column));
      return make('li', {class: fault.severity}, button);
    }));
  }

  async format() {
    const text = this.editor.text;
    const {faults, text: tidy} = await this.live.ask(text, {do: 'format', file: 'schedule.dlk'});
    if (faults) this.complain(faults);
    else if (tidy !== text && text === this.editor.text) this.editor.replace(tidy);
  }

  /** Offers the sweeps and families of the file. What one came to stays while the file has it. */
  offer(blocks) {
    const before = this.searches ?? new Map();
    this.searches = new Map(blocks.map((block) => {
      const key = block.kind + ' ' + block.name;
      return [key, before.get(key) ?? new Search(block, (query, options) => this.search.ask(this.editor.text, query, options), (show) => {
        this.viewer = undefined;
        this.show(show);
        byId('title').scrollIntoView();
      })];
    }));
    const elements = [...this.searches.values()].map((search) => search.element);
    if (elements.some((e, i) => byId('blocks').children[i] !== e) || byId('blocks').childElementCount !== elements.length) byId('blocks').replaceChildren(...elements);
  }
}

/** Gives for each line of the text what came of it, in the words of the run. */
function outcomesOf(run) {
  const lines = new Map();
  for (const step of run?.steps ?? []) {
    if (step.line && step.outcome) lines.set(step.line, [...lines.get(step.line) ?? [], step]);
  }
  return [...lines].map(([line, steps]) => {
    const last = steps.at(-1);
    const words = steps.map((step) => step.outcome).filter((word, i, all) => word !== all[i - 1]);
    const why = steps.length === 1 && last.why ? ', ' + last.why.split(/[,;:] (?![^[(]*\))/)[0] : ''; // the step itself has the whole of it
    return {line, text: (words.length > 2 ? `${words[0]}, …, ${words.at(-1)}` : words.join(', then ')) + why, tone: last.tone ?? ''};
  });
}

// The text is kept in this browser while it is written. It comes back only when somebody asks for it.
const draftKey = 'dlock-draft';

function keepDraft(text) {
  try {
    localStorage.setItem(draftKey, text);
  } catch {
    // Some browsers keep nothing for a page that is a file.
  }
}

function lastDraft() {
  try {
    return localStorage.getItem(draftKey);
  } catch {
    return null;
  }
}

/** Says something above the text, with one thing to do about it. */
function notice(text, action, act) {
  const box = byId('notice'), [said, button] = box.children;
  said.textContent = text;
  button.textContent = action;
  /** @type {HTMLElement} */ (button).onclick = () => {
    box.hidden = true;
    act?.();
  };
  box.hidden = false;
}

/** Follows the file that dlock has open. What was written in the page is not replaced without a question. */
function follow(playground) {
  let known = data.file.text;
  new EventSource('changes').onmessage = (event) => {
    const text = JSON.parse(event.data);
    const untouched = playground.editor.text === known;
    known = text;
    if (untouched) playground.editor.replace(text);
    else if (playground.editor.text !== text) notice(`${data.file.name} has changed.`, 'Load it', () => playground.editor.replace(text));
  };
}

async function begin() {
  document.body.classList.toggle('embed', embedded);
  let first = {text: data.file?.text ?? data.examples[0].files[0].text};
  try {
    first = await fromLink(location.hash) ?? first;
  } catch (error) {
    notice(error.message, 'Close');
  }
  const draft = lastDraft();
  const playground = new Playground(first.text, first);
  if (draft && draft !== first.text && !embedded) notice('You wrote something here before.', 'Bring it back', () => playground.open(draft));
  if (data.file) follow(playground);
  offerExamples(data.examples, (file) => playground.open(file.text));
  offerLink(() => playground.editor.text, () => playground.now ?? {tick: 0});
  addEventListener('hashchange', async () => {
    const linked = await fromLink(location.hash).catch((error) => notice(error.message, 'Close'));
    if (linked) playground.open(linked.text, linked);
  });
}

begin();
