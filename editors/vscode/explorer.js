// Schedules in the test explorer. A file is a test; once it has run, its claims and its golden stand below it.
const { execFile } = require('node:child_process');
const path = require('node:path');
const vscode = require('vscode');

const schedules = '**/*.dlk';

// skipped tells what `dlock test` passes over in a folder.
const skipped = name => /(^|\/)(node_modules\/|\.)/.test(name);

const lineRange = line => new vscode.Range(Math.max(line - 1, 0), 0, Math.max(line - 1, 0), 0);

// tested gives what `dlock test --json` says about one file.
function tested(program, file, flags, token) {
  return new Promise((resolve, reject) => {
    const args = ['test', '--json', '--annotations=never', ...flags, file];
    const child = execFile(program, args, { cwd: path.dirname(file), maxBuffer: 1 << 28 }, (fault, out, errors) => {
      listener.dispose();
      try {
        const [{ ...result }] = JSON.parse(out).files;
        resolve({ ...result, refusal: fault ? errors : '' });
      } catch {
        reject(new Error(errors || fault?.message));
      }
    });
    const listener = token.onCancellationRequested(() => child.kill('SIGINT'));
  });
}

// points lists the claims of a result and its golden. One that fails has a message.
function points({ runs, golden }) {
  const all = runs.flatMap(block => block.claims.map(claim => ({
    label: claim.text,
    description: block.name,
    line: claim.line,
    message: claim.ok ? undefined : new vscode.TestMessage(claim.why),
  })));
  if (golden.state) {
    const { difference } = golden;
    let message;
    if (difference) {
      message = vscode.TestMessage.diff(difference.says, difference.want, difference.got);
    } else if (golden.state === 'missing') {
      message = new vscode.TestMessage('There is no golden yet. Run this test with the profile "Record goldens".');
    }
    all.push({ label: golden.outdated ? 'the results equal its golden' : 'the transcript equals its golden', line: difference?.line ?? 0, message });
  }
  return all;
}

// show puts a result below the item of its file.
function show(controller, run, item, result) {
  const at = (message, line) => Object.assign(message, { location: new vscode.Location(item.uri, lineRange(line)) });
  const all = points(result);
  const children = all.map(({ label, description, line }, i) => Object.assign(
    controller.createTestItem(String(i), label, item.uri), { description, range: line ? lineRange(line) : undefined }));
  item.children.replace(children);
  all.forEach(({ message, line }, i) => message ? run.failed(children[i], at(message, line)) : run.passed(children[i]));
  const errors = result.diagnostics.filter(d => d.severity === 'error').map(d => at(new vscode.TestMessage(d.summary), d.line));
  if (result.error || result.refusal) {
    errors.push(new vscode.TestMessage(result.error || result.refusal));
  }
  if (errors.length > 0) {
    run.errored(item, errors);
  } else if (result.ok) {
    run.passed(item);
  } else {
    run.failed(item, []);
  }
}

// explore fills the test explorer, and gives what has to be disposed of. The function program names dlock.
exports.explore = program => {
  const controller = vscode.tests.createTestController('dlock', 'dlock');
  const add = uri => {
    const name = vscode.workspace.asRelativePath(uri);
    if (!skipped(name) && !controller.items.get(uri.toString())) {
      controller.items.add(controller.createTestItem(uri.toString(), name, uri));
    }
  };
  controller.resolveHandler = async () => (await vscode.workspace.findFiles(schedules, '**/node_modules/**')).forEach(add);
  const watcher = vscode.workspace.createFileSystemWatcher(schedules);
  watcher.onDidCreate(add);
  watcher.onDidDelete(uri => controller.items.delete(uri.toString()));

  const runWith = (...flags) => async (request, token) => {
    const asked = request.include ?? [...controller.items].map(([, item]) => item);
    const files = new Set(asked.map(item => item.parent ?? item).filter(item => !request.exclude?.includes(item)));
    const run = controller.createTestRun(request);
    files.forEach(item => run.enqueued(item));
    for (const item of files) {
      if (token.isCancellationRequested) {
        break;
      }
      run.started(item);
      await tested(program(), item.uri.fsPath, flags, token).then(
        result => show(controller, run, item, result),
        fault => run.errored(item, new vscode.TestMessage(fault.message)));
    }
    run.end();
  };
  controller.createRunProfile('Test', vscode.TestRunProfileKind.Run, runWith(), true);
  controller.createRunProfile('Record goldens', vscode.TestRunProfileKind.Run, runWith('--update'), false);
  return [controller, watcher];
};
