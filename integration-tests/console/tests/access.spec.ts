import { generateKeyPairSync } from 'node:crypto';
import type { Page } from '@playwright/test';
import type { CallerIdentity, Key, KeyPage, Tenant } from '#api';
import { api, newKey, rootKey, send, unique } from './support/cluster';
import {
  answer,
  button,
  dialog,
  expect,
  fact,
  field,
  heading,
  link,
  menu,
  open,
  rows,
  screenshots,
  settled,
  test,
  visit,
} from './support/console';

async function takeSecret(page: Page) {
  await expect(dialog(page)).toContainText('shown only this once');
  const secret = await dialog(page).locator('pre').innerText();
  await answer(page, 'Close');
  return secret;
}

const statusWith = async (key: string) => (await send('GET /v1/caller', undefined, key)).status;

test('a key is shown once, and can be rotated and revoked', async ({ page }) => {
  const description = unique('Billing');
  await open(page, '/keys?tenant=outlet');
  await button(page, 'New key').click();
  await field(page, 'Role').selectOption('reader');
  await answer(page, 'Create key', { Description: description, Namespaces: 'orders, shop.*', 'Expires in': 'soon' });
  await expect(dialog(page).getByRole('alert')).toContainText('“Expires in” must be');
  await answer(page, 'Create key', { 'Expires in': '90d' });
  const first = await takeSecret(page);

  const row = rows(page, 'API keys', description);
  await expect(row).toContainText('in 3 months');
  expect(await page.content()).not.toContain(first);
  expect(await api<CallerIdentity>('GET /v1/caller', undefined, first)).toMatchObject({
    tenant: 'outlet',
    permissions: [{ permission: 'read', namespaces: ['orders', 'shop.*'] }],
  });

  await row.getByRole('button', { name: 'Rotate' }).click();
  await answer(page, 'Rotate key', { 'The old secret works for': '1s' });
  const second = await takeSecret(page);
  expect(await statusWith(second)).toBe(200);
  await expect.poll(() => statusWith(first)).toBe(401);

  await row.getByRole('button', { name: 'Revoke' }).click();
  expect(await statusWith(second)).toBe(200);
  await answer(page, 'Revoke key');
  await expect.poll(() => statusWith(second)).toBe(401);
  await settled(page);
  await expect(row).toHaveCount(0);
});

test('a key is edited without a new secret, and keeps the other fields', async ({ page }) => {
  const body = { description: unique('Edited'), grants: [{ role: 'issuer' }], expires_in: '90d' };
  const { id, key, expires_at } = await api<Key>('POST /v1/keys', body);
  await open(page, `/keys?search=${id}`);
  await rows(page, 'API keys').getByRole('button', { name: 'Edit' }).click();
  await field(page, 'Role').selectOption('reader');
  await answer(page, 'Save key', { Namespaces: 'shop.*', 'IDs per second': '50' });

  await expect(rows(page, 'API keys')).toContainText(['reader on shop.*']);
  expect(await api<Key>(`GET /v1/keys/${id}`)).toMatchObject({ expires_at, limits: { ids_per_second: '50' } });
  expect(await api<CallerIdentity>('GET /v1/caller', undefined, key ?? '')).toMatchObject({
    permissions: [{ permission: 'read', namespaces: ['shop.*'] }],
  });
});

test('after a lost response, a key can rotate itself again', async ({ page }) => {
  const body = { description: unique('Own'), grants: [{ role: 'admin' }] };
  const { id, key } = await api<Key>('POST /v1/keys', body);
  const old = key ?? '';
  await api(`POST /v1/keys/${id}/rotate`, {}, old);

  await open(page, `/keys?search=${id}`, old);
  const buttons = rows(page, 'API keys').getByRole('button');
  await expect(buttons).toHaveText(['Rotate']);
  await buttons.click();
  await answer(page, 'Rotate key', { 'The old secret works for': '1s' });
  await takeSecret(page);

  await expect(buttons).toHaveText(['Edit', 'Rotate', 'Revoke']);
  await expect.poll(() => statusWith(old)).toBe(401);
});

test('an expired key is marked, and gets no new secret', async ({ page }) => {
  const body = { description: 'Brief', grants: [{ role: 'reader' }], expires_in: '1s' };
  const { id } = await api<Key>('POST /v1/keys', body);
  await expect.poll(async () => (await api<Key>(`GET /v1/keys/${id}`)).expired).toBe(true);
  expect(await (await send(`POST /v1/keys/${id}/rotate`, {})).json()).toMatchObject({ code: 'key_expired' });

  await open(page, `/keys?search=${id}`);
  await expect(rows(page, 'API keys')).toContainText(['Expired']);
  await expect(rows(page, 'API keys').getByRole('button')).toHaveText(['Revoke']);
  await screenshots(page, 'key-expired');
});

test('a pasted key finds its row, and no field puts its secret into a URL', async ({ page }) => {
  const { id, secret } = await newKey('reader');
  const { token } = await api<{ token: string }>('POST /v1/tokens', {}, secret);
  const urls: string[] = [];
  page.on('request', (request) => urls.push(request.url()));
  page.on('framenavigated', (frame) => urls.push(frame.url()));

  await open(page, '/keys');
  await field(page, 'Name or id contains').fill(`Bearer ${secret}`);
  await expect(page).toHaveURL(`/console/keys?search=${id}`);
  await expect(rows(page, 'API keys')).toHaveText([new RegExp(id)]);
  await expect(field(page, 'Name or id contains')).toHaveValue(id);

  await visit(page, '/logs');
  await field(page, 'Path contains').fill(token);
  await button(page, 'Apply').click();
  await expect(field(page, 'Path contains')).toHaveValue('(secret)');

  await visit(page, '/new-namespace');
  const preview = page.waitForRequest(`/v1/namespaces/${id}/preview`);
  await field(page, 'Name').fill(secret);
  await preview;
  expect(urls.filter((url) => /tmk_|eyJ/.test(url))).toEqual([]);
});

test('a new key warns of a namespace that does not exist', async ({ page }) => {
  await open(page, '/keys');
  await button(page, 'New key').click();
  await answer(page, 'Create key', { Description: 'Mistyped', Namespaces: 'invoices, invocies' });
  await expect(dialog(page).locator('.notice')).toHaveText([/namespace invocies does not exist/]);
  await screenshots(page, 'key-warning');
});

test('token issuers are listed with whom they accept', async ({ page }) => {
  const name = unique('login');
  const { publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  await api(`PUT /v1/token-issuers/${name}`, {
    issuer: `https://${name}.example`,
    audience: 'tidemark',
    algorithms: ['ES256'],
    claims: { team: ['billing', 'support'] },
    jwks: { keys: [{ ...publicKey.export({ format: 'jwk' }), kid: 'one' }] },
    grants: [{ role: 'reader', namespaces: ['invoices'] }],
  });
  await open(page, '/keys');
  await link(page, 'Token issuers').click();
  await expect(rows(page, 'Token issuers', name)).toContainText(/team is billing or support\s*reader on invoices/);
  await screenshots(page, 'token-issuers');
  await api(`DELETE /v1/token-issuers/${name}`);
});

test('a tenant is created, given quotas and deleted', async ({ page }) => {
  const name = unique('branch');
  await open(page, '/keys');
  await link(page, 'Tenants').click();
  await button(page, 'New tenant').click();
  await answer(page, 'Create tenant', { Name: 'outlet' });
  await expect(dialog(page).getByRole('alert')).toContainText('The name is taken');
  await answer(page, 'Create tenant', { Name: name, 'IDs per day': '1.5' });
  await expect(dialog(page).getByRole('alert')).toContainText('IDs per day is not valid');
  await answer(page, 'Create tenant', { 'IDs per day': '20,000' });
  await expect(rows(page, 'Tenants', name)).toContainText('20,000');

  await button(page, `Quotas of ${name}`).click();
  await answer(page, 'Save quotas', { Namespaces: '777' });
  await expect(rows(page, 'Tenants', name)).toContainText(/20,000\s*777/);
  expect(Number((await api<Tenant>(`GET /v1/tenants/${name}`)).limits.namespaces)).toBe(777);

  await link(page, name).click();
  await link(page, 'Tenants').click();
  await field(page, 'Name contains').fill(name);
  await expect(page).toHaveURL(`/console/tenants?tenant=${name}&search=${name}`);
  await button(page, `Delete ${name}`).click();
  await answer(page, 'Delete tenant');
  await expect(page.getByRole('banner')).toContainText('Tenant default');
  await settled(page);
  await expect(rows(page, 'Tenants', name)).toHaveCount(0);
  expect((await send(`GET /v1/tenants/${name}`)).status).toBe(404);
});

test('root enters a tenant, stays in it from page to page, and leaves it', async ({ page }) => {
  await open(page, '/tenants');
  await link(page, 'outlet').click();
  await expect(page.getByRole('banner')).toContainText('Tenant outlet');
  for (const section of await menu(page).getByRole('link').all()) {
    await section.click();
    await settled(page);
    await expect(page).toHaveURL(/tenant=outlet/);
    await expect(page.getByRole('alert')).toHaveCount(0);
  }

  await link(menu(page), 'Audit log').click();
  await link(rows(page, 'Events', 'namespace.created'), 'orders').click();
  await expect(fact(page, 'Template')).toHaveText('OUT-{seq:6}');
  await link(menu(page), 'Namespaces').click();
  await expect(rows(page, 'Namespaces').getByRole('link')).toHaveText(['orders']);

  await link(page, 'Leave tenant').click();
  await expect(heading(page)).toHaveText('Overview');
  await expect(page.getByRole('banner')).toContainText('Tenant default');
});

test('the last root key, cluster-wide roles in another tenant and deleting a tenant with keys are not offered', async ({
  page,
}) => {
  // Other tests create root keys too.
  const { keys } = await api<KeyPage>('GET /v1/keys?search=root');
  const root = keys.filter(({ id }) => rootKey.includes(id));
  await page.route('/v1/keys?limit=50', (route) => route.fulfill({ json: { keys: root } }), { times: 1 });
  await open(page, '/keys');
  await expect(rows(page, 'API keys').getByRole('button')).toHaveText(['Edit', 'Rotate']);

  const tenant = unique('keyed');
  await api(`PUT /v1/tenants/${tenant}`, {});
  await newKey('reader', { tenant });
  await visit(page, `/keys?tenant=${tenant}`);
  await button(page, 'New key').click();
  await expect(field(dialog(page), 'Role').getByRole('option')).toHaveText([
    /Issuer/,
    /Reader/,
    /Counter/,
    /Auditor/,
    /Admin/,
  ]);

  await visit(page, `/tenants/${tenant}`);
  await button(page, `Delete ${tenant}`).click();
  await expect(dialog(page)).toContainText('Revoke its 1 key');
  await expect(dialog(page).getByRole('button')).toHaveText(['Close']);
});
