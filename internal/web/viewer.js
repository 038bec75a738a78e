// Steps through the runs of a schedule. The page knows steps and cells, not locks: every sentence comes with the data.
import {Quiz} from './ask.js';
import {drawMap} from './maps.js';
import {lastUpTo, momentsOf} from './moments.js';
import {Picture, Source, State, draw, make, patterns, worded} from './parts.js';
import {instant} from './time.js';

const keys = [
  ['→  space  enter  n', 'the next step'],
  ['←  shift+space  p', 'the step before'],
  ['Home  End', 'the first step, the last step'],
  ['g', 'go to a time'],
  ['1 … 9', 'answer a question'],
  ['?', 'this help'],
];

/**
 * Puts a viewer into an element.
 * @param {HTMLElement} root
 * @param {any} data what internal/report/show makes of a file
 * @param {{
 *   ask?: boolean, // stop before the steps that decide something, and ask
 *   embed?: boolean, // only the picture, the bar and the sentence
 *   source?: boolean, // false: whoever calls shows the text of the file
 *   hash?: string, // write the place into the address, behind this prefix, and follow the address
 *   spoils?: HTMLElement, // tells the answers: hidden while questions are open
 *   onMove?: (step: number, run: string) => void,
 * }} [options]
 */
export function mount(root, data, options = {}) {
  const viewer = new Viewer(root, data, options);
  return {
    element: viewer.element,
    /** Shows other data at the same place: the run of the same name, the nearest tick. */
    update: (data) => viewer.update(data),
    /** Goes to a step of a run. */
    go: (run, step) => viewer.choose([run], (m) => m.steps[0] >= step),
  };
}

class Viewer {
  constructor(root, data, options) {
    this.options = options;
    this.data = data;
    this.asks = Boolean(options.ask);
    this.element = make('div', {class: 'viewer' + (options.embed ? ' embed' : '')});
    this.help = this.helpDialog();
    this.jump = this.jumpDialog();
    root.replaceChildren(this.element);
    document.addEventListener('keydown', (event) => this.element.checkVisibility() && this.key(event));
    if (options.hash !== undefined) addEventListener('hashchange', () => this.element.isConnected && !this.follow() && this.atStart() && this.open());
    if (options.hash === undefined || !this.follow()) this.open();
  }

  /** Opens the first run where it is worth looking first. */
  open() {
    const [run] = this.data.runs;
    if (run) return this.choose([run.name], (m) => m.steps[0] >= run.open);
    this.runs = this.moments = [];
    this.element.replaceChildren(...(this.options.source === false || this.options.embed ? [] : [new Source(this.data.source, new Set()).element]), ...this.maps());
  }

  update(data) {
    const {t} = this.moments[this.at] ?? {t: 0};
    const names = this.runs.map((run) => run.name).filter((name) => data.runs.some((run) => run.name === name));
    this.data = data;
    this.jump = this.jumpDialog(); // the unit may have changed
    if (names.length === 0) this.open();
    else this.choose(names, (m) => m.t >= t);
  }

  /**
   * Shows one run, or two side by side.
   * @param {string[]} names
   * @param {(m: import('./moments.js').Moment) => boolean} where the first such moment is shown, or the last of all
   */
  choose(names, where) {
    const runs = names.map((name) => this.data.runs.find((run) => run.name === name));
    if (runs.includes(undefined)) return false;
    this.runs = runs;
    this.moments = momentsOf(runs);
    this.quiz = this.asks && runs.length === 1 ? new Quiz(runs[0], (step) => this.show(step)) : undefined;
    this.build();
    const found = this.moments.findIndex(where);
    this.show(this.quiz && !this.quiz.answers.size ? -1 : found < 0 ? this.moments.length - 1 : found);
    return true;
  }

  build() {
    const {runs, options, data} = this;
    this.pictures = runs.map((run) => new Picture(run, (tick) => this.toTick(tick)));
    this.state = new State(runs);
    const covered = this.quiz ? new Set(data.runs.flatMap((run) => run.claims.map((claim) => claim.line))) : new Set();
    this.source = options.source === false || options.embed ? undefined : new Source(data.source, covered, (line) => this.toLine(line));
    this.now = make('div', {class: 'now', 'aria-live': 'polite'});
    this.laws = make('div', {class: 'laws'});
    const two = runs.length > 1;
    const verdicts = runs.map((run) => this.verdict(run));
    this.told = [...verdicts, ...(options.spoils ? [options.spoils] : [])];
    const views = runs.map((run, r) => make('section', {class: 'run', 'aria-label': run.title},
      ...(two ? [make('h2', {}, named(run))] : []), verdicts[r], this.pictures[r].element));
    const told = [this.bar(), this.now];
    // Whoever is asked sees the question and the answer, however high the picture is.
    const main = make('div', {class: 'main'}, make('div', {class: 'views'}, ...views), ...(this.quiz ? [make('div', {class: 'asked'}, ...told, this.quiz.element)] : told));
    if (!options.embed) main.append(this.state.element);
    const side = make('div', {class: 'side'}, ...(this.source && !two ? [this.source.element] : []), this.laws);
    const focused = this.element.contains(document.activeElement) ? labelOf(document.activeElement) : undefined;
    this.element.replaceChildren(...(options.embed ? [] : [this.tabs()]),
      make('div', {class: 'stage' + (two ? ' two' : '')}, main, ...(options.embed ? [] : [side])), ...this.maps(), this.help, this.jump, patterns());
    // Whoever has pressed a button goes on from there.
    /** @type {HTMLElement[]} */
    const controls = [...this.element.querySelectorAll('button')];
    if (focused) controls.find((e) => labelOf(e) === focused)?.focus({preventScroll: true});
  }

  verdict(run) {
    return make('div', {class: 'verdict'}, ...run.verdict.split('\n').map((line) => make('p', {}, ...worded(line))), ...this.wrong(run), make('p', {class: 'settings'}, run.settings));
  }

  /** Says how many claims do not hold, and leads to what decides the first of them. */
  wrong(run) {
    if (!run.wrong) return [];
    const claim = run.claims.find((claim) => claim.says && claim.word !== 'not judged');
    const link = make('button', {type: 'button'}, claim.text);
    link.addEventListener('click', () => {
      if (claim.step >= 0) this.move(this.moments.findIndex((m) => m.steps[this.runs.indexOf(run)] >= claim.step));
      this.source?.show(claim.line);
    });
    return [make('p', {class: 'wrong'}, make('b', {class: 'bad'}, `Claims: ${run.wrong}.`), ' ', link, ' ', ...worded(claim.says))];
  }

  maps() {
    if (this.options.embed || this.quiz) return [];
    return (this.data.maps ?? []).map((map) => drawMap(map, this.runs[0]?.name, (run) => {
      this.choose([run], (m) => m.steps[0] >= this.runs[0].open);
      this.remember(true);
      this.element.scrollIntoView();
    }));
  }

  tabs() {
    const {data, runs} = this;
    // The runs of a map's cells are reached from the map.
    const listed = data.runs.filter((run) => !run.of || runs.includes(run));
    const tab = (text, names, on) => {
      const button = make('button', {type: 'button', 'aria-pressed': String(on)}, text);
      button.addEventListener('click', () => {
        const {t} = this.moments[this.at] ?? {t: 0};
        this.choose(names, (m) => m.t >= t);
        this.remember(true);
      });
      return button;
    };
    const one = runs.length === 1;
    const list = listed.length > 1 ? listed.map((run) => tab(named(run), [run.name], one && run === runs[0])) : [];
    if (listed.length > 1) {
      const [first, second] = runs[0] === listed[0] ? listed : [listed[0], runs[0]];
      list.push(tab('side by side', [first.name, second.name], !one));
    }
    const ask = make('button', {type: 'button', class: 'ask', 'aria-pressed': String(this.asks)}, 'predict');
    ask.addEventListener('click', () => {
      this.asks = !this.asks;
      this.choose([runs[0].name], () => true);
    });
    return make('div', {class: 'tabs'}, ...list, ask);
  }

  bar() {
    const button = (name, path, act) => {
      const icon = draw('svg', {viewBox: '0 0 24 24', 'aria-hidden': 'true'});
      icon.append(draw('path', {d: path}));
      const e = make('button', {type: 'button', 'aria-label': name, title: name});
      e.append(icon);
      e.addEventListener('click', act);
      return e;
    };
    this.slider = /** @type {HTMLInputElement} */ (make('input', {type: 'range', min: this.quiz ? 0 : 1, max: this.moments.length, 'aria-label': 'step'}));
    this.slider.addEventListener('input', () => this.move(Number(this.slider.value) - 1));
    this.place = make('span', {class: 'place'});
    const help = make('button', {type: 'button', class: 'help', 'aria-label': 'keys', title: 'keys'}, '?');
    help.addEventListener('click', () => this.help.showModal());
    return make('div', {class: 'bar', role: 'group', 'aria-label': 'steps'},
      button('first step', 'M6 5v14M19 5 9 12l10 7z', () => this.move(0)),
      button('back', 'M17 5 7 12l10 7z', () => this.move(this.at - 1)),
      button('forward', 'M7 5l10 7-10 7z', () => this.move(this.at + 1)),
      button('last step', 'M18 5v14M5 5l10 7-10 7z', () => this.move(Infinity)),
      this.slider, this.place, help);
  }

  /** Goes to a moment because somebody asked for it. */
  move(at) {
    const last = this.quiz ? this.quiz.limit() : this.moments.length - 1;
    const stopped = this.quiz && at > last;
    this.show(Math.max(this.quiz ? -1 : 0, Math.min(at, last)));
    if (stopped) this.quiz.focus();
    this.remember(false);
  }

  toTick(tick) {
    this.move(Math.max(0, lastUpTo(this.moments, tick, (m) => m.t)));
    this.remember(true);
  }

  /** Goes to the next moment at which a line acts, or to its first one. */
  toLine(line) {
    const acts = (m) => this.runs[0].steps[m.steps[0]]?.line === line;
    const next = this.moments.findIndex((m, i) => i > this.at && acts(m));
    const at = next < 0 ? this.moments.findIndex(acts) : next;
    if (at >= 0) this.move(at);
  }

  /** Draws a moment. */
  show(at) {
    const {moments, runs, quiz} = this;
    this.at = at;
    const {t, steps} = moments[at] ?? {t: moments[0]?.t ?? 0, steps: runs.map(() => -1)};
    const asking = quiz?.limit() === at ? moments[at + 1] : undefined;
    // The picture of a tick must not answer a question about what comes later in it.
    const until = at < 0 || asking?.t === t ? t - 1 : t;
    const open = Boolean(quiz?.open()); // then nothing tells what comes later
    this.pictures.forEach((picture, r) => picture.show(Math.max(steps[r], 0), t, until, open));
    this.state.show(steps);
    const said = runs.map((run, r) => this.sentence(run, steps[r], t));
    this.now.replaceChildren(...said);
    this.now.classList.toggle('differs', new Set(said.map((s) => s.textContent)).size > 1);
    this.showLaws(steps);
    const line = runs[0].steps[(asking ?? {steps}).steps[0]]?.line;
    if (line) this.source?.show(line);
    quiz?.show(at);
    for (const e of this.told) e.hidden = open;
    const place = `step ${at + 1} of ${moments.length}, ${instant(t, runs[0].unit)}`;
    this.slider.value = String(at + 1);
    this.slider.setAttribute('aria-valuetext', place);
    this.place.textContent = place;
    this.options.onMove?.(steps[0], runs[0].name);
  }

  sentence(run, at, t) {
    const step = run.steps[at], left = at === run.steps.length - 1 && run.left;
    if (!step || step.t !== t) return make('p', {class: 'calm'}, step ? 'Nothing happens here at this time.' : 'Nothing has happened yet.');
    let when = instant(step.t, run.unit);
    if (step.to && !this.quiz?.open()) when = run.unit ? `${when} to ${instant(step.to, run.unit)}` : `ticks ${step.t} to ${step.to}`;
    const what = [make('strong', {}, step.who), ` ${step.what} `, ...(step.outcome ? [make('strong', {class: 'outcome ' + (step.tone ?? '')}, step.outcome)] : [])];
    return make('div', {}, make('p', {}, make('span', {class: 'when'}, when), ' ', ...what), make('p', {class: 'why'}, ...worded(step.why ?? '')),
      ...(left ? [make('p', {class: 'calm'}, `${left} more events follow. A page has no room for them.`)] : []));
  }

  showLaws(steps) {
    this.laws.replaceChildren(...this.runs.map((run, r) => {
      const laws = run.laws.map((law, i) => ({...law, number: i + 1})).filter((law) => law.step <= steps[r]);
      const kept = [...run.laws.filter((law) => law.step > steps[r]).map((law) => law.name), ...run.kept];
      return make('section', {}, make('h2', {}, this.runs.length > 1 ? `Laws so far, ${named(run)}` : 'Laws so far'),
        make('ul', {}, ...laws.map((law) => make('li', {class: law.kind + (law.step === steps[r] ? ' changed' : '')},
          make('span', {class: 'flag'}, String(law.number)), make('strong', {}, law.name), ' ', ...worded(this.quiz?.open() ? '' : law.says)))),
        make('p', {class: 'kept'}, (run.unjudged ? `Not judged: ${run.unjudged.join(', ')}. No violation seen: ` : laws.length > 0 ? 'Kept: ' : 'All kept: ') + kept.sort().join(', ')));
    }));
  }

  key(event) {
    const on = event.target instanceof HTMLElement ? event.target : document.body;
    if (this.moments.length === 0 || event.ctrlKey || event.metaKey || event.altKey || on.isContentEditable || on.closest('textarea, select, dialog, input:not([type=range])')) return;
    const presses = on.closest('button, a, summary') && (event.key === ' ' || event.key === 'Enter');
    const slides = on === this.slider && /^(Arrow|Home|End|Page)/.test(event.key);
    if (presses || slides) return;
    const acts = {
      ArrowRight: () => this.move(this.at + 1), n: () => this.move(this.at + 1), Enter: () => this.move(this.at + 1),
      ' ': () => this.move(this.at + (event.shiftKey ? -1 : 1)),
      ArrowLeft: () => this.move(this.at - 1), p: () => this.move(this.at - 1),
      Home: () => this.move(0), End: () => this.move(Infinity),
      g: () => this.jump.showModal(), '?': () => this.help.showModal(),
    };
    if (Object.hasOwn(acts, event.key)) acts[event.key]();
    else if (!this.quiz?.key(event.key)) return;
    event.preventDefault();
  }

  helpDialog() {
    const close = make('button', {type: 'button'}, 'Close');
    const dialog = /** @type {HTMLDialogElement} */ (make('dialog', {'aria-label': 'keys'}, make('h2', {}, 'Keys'),
      make('dl', {}, ...keys.flatMap(([key, does]) => [make('dt', {}, make('kbd', {}, key)), make('dd', {}, does)])), close));
    close.addEventListener('click', () => dialog.close());
    return dialog;
  }

  jumpDialog() {
    const {unit} = this.data;
    const input = /** @type {HTMLInputElement} */ (make('input', {type: 'number', min: 0, step: unit && 'any', required: true}));
    const form = make('form', {method: 'dialog'}, make('label', {}, unit ? 'Go to second ' : 'Go to tick ', input), make('button', {}, 'Go'));
    const dialog = /** @type {HTMLDialogElement} */ (make('dialog', {'aria-label': 'go to a time'}, form));
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      dialog.close();
      this.toTick(Math.round(Number(input.value) * (unit ? 1e3 : 1)));
    });
    return dialog;
  }

  /** Writes the place into the address. Steps replace each other there; a jump can be undone with the browser's back. */
  remember(jumped) {
    if (this.options.hash === undefined || this.moments.length === 0) return;
    clearTimeout(this.later);
    const write = () => {
      const {t, nth} = this.moments[Math.max(this.at, 0)];
      const place = '#' + this.options.hash + this.runs.map((run) => encodeURIComponent(run.name)).join('+') + `/t=${t}` + (nth ? `.${nth + 1}` : '');
      if (place !== location.hash) history[jumped ? 'pushState' : 'replaceState'](null, '', place);
    };
    if (jumped) write();
    else this.later = setTimeout(write, 200); // browsers refuse too many changes in a second
  }

  /** Goes where the address says; false if it names no moment. */
  follow() {
    const hash = location.hash.slice(1);
    if (!hash.startsWith(this.options.hash)) return false;
    const found = /^([^/]+)(?:\/t=(\d+)(?:\.(\d+))?)?$/.exec(hash.slice(this.options.hash.length));
    if (!found) return false;
    const names = found[1].split('+').map(decoded);
    if (!found[2]) return this.choose(names.slice(0, 2), (m) => m.steps[0] >= this.runs[0].open);
    const tick = Number(found[2]), nth = Number(found[3] ?? 1) - 1;
    return this.choose(names.slice(0, 2), (m) => m.t > tick || (m.t === tick && m.nth >= nth));
  }

  /** Tells whether the address names no place, as before the first step. */
  atStart() {
    const hash = location.hash.slice(1);
    return hash === '' || hash + '/' === this.options.hash;
  }
}

/** @param {Element} e */
const labelOf = (e) => e.getAttribute('aria-label') ?? e.textContent;

/** Names a run; the only one of a file may have no name, and that of a cell has the name of its map before its own. */
const named = (run) => run.of ? run.title : run.name || run.title;

/** Decodes a part of an address; what is no code stands for itself. */
function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
