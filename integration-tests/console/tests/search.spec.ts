import { api, invoiceYear, newKey, rootKey, send, unique } from './support/cluster';
import {
  button,
  card,
  expect,
  fact,
  field,
  heading,
  link,
  open,
  rows,
  screenshot,
  screenshots,
  search,
  signIn,
  test,
  visit,
} from './support/console';

test.beforeEach(({ page }) => open(page, '/search'));

test('an ID shows its kind and its time', async ({ page }) => {
  const { id } = await api<{ id: string }>('POST /generate', { format: 'uuid7' });
  const created = new Date(Number.parseInt(id.replace('-', '').slice(0, 12), 16));
  await search(page, ` ${id} `);
  await expect(fact(card(page, /uuid7/), 'Time in the ID')).toHaveText(
    created.toISOString().slice(0, 19).replace('T', ' '),
  );
});

test('a new namespace of timestamps issues IDs that show their time', async ({ page }) => {
  const name = unique('events');
  await visit(page, '/namespaces');
  await link(page, 'New namespace').click();
  await field(page, 'Name').fill(name);
  await field(page, 'Kind').selectOption('timestamp');
  await button(page, 'Create namespace').click();
  await expect(fact(page, 'Kind')).toHaveText('timestamp');

  const { id } = await api<{ id: string }>('POST /generate', { namespace: name });
  await search(page, id);
  await expect(fact(card(page, /timestamp/), 'Time in the ID')).toHaveText(
    new Date(Number(BigInt(id) >> 18n)).toISOString().slice(0, 19).replace('T', ' '),
  );
});

test('a snowflake shows its namespace, time and node, and every layout that fits', async ({ page }) => {
  const epoch = Date.parse('2020-01-01T00:00:00Z');
  const [name, twin] = [unique('flakes'), unique('twin')];
  await api(`PUT /v1/namespaces/${name}`, { kind: 'snowflake', layout: { epoch: new Date(epoch) } });
  const { id } = await api<{ id: string }>('POST /generate', { namespace: name });
  const created = new Date(epoch + Number(BigInt(id) >> 22n));
  const found = page.locator('main section:visible');
  await search(page, id);
  await expect(fact(found, 'Namespace')).toHaveText(name);
  await expect(fact(found, 'Time in the ID')).toHaveText(created.toISOString().slice(0, 19).replace('T', ' '));
  await expect(fact(found, 'Node')).toHaveText('n1');

  await api(`PUT /v1/namespaces/${twin}`, { kind: 'snowflake', layout: { epoch: new Date(epoch - 1000) } });
  await search(page, `"${id}"`);
  await expect(fact(found, 'Namespace')).toHaveText([name, twin]);
  await expect(found.first()).toContainText('Several layouts fit');
  await screenshots(page, 'search-snowflake');

  await field(page, 'Only in namespace').fill(twin);
  await button(page, 'Apply').click();
  await expect(fact(found, 'Namespace')).toHaveText([twin]);
});

test('an invoice is found by its number and by its ref, with its state, issuer and events', async ({ page }) => {
  const invoice = `INV-${await invoiceYear()}-000224`;
  for (const text of [invoice, '224', 'invoice 224', 'order-9004', 'ORDER-9004']) {
    await search(page, text);
    const found = card(page, invoice);
    await expect(found).toContainText('Cancelled');
    await expect(fact(found, 'Ref')).toHaveText('order-9004');
    await expect(fact(found, 'Issued by')).toHaveText('Web shop');
    await expect(fact(found, 'Cancelled by')).toHaveText('Web shop');
    await expect(fact(found, 'Reason')).toHaveText('The customer ordered twice by mistake');
    await expect(rows(page, 'Events', 'document.cancelled')).toHaveCount(1);
  }
  await link(card(page, invoice), 'Show in register').click();
  await expect(rows(page, 'Documents')).toHaveText([new RegExp(invoice)]);
  await screenshots(page, 'register-one-document');
  await link(page, 'Show all that the filters select').click();
  await expect(page).not.toHaveURL(/id=/);
  await search(page, invoice);
  await link(card(page, invoice), 'invoices').click();
  await expect(heading(page)).toHaveText('invoices');
});

test('support learns from one card why a number is cancelled, missing or unknown', async ({ page }) => {
  const year = await invoiceYear();
  await button(page, 'Sign out').click();
  // The key hides the namespaces of other tests.
  await signIn(
    page,
    (
      await newKey('reader', {
        namespaces: ['invoices', 'credit-notes', 'receipts', 'gift-cards', 'orders', 'page-views', 'payments'],
      })
    ).secret,
  );
  const found = page.locator('main section:visible');

  await search(page, '4711');
  await expect(found).toContainText(`INV-${year}-004711 was never issued`);
  await expect(fact(found, 'Latest')).toContainText(`INV-${year}-`);
  await screenshot(page, 'search-never-issued');

  await search(page, `INV-${year}-000057`);
  await expect(found).toContainText('Unexplained');
  await screenshot(page, 'search-missing');

  await search(page, 'order-9022');
  await expect(found).toContainText(`INV-${year}-000235`);

  await search(page, 'invoice 31');
  await expect(fact(found, 'Reason')).toHaveText('A test order, never sent');
  await screenshot(page, 'search-cancelled');
  await page.getByText('other match').click();
  await expect(card(page, `INV-${year - 1}-000031`)).toBeVisible();

  // A transaction may span namespaces that this key can't read.
  await visit(page, `/documents/invoices?id=INV-${year}-000235`);
  await expect(rows(page, 'Documents', 'order-9022')).toBeVisible();
  await expect(page.locator('main a[href*="/transactions/"]')).toHaveCount(0);
});

test('a transaction is found by its id, and links to its page', async ({ page }) => {
  await search(page, 'order-9020');
  const found = card(page, 'Transaction order-9020');
  await expect(fact(found, 'Reason')).toHaveText('Card declined');
  await link(found, 'order-9020').click();
  await expect(heading(page)).toHaveText('Transaction order-9020');
});

test('a request id shows the request and what it changed', async ({ page }) => {
  const name = unique('traced');
  const response = await send(`PUT /v1/namespaces/${name}`, { kind: 'uuid4' });
  const requestId = response.headers.get('X-Request-Id') ?? '';
  await search(page, requestId);
  await expect(fact(card(page, requestId), 'Request')).toHaveText(`PUT /v1/namespaces/${name}`);
  await expect(rows(page, 'Events', 'namespace.created')).toContainText(name);
});

test('text that names nothing says so', async ({ page }) => {
  await search(page, 'no such thing!');
  await expect(page.getByRole('main')).toContainText('No match');
});

test('a pasted key stays out of the URL', async ({ page }) => {
  await search(page, rootKey);
  await expect(page.locator('#toasts')).toContainText("so it wasn't sent");
  await expect(page).toHaveURL('/console/search');
  await expect(page.getByRole('searchbox')).toHaveValue('');
});
