import { readFile } from 'node:fs/promises';
import type { Locator } from '@playwright/test';
import { invoiceYear, issue, newSequence } from './support/cluster';
import { answer, button, card, dialog, expect, field, link, menu, open, rows, test } from './support/console';

async function download(control: Locator) {
  const [file] = await Promise.all([control.page().waitForEvent('download'), control.click()]);
  return { name: file.suggestedFilename(), text: await readFile(await file.path(), 'utf8') };
}

test('the register opens at the current period, and pages through another', async ({ page }) => {
  const year = await invoiceYear();
  await open(page, '/documents?search=invoices');
  await link(page, 'invoices').click();
  await expect(link(menu(page), 'Documents')).toHaveAttribute('aria-current', 'page');
  const documents = rows(page, 'Documents');
  await expect(documents.first()).toContainText(`INV-${year}-000001`);

  await field(page, 'Period').fill(String(year - 1));
  await button(page, 'Apply').click();
  await expect(documents.first()).toContainText(`INV-${year - 1}-000001`);
  await expect(documents).toHaveCount(50);
  await link(page, 'Next').click();
  await expect(documents.first()).toContainText(`INV-${year - 1}-000051`);

  await field(page, 'Period').fill('');
  await field(page, 'State').selectOption('cancelled');
  await expect(documents).toContainText(['order-8031', 'order-8168', 'order-9004']);
  await expect(field(page, 'Period')).toHaveValue('');
});

test('each series has its own documents and number line', async ({ page }) => {
  await open(page, '/documents/receipts');
  await expect(card(page, 'Number line')).toContainText('Choose a series');
  await link(page, 'OSL').first().click();
  await expect(card(page, 'Number line · OSL')).toContainText(/every number is accounted for/i);
  await expect(rows(page, 'Documents').first()).toContainText('R-OSL-000001');
  await expect(rows(page, 'Documents', /R-(LIS|VIE)/)).toHaveCount(0);
});

test('the number line lists each gap with its reason', async ({ page }) => {
  const year = await invoiceYear();
  await open(page, '/documents/invoices');
  await expect(rows(page, 'Gaps', `INV-${year}-000031`)).toContainText('Goods returned within 14 days');
  await expect(rows(page, 'Gaps', `INV-${year}-000113 to INV-${year}-000114`)).toContainText('Not imported');
  await expect(rows(page, 'Gaps', 'order-9020')).toContainText('Card declined');
  await expect(card(page, 'Number line')).toContainText('3 cancelled');
});

test('cancelling asks for a reason, and draws the gap where the number is', async ({ page }) => {
  const name = await newSequence('cancelled');
  for (const ref of ['a', 'b', 'c', 'd']) await issue(name, ref);
  await open(page, `/documents/${name}`);
  await button(page, `Cancel ${name}-0003`).click();
  await answer(page, 'Cancel document');
  await expect(field(dialog(page), 'Reason')).toBeFocused();
  await answer(page, 'Cancel document', { Reason: 'Sent twice' });

  await expect(rows(page, 'Documents')).toContainText(['Issued', 'Issued', 'Cancelled', 'Issued']);
  await expect(button(page, `Cancel ${name}-0003`)).toHaveCount(0);
  await expect(rows(page, 'Gaps')).toContainText(['Sent twice']);
  const mark = page.getByRole('img', { name: '3 of 4 numbers' }).locator('rect', { hasText: 'Sent twice' });
  await expect(mark).toHaveAttribute('x', '50%');
  await expect(mark).toHaveAttribute('width', '25%');
});

test('the CSV files have all pages of what the filters select', async ({ page }) => {
  const year = (await invoiceYear()) - 1;
  await open(page, `/documents/invoices?period=${year}`);

  const plain = await download(button(card(page, 'Register'), 'Plain CSV'));
  expect(plain.name).toBe(`invoices-${year}.csv`);
  const lines = plain.text.trim().split(/\r?\n/);
  expect(lines).toHaveLength(1 + 137);
  expect(lines[0]).toMatch(/^id,ref,/);
  expect(lines.at(-1)).toContain(`INV-${year}-000140,order-7140,`);

  const spreadsheet = await download(button(card(page, 'Register'), 'CSV for spreadsheets'));
  expect(spreadsheet.text).toMatch(/^\uFEFFid,ref,/);

  const gaps = await download(button(card(page, 'Number line'), 'Plain CSV'));
  expect(gaps.name).toBe(`invoices-gaps-${year}.csv`);
  expect(gaps.text).toContain(`INV-${year}-000113,INV-${year}-000114,2,`);
});
