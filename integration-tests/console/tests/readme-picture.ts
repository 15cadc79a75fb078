// Takes the README's picture. It repairs what is wrong with the sample shop on purpose, so it runs without the tests.

import type { CompensationPage, Gaps } from '#api';
import { api } from './support/cluster';
import { expect, open, status, test } from './support/console';

async function repairShop() {
  await api('PATCH /v1/namespaces/gift-cards', { template: 'GIFT-{seq:4+}', max: null });
  const { compensations } = await api<CompensationPage>('GET /v1/compensations?state=pending');
  for (const { id } of compensations.filter(({ url }) => url.endsWith('/courier'))) {
    await api(`POST /v1/compensations/${id}/dismiss`, { reason: 'Phoned the courier' });
  }
  const { gaps } = await api<Gaps>('GET /v1/namespaces/invoices/gaps?period=all');
  for (const { first, last } of gaps.filter(({ cause, explained }) => cause === 'not_imported' && !explained)) {
    await api('POST /v1/namespaces/invoices/gaps/explain', { first, last, reason: 'Deleted draft' });
  }
}

test('the overview of a healthy cluster, with a minute of traffic', async ({ page }) => {
  await repairShop();
  await page.setViewportSize({ width: 1280, height: 730 });
  await open(page, '/overview');
  for (let readings = 0; readings < 30; readings++) await page.waitForResponse('/v1/cluster/traffic');
  await expect(status(page)).toContainText('checks pass');
  await page.mouse.move(0, 0);
  await page.screenshot({ path: process.env.README_PICTURE });
});
