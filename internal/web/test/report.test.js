// What people do with a report, done by a browser.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import {after, before, test} from 'node:test';
import {chromium, firefox, open, pageAt, shotAt, textOf} from './browser.js';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
/** @type {import('puppeteer-core').Browser} */
let browser;
before(async () => { browser = await chromium(); });
after(() => browser?.close());

const place = (page) => textOf(page, '.place');
const press = async (page, ...keys) => { for (const key of keys) await page.keyboard.press(key); };

/** Opens a page for one test, and fails if anything went wrong on it. */
const on = (name, options, act) => async () => {
  const {page, faults, busy} = await open(browser, pageAt(name), options);
  await act(page, busy);
  assert.deepEqual(faults, []);
  await page.close();
};

test('it opens at the first broken law', on('pause.html', {}, async (page) => {
  assert.equal(await place(page), 'step 9 of 10, tick 16');
  assert.match(await textOf(page, '.now'), /A append "A" ACCEPTED/);
  assert.match(await textOf(page, '.line.current'), /A append "A"/);
  assert.match(await textOf(page, '.laws'), /stale-write/);
  await page.screenshot({path: shotAt('pause')});
}));

test('a file with units shows durations', on('units.html', {}, async (page) => {
  for (const time of ['0s', '500ms', '1.5s', '1m30s', '1h0.001s']) {
    assert.equal(await textOf(page, '.when'), time);
    await press(page, 'n');
  }
  await press(page, 'g', '1', '.', '5', 'Enter');
  assert.equal(await place(page), 'step 3 of 5, 1.5s');
  assert.doesNotMatch(await textOf(page, '.viewer'), /tick|\d{4}/);
  await page.screenshot({path: shotAt('units')});
}));

test('the keyboard alone', on('pause.html', {}, async (page) => {
  const ticks = [];
  for (const keys of [['Home'], ['ArrowRight'], ['Space'], ['Enter'], ['n'], ['p'], ['ArrowLeft'], ['End']]) {
    await press(page, ...keys);
    ticks.push(Number(/tick (\d+)/.exec(await place(page))[1]));
  }
  assert.deepEqual(ticks, [0, 1, 2, 10, 12, 10, 2, 17]);
  await page.keyboard.down('Shift');
  await press(page, 'Space');
  await page.keyboard.up('Shift');
  assert.match(await place(page), /tick 16/);
  await press(page, 'g', '1', '3', 'Enter');
  assert.match(await place(page), /tick 13/);
  await press(page, '?');
  assert.match(await textOf(page, 'dialog'), /the next step/);
  await press(page, 'ArrowLeft', 'Escape');
  assert.equal(await textOf(page, 'dialog'), undefined);
  assert.match(await place(page), /tick 13/);
  // Every control can be reached, and does what it says, without a mouse.
  await page.focus('[aria-label="first step"]');
  await press(page, 'Enter', 'Tab', 'Tab', 'Space', 'Space');
  assert.match(await place(page), /tick 2/);
  await page.focus('.tabs button:nth-child(2)');
  await press(page, 'Enter');
  assert.equal(await page.evaluate(() => document.activeElement.textContent), 'fenced');
}));

test('the slider', on('pause.html', {}, async (page) => {
  await page.focus('input[type=range]');
  await press(page, 'Home', 'ArrowRight', 'ArrowUp');
  assert.equal(await place(page), 'step 3 of 10, tick 2');
  assert.equal(await page.$eval('input[type=range]', (e) => e.getAttribute('aria-valuetext')), 'step 3 of 10, tick 2');
  const box = await (await page.$('input[type=range]')).boundingBox();
  await page.mouse.click(box.x + box.width - 4, box.y + box.height / 2);
  assert.match(await place(page), /tick 17/);
}));

test('a tick of the picture', on('pause.html', {}, async (page) => {
  const label = await page.evaluateHandle(() => [...document.querySelectorAll('.picture text')].find((text) => text.textContent === '12'));
  const box = await label.asElement().boundingBox();
  await page.mouse.click(box.x + box.width / 2, box.y + 60);
  assert.match(await place(page), /tick 12/);
}));

test('a line of the schedule', on('pause.html', {}, async (page) => {
  const [line] = await page.$$('.line:nth-child(18)');
  await line.click();
  assert.match(await place(page), /tick 12/);
  await page.click('.line:nth-child(7)'); // a setting does nothing by itself
  assert.match(await place(page), /tick 12/);
}));

test('links to moments, back and forward', on('pause.html#fenced/t=14', {}, async (page) => {
  assert.match(await place(page), /tick 14/);
  assert.match(await textOf(page, '.verdict'), /final value is "B"/);
  await page.evaluate(() => { location.hash = '#unfenced/t=1'; });
  await page.waitForFunction(() => /tick 1$/.test(document.querySelector('.place').textContent));
  await press(page, 'g', '1', '2', 'Enter');
  assert.match(page.url(), /#unfenced\/t=12$/);
  await page.goBack();
  await page.waitForFunction(() => /tick 1$/.test(document.querySelector('.place').textContent));
  await page.goForward();
  await page.waitForFunction(() => /tick 12$/.test(document.querySelector('.place').textContent));
  await press(page, 'n');
  await page.waitForFunction(() => location.hash === '#unfenced/t=13');
}));

test('two runs side by side', on('pause.html', {}, async (page) => {
  await page.evaluate(() => [...document.querySelectorAll('.tabs button')].find((b) => b.textContent === 'side by side').click());
  assert.match(await place(page), /tick 16/);
  assert.match(await textOf(page, '.now'), /ACCEPTED[^]*REJECTED/);
  assert.match(await textOf(page, 'td.differs'), /\|/);
  await page.screenshot({path: shotAt('side-by-side')});
  await press(page, 'Home');
  assert.equal(await page.$('td.differs'), null);
}));

test('questions', on('pause.html?ask', {}, async (page) => {
  assert.ok(!(await textOf(page, '.transcript')), 'the transcript tells the answers');
  let asked = 0;
  for (let i = 0; i < 40 && !(await page.$('.score')); i++) {
    await press(page, 'n');
    if (!(await page.$('.question'))) continue;
    if (asked++ === 1) await page.screenshot({path: shotAt('question')});
    const before = await place(page);
    await press(page, 'n', 'End'); // no way around
    assert.equal(await place(page), before);
    await press(page, '1');
    assert.notEqual(await textOf(page, '.answer'), undefined);
  }
  assert.ok(asked > 2, `${asked} questions`);
  assert.match(await textOf(page, '.score'), new RegExp(`^\\d+ of ${asked} `));
  assert.match(await textOf(page, '.transcript'), /Transcript/);
  await page.screenshot({path: shotAt('score')});
}));

test('questions on a projector, where nothing tells what comes', on('locks.html?ask', {width: 1280, height: 720}, async (page) => {
  const inSight = (selector) => page.$eval(selector, (e) => { const {top, bottom} = e.getBoundingClientRect(); return top >= 0 && bottom <= innerHeight; });
  const future = () => page.evaluate(() => [...document.querySelectorAll('.picture text, .laws, .now')]
    .filter((e) => getComputedStyle(e).visibility === 'visible').map((e) => e.textContent).find((text) => /only repeats|ticks 1 to|never granted/.test(text)));
  for (let i = 0; i < 40 && !(await page.$('.score')); i++) {
    if (await page.$('.question')) {
      assert.equal(await future(), undefined);
      assert.ok(await inSight('.question'), 'the question is out of sight');
      await press(page, '1');
      assert.ok(await inSight('.answer'), 'the answer is out of sight');
    } else await press(page, 'n');
  }
  assert.ok(await inSight('.score'), 'the score is out of sight');
  assert.match(await future(), /only repeats/);
}));

test('hostile text stays text', on('hostile.html', {}, async (page) => {
  assert.match(await textOf(page, 'h1'), /<script>/);
  await press(page, 'End', 'Home', '?');
  assert.equal(await page.evaluate(() => document.querySelectorAll('script:not([type="application/json"]), img, iframe, a[href^="javascript"]').length), 1);
  assert.equal(await page.evaluate(() => 'pwned' in globalThis), false);
}));

test('several files', on('several.html', {}, async (page) => {
  await page.screenshot({path: shotAt('index')});
  const links = await page.$$('nav li a');
  assert.ok(links.length > 2);
  await links[1].click();
  await page.waitForSelector('article:not([hidden]) .place');
  await press(page, 'End', 'p');
  await page.waitForFunction(() => /^#[^/]+\/[^/]*\/t=\d+/.test(location.hash));
  await page.click('article:not([hidden]) .up a');
  await page.waitForFunction(() => document.querySelector('nav').checkVisibility());
  await links[0].click();
  await page.waitForSelector('article:not([hidden]) .place');
  await press(page, 'Home'); // the file that is hidden now must not follow
  await page.waitForFunction(() => location.hash.endsWith('pause.dlk/unfenced/t=0'));
}));

test('cells of a map lead to their runs', on('maps.html', {}, async (page) => {
  assert.equal((await page.$$('.tabs button')).length, 1); // one run of its own: nothing to choose but the questions
  const cells = await page.$$('.map td button');
  assert.ok(cells.length > 1);
  await cells[1].focus();
  await press(page, 'Enter');
  assert.equal(await page.$$eval('.map [aria-pressed=true]', (all) => all.length), 1);
  assert.match(decodeURIComponent(page.url()), /#every stall: /);
  await page.screenshot({path: shotAt('map')});
  await page.goBack();
  await page.waitForFunction(() => !document.querySelector('.map [aria-pressed=true]'));
}));

test('without a script the text is there', on('pause.html', {script: false}, async (page) => {
  const text = await page.$eval('body', (e) => e.innerText);
  assert.match(text, /a stale write/);
}));

test('paper', on('pause.html', {scheme: 'dark'}, async (page) => {
  const pdf = await page.pdf({format: 'A4'});
  assert.equal(Buffer.from(pdf.slice(0, 5)).toString(), '%PDF-');
  await page.setViewport({width: 720, height: 1000});
  await page.emulateMediaType('print');
  assert.equal(await textOf(page, '.bar'), undefined);
  assert.equal(await page.$eval('body', (e) => getComputedStyle(e).backgroundColor), 'rgb(255, 255, 255)');
  await page.screenshot({path: shotAt('paper')});
}));

test('a long run is not laid out again and again', on('long.html', {}, async (page, busy) => {
  assert.match(await place(page), /of 10000,/);
  const opened = await busy(), keys = 60, start = await page.metrics();
  await page.evaluate(async (keys) => {
    for (let i = 0; i < keys; i++) {
      document.dispatchEvent(new KeyboardEvent('keydown', {key: ['End', 'p', 'Home', 'n', 'n'][i % 5], bubbles: true}));
      await new Promise(requestAnimationFrame);
    }
  }, keys);
  const step = (await busy() - opened) / keys;
  const before = await busy(), frames = 40;
  await page.evaluate(async (frames) => {
    for (let i = 0; i < frames; i++) {
      scrollBy(0, 300);
      await new Promise(requestAnimationFrame);
    }
  }, frames);
  const frame = (await busy() - before) / frames;
  console.log(`10,000 steps: open after ${opened.toFixed(2)} s of work, ${(step * 1000).toFixed(1)} ms a step, ${(frame * 1000).toFixed(1)} ms a frame of scrolling`);
  const layouts = (await page.metrics()).LayoutCount - start.LayoutCount;
  assert.ok(layouts <= 6 * (keys + frames), `${layouts} layouts`);
}));

for (const name of ['pause.html', 'pause.html#unfenced+fenced/t=16', 'pause.html?ask', 'several.html', 'maps.html']) {
  test(`everybody can use ${name}`, on(name, {}, async (page) => {
    await page.evaluate(axe);
    for (const [width, height] of [[360, 740], [1400, 900]]) {
      await page.setViewport({width, height});
      for (const scheme of ['light', 'dark']) {
        await page.emulateMediaFeatures([{name: 'prefers-color-scheme', value: scheme}]);
        await page.screenshot({path: shotAt(`${name.replace(/\W+/g, '-')}-${width}-${scheme}`)});
        const found = await page.evaluate(async () => (await axe.run()).violations.flatMap((v) => v.nodes.map((n) => `${v.id}: ${n.target} ${n.failureSummary}`)));
        assert.deepEqual(found, [], `${width} px, ${scheme}`);
      }
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `the page scrolls sideways at ${width} px`);
    }
    assert.equal(await page.evaluate(() => document.getAnimations().length), 0);
  }));
}

test('Firefox shows it too', async () => {
  const other = await firefox();
  try {
    const {page, faults} = await open(other, pageAt('pause.html#fenced/t=14'));
    assert.match(await place(page), /tick 14/);
    await press(page, 'n', 'n');
    assert.match(await textOf(page, '.now'), /REJECTED/);
    await page.screenshot({path: shotAt('firefox')});
    assert.deepEqual(faults, []);
  } finally {
    await other.close();
  }
});
