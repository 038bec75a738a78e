// A stand-in for the module `vscode`: what the tests look at is real enough, and everything else takes any call and does nothing.
const Module = require('node:module');
const { EventEmitter } = require('node:events');

function anything(known = {}) {
  return new Proxy(Object.assign(function () {}, known), {
    get(target, key) {
      if (key === Symbol.iterator) {
        return () => [].values();
      }
      if (key in target || typeof key === 'symbol' || key === 'then') {
        return target[key];
      }
      return (target[key] = anything());
    },
    apply: () => anything(),
    construct: (_, args, type) => Object.create(type.prototype),
  });
}

class Emitter {
  #events = new EventEmitter();
  event = listener => {
    this.#events.on('it', listener);
    return { dispose: () => this.#events.off('it', listener) };
  };
  fire(value) {
    this.#events.emit('it', value);
  }
  dispose() {}
}

// explorer stands in for the controller of the test explorer. It notes each result as a line.
function explorer() {
  const items = new Map(), profiles = {}, results = [];
  const note = state => (item, messages = []) => results.push([state, item.label, ...[messages].flat().map(m => m.message)].join(': '));
  return {
    profiles,
    results,
    items: Object.assign(items, { add: item => items.set(item.id, item) }),
    createTestItem: (id, label, uri) => ({ id, label, uri, children: anything() }),
    createRunProfile: (name, _, run) => { profiles[name] = run; },
    createTestRun: () => anything({ passed: note('passed'), failed: note('failed'), errored: note('errored') }),
  };
}

// install makes require('vscode') give a stand-in for an editor that has one schedule open, and gives what the extension did to it.
exports.install = (file, text, settings) => {
  const uri = { scheme: 'file', fsPath: file, toString: () => `file://${file}` };
  const document = { uri, languageId: 'dlk', version: 1, isDirty: false, isClosed: false, getText: () => text };
  const seen = { commands: {}, errors: [], terminals: [], faults: new Emitter(), explorer: explorer() };
  const vscode = anything({
    version: '1.91.0',
    EventEmitter: Emitter,
    CancellationTokenSource: class { token = { isCancellationRequested: false }; },
    Diagnostic: class { constructor(range, message) { this.message = message; } },
    TestMessage: class { constructor(message) { this.message = message; } static diff = (_, want, got) => ({ message: `${want} => ${got}` }); },
    tests: { createTestController: () => seen.explorer },
    Uri: { parse: () => uri, file: () => uri },
    commands: anything({ registerCommand: (name, run) => { seen.commands[name] = run; return { dispose() {} }; } }),
    languages: anything({
      match: () => 10,
      createDiagnosticCollection: () => anything({ set: (_, faults) => seen.faults.fire(faults) }),
    }),
    window: anything({
      terminals: [],
      activeTextEditor: { document },
      showErrorMessage: async message => { seen.errors.push(message); },
      createTerminal: options => { seen.terminals.push(options); return anything(); },
    }),
    workspace: anything({
      textDocuments: [document],
      workspaceFolders: undefined,
      getConfiguration: () => ({ get: key => settings[key] }),
      findFiles: async () => [uri],
      asRelativePath: () => 'file',
    }),
  });
  const load = Module._load;
  Module._load = (name, ...rest) => name === 'vscode' ? vscode : load(name, ...rest);
  return seen;
};
