import type { Page } from '@playwright/test';
import { api, importDocuments, invoiceYear, issue, newSequence } from './support/cluster';
import {
  answer,
  button,
  card,
  choose,
  dialog,
  downloadWith,
  expect,
  fact,
  field,
  LAPTOP,
  link,
  menu,
  open,
  PHONE,
  rows,
  screenshot,
  screenshots,
  showGaps,
  test,
} from './support/console';

async function download(page: Page, what: string, format = 'Plain CSV') {
  await button(page, `Download ${what}`).click();
  return downloadWith(button(dialog(page), format));
}

test('the register opens at the current period, and pages through another, newest first', async ({ page }) => {
  const year = await invoiceYear();
  await open(page, '/documents?search=invoices');
  await expect(rows(page, 'Namespaces').getByRole('cell').last()).toHaveText('6');
  await link(page, 'invoices').click();
  await expect(link(menu(page), 'Documents')).toHaveAttribute('aria-current', 'page');
  const documents = rows(page, 'Documents');
  await expect(documents.first()).toContainText(`INV-${year}-`);
  await expect(documents.first()).toContainText('Web shop');
  await expect(field(page, 'Period').getByRole('option')).toHaveText(['all', `${year}`, `${year - 1}`]);

  await field(page, 'Period').selectOption(String(year - 1));
  await expect(documents.first()).toContainText(`INV-${year - 1}-000140`);
  await expect(documents).toHaveCount(50);
  await link(page, 'Next').last().click();
  await expect(documents.first()).toContainText(`INV-${year - 1}-000088`);
  await field(page, 'Sort').selectOption('oldest');
  await expect(documents.first()).toContainText(`INV-${year - 1}-000001`);

  await field(page, 'Period').selectOption('all');
  await field(page, 'State').selectOption('cancelled');
  await expect(documents).toContainText(['order-8031', 'order-8168', 'order-9004']);
  await expect(card(page, 'Totals and gaps')).toContainText('6 unexplained');
});

test('dates of another year select its documents and gaps, and name the files', async ({ page }) => {
  const year = (await invoiceYear()) - 1;
  await open(page, '/documents/invoices');
  await field(page, 'From date').fill(`${year}-05-15`);
  await field(page, 'To date').fill(`${year}-06-15`);
  await button(page, 'Apply').click();
  await expect(field(page, 'Period')).toHaveValue('all');
  await expect(rows(page, 'Documents').first()).toContainText(`${year}-06-1`);
  await showGaps(page);
  await expect(rows(page, 'Gaps')).toHaveText([new RegExp(`INV-${year}-000057`)]);
  await screenshot(page, 'documents-by-date');

  const gaps = await download(page, 'gaps');
  expect(gaps.name).toBe(`invoices-gaps-from-${year}-05-15-to-${year}-06-15.csv`);
  expect(gaps.text.trim().split('\n')).toHaveLength(2);

  await field(page, 'Period').selectOption(String(year + 1));
  await expect(field(page, 'From date')).toHaveValue('');
});

test('the totals cover all series, and each has its own documents and number line', async ({ page }) => {
  await open(page, '/documents/receipts');
  await expect(card(page, 'Totals and gaps')).toContainText(/\d+ issued/);
  await expect(field(page, 'Series').getByRole('option')).toHaveText(['all', 'LIS', 'OSL', 'VIE']);
  await field(page, 'Series').selectOption('OSL');
  await expect(card(page, 'Totals and gaps · OSL')).toContainText('Every number is accounted for');
  await expect(page.getByRole('img', { name: 'not in a gap' })).toBeVisible();
  await expect(rows(page, 'Documents').first()).toContainText('R-OSL-');
  await expect(rows(page, 'Documents', /R-(LIS|VIE)/)).toHaveCount(0);
});

test('each gap is listed with its reason, the unexplained ones first', async ({ page }) => {
  const year = await invoiceYear();
  await open(page, '/documents/invoices');
  await showGaps(page);
  await expect(rows(page, 'Gaps').first()).toContainText('Unexplained');
  await expect(rows(page, 'Gaps', `INV-${year}-000031`)).toContainText('A test order, never sent');
  await expect(rows(page, 'Gaps', `INV-${year}-000113 to INV-${year}-000114`)).toContainText('Unexplained');
  await expect(rows(page, 'Gaps', 'order-9020')).toContainText('Card declined');
  await expect(card(page, 'Totals and gaps')).toContainText('3 cancelled');

  await page.setViewportSize(LAPTOP);
  const table = page.getByRole('group', { name: 'Gaps' });
  expect(await table.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
  await screenshots(page, 'gaps');
});

test('the report turns green only when every missing number has a reason', async ({ page }) => {
  const name = await newSequence('explained');
  await importDocuments(name, [
    { id: `${name}-0001`, ref: 'a' },
    { id: `${name}-0005`, ref: 'e' },
  ]);
  await open(page, `/documents/${name}`);
  const report = card(page, 'Totals and gaps');
  await expect(report).toContainText('3 numbers are missing without a reason');
  await expect(rows(page, 'Documents').first()).toContainText('unknown');

  await showGaps(page);
  await button(page, `Explain ${name}-0002 to ${name}-0004`).click();
  await answer(page, 'Save reason', { Reason: 'Test prints', 'Last number': `${name}-0003` });
  await expect(report).toContainText('1 number is missing without a reason');
  await expect(report.locator('.good')).toHaveCount(0);

  await button(page, `Explain ${name}-0004`).click();
  await answer(page, 'Save reason', { Reason: 'Deleted draft' });
  await expect(report.locator('.good')).toHaveText('Every number is accounted for');
  await expect(rows(page, 'Gaps')).toContainText(['Test prints', 'Deleted draft']);

  await button(page, `Edit reason for ${name}-0004`).click();
  await expect(field(dialog(page), 'Reason')).toHaveValue('Deleted draft');
  await screenshots(page, 'gap-edit');
  await answer(page, 'Save reason', { Reason: 'Spoiled form' });
  await expect(rows(page, 'Gaps')).toContainText(['Test prints', 'Spoiled form']);
});

test('documents without a ref are cancelled by their number', async ({ page }) => {
  const name = await newSequence('numbered');
  await importDocuments(name, [{ id: `${name}-0001` }, { id: `${name}-0002` }]);
  await open(page, `/documents/${name}`);
  await button(page, 'Cancel by number').click();
  await answer(page, 'Find document', { Number: `${name}-0001` });
  const found = card(page, `Document ${name}-0001`);
  await expect(fact(found, 'Document date')).toBeVisible();
  await button(found, `Cancel ${name}-0001`).click();
  await answer(page, 'Cancel document', { Reason: 'Wrong address' });
  await expect(found).toContainText('Wrong address');
  await page.goBack();
  await choose(page, 'Cancel', `${name}-0002`);
  await answer(page, 'Cancel document', { Reason: 'Wrong amount' });
  await expect(rows(page, 'Documents', 'Cancelled')).toContainText(['Wrong amount', 'Wrong address']);
});

test('a credit note and its invoice link to each other', async ({ page }) => {
  const year = await invoiceYear();
  const [invoice, note] = [`INV-${year}-000227`, `CN-${year}-0001`];
  await open(page, '/documents/credit-notes');
  await link(rows(page, 'Documents', 'Corrects'), invoice).click();
  await link(fact(card(page, invoice), 'Corrected by'), note).click();
  await expect(fact(card(page, note), 'Corrects')).toHaveText(invoice);
});

test('a cancelled credit note is marked at its invoice', async ({ page }) => {
  const name = await newSequence('uncredited');
  const invoice = await issue(name, 'sale');
  await api('POST /generate', { namespace: name, ref: 'refund', corrects: invoice });
  await api(`POST /v1/namespaces/${name}/refs/refund/cancel`);
  const marked = `${name}-0002 (cancelled)`;
  await open(page, `/documents/${name}`);
  await expect(rows(page, 'Documents', 'Corrected by')).toContainText(marked);

  await link(rows(page, 'Documents', 'Corrected by'), invoice).click();
  await expect(fact(card(page, invoice), 'Corrected by')).toHaveText(marked);
  await button(page, `Credit note for ${invoice}`).click();
  await expect(field(dialog(page), 'Ref')).toHaveValue('');
  await expect(dialog(page)).not.toContainText('already corrected');
});

test('a credit note is issued once, even if its response is lost', async ({ page }) => {
  const invoices = await newSequence('credited');
  const notes = await newSequence('notes', { template: `${invoices}/{series}/{seq:2}` });
  const invoice = await issue(invoices, 'sale');
  const note = `${invoices}/CN/01`;
  await open(page, `/documents/${invoices}`);
  await choose(page, 'Credit note for', invoice);
  await field(page, 'Take the number from').selectOption(notes);
  await screenshot(page, 'credit-note');
  await page.route(
    '/generate',
    async (route) => {
      await api('POST /generate', route.request().postDataJSON());
      await route.abort();
    },
    { times: 1 },
  );
  await answer(page, 'Issue credit note', { Series: 'CN' });
  await expect(dialog(page).getByRole('alert')).toContainText('No response');
  await answer(page, 'Issue credit note');
  await expect(dialog(page)).toContainText(note);
  await answer(page, 'Close');
  await expect(rows(page, 'Documents', 'Issued').getByText('Corrected by')).toHaveText([`Corrected by ${note}`]);

  await link(page, invoice).click();
  await button(page, `Credit note for ${invoice}`).click();
  await expect(dialog(page)).toContainText(`already corrected by ${note}`);
  await expect(field(dialog(page), 'Ref')).toHaveValue('');
  await field(page, 'Take the number from').selectOption(notes);
  await answer(page, 'Issue credit note', { Series: 'CN', Ref: `credit-${invoice}` });
  await expect(dialog(page)).toContainText('No new number was issued');
  await answer(page, 'Close');

  await button(page, `Credit note for ${invoice}`).click();
  await field(page, 'Take the number from').selectOption(invoices);
  await answer(page, 'Issue credit note', { Ref: 'mistyped', Date: '2016-01-10' });
  await expect(dialog(page).locator('.notice.warning')).toContainText(['2016-01-10']);
  await screenshots(page, 'credit-note-warning');
  await answer(page, 'Close');

  await button(page, `Cancel ${invoice}`).click();
  await expect(dialog(page)).toContainText('It is already corrected by');
  await screenshots(page, 'cancel-corrected');
  await answer(page, 'Back');
  await link(page, note).click();
  await button(page, `Cancel ${note}`).click();
  await expect(dialog(page)).toContainText(`It corrects ${invoice}`);
});

test('the second of two users learns that the first was earlier', async ({ page }) => {
  const name = await newSequence('raced');
  const [missing, id] = [`${name}-0002`, `${name}-0003`];
  await importDocuments(name, [{ id: `${name}-0001` }, { id, ref: 'sale' }]);
  await open(page, `/documents/${name}`);
  await choose(page, 'Cancel', id);
  await api(`POST /v1/namespaces/${name}/refs/sale/cancel`, { reason: 'Sent back' });
  await answer(page, 'Cancel document', { Reason: 'Wrong address' });
  await expect(dialog(page)).toContainText("with the reason 'Sent back'; your reason was not recorded");
  await screenshot(page, 'second-cancellation');
  await answer(page, 'Close');

  await page.goto(new URL(`../search?q=${missing}`, page.url()).href);
  await button(page, `Explain ${missing}`).click();
  await api(`POST /v1/namespaces/${name}/gaps/explain`, { first: missing, reason: 'A draft' });
  await answer(page, 'Save reason', { Reason: 'A test' });
  await expect(dialog(page).getByRole('alert')).toContainText("with the reason 'A draft'; your reason was not");
});

test('spaces are no reason', async ({ page }) => {
  const name = await newSequence('blank');
  const id = await issue(name, 'sale');
  await open(page, `/documents/${name}`);
  await choose(page, 'Cancel', id);
  await answer(page, 'Cancel document', { Reason: '   ' });
  await expect(dialog(page).locator('input:invalid')).toBeFocused();
  await answer(page, 'Cancel document', { Reason: ' Wrong address ' });
  await expect(rows(page, 'Documents', 'Cancelled')).toContainText(['Wrong address']);
});

test('cancelling asks for a reason, and draws the gap where the number is', async ({ page }) => {
  const name = await newSequence('cancelled');
  for (const ref of ['a', 'b', 'c', 'd']) await issue(name, ref);
  await open(page, `/documents/${name}`);
  await choose(page, 'Cancel', `${name}-0003`);
  await answer(page, 'Cancel document');
  await expect(field(dialog(page), 'Reason')).toBeFocused();
  await answer(page, 'Cancel document', { Reason: 'Sent twice' });

  await expect(rows(page, 'Documents')).toContainText(['Issued', 'Cancelled', 'Issued', 'Issued']);
  await expect(button(page, `Actions for ${name}-0003`)).toHaveCount(0);
  await showGaps(page);
  await expect(rows(page, 'Gaps')).toContainText(['Sent twice']);
  const mark = page.getByRole('img', { name: '3 of 4 numbers' }).locator('rect', { hasText: 'Sent twice' });
  await expect(mark).toHaveAttribute('x', '50%');
  await expect(mark).toHaveAttribute('width', '25%');
});

test('the CSV files have all pages of what the filters select', async ({ page }) => {
  const year = (await invoiceYear()) - 1;
  await open(page, `/documents/invoices?period=${year}`);

  const plain = await download(page, 'documents');
  expect(plain.name).toBe(`invoices-${year}.csv`);
  const lines = plain.text.trim().split(/\r?\n/);
  expect(lines).toHaveLength(1 + 137);
  expect(lines[0]).toMatch(/^id,ref,/);
  expect(lines[1]).toContain(`INV-${year}-000140,order-7140,`);

  const spreadsheet = await download(page, 'documents', 'CSV for spreadsheets');
  expect(spreadsheet.text).toMatch(/^\uFEFFid,ref,/);
  expect(spreadsheet.text).toContain(`${await rows(page, 'Documents').locator('.who').first().innerText()} (key:`);

  const gaps = await download(page, 'gaps');
  expect(gaps.name).toBe(`invoices-gaps-${year}.csv`);
  expect(gaps.text).toContain(`INV-${year}-000113,INV-${year}-000114,2,`);
});

test('the first document is on the first screen, also on a phone, and the next page comes before the rows', async ({
  page,
}) => {
  const year = (await invoiceYear()) - 1;
  await open(page, '/documents/invoices');
  await expect(page.getByRole('main')).toContainText('Outside this selection');
  await expect(rows(page, 'Gaps')).toHaveCount(0);
  const first = rows(page, 'Documents').first();
  await expect(first).toBeInViewport({ ratio: 1 });
  await expect(link(page, 'Next').first()).toBeInViewport();

  await page.setViewportSize(PHONE);
  await expect(first).toBeInViewport();
  await screenshot(page, 'register-phone', { fullPage: false });
  await button(page, 'Show filters').click();
  await field(page, 'Period').selectOption(String(year));
  await expect(first).toContainText(`INV-${year}-000140`);
  await expect(field(page, 'Period')).toBeVisible();

  // Each label begins at the same place, also after a column of numbers.
  await showGaps(page);
  for (const cell of await rows(page, 'Gaps').first().locator('td').all()) {
    await expect(cell).toHaveCSS('padding-left', '0px');
  }
});

test("a row's actions are in one menu, which works with the keyboard", async ({ page }) => {
  const name = await newSequence('menu');
  const id = await issue(name, 'a');
  await open(page, `/documents/${name}`);
  const buttons = rows(page, 'Documents').getByRole('button');
  await expect(buttons).toHaveCount(1);
  await buttons.press('Enter');
  await expect(buttons).toHaveText(['', 'Credit note', 'Cancel']);
  await expect(button(page, `Cancel ${id}`)).toBeInViewport({ ratio: 1 });
  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(dialog(page)).toContainText(`Cancel document ${id}?`);
  await page.keyboard.press('Escape');
  await expect(button(page, `Actions for ${id}`)).toBeFocused();
  await expect(buttons).toHaveCount(1);
});
