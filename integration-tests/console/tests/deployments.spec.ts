// The console over HTTPS, behind a load balancer, on an issuer, and after a restore.

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import type { CompensationPage } from '#api';
import { api, newSequence, nodes, rootKey, send, unique } from './support/cluster';
import {
  answer,
  button,
  card,
  dialog,
  downloadWith,
  expect,
  field,
  link,
  menu,
  rows,
  screenshots,
  settled,
  signIn,
  status,
  test,
  visit,
} from './support/console';
import { Deployment } from './support/deployment';

const deployment = new Deployment();
const [retried, dismissed] = [unique('retried'), unique('dismissed')];

/** Refuses all compensations, until the demo has been copied. */
const receiver = createServer((_, response) => response.writeHead(deployment.copyKey ? 204 : 400).end());

test.beforeAll(async () => {
  await once(receiver.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/undo`;
  await api(`PUT /v1/destinations/${unique('receiver')}`, { url });
  for (const id of [retried, dismissed]) {
    await api(`PUT /v1/transactions/${id}`, { compensations: [{ url }] });
    await api(`POST /v1/transactions/${id}/void`, { reason: 'Out of stock' });
  }
  await deployment.start();
});

test.afterAll(async () => {
  await deployment.stop();
  for (const id of [retried, dismissed]) {
    const [step] = (await api<CompensationPage>(`GET /v1/compensations?transaction=${id}`)).compensations;
    await send(`POST /v1/compensations/${step.id}/retry`); // It may have succeeded by itself.
  }
  receiver.unref();
});

async function openAt(page: Page, url: string, key: string) {
  await page.goto(url);
  await signIn(page, key);
  await settled(page);
}

async function visitAllSections(page: Page) {
  for (const section of await menu(page).getByRole('link').all()) {
    await section.click();
    await settled(page);
    await expect(page.getByRole('alert')).toHaveCount(0);
  }
}

test('over HTTPS, a dead letter is retried and another is dismissed', async ({ page }) => {
  await openAt(page, `${deployment.copy}/console/compensations`, deployment.copyKey);
  await expect(rows(page, 'Dead letters', retried)).toContainText('restored: retry or dismiss');
  await screenshots(page, 'dead-letters');

  await button(rows(page, 'Dead letters', retried), 'Retry').click();
  await answer(page, 'Retry now');
  await expect(rows(page, 'Dead letters', retried)).toHaveCount(0);
  await button(rows(page, 'Dead letters', dismissed), 'Dismiss').click();
  await answer(page, 'Dismiss compensation', { Reason: 'Refunded by phone' });
  await expect(rows(page, 'Dead letters', dismissed)).toHaveCount(0);

  await field(page, 'State').selectOption('dismissed');
  await expect(rows(page, 'Dismissed compensations', dismissed)).toContainText(/by phone\s+Dismissed by root/);
  await screenshots(page, 'dismissed');
  await visit(page, `/transactions/${retried}`);
  await expect(card(page, 'Timeline')).toContainText(/step 1\s+Done/);
});

test('an issuer serves the whole console, and is listed on the overview', async ({ page }) => {
  await openAt(page, deployment.issuer, deployment.copyKey);
  await expect(rows(page, 'Members')).toContainText(['copy']);
  await expect(rows(page, 'Issuers')).toContainText(['edge']);
  await screenshots(page, 'overview-issuer');
  await visitAllSections(page);

  await visit(page, '/namespaces/default');
  await button(page, 'Try it').click();
  await answer(page, 'Get an ID');
  await expect(dialog(page)).toContainText('Your ID');
});

test("behind a load balancer, the console uses only the balancer's address", async ({ page }) => {
  const name = await newSequence('balanced');
  await openAt(page, deployment.balancer, rootKey);
  await expect(status(page)).toContainText('3 of 3 nodes are ready');
  await visitAllSections(page);
  expect(deployment.balanced.size).toBe(nodes.length);

  // Each request reaches another node, which must have seen the change.
  await visit(page, `/namespaces/${name}/edit`);
  await field(page, 'Description').fill('Saved on another node');
  await button(page, 'Save changes').click();
  await expect(card(page, 'Request an ID')).toContainText(`${deployment.balancer}/generate`);
  await expect(page.getByRole('main')).toContainText('Saved on another node');

  await link(page.getByRole('main'), 'Documents').click();
  await button(page, 'Download documents').click();
  expect((await downloadWith(button(dialog(page), 'Plain CSV'))).text).toMatch(/^id,ref,/);
});
