// The parts of the page that show one step of a run: the picture, the state, the source.
import {lastUpTo} from './moments.js';
import {timeText} from './time.js';

/**
 * Makes an element. Strings among its children become text, never markup.
 * @param {string} name
 * @param {Record<string, string | number | boolean | undefined>} [attributes] false and undefined are left out
 * @param {(Node | string)[]} children
 */
export function make(name, attributes = {}, ...children) {
  const e = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (value !== undefined && value !== false) e.setAttribute(key, value === true ? '' : String(value));
  }
  e.append(...children);
  return e;
}

/** Gives a sentence in parts: what stands between backquotes is a word of the language. */
export const worded = (text) => text.split('`').map((part, i) => i % 2 ? make('code', {}, part) : part);

/** Makes an element of a drawing. */
export function draw(name, attributes = {}) {
  const e = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes)) e.setAttribute(key, String(value));
  return e;
}

/** Makes the patterns that stand for colours on paper. */
export function patterns() {
  const svg = draw('svg', {class: 'patterns', width: 0, height: 0, 'aria-hidden': 'true'});
  const hatched = draw('pattern', {id: 'hatched', width: 5, height: 5, patternUnits: 'userSpaceOnUse', patternTransform: 'rotate(45)'});
  hatched.append(draw('path', {d: 'M0 0v5', stroke: '#000', 'stroke-width': 2}));
  svg.append(hatched);
  return svg;
}

/** The picture of a run, with a line at a tick and a veil over what is later. */
export class Picture {
  /** @param {any} run @param {(tick: number) => void} onTick is told the tick that somebody points at */
  constructor(run, onTick) {
    this.run = run;
    this.element = make('div', {class: 'picture', tabindex: 0, role: 'group', 'aria-label': 'picture of ' + run.title});
    this.element.addEventListener('click', (event) => {
      const svg = this.element.querySelector('svg');
      const m = svg?.getScreenCTM();
      if (m) onTick(Math.floor(along(this.shown.scale, (event.clientX - m.e) / m.a, 1, 0)));
    });
    new ResizeObserver(() => this.reveal()).observe(this.element);
    this.veil = draw('rect', {class: 'veil'});
    this.line = draw('line', {class: 'moment'});
    this.cap = draw('rect', {class: 'cap', rx: 3, height: 18});
    this.label = draw('text', {class: 'capped'});
  }

  /** Copies the names of the lanes: on a small screen they stay while the rest is scrolled. */
  names(svg) {
    const {width, height} = svg.viewBox.baseVal;
    const wide = this.shown.scale[0][1];
    const names = draw('svg', {class: 'dlock names', viewBox: `0 0 ${wide} ${height}`, 'aria-hidden': 'true'});
    names.style.width = (100 * wide) / width + '%';
    names.append(draw('rect', {class: 'bg', width: wide, height: this.shown.lanes[1]}), ...[...svg.querySelectorAll('.name')].map((name) => name.cloneNode(true)));
    return names;
  }

  /**
   * Shows the picture that has a step, and covers what is later than a tick.
   * @param {number} step
   * @param {number} tick that of the step
   * @param {number} until the last tick that is shown
   * @param {boolean} hidden what is later must not be guessed
   */
  show(step, tick, until, hidden) {
    const pictures = this.run.pictures;
    const shown = pictures[Math.max(0, lastUpTo(pictures, step, (p) => p.from))];
    if (!shown) return;
    if (shown !== this.shown) {
      this.shown = shown;
      // Parsed on its own, the drawing needs the name of its language; a page would know it.
      const text = shown.svg.replace(/^<svg(?! [^>]*xmlns)/, '<svg xmlns="http://www.w3.org/2000/svg"');
      const svg = document.importNode(new DOMParser().parseFromString(text, 'image/svg+xml').documentElement, true);
      svg.setAttribute('aria-label', 'lanes of the clients, the servers and the resource');
      // What is beside the lanes stays in sight.
      svg.append(this.veil, ...svg.querySelectorAll(':scope > text:not(.mid)'), this.line, this.cap, this.label);
      this.element.replaceChildren(svg, this.names(svg));
      this.size = /** @type {any} */ (svg).viewBox.baseVal;
    }
    for (const e of this.element.querySelectorAll('[data-t]')) e.setAttribute('visibility', hidden && Number(e.getAttribute('data-t')) > until ? 'hidden' : 'visible');
    const {scale} = shown;
    const middle = (along(scale, tick, 0, 1) + along(scale, tick + 1, 0, 1)) / 2, {unit} = this.run;
    // A millisecond is narrower than a mark, which the veil must not cut in half.
    const right = along(scale, until + 1, 0, 1) + (unit ? until < tick ? -9 : 9 : 0);
    const [top, bottom] = shown.lanes;
    set(this.veil, {x: right, y: top - 22, width: Math.max(0, this.size.width - right), height: bottom - top + 22, class: hidden ? 'veil hidden' : 'veil'});
    set(this.line, {x1: right, x2: right, y1: top - 4, y2: bottom});
    const text = timeText(tick, unit), wide = 12 + 7.5 * text.length;
    set(this.cap, {x: middle - wide / 2, y: top - 21, width: wide});
    set(this.label, {x: middle, y: top - 8});
    this.label.textContent = text;
    this.reached = right / this.size.width;
    requestAnimationFrame(() => this.reveal()); // at once, it would lay out a page that is half changed
  }

  /** Scrolls to the line, where the picture is wider than its room. */
  reveal() {
    const room = this.element;
    if (room.scrollWidth > room.clientWidth) room.scrollLeft = this.reached * room.scrollWidth - room.clientWidth * 0.7;
  }
}

function set(e, attributes) {
  for (const [key, value] of Object.entries(attributes)) e.setAttribute(key, String(value));
}

/** Goes from one column of a scale to the other, linearly between two pairs; what is outside is at the edge. */
function along(scale, value, from, to) {
  const i = Math.min(Math.max(lastUpTo(scale, value, (pair) => pair[from]), 0), scale.length - 2);
  const [a, b] = [scale[i], scale[i + 1]];
  const share = Math.min(1, Math.max(0, (value - a[from]) / (b[from] - a[from] || 1)));
  return a[to] + share * (b[to] - a[to]);
}

/** The state of one run or of two, as a table for each group of cells. */
export class State {
  /** @param {any[]} runs */
  constructor(runs) {
    this.element = make('div', {class: 'state'});
    /** @type {{element: HTMLElement, changes: any[][]}[]} */
    this.cells = [];
    const groups = new Map();
    runs.forEach((run, r) => run.cells.forEach((cell) => {
      const group = entry(groups, cell.group, () => ({rows: new Map(), columns: new Set()}));
      group.columns.add(cell.column);
      const row = entry(group.rows, cell.name, () => new Map());
      entry(row, cell.column, () => runs.map(() => []))[r] = cell.changes;
    }));
    for (const [name, group] of groups) {
      const columns = [...group.columns];
      const body = make('tbody');
      for (const [title, row] of group.rows) {
        const line = make('tr', {}, make('th', {scope: 'row'}, title));
        for (const column of columns) {
          const element = make('td');
          if (row.has(column)) this.cells.push({element, changes: row.get(column)});
          line.append(element);
        }
        body.append(line);
      }
      const heads = columns.map((column) => {
        const head = make('th', {scope: 'col'}, column);
        // Room for the longest text that a column ever has: a table must not move from step to step.
        const texts = [...group.rows.values()].flatMap((row) => (row.get(column) ?? []).flatMap((changes) => changes.map((c) => c.v.length)));
        head.style.minWidth = Math.min(24, texts.reduce((a, b) => Math.max(a, b), 0)) * 0.95 + 'ch';
        return head;
      });
      this.element.append(make('div', {class: 'group', tabindex: 0, role: 'group', 'aria-label': name},
        make('table', {}, make('thead', {}, make('tr', {}, group.rows.has(name) ? make('td') : make('th', {scope: 'col'}, name), ...heads)), body)));
    }
  }

  /** Shows the cells as they are after the steps that the runs have come to, and marks what these steps changed. */
  show(steps) {
    for (const {element, changes} of this.cells) {
      const now = changes.map((list, r) => list[lastUpTo(list, steps[r], (c) => c.s)]);
      const texts = now.map((change) => change?.v ?? '');
      const differs = texts.some((text) => text !== texts[0]);
      const changed = now.some((change, r) => change && change.s >= 0 && change.s === steps[r]);
      const marks = (changed ? 'changed ' : '') + (differs ? 'differs ' : '') + (now.find((change) => change?.k)?.k ?? '');
      const text = differs ? texts.map((t) => t || '–').join(' | ') : texts[0];
      if (element.textContent !== text) element.textContent = text;
      if (element.className !== marks) element.className = marks;
    }
  }
}

function entry(map, key, fresh) {
  if (!map.has(key)) map.set(key, fresh());
  return map.get(key);
}

/** The text of the file, with a mark at a line. */
export class Source {
  /**
   * @param {string} text
   * @param {Set<number>} covered lines that would give an answer away
   * @param {(line: number) => void} [onLine] is told the line that somebody points at
   */
  constructor(text, covered, onLine) {
    this.lines = text.replace(/\n$/, '').split('\n').map((line, i) => make('span', {class: 'line'}, covered.has(i + 1) ? '…' : line));
    this.element = make('pre', {class: 'source', tabindex: 0, role: 'group', 'aria-label': 'source'}, make('code', {}, ...this.lines));
    if (onLine) this.element.addEventListener('click', (event) => onLine(this.lines.indexOf(/** @type {any} */ (event.target)) + 1));
  }

  /** Marks a line; 0 marks none. */
  show(line) {
    this.marked?.classList.remove('current');
    this.marked = this.lines[line - 1];
    if (!this.marked) return;
    this.marked.classList.add('current');
    const {element, marked} = this;
    const top = marked.offsetTop - element.offsetTop;
    // The page itself must not move, as it would with scrollIntoView.
    if (top < element.scrollTop + 40 || top > element.scrollTop + element.clientHeight - 60) element.scrollTop = top - element.clientHeight / 3;
  }
}
