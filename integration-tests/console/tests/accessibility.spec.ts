import { AxeBuilder } from '@axe-core/playwright';
import type { Locator, Page } from '@playwright/test';
import { issue, newSequence, rootKey } from './support/cluster';
import {
  answer,
  button,
  card,
  dialog,
  expect,
  field,
  heading,
  link,
  menu,
  open,
  rows,
  screenshot,
  signIn,
  test,
  upload,
  visit,
} from './support/console';

const WIDE = { width: 1360, height: 850 };
const NARROW = { width: 375, height: 740 };

/** Filters keep long lists short, because the check takes time for each row. */
const PAGES = {
  overview: '/overview',
  traffic: '/traffic?by=key',
  search: '/search?q=order-9004',
  namespaces: '/namespaces',
  'deleted-namespaces': '/namespaces?deleted=true',
  namespace: '/namespaces/invoices',
  'new-namespace': '/new-namespace',
  editor: '/namespaces/invoices/edit',
  registers: '/documents?search=ce',
  documents: '/documents/invoices?state=cancelled&gaps=shown',
  continue: '/documents/invoices/continue',
  close: '/documents/invoices/close',
  transactions: '/transactions',
  transaction: '/transactions/order-9027',
  compensations: '/compensations',
  audit: '/audit?action=key',
  requests: '/logs?path=/v1/keys',
  keys: '/keys',
  'token-issuers': '/token-issuers',
  tenants: '/tenants',
  tenant: '/tenants/default',
};

async function violations(page: Page) {
  const results = await new AxeBuilder({ page })
    .setLegacyMode() // The console has no frames, and this needs no second tab.
    .options({ resultTypes: ['violations'] })
    .withTags(['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'])
    .analyze();
  return results.violations.flatMap(({ id, nodes }) =>
    nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`),
  );
}

/** Checks what is shown against WCAG 2.1 AA in both themes, and that it fits a phone. */
async function check(page: Page, name: string) {
  await page.mouse.move(0, 0);
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    expect.soft(await violations(page), `${name}, ${colorScheme}`).toEqual([]);
    await screenshot(page, `${name}-${colorScheme}`);
  }
  await page.setViewportSize(NARROW);
  const overflow = () =>
    Math.max(...[...document.querySelectorAll('html, dialog')].map((each) => each.scrollWidth - each.clientWidth));
  await expect.poll(() => page.evaluate(overflow), `${name} scrolls sideways`).toBe(0);
  await screenshot(page, `${name}-narrow`);
  await page.setViewportSize(WIDE);
}

async function tabTo(target: Locator) {
  await expect(target).toBeVisible();
  for (let presses = 0; presses < 60; presses++) {
    if (await target.evaluate((element) => element.matches(':focus-visible'))) return;
    await target.page().keyboard.press('Tab');
  }
  throw new Error(`the Tab key doesn't reach ${target}`);
}

test('every page is accessible in light and dark, and fits a phone', async ({ page }) => {
  test.slow();
  await open(page, '/overview');
  for (const [name, path] of Object.entries(PAGES)) {
    await visit(page, path);
    await expect(page.getByRole('alert')).toHaveCount(0);
    await check(page, name);
  }
});

test('the reports on a file are accessible', async ({ page }) => {
  const name = await newSequence('reported');
  await issue(name, 'a');
  await open(page, `/documents/${name}/reconcile`);
  await upload(page, ['id,ref', `${name}-0001,b`, `${name}-0002,c`]);
  await expect(rows(page, 'Different')).toHaveCount(1);
  await check(page, 'reconcile');

  await link(page, 'Import').click();
  await upload(page, ['id,Order,Status', `${name}-0002,c,Shelved`]);
  await field(page, 'Order or ref').selectOption('Order');
  await page.getByText('More options').click();
  await expect(rows(page, 'Problems')).toHaveCount(1);
  await check(page, 'import');
});

test('the sign-in and dialogs are accessible, also with an error', async ({ page }) => {
  await page.goto('/console/tenants');
  await field(page, 'API key or token').fill('wrong');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('alert')).toBeVisible();
  await check(page, 'sign-in');

  await signIn(page, rootKey);
  await button(page, 'New tenant').click();
  await answer(page, 'Create tenant', { Name: 'outlet' });
  await expect(dialog(page).getByRole('alert')).toBeVisible();
  await check(page, 'dialog');
  await answer(page, 'Back');

  await button(page, 'Show curl').click();
  await check(page, 'curl');
});

test('the chosen theme overrides the system and is remembered', async ({ page }) => {
  await open(page, '/search');
  const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const light = await background();
  await button(page, 'Switch theme').click();
  await page.reload();
  await expect(heading(page)).toHaveText('Search');
  expect(await background()).not.toBe(light);
  await button(page, 'Switch theme').click();
  expect(await background()).toBe(light);
});

test('the keyboard is enough to sign in, find a document, cancel it and filter the register', async ({ page }) => {
  const name = await newSequence('keyboard');
  const id = await issue(name, `${name}/1`);
  const { keyboard } = page;
  await page.goto('/console');
  await expect(field(page, 'API key or token')).toBeFocused();
  await keyboard.insertText(rootKey);
  await keyboard.press('Enter');

  await tabTo(link(menu(page), 'Transactions'));
  await keyboard.press('Enter');
  await expect(heading(page)).toHaveText('Transactions');
  await expect(heading(page)).toBeFocused();

  await keyboard.type(`/${name}/1\n`);
  const cancel = button(page, `Cancel ${id}`);
  await tabTo(cancel);
  await keyboard.press('Enter');
  await expect(field(dialog(page), 'Reason')).toBeFocused();
  await keyboard.press('Escape');
  await expect(cancel).toBeFocused();
  await keyboard.press('Space');
  await keyboard.type('Wrong customer\n');
  await expect(card(page, id)).toContainText('Cancelled');

  await tabTo(link(card(page, id), name));
  await keyboard.press('Enter');
  await tabTo(link(page.getByRole('main'), 'Documents'));
  await keyboard.press('Enter');
  await tabTo(field(page, 'State'));
  await keyboard.press('ArrowDown');
  await expect(page.getByRole('main')).toContainText('No documents');
  await expect(field(page, 'State')).toBeFocused();
  await keyboard.press('ArrowDown');
  await expect(rows(page, 'Documents')).toContainText([id]);
});
