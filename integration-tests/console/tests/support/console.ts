// The fixtures of all browser tests, and the steps that many of them share.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Browser, type BrowserContext, test as base, expect, type Locator, type Page } from '@playwright/test';
import { origin, rootKey } from './cluster';

export { expect };

/** What went wrong in the browser during the current test. */
const faults: string[] = [];

let sharedContext: BrowserContext | undefined;

/** Records script errors, CSP violations, requests to another origin, and responses with 403 or 500. */
async function watchedContext(browser: Browser) {
  const context = await browser.newContext({ ignoreHTTPSErrors: true }); // The tests' CA is not the browser's.
  context.on('weberror', (error) => faults.push(`script error: ${error.error().stack}`));
  context.on('request', (request) => {
    const url = new URL(request.url());
    if (url.protocol === 'data:' || request.isNavigationRequest()) return;
    if (url.origin !== new URL(request.frame().url()).origin) faults.push(`other origin: ${url}`);
  });
  context.on('response', (response) => {
    if ([403, 500].includes(response.status())) faults.push(`${response.status()}: ${response.url()}`);
  });
  await context.exposeFunction('reportFault', (fault: string) => faults.push(fault));
  await context.addInitScript(() => {
    addEventListener('securitypolicyviolation', (event) =>
      Reflect.get(window, 'reportFault')(`CSP: ${event.violatedDirective} ${event.blockedURI} ${event.sample}`),
    );
  });
  await context.newPage(); // Keeps the window open between tests.
  return context;
}

export const test = base.extend({
  baseURL: origin,

  // A new window costs seconds. A new tab is enough, because each tab has its own credential.
  page: async ({ browser }, use) => {
    sharedContext ??= await watchedContext(browser);
    const page = await sharedContext.newPage();
    await use(page);
    await page.close();
    expect(faults.splice(0)).toEqual([]);
  },
});

/** Opens a page of the console such as /keys, and signs in. */
export async function open(page: Page, path: string, key = rootKey) {
  await page.goto(`/console${path}`);
  await signIn(page, key);
  await settled(page);
}

/** Moves to another page as a link does, which is much quicker than loading the console again. */
export async function visit(page: Page, path: string) {
  await page.evaluate((url) => {
    history.pushState(null, '', url);
    dispatchEvent(new PopStateEvent('popstate'));
  }, `/console${path}`);
  await settled(page);
}

export async function signIn(page: Page, pasted: string) {
  await page.getByLabel('API key or token').fill(pasted);
  await button(page, 'Sign in').click();
}

/** Waits until a page is shown and nothing on it is loading. */
export async function settled(page: Page) {
  await expect(page.getByRole('search')).toBeVisible();
  await expect(page.getByRole('status', { name: 'Loading' })).toHaveCount(0);
}

export async function search(page: Page, text: string) {
  const box = page.getByRole('searchbox', { name: 'Search', exact: true });
  await box.fill(text);
  await box.press('Enter');
  await settled(page);
}

export const button = (within: Page | Locator, name: string) => within.getByRole('button', { name, exact: true });
export const link = (within: Page | Locator, name: string) => within.getByRole('link', { name, exact: true });
export const field = (within: Page | Locator, label: string) => within.getByLabel(label, { exact: true });
export const heading = (page: Page) => page.getByRole('heading', { level: 1 });
export const menu = (page: Page) => page.getByRole('navigation', { name: 'Main' });
export const dialog = (page: Page) => page.getByRole('dialog');

export const status = (page: Page) => page.getByRole('region', { name: 'Status' });
export const findings = (page: Page) => page.getByRole('region', { name: 'Findings' });
export const health = (page: Page) => page.getByRole('status', { name: 'Health' });

export const LAPTOP = { width: 1280, height: 800 };
export const PHONE = { width: 390, height: 844 };

/** Chooses an action, such as "Cancel", from the menu of a document's row. */
export async function choose(page: Page, action: string, id: string) {
  await button(page, `Actions for ${id}`).click();
  await button(page, `${action} ${id}`).click();
}

/** Opens a register's list of gaps. */
export async function showGaps(page: Page) {
  await page.getByRole('button', { name: /^Show \d+ gaps?$/ }).click();
}

export function card(page: Page, title: string | RegExp) {
  return page.locator('section.card').filter({ has: page.getByRole('heading', { level: 2, name: title }) });
}

/** Returns the value of a name in a list of facts. */
export function fact(within: Page | Locator, name: string) {
  return within.locator(`dt:text-is("${name}") + dd`);
}

export function rows(page: Page, table: string, hasText?: string | RegExp) {
  return page.getByRole('table', { name: table, exact: true }).locator('tbody tr').filter({ hasText });
}

/** Fills in the open dialog, and presses one of its buttons. */
export async function answer(page: Page, action: string, values: Record<string, string> = {}) {
  for (const [label, value] of Object.entries(values)) await field(dialog(page), label).fill(value);
  await button(dialog(page), action).click();
}

/** Chooses a file with these lines, and waits for the report on it. */
export async function upload(page: Page, lines: string[], name = 'books.csv') {
  await field(page, 'Choose a file').setInputFiles({
    name,
    mimeType: 'text/csv',
    buffer: Buffer.from(lines.join('\r\n')),
  });
  await settled(page);
}

/** Presses a button, and returns the file that the browser saves. */
export async function downloadWith(trigger: Locator) {
  const [file] = await Promise.all([trigger.page().waitForEvent('download'), trigger.click()]);
  return { name: file.suggestedFilename(), text: await readFile(await file.path(), 'utf8') };
}

/** Saves a picture of the page, if CONSOLE_SCREENSHOTS names a directory. */
export async function screenshot(page: Page, name: string, { fullPage = true } = {}) {
  const directory = process.env.CONSOLE_SCREENSHOTS;
  if (directory) await page.screenshot({ path: join(directory, `${name}.png`), fullPage });
}

/** Saves pictures of the page on a small laptop and on a phone, if CONSOLE_SCREENSHOTS names a directory. */
export async function screenshots(page: Page, name: string) {
  const before = page.viewportSize();
  if (!process.env.CONSOLE_SCREENSHOTS || !before) return;
  for (const size of [LAPTOP, PHONE]) {
    await page.setViewportSize(size);
    await screenshot(page, `${name}-${size.width}`);
  }
  await page.setViewportSize(before);
}
