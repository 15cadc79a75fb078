import type { CompensationPage } from '#api';
import { api, newSequence, openTransaction, send } from './support/cluster';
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
  screenshots,
  test,
  visit,
} from './support/console';

test('the list shows open transactions, and others by state', async ({ page }) => {
  await open(page, '/transactions');
  await expect(rows(page, 'Transactions', 'order-9030')).toContainText('1 ID from invoices');
  await expect(link(page, 'order-9020')).toHaveCount(0);

  await field(page, 'State').selectOption('voided');
  await expect(rows(page, 'Transactions', 'order-9020')).toContainText('Voided');
  const opened = await rows(page, 'Transactions').locator('[data-heading=Opened]').allInnerTexts();
  expect(opened).toEqual(opened.toSorted().reverse());
  await screenshots(page, 'transactions');
  await page.goBack();
  await expect(field(page, 'State')).toHaveValue('open');
  await expect(link(page, 'order-9030')).toBeVisible();
});

test('voiding a transaction runs its compensations, the last step first', async ({ page }) => {
  const namespace = await newSequence('voided');
  const id = await openTransaction(namespace, ['payment', 'stock']);
  await open(page, `/transactions?namespace=${namespace}`);
  await link(page, id).click();
  const timeline = card(page, 'Timeline').getByRole('listitem');
  await expect(timeline).toContainText(['Opened', /step 1\s+Registered/, /step 2\s+Registered/, 'Expires']);
  await expect(rows(page, 'Numbers')).toContainText([`${namespace}-0001`]);

  await button(page, 'Void transaction').click();
  await expect(dialog(page)).toContainText('Its compensations are called');
  await answer(page, 'Void transaction', { Reason: 'Out of stock' });
  await expect(timeline).toContainText(['Opened', /Voided\s+Out of stock/, /step 2\s+Done/, /step 1\s+Done/]);
  await expect(button(page, 'Void transaction')).toHaveCount(0);
  await link(page, 'Events').click();
  await expect(rows(page, 'Events', 'transaction.voided')).toHaveCount(1);
  await visit(page, `/audit?object=${id}`);
  await expect(link(rows(page, 'Events', 'compensation.done'), id)).toHaveCount(2);
  await screenshots(page, 'audit-compensations');

  const [done] = (await api<CompensationPage>(`GET /v1/compensations?transaction=${id}`)).compensations;
  expect((await send(`POST /v1/compensations/${done.id}/retry`)).status).toBe(409);
});

test('a committed transaction can be cancelled from its document, which calls no compensation', async ({ page }) => {
  const namespace = await newSequence('committed');
  const id = await openTransaction(namespace, ['payment']);
  await api(`POST /v1/transactions/${id}/commit`, {});
  await open(page, `/transactions/${id}`);
  await button(page, 'Cancel transaction').click();
  await expect(dialog(page)).toContainText('No compensation is called');

  await visit(page, `/documents/${namespace}`);
  await choose(page, 'Cancel', `${namespace}-0001`);
  await expect(dialog(page)).toContainText('No compensation is called');
  await answer(page, 'Cancel document', { Reason: 'Refunded' });
  await link(rows(page, 'Documents', 'Cancelled'), id).click();
  await expect(fact(page, 'Reason')).toHaveText('Refunded');
  await expect(card(page, 'Timeline').getByRole('listitem')).toHaveText([/Opened/, /Committed/, /Cancelled/]);
  expect((await api<CompensationPage>(`GET /v1/compensations?transaction=${id}`)).compensations).toEqual([]);
});

test('dismissing a failing step releases the one before it', async ({ page }) => {
  const id = await openTransaction(await newSequence('undone'), ['payment', 'courier']);
  await api(`POST /v1/transactions/${id}/void`, { reason: 'No courier' });
  const steps = async () => (await api<CompensationPage>(`GET /v1/compensations?transaction=${id}`)).compensations;
  await expect.poll(async () => (await steps())[1].last_status).toBe(503);

  await open(page, '/transactions');
  await link(page, 'Compensations').click();
  await expect(page.getByRole('main')).toContainText('No dead letters');
  await expect(rows(page, 'Pending compensations', id)).toContainText(['Failing']);
  // The API refuses to retry a step that waits for a later one.
  const waiting = rows(page, 'Pending compensations', id).filter({ hasText: 'Waiting' });
  await expect(waiting.getByRole('button')).toHaveText(['Dismiss']);

  await button(rows(page, 'Pending compensations', id).filter({ hasText: 'Failing' }), 'Dismiss').click();
  await answer(page, 'Dismiss compensation', { Reason: 'Phoned the courier' });
  await visit(page, `/transactions/${id}`);
  // Step 1 is released. It stays pending for two minutes if the dismissal met a call in progress.
  await expect(card(page, 'Timeline').getByRole('listitem')).toContainText([
    /step 2\s+Dismissed[\s\S]*Phoned the courier\s+Dismissed by root/,
    /step 1\s+(Pending|Done)/,
  ]);
});
