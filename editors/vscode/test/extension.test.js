const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const { after, before, test } = require('node:test');
const { install } = require('./vscode');

const dir = fs.mkdtempSync(path.join(os.tmpdir(), 'dlock-'));
const file = path.join(dir, 'a $(b).dlk');
const text = 'at 0 A aquire ttl 5\n';
const settings = { path: path.join(dir, 'no-dlock') };
const seen = install(file, text, settings);
const extension = require('../dist/extension.js'); // what is shipped

const next = event => new Promise(done => event(done));

before(() => {
  fs.writeFileSync(file, 'run "a; $(b) ${c}" {\n  at 0 A acquire ttl 5\n}\nrun "other" {\n  at 0 B acquire ttl 5\n}\n');
  execFileSync('go', ['build', '-o', path.join(dir, 'dlock'), './cmd/dlock'], { cwd: path.join(__dirname, '../../..') });
});

after(async () => {
  await extension.deactivate();
  fs.rmSync(dir, { recursive: true });
});

test('a missing program is told with what to do', async () => {
  await extension.activate({ subscriptions: [] });
  assert.equal(seen.errors.length, 1);
  assert.match(seen.errors[0], /no-dlock was not found\. Install dlock with .* or set dlock\.path/);
});

test('the server starts and tells the errors of the open schedule', { timeout: 60_000 }, async () => {
  settings.path = path.join(dir, 'dlock');
  const faults = next(seen.faults.event);
  await extension.activate({ subscriptions: [] });
  const [fault] = await faults;
  assert.match(fault.message, /`aquire` is not a verb/);
});

test('a code lens runs its block, whatever its name is', { timeout: 60_000 }, async () => {
  await seen.commands['dlock.run'](`file://${file}`, 'a; $(b) ${c}');
  const { pty } = seen.terminals.at(-1);
  let printed = '';
  const done = next(listener => pty.onDidWrite(part => {
    printed += part;
    if (/exit code/.test(part)) {
      listener();
    }
  }));
  pty.open({ columns: 1000, rows: 10 });
  await done;
  assert.match(printed, /granted[^]*exit code 0/);
  assert.doesNotMatch(printed, /other/);
});

test('the test explorer shows claims, goldens and errors', { timeout: 60_000 }, async () => {
  delete process.env.CI; // there dlock records no goldens
  const { resolveHandler, profiles, results } = seen.explorer;
  await resolveHandler();
  const run = async (profile, schedule) => {
    fs.writeFileSync(file, schedule);
    await profiles[profile]({}, { onCancellationRequested: () => ({ dispose() {} }) });
    return results.splice(0).join('\n');
  };
  const good = 'at 0 A acquire ttl 5\nexpect at 0 A granted\n';
  const passed = 'passed: expect at 0 A granted\npassed: the transcript equals its golden\npassed: file';
  assert.match(await run('Test', good), /^passed: expect.*\nfailed: .*There is no golden yet.*\nfailed: file$/);
  assert.equal(await run('Record goldens', good), passed);
  assert.equal(await run('Test', good), passed);
  assert.match(await run('Test', good.replace('5', '6')), /failed: the transcript.*ttl=5.* => .*ttl=6/);
  assert.match(await run('Test', good.replace('granted', 'denied')), /^failed: expect at 0 A denied: A was granted at 0/);
  assert.match(await run('Test', text), /^errored: file: `aquire` is not a verb$/);
  settings.path = path.join(dir, 'no-dlock');
  assert.match(await run('Test', good), /^errored: file: .*no-dlock/);
});
