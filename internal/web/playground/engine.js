// The two ways to ask dlock: the program that serves this page, or the same code as WASM in a worker. Both take a text and a query,
// and give the answer that internal/web/play makes.

/**
 * @typedef {{do: string, file?: string, block?: string}} Query
 * @typedef {{signal?: AbortSignal, onProgress?: (progress: any) => void}} Options
 */

/** Asks the program that serves the page. */
class Served {
  /** @param {string} text @param {Query} query @param {Options} [options] */
  async ask(text, query, {signal, onProgress} = {}) {
    const response = await fetch('ask?' + new URLSearchParams(/** @type {any} */ (query)), {method: 'POST', body: text, signal});
    if (!response.ok) throw new Error(await response.text());
    // One JSON value a line: what is done so far, and at last the answer.
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (;;) {
      const {value, done} = await reader.read();
      const lines = (rest + (value ?? '')).split('\n');
      rest = lines.pop();
      for (const line of lines) {
        const {progress, answer} = JSON.parse(line);
        if (answer) return answer;
        onProgress?.(progress);
      }
      if (done) throw new Error('dlock has ended the connection.');
    }
  }
}

/** How long a run may take, in milliseconds. A search has no limit but the button that stops it. */
const patience = 5000;

/** Asks the core in a worker. An answer that takes too long, or that nobody wants any more, ends the worker. */
class Worked {
  /** @param {Promise<WebAssembly.Module>} module @param {string} address of the worker's script */
  constructor(module, address) {
    this.module = module;
    this.address = address;
    /** @type {Promise<any>} */
    this.last = Promise.resolve();
  }

  async begin() {
    const worker = new Worker(this.address);
    worker.postMessage(await this.module);
    return worker;
  }

  /**
   * Asks one question after the other, since a worker has one thread.
   * @param {string} text @param {Query} query @param {Options} [options]
   */
  ask(text, query, options) {
    const answer = this.last.then(() => this.answer(text, query, options));
    this.last = answer.catch(() => {});
    return answer;
  }

  /** @param {string} text @param {Query} query @param {Options} [options] */
  async answer(text, query, {signal, onProgress} = {}) {
    const worker = await (this.worker ??= this.begin());
    return new Promise((resolve, reject) => {
      const end = (/** @type {Error} */ why) => {
        worker.terminate();
        this.worker = undefined;
        done();
        reject(why);
      };
      const stop = () => end(new DOMException('stopped', 'AbortError'));
      const done = () => {
        clearTimeout(late);
        signal?.removeEventListener('abort', stop);
      };
      const late = query.do === 'block' ? undefined : setTimeout(() => end(new Error(`This takes longer than ${patience / 1000} s. dlock on your own machine has more time.`)), patience);
      signal?.addEventListener('abort', stop);
      worker.onerror = (event) => end(new Error(event.message));
      worker.onmessage = ({data}) => {
        if (data.progress) return onProgress?.(data.progress);
        done();
        resolve(JSON.parse(data.answer));
      };
      worker.postMessage({text, query});
    });
  }
}

/**
 * Loads the core. It lies packed beside the page, unless unpack.js has found it in the page. A worker unpacks it, so that the page answers
 * meanwhile.
 * @param {string} address of the worker's script
 */
async function compiled(address) {
  const failed = new Error('The core of dlock could not be loaded.');
  const response = globalThis.packedCore ?? await fetch('dlock.wasm.xz');
  if (!response.ok) throw failed;
  const worker = new Worker(address);
  worker.postMessage(await response.arrayBuffer());
  const {data} = await new Promise((resolve) => { worker.onmessage = worker.onerror = resolve; });
  worker.terminate();
  if (!data) throw failed;
  return WebAssembly.compile(data);
}

/** Gives one engine for what is typed and one for searches, so that neither waits for the other. */
export function engines() {
  const script = document.getElementById('worker')?.textContent;
  if (!script) return [new Served(), new Served()];
  const address = URL.createObjectURL(new Blob([script], {type: 'text/javascript'}));
  const module = compiled(address);
  return [new Worked(module, address), new Worked(module, address)];
}
