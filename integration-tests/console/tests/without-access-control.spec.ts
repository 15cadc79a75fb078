// A new cluster doesn't require keys, so this is how most people first see the console.

import { api, newKey, unique } from './support/cluster';
import {
  answer,
  button,
  dialog,
  expect,
  field,
  findings,
  heading,
  link,
  menu,
  rows,
  screenshot,
  settled,
  signIn,
  test,
} from './support/console';

test.beforeEach(() => api('PUT /v1/access', { mode: 'off' }));
test.afterEach(() => api('PUT /v1/access', { mode: 'enforce' }));

test('without access control the default tenant opens without a key, until keys are required', async ({ page }) => {
  await page.goto('/console');
  await expect(page.getByRole('banner')).toContainText('Not signed in');
  await expect(findings(page)).toContainText(/access control/i);

  await expect(menu(page).getByRole('link')).toHaveCount(6);
  await expect(link(menu(page), 'Requests')).toHaveCount(0);
  for (const section of await menu(page).getByRole('link').all()) {
    await section.click();
    await settled(page);
    await expect(page.getByRole('alert')).toHaveCount(0);
  }
  await expect(link(page, 'Tenants')).toHaveCount(0);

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

test('changes that need a key in every mode ask for one instead of failing', async ({ page }) => {
  const changes = page.getByRole('main').getByRole('button', { name: /^(New|Rotate|Revoke|Quotas|Suspend|Delete)/ });
  await page.goto('/console/keys');
  await expect(rows(page, 'API keys')).not.toHaveCount(0);
  await expect(page.getByRole('main')).toContainText('tidemark access report');
  await expect(changes).toHaveCount(0);
  await screenshot(page, 'keys-without-a-key');

  await button(page, 'Sign in to change keys').click();
  await signIn(page, (await newKey('admin')).secret);
  await button(page, 'New key').click();
  await expect(field(dialog(page), 'Role').getByRole('option')).toHaveCount(5);
  await answer(page, 'Create key', { Description: unique('app') });
  await expect(dialog(page)).toContainText('Copy the key now');
  await expect(link(page, 'Tenants')).toHaveCount(0);
});

test("a reader's key is offered no change of keys, although the node reports that permission", async ({ page }) => {
  const { id, secret } = await newKey('reader');
  await page.goto(`/console/keys?search=${id}`);
  await button(page, 'Sign in').click();
  const lookup = page.waitForResponse(`/v1/keys/${id}`);
  await signIn(page, secret);
  await (await lookup).finished();
  await expect(rows(page, 'API keys')).toHaveText([/You/]);
  await expect(page.getByRole('main').getByRole('button')).toHaveText(['Show curl']);
});
