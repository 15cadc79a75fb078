// A new cluster doesn't require keys, so this is how most people first see the console.

import { api, unique } from './support/cluster';
import { button, expect, field, heading, link, menu, rows, settled, test } from './support/console';

test.beforeEach(() => api('PUT /v1/access', { mode: 'off' }));
test.afterEach(() => api('PUT /v1/access', { mode: 'enforce' }));

test('without access control every page opens without a key, until keys are required', async ({ page }) => {
  await page.goto('/console');
  await expect(page.getByRole('banner')).toContainText('No key needed');
  await expect(page.getByRole('region', { name: 'Health' })).toContainText(/access control/i);

  await expect(menu(page).getByRole('link')).toHaveCount(7);
  for (const section of await menu(page).getByRole('link').all()) {
    await section.click();
    await settled(page);
    await expect(page.getByRole('alert')).toHaveCount(0);
  }
  await link(page, 'Tenants').click();
  await expect(rows(page, 'Tenants', 'outlet')).toHaveCount(1);

  const name = unique('open');
  await link(menu(page), 'Namespaces').click();
  await link(page, 'New namespace').click();
  await page.getByText('Something else').click();
  await field(page, 'Name').fill(name);
  await button(page, 'Create namespace').click();
  await expect(heading(page)).toHaveText(name);

  await button(page, 'Sign in').click();
  await button(page, 'Continue without a key').click();
  await expect(heading(page)).toHaveText(name);

  await api('PUT /v1/access', { mode: 'enforce' });
  await expect(heading(page)).toHaveText('Sign in to Tidemark');
  await expect(button(page, 'Continue without a key')).toHaveCount(0);
});
