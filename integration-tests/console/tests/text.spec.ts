// What users write stays text, and still works where the console puts it into a URL.

import type { Page } from '@playwright/test';
import { api, issue, newSequence, openTransaction, unique } from './support/cluster';
import {
  answer,
  button,
  card,
  choose,
  dialog,
  expect,
  fact,
  field,
  link,
  open,
  rows,
  search,
  showGaps,
  test,
  upload,
  visit,
} from './support/console';

const MARKUP = `<img src=x onerror="alert(1)"><b id="injected">'&amp;`;

const REFS = {
  markup: MARKUP,
  'slashes and dots': 'a/b\\c/../d//',
  'URL syntax': '100% ?x=1&y#z %2F+;',
  'right-to-left marks': 'שלום \u200f\u202egnp.exe',
};

async function expectNoMarkup(page: Page) {
  await expect(page.locator('#injected, img[src="x"]')).toHaveCount(0);
}

for (const [kind, text] of Object.entries(REFS)) {
  test(`a ref and a reason with ${kind} can be shown, found and cancelled`, async ({ page }) => {
    const name = await newSequence('text');
    const ref = `${name} ${text}`;
    const id = await issue(name, ref);
    await open(page, `/documents/${name}`);
    await expect(rows(page, 'Documents').locator('bdi').nth(1)).toHaveText(ref);

    await choose(page, 'Cancel', id);
    await answer(page, 'Cancel document', { Reason: text });
    await showGaps(page);
    await expect(rows(page, 'Gaps').locator('bdi').nth(1)).toHaveText(text);
    await expectNoMarkup(page);

    await search(page, ref);
    await page.reload();
    await expect(fact(card(page, id), 'Ref')).toHaveText(ref);
    await expect(card(page, id)).toContainText('Cancelled');
    await expectNoMarkup(page);
  });
}

test('a ref that browsers remove from a path can be cancelled too', async ({ page }) => {
  const name = await newSequence('dots');
  const id = await issue(name, '..');
  await open(page, `/documents/${name}`);
  await choose(page, 'Cancel', id);
  await answer(page, 'Cancel document', { Reason: 'Dots' });
  await expect(rows(page, 'Documents')).toContainText(['Cancelled']);
});

test('an ID with URL syntax links to its document', async ({ page }) => {
  const prefix = `${unique('id')}/#?%&<b>`;
  const name = await newSequence('linked', { template: `${prefix}{seq:2}` });
  await issue(name, 'linked');
  await open(page, `/documents/${name}`);
  await link(page, `${prefix}01`).click();
  await expect(fact(card(page, `${prefix}01`), 'Ref')).toHaveText('linked');
});

test('markup in descriptions, labels, transactions and events stays text', async ({ page }) => {
  const name = await newSequence('marked', { description: MARKUP, labels: { note: MARKUP } });
  const transaction = await openTransaction(name, [], MARKUP);
  await api(`POST /v1/transactions/${transaction}/void`, { reason: MARKUP });
  await api('POST /v1/keys?tenant=outlet', { description: MARKUP, grants: [{ role: 'reader' }] });

  await open(page, '/search');
  for (const path of [
    `/namespaces?search=${name}`,
    `/namespaces/${name}`,
    `/namespaces?search=${encodeURIComponent(MARKUP)}`,
    `/transactions?state=any&namespace=${name}`,
    '/keys?tenant=outlet',
    `/transactions/${transaction}`,
    `/search?q=${transaction}`,
  ]) {
    await visit(page, path);
    await expect(page.getByRole('main')).toContainText(MARKUP);
    await expectNoMarkup(page);
  }
  await button(rows(page, 'Events', 'transaction.voided'), 'Details').click();
  await expect(dialog(page)).toContainText(transaction);
  await expectNoMarkup(page);
});

test("markup in a file and in a key's name stays text", async ({ page }) => {
  const name = await newSequence('uploaded');
  const { key } = await api<{ key: string }>('POST /v1/keys', { description: MARKUP, grants: [{ role: 'issuer' }] });
  await api('POST /generate', { namespace: name, ref: 'plain' }, key);
  await open(page, `/documents/${name}`);
  await expect(rows(page, 'Documents')).toContainText([MARKUP]);
  await expectNoMarkup(page);

  await link(page, 'Compare with your books').click();
  const cell = `"${MARKUP.replaceAll('"', '""')}"`;
  await upload(page, [`id,${cell}`, `${name}-0001,${cell}`], `${MARKUP}.csv`);
  await field(page, 'Order or ref').selectOption(MARKUP);
  await expect(rows(page, 'Different')).toContainText([MARKUP]);
  await expectNoMarkup(page);
});
