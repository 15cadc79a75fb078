// Moving in from another system, and comparing the register with the books.

import type { DocumentPage } from '#api';
import { api, importDocuments, issue, newKey, newSequence, openTransaction, send } from './support/cluster';
import {
  answer,
  button,
  card,
  dialog,
  downloadWith,
  expect,
  fact,
  field,
  link,
  open,
  rows,
  screenshot,
  test,
  upload,
} from './support/console';

const documentsOf = async (name: string) => (await api<DocumentPage>(`GET /v1/namespaces/${name}/documents`)).documents;

test('a reader uploads the books and sees the differences', async ({ page }) => {
  const name = await newSequence('books');
  await importDocuments(
    name,
    [1, 2, 3].map((n) => ({ id: `${name}-000${n}`, ref: `sale-${n}`, date: `2025-0${n}-15` })),
  );
  await open(page, `/documents/${name}`, (await newKey('reader')).secret);
  await link(page, 'Compare with your books').click();
  await upload(page, [
    'Invoice No;Invoice Date;Status;Amount',
    `${name}-0001;15.01.2025;Paid;10,00`,
    `${name}-0002;15.02.2025;Void;20,00`,
    `${name}-0004;15.04.2025;Open;30,00`,
    'Total;;;60,00',
  ]);
  await expect(card(page, 'Result')).toContainText('disagree on 3 documents');
  await expect(rows(page, 'Only in the register')).toHaveText([/-0003/]);
  await expect(rows(page, 'Only in your books')).toHaveText([/-0004/]);
  await expect(rows(page, 'Different')).toHaveText([/-0002.*issued.*cancelled/s]);
  await screenshot(page, 'reconcile-differences');

  await field(page, 'To date').fill('2025-01-31');
  await expect(card(page, 'Result')).toContainText('2 rows were not compared');
  await expect(fact(page, 'Matching')).toHaveText('1');
  await field(page, 'To date').fill('2024-01-31');
  await expect(card(page, 'Result')).toContainText('Nothing was compared');
});

test("a comparison names transactions' orders, downloads, and survives Back", async ({ page }) => {
  const name = await newSequence('compared');
  const order = await openTransaction(name);
  await api(`POST /v1/transactions/${order}/commit`, {});
  await open(page, `/documents/${name}/reconcile`);
  await field(page, 'From date').fill('2020-01-01');
  await upload(page, ['id,Basket', `${name}-0002,007`]);
  await field(page, 'Order or ref').selectOption('Basket');
  await expect(rows(page, 'Only in your books')).toContainText(['007']);
  await link(rows(page, 'Only in the register', order), `${name}-0001`).click();
  await expect(card(page, `Document ${name}-0001`)).toBeVisible();
  await page.goBack();

  const file = await downloadWith(button(page, 'Download differences'));
  expect(file.name).toBe(`${name}-differences-from-2020-01-01.csv`);
  expect(file.text).toContain(`Only in the register,"=""${name}-0001""",,`);
  expect(file.text).toContain(order);
  expect(file.text).toContain(`Only in your books,"=""${name}-0002""","=""007""",`);
  await screenshot(page, 'reconcile-after-back');
});

test('orders that are imported as transactions keep their numbers', async ({ page }) => {
  const name = await newSequence('paid');
  await open(page, `/documents/${name}/import`);
  await upload(page, ['Number,Order', `${name}-0001,order-${name}`]);
  await field(page, 'Order or ref').selectOption('Order');
  await expect(button(page, 'Import…')).toBeDisabled();
  await page.getByRole('radio', { name: 'In a transaction' }).check();
  await button(page, 'Import…').click();
  await answer(page, 'Import documents');
  await expect(card(page, 'Result')).toContainText('The file was imported');

  await send(`PUT /v1/transactions/order-${name}`, { reserve: [{ namespace: name }] });
  await send(`POST /v1/transactions/order-${name}/commit`, {});
  expect(await documentsOf(name)).toMatchObject([{ id: `${name}-0001`, transaction: `order-${name}` }]);
});

test('the import asks for the column of the numbers first, and then for the orders', async ({ page }) => {
  const name = await newSequence('asked', { template: '{seq}' });
  await open(page, `/documents/${name}/import`);
  await upload(page, ['Order ID;Invoice ID', '11;1', '12;2']);
  const numbers = field(page, "Which column has the documents' numbers?");
  const orders = field(page, 'Which column has the orders?');
  await expect(numbers).toHaveValue('');
  await expect(orders).toHaveCount(0);
  await numbers.selectOption({ label: 'Number is in the column “Invoice ID”' });
  await button(page, 'Read the file this way').click();
  await orders.selectOption({ label: 'Order or ref is in the column “Order ID”' });
  await button(page, 'Read the file this way').click();
  await page.getByRole('radio', { name: 'With a ref' }).check();
  await button(page, 'Import…').click();
  await answer(page, 'Import documents');
  await expect(card(page, 'Result')).toContainText('The file was imported');
  expect(await issue(name, '12')).toBe('2');
});

test('a refused file is fixed in place, previewed and imported', async ({ page }) => {
  const name = await newSequence('moved');
  await open(page, `/documents/${name}/import`);
  await upload(page, [
    'Number,Order,Date,Status',
    `${name}-0001,sale-1,2025-03-14,Paid`,
    `${name}-0002,sale-2,2025-03-15,Shelved`,
    ',sale-3,2025-03-16,Draft',
    `${name}-0004,sale-4,2025-03-17,Open`,
  ]);
  await expect(rows(page, 'Problems', /shelved/i)).toHaveCount(1);
  await expect(page.getByRole('main')).not.toContainText('--');
  await expect(button(page, 'Import…')).toHaveCount(0);
  await expect(field(page, 'Number')).toHaveValue('Number');
  await screenshot(page, 'import-refused');

  await field(page, 'Order or ref').selectOption('Order');
  await field(page, 'What does “Shelved” mean?').selectOption({ label: '“Shelved” means cancelled' });
  await button(page, 'Read the file this way').click();
  await expect(fact(page, 'New')).toHaveText('3');
  await expect(fact(page, 'Cancelled in the file')).toHaveText('1');
  await expect(rows(page, 'Next numbers')).toContainText([`${name}-0005`]);
  await expect(rows(page, 'Skipped rows')).toHaveCount(1);
  await expect(rows(page, 'Rows as read')).toHaveText([/sale-1.*2025-03-14.*Issued/s, /sale-2.*Cancelled/s, /sale-4/]);
  await expect(fact(page, 'First date')).toHaveText('14 March 2025');
  await expect(fact(page, 'Last date')).toHaveText('17 March 2025');
  expect(await documentsOf(name)).toEqual([]);
  await screenshot(page, 'import-preview');

  await page.getByRole('radio', { name: 'With a ref' }).check();
  await button(page, 'Import…').click();
  await expect(dialog(page)).toContainText('The file marks 1 document as cancelled');
  await expect(dialog(page)).toContainText(`The next number will be ${name}-0005`);
  await answer(page, 'Import documents');
  await link(page, 'Open the register').click();
  await expect(rows(page, 'Documents')).toHaveText([/sale-4/, /sale-2.*Cancelled/s, /sale-1/]);
  await expect(rows(page, 'Gaps', 'Unexplained')).toContainText(`${name}-0003`);
});

test('a doubtful cancellation is a question, which can be answered either way', async ({ page }) => {
  const name = await newSequence('doubted');
  await open(page, `/documents/${name}/import`);
  for (const [mark, question, label, cancelled] of [
    ['perhaps', 'What does “Voided: perhaps” mean?', '“Voided: perhaps” means issued', '0'],
    ['perhaps', 'What does “Voided: perhaps” mean?', '“Voided: perhaps” means cancelled', '1'],
    ['yes', 'Does “Voided” show cancellations?', '“Voided” cancels nothing', '0'],
    ['yes', 'Does “Voided” show cancellations?', 'Cancelled if “Voided” has a yes or a date', '1'],
  ]) {
    await upload(page, ['id,ref,Status,Voided', `${name}-0001,a,Paid,${mark}`, `${name}-0002,b,Paid,`]);
    await expect(field(page, question)).toHaveValue('');
    await expect(page.getByRole('main')).not.toContainText('--');
    await screenshot(page, `import-question-${mark}`);
    await field(page, question).selectOption({ label });
    await button(page, 'Read the file this way').click();
    await expect(fact(page, 'Cancelled in the file')).toHaveText(cancelled);
  }
});

test('unusual dates and a mostly cancelled file each need their own decision', async ({ page }) => {
  const name = await newSequence('unusual');
  await open(page, `/documents/${name}/import`);
  await upload(page, ['id,ref,Date,Status', ...[1, 2, 3].map((n) => `${name}-000${n},s${n},1979-03-1${n},Void`)]);
  await expect(page.getByRole('main')).not.toContainText('--');
  await screenshot(page, 'import-unusual');
  await button(page, 'Accept unusual dates').click();
  await button(page, 'Accept a mostly cancelled file').click();
  await expect(fact(page, 'Cancelled in the file')).toHaveText('3');
});

test('a stray number needs a decision, and can be filtered out', async ({ page }) => {
  const name = await newSequence('stray');
  await open(page, `/documents/${name}/import`);
  await upload(page, ['id,ref,Type', `${name}-0001,a,Invoice`, `${name}-0002,b,Invoice`, `${name}-8800,c,Cheque`]);
  await expect(rows(page, 'Problems')).toContainText([`${name}-8800`]);
  await page.getByText('More options').click();
  await screenshot(page, 'import-stray');
  await button(page, 'Let the counter jump far ahead').click();
  await expect(rows(page, 'Next numbers')).toContainText([`${name}-8801`]);

  await button(page, 'Remove: Let the counter jump far ahead').click();
  await field(page, 'Keep only rows where').selectOption('Type');
  await field(page, 'Value').fill('Invoice');
  await button(page, 'Add: Keep only rows where').click();
  await expect(rows(page, 'Next numbers')).toContainText([`${name}-0003`]);
});

test('a second import fills in what the first one lacked', async ({ page }) => {
  const name = await newSequence('completed');
  await importDocuments(name, [{ id: `${name}-0001`, ref: 'a' }]);
  await open(page, `/documents/${name}/import`);
  await upload(page, ['id,ref,date', `${name}-0001,a,2025-03-14`]);
  await button(page, 'Also update documents that are already here').click();
  await button(page, 'Import…').click();
  await answer(page, 'Import documents');
  await expect(fact(card(page, 'Result'), 'Updated')).toHaveText('1');
  expect(await documentsOf(name)).toMatchObject([{ date: '2025-03-14' }]);
});

test('overwriting repairs the dates and cancellations of an earlier import', async ({ page }) => {
  const name = await newSequence('repaired');
  await importDocuments(name, [
    { id: `${name}-0001`, ref: 'a', date: '2025-03-13' },
    { id: `${name}-0002`, ref: 'b', date: '2025-03-14', state: 'cancelled' },
  ]);
  await open(page, `/documents/${name}/import`);
  await upload(page, ['id,ref,date,state', `${name}-0001,a,2025-03-14,issued`, `${name}-0002,b,2025-03-14,issued`]);
  await button(page, 'Overwrite recorded values').click();
  await expect(fact(page, 'Updated')).toHaveText('2');
  await button(page, 'Import…').click();
  await expect(dialog(page)).toContainText('replace the recorded ones');
  expect(await documentsOf(name)).toMatchObject([{ date: '2025-03-13' }, { state: 'cancelled' }]);
  await answer(page, 'Import documents');
  await expect(card(page, 'Result')).toContainText('The file was imported');
  expect(await documentsOf(name)).toMatchObject([{ date: '2025-03-14' }, { state: 'issued' }]);
});

test('a file that is empty or too large says so', async ({ page }) => {
  await open(page, '/documents/invoices/reconcile');
  await upload(page, []);
  await expect(rows(page, 'Problems')).toContainText(['The file']);
  await field(page, 'Choose a file').evaluate((input: HTMLInputElement) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([new Uint8Array(10 * 2 ** 20 + 1)], 'large.csv'));
    input.files = transfer.files;
    input.dispatchEvent(new Event('change'));
  });
  await expect(page.getByRole('alert')).toContainText('The limit is 10 MiB');
});

test('continuing shows the next number first, so that a typo changes nothing', async ({ page }) => {
  const name = await newSequence('continued');
  await open(page, `/documents/${name}/continue`);
  const last = field(page, 'Last number of the previous system');
  await last.fill(`${name}-3470`);
  await button(page, 'Preview').click();
  await expect(card(page, 'Preview')).toContainText(`The next number will be ${name}-3471`);
  await screenshot(page, 'continue-preview');

  await last.fill(`${name}-0347`);
  await expect(button(page, 'Continue from here')).toHaveCount(0);
  await button(page, 'Preview').click();
  await button(page, 'Continue from here').click();
  await answer(page, 'Continue numbering');
  await expect(card(page, 'Totals and gaps')).toContainText('347 from the previous system');
  expect(await issue(name, 'next')).toBe(`${name}-0348`);
});
