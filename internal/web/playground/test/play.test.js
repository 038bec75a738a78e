// What people do with a playground, done by a browser. DLOCK_PLAYGROUND is its address; it does not matter who answers behind it.
import assert from 'node:assert/strict';
import {readFileSync, writeFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import {after, before, test} from 'node:test';
import {deflateRawSync} from 'node:zlib';
import {chromium, open, shotAt, textOf} from '../../test/browser.js';

const axe = readFileSync(createRequire(new URL('../../test/', import.meta.url)).resolve('axe-core/axe.min.js'), 'utf8');
const address = process.env.DLOCK_PLAYGROUND;
const shot = (name) => shotAt(`play-${process.env.DLOCK_KIND ?? 'served'}-${name}`);
/** @type {import('puppeteer-core').Browser} */
let browser;
before(async () => { browser = await chromium(); });
after(() => browser?.close());

const result = (page) => page.waitForSelector('#viewer svg .hold');
const shows = (page, selector, pattern) => page.waitForFunction((selector, source) => new RegExp(source).test(document.querySelector(selector)?.textContent), {}, selector, pattern.source);
const textIn = (page) => page.$eval('.cm-content', (e) => /** @type {any} */ (e).innerText);
const press = async (page, ...keys) => { for (const key of keys) await page.keyboard.press(key); };

/** Goes behind the end of a line. */
async function to(page, line) {
  await page.click(`.cm-line:nth-child(${line})`, {offset: {x: 20, y: 5}});
  await press(page, 'End');
}

/** Opens the playground for one test, in a browser that remembers nothing. It fails if the page asks anybody else for anything. */
const on = (rest, options, act) => async () => {
  const context = await browser.createBrowserContext();
  const {page, faults, busy} = await open(/** @type {any} */ (context), address + rest, options);
  await result(page);
  await act(page, context, busy);
  const own = new RegExp(`^request (blob:|data:|${new URL('.', address).href})`);
  assert.deepEqual(faults.filter((fault) => !own.test(fault)), []);
  await context.close();
};

// What the page does by itself is the same whoever answers, so it is tried only where dlock serves the page.
const pageTest = process.env.DLOCK_KIND === 'served' ? test : () => {};
// The one file has the core of the site, so it only has to unpack it and to find its link.
const coreTest = process.env.DLOCK_KIND !== 'file' ? test : () => {};

coreTest('a fault is marked while somebody types, and gone when it is mended', on('', {}, async (page) => {
  await to(page, 13);
  await page.keyboard.type('\nat 1 A raed');
  await shows(page, '#faults', /Line 14: .*raed.*did you mean read/);
  assert.equal(await textOf(page, '.cm-lintRange-error'), 'raed');
  await page.screenshot({path: shot('fault')});
  await press(page, 'Backspace', 'Backspace', 'Backspace');
  await page.keyboard.type('ead');
  await page.waitForFunction(() => document.querySelector('#faults').childElementCount === 0);
  assert.match(await textIn(page), /at 1 A read\s*→ ""/);
}));

pageTest('words are offered', on('', {}, async (page) => {
  await to(page, 13);
  await page.keyboard.type('\nat 1 A ren');
  await shows(page, '.cm-tooltip-autocomplete', /renewmove the end/);
  await page.screenshot({path: shot('completion')});
  await new Promise((resolve) => setTimeout(resolve, 100)); // for so long the editor takes Enter for what was meant before the list came
  await press(page, 'Enter');
  assert.match(await textIn(page), /at 1 A renew/);
}));

coreTest('the text is tidied', on('', {}, async (page) => {
  await to(page, 13);
  await page.keyboard.type('   # looks');
  await page.click('#format');
  await page.waitForFunction(() => /read {2}# looks/.test(/** @type {any} */ (document.querySelector('.cm-content')).innerText));
}));

pageTest('a link holds the text, a run and a tick', on('', {}, async (page, context) => {
  await to(page, 9);
  await press(page, 'Backspace');
  await page.keyboard.type('5');
  await shows(page, '.verdict', /A wrote late at 17/);
  await page.click('.tabs button:nth-child(2)');
  await page.evaluate(() => /** @type {HTMLElement} */ (document.activeElement).blur());
  await press(page, 'Home', 'n');
  await page.click('#share');
  await page.click('#sharing input');
  await page.waitForFunction(() => /&t=1&run=/.test(document.querySelector('textarea').value));
  await page.screenshot({path: shot('share')});
  const link = await page.$eval('textarea', (e) => e.value);
  const {page: other} = await open(/** @type {any} */ (context), link);
  await shows(other, '.place', /tick 1$/);
  assert.equal(await textOf(other, '.tabs [aria-pressed=true]'), 'fenced');
  assert.match(await textIn(other), /let stall {3}= 15/);
  // What was written comes back only when somebody asks for it.
  const {page: again} = await open(/** @type {any} */ (context), address);
  await shows(again, '#notice', /You wrote something here before/);
  assert.match(await textIn(again), /let stall {3}= 14/);
  await again.click('#notice button');
  await again.waitForFunction(() => /let stall {3}= 15/.test(/** @type {any} */ (document.querySelector('.cm-content')).innerText));
}));

pageTest('a damaged link is not read', on('#1.dZPPcpsw', {}, async (page) => {
  assert.match(await textOf(page, '#notice'), /not whole/);
}));

pageTest('a link that inflates beyond a file is not read', on('#1.' + deflateRawSync(Buffer.alloc(1 << 24, '#')).toString('base64url'), {}, async (page) => {
  assert.match(await textOf(page, '#notice'), /damaged/);
}));

pageTest('a slider moves a number', on('', {}, async (page) => {
  await page.click('#numbers');
  const slider = await page.waitForSelector('#sliders label:nth-child(3) input');
  await slider.focus();
  await press(page, 'ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'ArrowLeft', 'ArrowLeft');
  await shows(page, '.verdict', /"AB"/);
  assert.match(await textIn(page), /let stall {3}= 7/);
  await page.screenshot({path: shot('numbers')});
}));

const withUnits = '#1.' + deflateRawSync('let lease = 59s\nat 0s A acquire ttl lease\n').toString('base64url');
pageTest('a slider keeps the unit of a duration', on(withUnits, {}, async (page) => {
  await page.click('#numbers');
  await (await page.waitForSelector('#sliders input')).focus();
  await press(page, 'ArrowRight', 'ArrowRight');
  await shows(page, '.now', /ttl 1m1s/);
  assert.match(await textIn(page), /let lease = 1m1s\n/);
}));

coreTest('an example, its sweep and its smallest member', on('', {}, async (page) => {
  await page.click('#examples');
  await page.screenshot({path: shot('examples')});
  await page.evaluate(() => [...document.querySelectorAll('#list button')].find((e) => /every pause/i.test(e.textContent)).click());
  await page.waitForFunction(() => document.querySelector('.kind')?.textContent === 'explore');
  await page.click('.block button');
  await shows(page, '.result', /1,832 members, all checked/);
  await page.screenshot({path: shot('family')});
  await page.click('.result button');
  await shows(page, '.verdict', /The final value is "A"/);
}));

const clients = [...'abcdef'];
const long = clients.map((c) => `let ${c} = any 0..60\nat ${c} ${c.toUpperCase()} acquire ttl 7 retry every 3\nat ${c} + 9 ${c.toUpperCase()} append "${c}"\n`).join('') +
  'run "one" {\n' + clients.map((c) => `  let ${c} = 1\n`).join('') + '}\nexplore "long" {\n  ties any\n  expect no overlap\n}\n';

test('a long search can be stopped, and the page answers meanwhile', on('#1.' + deflateRawSync(long).toString('base64url'), {}, async (page) => {
  await page.click('.block button');
  await shows(page, '.said', /schedules decided/);
  await to(page, 2);
  await page.keyboard.type(' retry');
  await shows(page, '#faults', /retry/);
  await page.click('.block button');
  await shows(page, '.said', /^Stopped/);
}));

// Only dlock itself can follow a file: DLOCK_FILE is its path, and DLOCK_FOLLOWS the address of the page.
const {DLOCK_FILE: file, DLOCK_FOLLOWS: follows} = process.env;
if (file) {
  test('the page follows a file, and keeps what was written in it', async () => {
    const {page} = await open(browser, follows);
    await result(page);
    writeFileSync(file, readFileSync(file, 'utf8').replace('ttl 10', 'ttl 12'));
    await shows(page, '.cm-content', /ttl 12/);
    await to(page, 1);
    await page.keyboard.type(' # mine');
    writeFileSync(file, readFileSync(file, 'utf8').replace('ttl 12', 'ttl 14'));
    await shows(page, '#notice', /has changed/);
    assert.match(await textIn(page), /ttl 12.*# mine/);
    await page.click('#notice button');
    await shows(page, '.cm-content', /ttl 14/);
  });
}

pageTest('in a frame, and with questions', async () => {
  await on('?embed', {width: 700, height: 500}, async (page) => {
    assert.equal(await textOf(page, '.cm-content, .top button'), undefined);
    await page.screenshot({path: shot('embed')});
  })();
  await on('?ask', {}, async (page) => {
    await press(page, 'n', 'n', 'n', 'n');
    assert.match(await textOf(page, '.question'), /1/);
    assert.doesNotMatch(await textIn(page), /→|expect/, 'the text tells the answers');
    await page.screenshot({path: shot('ask')});
    await page.click('.ask');
    assert.match(await textIn(page), /→ granted[^]*expect no overlap/);
  })();
});

coreTest('a key costs at most one answer', on('', {}, async (page, _, busy) => {
  const opened = await busy(), waits = [], keys = 10;
  const answers = () => page.evaluate(() => performance.getEntriesByName('answer').length), before = await answers();
  await to(page, 9);
  for (let k = 0; k < keys; k++) {
    await press(page, k % 2 ? '5' : 'Backspace');
    await shows(page, '.settings', k % 2 ? /stall = 15,/ : /stall = 1,/);
    waits.push(await page.evaluate(() => performance.getEntriesByName('answer').at(-1).duration));
  }
  waits.sort((a, b) => a - b);
  console.log(`open after ${opened.toFixed(2)} s of work; a key is answered after ${waits[waits.length >> 1].toFixed()} ms (median), ${waits[0].toFixed()} ms (least)`);
  const asked = await answers() - before;
  assert.ok(asked <= keys + 1, `${asked} answers for ${keys} keys`); // the answer for the first text may still be under way
}));

pageTest('everybody can use it', on('', {}, async (page) => {
  await page.evaluate(axe);
  await page.click('#numbers');
  for (const [width, height] of [[360, 740], [1400, 900]]) {
    await page.setViewport({width, height});
    for (const scheme of ['light', 'dark']) {
      await page.emulateMediaFeatures([{name: 'prefers-color-scheme', value: scheme}]);
      await page.screenshot({path: shot(`${width}-${scheme}`)});
      const found = await page.evaluate(async () => (await globalThis.axe.run()).violations.flatMap((v) => v.nodes.map((n) => `${v.id}: ${n.target} ${n.failureSummary}`)));
      assert.deepEqual(found, [], `${width} px, ${scheme}`);
    }
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `the page scrolls sideways at ${width} px`);
  }
}));
