// dlock in VS Code: its language server, the test explorer, and commands that run dlock on a file.
const { execFile, spawn } = require('node:child_process');
const path = require('node:path');
const vscode = require('vscode');
const { LanguageClient } = require('vscode-languageclient/node');
const { explore } = require('./explorer');

const program = () => vscode.workspace.getConfiguration('dlock').get('path') || 'dlock';

let client;

// start starts the server, or says why there is none.
async function start() {
  const command = program();
  const fault = await new Promise(done => execFile(command, ['lsp', '--stdio', '--help'], done));
  if (fault) {
    missing(command, fault);
    return;
  }
  client = new LanguageClient('dlock', 'dlock', { command, args: ['lsp'] }, {
    documentSelector: [{ language: 'dlk' }],
    initializationOptions: { commands: true },
  });
  await client.start().catch(() => {}); // the client has told it, and another dlock.path can mend it
}

async function stop() {
  const old = client;
  client = undefined;
  await old?.stop().catch(() => {}); // it did not run
}

async function missing(command, fault) {
  const why = fault.code === 'ENOENT' ? `The program ${command} was not found.` : `${command} has no language server. Perhaps it is an older dlock.`;
  const choice = await vscode.window.showErrorMessage(
    `${why} Install dlock with \`go install ./cmd/dlock\` in a copy of its repository, or set dlock.path.`, 'Set dlock.path');
  if (choice) {
    await vscode.commands.executeCommand('workbench.action.openSettings', 'dlock.path');
  }
}

// saved gives the path of a schedule as it is on the screen. A code lens names it by a text, a menu by a Uri, the palette not at all.
async function saved(uri) {
  const wanted = typeof uri === 'string' ? vscode.Uri.parse(uri) : uri ?? vscode.window.activeTextEditor?.document.uri;
  const document = vscode.workspace.textDocuments.find(d => d.uri.toString() === wanted?.toString());
  if (wanted?.scheme !== 'file' || (document?.isDirty && !await document.save())) {
    vscode.window.showErrorMessage('dlock reads files. Save this schedule first.');
    return undefined;
  }
  return wanted.fsPath;
}

// inTerminal shows what dlock prints about a file, or about one of its blocks. No shell sees the names.
async function inTerminal(verb, uri, block) {
  const file = await saved(uri);
  if (!file) {
    return;
  }
  const name = `dlock ${verb} ${path.basename(file)}`;
  vscode.window.terminals.find(t => t.name === name)?.dispose();
  const output = new vscode.EventEmitter();
  const print = text => output.fire(text.replaceAll('\n', '\r\n'));
  let child;
  const open = size => {
    const width = Math.min(Math.max(size?.columns ?? 100, 40), 200); // what --width takes
    const args = [verb, file, '--color=always', `--width=${width}`, ...(block ? [`--run=${block}`] : [])];
    child = spawn(program(), args, { cwd: path.dirname(file) });
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', print);
    }
    child.on('error', fault => missing(program(), fault));
    child.on('close', code => print(`\nexit code ${code}\n`));
  };
  const handleInput = key => key === '\x03' && child.kill('SIGINT');
  vscode.window.createTerminal({ name, pty: { onDidWrite: output.event, open, close: () => child?.kill(), handleInput } }).show(true);
}

const pages = new Map(); // panels by the path of their schedule

// preview shows the page of `dlock report` beside the schedule, in the panel that it already has.
async function preview(uri) {
  const file = await saved(uri);
  if (!file) {
    return;
  }
  execFile(program(), ['report', file], { maxBuffer: 1 << 28 }, (fault, page, errors) => {
    if (!page) {
      fault.code === 'ENOENT' ? missing(program(), fault) : vscode.window.showErrorMessage(errors || fault.message);
      return;
    }
    let panel = pages.get(file);
    if (!panel) {
      const options = { enableScripts: true, localResourceRoots: [], retainContextWhenHidden: true };
      panel = vscode.window.createWebviewPanel('dlock.report', `Runs of ${path.basename(file)}`, vscode.ViewColumn.Beside, options);
      panel.onDidDispose(() => pages.delete(file));
      pages.set(file, panel);
    }
    panel.webview.html = page;
    panel.reveal(undefined, true);
  });
}

exports.activate = async context => {
  for (const verb of ['run', 'why', 'explore']) {
    context.subscriptions.push(vscode.commands.registerCommand(`dlock.${verb}`, (uri, block) => inTerminal(verb, uri, typeof block === 'string' ? block : '')));
  }
  context.subscriptions.push(
    ...explore(program),
    vscode.commands.registerCommand('dlock.report', preview),
    vscode.workspace.onDidChangeConfiguration(async change => {
      if (change.affectsConfiguration('dlock.path')) {
        await stop();
        await start();
      }
    }),
  );
  await start();
};

exports.deactivate = stop;
