// What the buttons above the text open: examples, numbers, the link to share.
import {make} from '../parts.js';
import {instant, timeText} from '../time.js';
import {linkOf} from './sharing.js';

export const byId = (/** @type {string} */ id) => document.getElementById(id);

function dialogOf(id) {
  const dialog = /** @type {HTMLDialogElement} */ (byId(id));
  dialog.querySelector('.close').addEventListener('click', () => dialog.close());
  dialog.addEventListener('click', (event) => event.target === dialog && dialog.close()); // beside it
  return dialog;
}

/** Lists the examples behind their button. */
export function offerExamples(groups, onChoose) {
  const dialog = dialogOf('list');
  const entry = (file) => {
    const button = make('button', {type: 'button'}, make('strong', {}, file.title), make('span', {}, file.about));
    button.addEventListener('click', () => {
      dialog.close();
      onChoose(file);
    });
    return make('li', {}, button);
  };
  dialog.querySelector('.lists').replaceChildren(...groups.map((group) => make('section', {}, make('h3', {}, group.name), make('ul', {}, ...group.files.map(entry)))));
  byId('examples').addEventListener('click', () => dialog.showModal());
}

/** Makes links that hold the text, and perhaps the tick that is shown. */
export function offerLink(textNow, momentNow) {
  const dialog = dialogOf('sharing');
  byId('own').hidden = !/^(localhost|127\.|\[::1\])/.test(location.hostname) && location.protocol !== 'file:';
  const area = dialog.querySelector('textarea'), copy = dialog.querySelector('.copy'), moment = dialog.querySelector('input');
  const write = async () => {
    area.value = location.href.replace(/#.*/, '') + await linkOf(textNow(), moment.checked ? momentNow() : {});
    copy.textContent = 'Copy';
    area.select();
  };
  byId('share').addEventListener('click', async () => {
    moment.checked = false;
    dialog.querySelector('label span').textContent = `Open it at ${instant(momentNow().tick, momentNow().unit)}`;
    dialog.showModal();
    await write();
  });
  moment.addEventListener('change', write);
  copy.addEventListener('click', async () => {
    area.select();
    await navigator.clipboard.writeText(area.value).then(() => copy.textContent = 'Copied', () => copy.textContent = 'Press Ctrl+C');
  });
}

/** Sliders for the numbers that the text says outright. A slider changes the text itself. */
export class Sliders {
  /** @param {(number: any, value: string) => void} onMove replaces a number in the text */
  constructor(onMove) {
    this.onMove = onMove;
    this.box = byId('sliders');
    /** @type {any[]} */
    this.rows = [];
    this.box.addEventListener('keydown', (event) => event.stopPropagation()); // the same keys step through the run
    const button = byId('numbers');
    button.addEventListener('click', () => {
      this.box.hidden = !this.box.hidden;
      button.setAttribute('aria-expanded', String(!this.box.hidden));
    });
  }

  /** Takes the numbers of the text as it is. While these are the same ones, the sliders stay: one may be under a finger. */
  show(numbers) {
    const names = numbers.map((n) => [n.name, n.unit]).join();
    if (names !== this.names) {
      this.names = names;
      this.rows = numbers.map((n) => this.row(n));
      this.box.replaceChildren(...this.rows.map((row) => row.element));
      if (numbers.length === 0) this.box.append(make('p', {}, 'This text has no number to move.'));
    }
    this.rows.forEach((row, i) => {
      row.number = numbers[i];
      row.input.value = String(numbers[i].value);
      row.output.textContent = timeText(numbers[i].value, numbers[i].unit);
    });
  }

  row(number) {
    const step = number.unit ? [60000, 1000, 100, 10].find((ms) => number.value % ms === 0 && (number.value || 5000) >= 5 * ms) ?? 1 : 1;
    const input = /** @type {HTMLInputElement} */ (make('input', {type: 'range', min: 0, step, max: Math.max(20 * step, 2 * number.value)}));
    const row = {number, input, output: make('output'), element: make('label')};
    row.element.append(make('span', {}, number.name), input, row.output);
    input.addEventListener('input', () => {
      const {number} = row, text = timeText(Number(input.value), number.unit);
      row.output.textContent = text;
      row.number = {...number, length: text.length}; // the next move may come before the next answer
      this.onMove(number, text);
    });
    return row;
  }
}
