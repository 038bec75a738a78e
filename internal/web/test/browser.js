// Starts the browsers that are installed; it downloads none.
import {mkdirSync} from 'node:fs';
import {join} from 'node:path';
import {pathToFileURL} from 'node:url';
import puppeteer from 'puppeteer-core';

const pages = process.env.DLOCK_PAGES ?? '';
const shots = process.env.DLOCK_SHOTS;
if (!shots) throw new Error('DLOCK_SHOTS names the folder of the screenshots: start the tests with `go test -tags long ./internal/web ./internal/web/serve`');
mkdirSync(shots, {recursive: true});

/** The address of a page that the Go test has written; `name` may go on with a question mark or a number sign. */
export const pageAt = (name) => pathToFileURL(pages).href + '/' + name;
export const shotAt = (name) => join(shots, name + '.png');

const timeout = 120_000; // of a start on a busy machine

export const chromium = () => puppeteer.launch({
  timeout,
  executablePath: process.env.DLOCK_CHROMIUM,
  args: ['--disable-quic', '--disable-gpu', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])], // root has no sandbox
});

export const firefox = () => puppeteer.launch({browser: 'firefox', timeout, executablePath: process.env.DLOCK_FIREFOX});

/**
 * Opens a page and notes what must not happen: faults, requests to anything but the page itself.
 * @param {import('puppeteer-core').Browser} browser
 */
export async function open(browser, url, {width = 1400, height = 900, scheme = 'light', script = true} = {}) {
  const page = await browser.newPage();
  const faults = [];
  page.on('pageerror', (error) => faults.push(String(error)));
  page.on('console', (message) => message.type() === 'error' && faults.push(message.text()));
  page.on('request', (request) => request.url().split(/[?#]/)[0] !== url.split(/[?#]/)[0] && faults.push('request ' + request.url()));
  page.on('dialog', (dialog) => faults.push('dialog ' + dialog.message()) && dialog.dismiss());
  await page.setViewport({width, height});
  if (!script) await page.setJavaScriptEnabled(false);
  if (scheme !== 'light') await page.emulateMediaFeatures([{name: 'prefers-color-scheme', value: scheme}]);
  const session = await page.createCDPSession?.().catch(() => undefined); // Firefox has none
  await session?.send('Performance.enable', {timeDomain: 'threadTicks'});
  await page.goto(url);
  /** How many seconds the page has kept its processor busy: a busy machine does not make it more. */
  const busy = async () => (await session.send('Performance.getMetrics')).metrics.find((m) => m.name === 'TaskDuration').value;
  return {page, faults, busy};
}

/** The text of the first visible element that a selector finds; undefined if there is none. */
export const textOf = (page, selector) => page.evaluate((selector) => [...document.querySelectorAll(selector)]
  .find((e) => e.checkVisibility())?.textContent, selector);
