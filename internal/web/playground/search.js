// A sweep or a family of the file: it is computed when somebody asks for it, and can be stopped.
import {make} from '../parts.js';

export class Search {
  /**
   * @param {{kind: string, name: string}} block
   * @param {(query: any, options: any) => Promise<any>} ask
   * @param {(show: any) => void} onShow is told of runs to step through
   */
  constructor(block, ask, onShow) {
    this.block = block;
    this.ask = ask;
    this.onShow = onShow;
    this.button = make('button', {type: 'button'}, 'Run');
    this.said = make('span', {class: 'said', role: 'status'});
    this.result = make('div', {class: 'result'});
    this.element = make('section', {class: 'block'},
      make('div', {class: 'head'}, make('h2', {}, make('span', {class: 'kind'}, block.kind), ' ', block.name), this.said, this.button), this.result);
    this.button.addEventListener('click', () => this.stop ? this.stop.abort() : this.begin());
  }

  async begin() {
    this.stop = new AbortController();
    this.button.textContent = 'Stop';
    this.said.textContent = 'Running …';
    try {
      const options = {signal: this.stop.signal, onProgress: (/** @type {any} */ p) => this.progress(p)};
      this.show(await this.ask({do: 'block', block: this.block.name}, options));
    } catch (error) {
      this.said.textContent = error.name === 'AbortError' ? 'Stopped.' : error.message;
    }
    this.stop = undefined;
    this.button.textContent = 'Run';
  }

  progress({members, states}) {
    this.said.textContent = `${members.toLocaleString('en')} schedules decided, ${states.toLocaleString('en')} states …`;
  }

  show({error, faults, html, show}) {
    this.said.textContent = error ?? (faults?.some((fault) => fault.severity === 'error') ? 'The text has errors.' : '');
    if (!html) return;
    this.result.innerHTML = html; // by internal/report/page, which has made all text harmless
    for (const wide of this.result.querySelectorAll('pre, .table')) /** @type {HTMLElement} */ (wide).tabIndex = 0;
    if (!show?.runs.length) return;
    const button = make('button', {type: 'button'}, 'Step through ' + show.runs[0].name);
    button.addEventListener('click', () => this.onShow(show));
    this.result.prepend(button);
  }
}
