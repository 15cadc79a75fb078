// What an old year leaves behind, and closing it. Its dates are in the past whenever the tests run.

import { api, importDocuments, newKey, newSequence, openTransaction, unique } from './support/cluster';
import {
  answer,
  button,
  card,
  dialog,
  expect,
  field,
  link,
  menu,
  open,
  rows,
  screenshot,
  screenshots,
  search,
  test,
  upload,
  visit,
} from './support/console';

/** Creates a yearly register that has the numbers 1 and 4 of 2024, and nothing since. */
async function oldYear() {
  const prefix = unique('Y');
  // The overview checks only the first registers, by name.
  const name = await newSequence('annual', { template: `${prefix}-{date:yyyy}-{seq:2}`, reset: 'yearly' });
  await importDocuments(
    name,
    [1, 4].map((n) => ({ id: `${prefix}-2024-0${n}`, ref: `sale-${n}`, date: `2024-12-0${n}` })),
  );
  return { name, prefix, invoice: `${prefix}-2024-01` };
}

test("an old year's unexplained numbers stay visible", async ({ page }) => {
  const { name } = await oldYear();
  await open(page, `/documents?search=${name}`);
  await expect(rows(page, 'Namespaces').getByRole('cell').last()).toHaveText('2');
  await screenshot(page, 'unexplained-list');
  await link(page, name).click();
  await expect(page.getByRole('main')).toContainText('Outside this selection, 2 numbers are missing');

  await link(menu(page), 'Overview').click();
  const missing = link(page, `2 numbers in ${name}`);
  await expect(missing).toBeVisible();
  await screenshot(page, 'unexplained-overview');
  await missing.click();
  await expect(rows(page, 'Gaps')).toContainText(['Unexplained']);
});

test('a comparison covers all years, and is not green if it leaves rows out', async ({ page }) => {
  const { name, prefix, invoice } = await oldYear();
  await importDocuments(name, [{ id: `${prefix}-2025-01`, ref: 'january', date: '2025-01-02' }]);
  await open(page, `/documents/${name}/reconcile`);
  await expect(field(page, 'Period')).toHaveValue('all');
  await upload(page, ['id', invoice, `${prefix}-2024-04`, `${prefix}-2025-01`]);
  await expect(card(page, 'Result')).toContainText('Your books and the register agree');

  await field(page, 'Period').selectOption('2025');
  await expect(card(page, 'Result')).toContainText('2 rows were not compared');
  await expect(card(page, 'Result')).not.toContainText('Your books and the register agree');
});

test('closing shows what is unfinished first, and can be undone', async ({ page }) => {
  const { name, invoice } = await oldYear();
  const transaction = await openTransaction(name);
  await open(page, `/documents/${name}/close`, (await newKey('admin')).secret);
  await field(page, 'Last day to close').fill('2024-12-31');
  await button(page, 'Review').click();
  await expect(rows(page, 'Gaps')).toContainText(['Unexplained']);
  await expect(rows(page, 'Open transactions')).toContainText([transaction]);
  await screenshot(page, 'close-review');
  await button(page, 'Close through 2024-12-31…').click();
  await expect(dialog(page)).toContainText('2 numbers are still missing');
  expect(await api(`GET /v1/namespaces/${name}`)).toMatchObject({ generation: 1 });
  await answer(page, 'Close the books');
  await expect(card(page, 'The books are closed through 2024-12-31')).toBeVisible();

  await visit(page, `/documents/${name}?period=2024`);
  await button(page, `Actions for ${invoice}`).click();
  await expect(button(page, `Credit note for ${invoice}`)).toBeVisible();
  await expect(button(page, `Cancel ${invoice}`)).toHaveCount(0);
  await screenshot(page, 'closed-register');
  await search(page, invoice);
  await expect(button(page, `Credit note for ${invoice}`)).toBeVisible();
  await expect(button(page, `Cancel ${invoice}`)).toHaveCount(0);
  await page.goBack();

  await link(page, 'Close the books').click();
  await button(page, 'Reopen…').click();
  await screenshot(page, 'reopen');
  await answer(page, 'Reopen the books', { 'Keep closed through': '2024-11-30' });
  await button(card(page, 'closed through 2024-11-30'), 'Reopen…').click();
  await answer(page, 'Reopen the books');
  await expect(card(page, 'The books are open')).toBeVisible();
});

test("closing tells of someone else's change in plain words", async ({ page }) => {
  const { name } = await oldYear();
  await open(page, `/documents/${name}/close?through=2024-06-30`);
  await button(page, 'Close through 2024-06-30…').click();
  await api(`PATCH /v1/namespaces/${name}`, { closed_through: '2024-12-31' });
  await answer(page, 'Close the books');
  await expect(dialog(page).getByRole('alert')).toContainText(/Changed by someone else\s*Nothing was saved/);
  await screenshots(page, 'close-conflict');
});

test('a comparison without a response does not suggest that something has changed', async ({ page }) => {
  await open(page, '/documents/invoices/reconcile');
  await page.route(/documents\/reconcile/, (route) => route.abort());
  await upload(page, ['id', '1']);
  await expect(page.getByRole('alert')).toContainText('did not respond. Check your connection');
});

test('a transaction that closing would strand must end first', async ({ page }) => {
  const name = await newSequence('stranded');
  const id = unique('tx');
  const date = new Date(Date.now() - 2 * 86_400_000).toISOString().slice(0, 10);
  await api(`PUT /v1/transactions/${id}`, { ttl: '1h', reserve: [{ namespace: name, date }] });
  await open(page, `/documents/${name}/close?through=${date}`);
  await expect(rows(page, 'Open transactions', id)).toContainText(date);
  await expect(page.getByRole('alert')).toContainText(id);
  await expect(button(page, `Close through ${date}…`)).toHaveCount(0);
  await expect(card(page, 'Open transactions')).toContainText('tidemark tx commit');
  await screenshot(page, 'close-refused');
});
