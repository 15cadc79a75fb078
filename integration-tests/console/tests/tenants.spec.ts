import type { KeyPage, Tenant } from '#api';
import { api, newKey, send, unique } from './support/cluster';
import {
  answer,
  button,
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
  visit,
} from './support/console';

const invoice = (tenant: string, ref: string) => send(`POST /generate?tenant=${tenant}`, { namespace: 'bills', ref });

/** Creates a tenant with two invoices. */
async function newTenant() {
  const name = unique('customer');
  await api(`PUT /v1/tenants/${name}`, { limits: { ids_per_day: 20_000 } });
  await api(`PUT /v1/namespaces/bills?tenant=${name}`, { kind: 'sequence', mode: 'gapless', template: 'B-{seq:4}' });
  for (const ref of ['a', 'b']) expect((await invoice(name, ref)).ok).toBe(true);
  return name;
}

async function deletedTenant() {
  const name = await newTenant();
  await api(`DELETE /v1/namespaces/bills?tenant=${name}`);
  await api(`DELETE /v1/tenants/${name}`);
  return name;
}

test('a tenant is suspended and resumed', async ({ page }) => {
  const name = await newTenant();
  await open(page, '/tenants');
  await button(page, `Suspend ${name}`).click();
  await answer(page, 'Suspend tenant');
  await expect(rows(page, 'Tenants', name)).toContainText('Suspended');
  expect(await (await invoice(name, 'c')).json()).toMatchObject({ code: 'tenant_suspended' });
  await screenshot(page, 'tenants-suspended');

  await link(page, `Details of ${name}`).click();
  await expect(page.getByText('This tenant is suspended')).toBeVisible();
  await screenshot(page, 'tenant-suspended');
  await button(page, `Resume ${name}`).click();
  await answer(page, 'Resume tenant');
  await expect(fact(page, 'State')).toHaveText('Active');
  await expect(page.getByText('This tenant is suspended')).toHaveCount(0);
  expect((await invoice(name, 'c')).ok).toBe(true);
});

test('an undeleted tenant gets its documents back, whichever tenant root is in', async ({ page }) => {
  const name = await deletedTenant();
  await open(page, `/tenants?tenant=outlet&search=${name}`);
  await field(page, 'State').selectOption('deleted');
  await button(page, `Undelete ${name}`).click();
  await answer(page, 'Undelete tenant');
  await answer(page, 'Bring it back');
  await expect(page.getByText('Brought back namespace bills.')).toBeVisible();
  expect(await (await invoice(name, 'b')).json()).toMatchObject({ id: 'B-0002' });
  expect(await (await invoice(name, 'c')).json()).toMatchObject({ id: 'B-0003' });
});

test('a purge needs the typed name, and shows when it is done', async ({ page }) => {
  const name = await deletedTenant();
  await open(page, `/tenants?state=deleted&search=${name}`);
  await button(page, `Purge ${name}`).click();
  await answer(page, 'Purge tenant', { [`Type ${name} to confirm`]: 'yes' });
  await expect(dialog(page).getByRole('alert')).toContainText('The name differs');
  expect((await api<Tenant>(`GET /v1/tenants/${name}?include_deleted=true`)).state).toBe('deleted');

  await answer(page, 'Purge tenant', { [`Type ${name} to confirm`]: name });
  await expect(page.getByText(/Purged: [1-9]\d* rows erased/)).toBeVisible();
  await expect(button(page, `Undelete ${name}`)).toHaveCount(0);
});

test("an admin sees its tenant's usage and quotas", async ({ page }) => {
  const tenant = await newTenant();
  await open(page, '/keys', (await newKey('admin', { tenant })).secret);
  await link(page, 'Usage').click();
  await expect(fact(page, 'IDs per day')).toHaveText('20,000');
  await expect(fact(page, 'Documents')).toHaveText('2');
  await expect(button(page, 'CSV of all tenants')).toHaveCount(0);
  expect((await downloadWith(button(page, 'CSV for spreadsheets'))).text).toContain(tenant);

  await field(page, 'To (UTC)').fill('2020-01-01');
  await button(page, 'Apply').click();
  await expect(page.getByText('No usage in these days')).toBeVisible();
});

test('root exports all pages of usage, with deleted tenants', async ({ page }) => {
  const names = [await newTenant(), await deletedTenant()];
  await open(page, '/usage');
  await page.route(/\/v1\/usage/, (route) =>
    route.continue({ url: route.request().url().replace('limit=200', 'limit=2') }),
  );
  const { text } = await downloadWith(button(page, 'CSV of all tenants'));
  expect(text).toMatch(/^\uFEFFtenant,date,documents,imported,transactions\r\n([^\uFEFF\r]+(,\d+){3}\r\n)+$/);
  for (const name of names) expect(text).toContain(name);
});

test('tenants are paged and searched, and a name on another page is taken', async ({ page }) => {
  const prefix = unique('zone');
  const names = Array.from({ length: 51 }, (_, index) => `${prefix}-${index + 10}`);
  await Promise.all(names.map((name) => api(`PUT /v1/tenants/${name}`, {})));
  await open(page, `/tenants?search=${prefix}`);
  await expect(rows(page, 'Tenants')).toHaveCount(50);
  await link(page, 'Next').click();
  await expect(rows(page, 'Tenants')).toHaveText([new RegExp(names[50])]);

  await button(page, 'New tenant').click();
  await answer(page, 'Create tenant', { Name: names[0] });
  await expect(dialog(page).getByRole('alert')).toContainText('The name is taken');
  await answer(page, 'Back');

  await field(page, 'Name contains').fill(names[7].toUpperCase());
  await link(page, names[7]).click();
  await expect(page.getByRole('banner')).toContainText(`Tenant ${names[7]}`);
  await Promise.all(names.map((name) => send(`DELETE /v1/tenants/${name}`)));
});

test('keys are searched by name and id', async ({ page }) => {
  const tenant = await newTenant();
  const [admin, ...readers] = await Promise.all(['admin', 'reader', 'reader'].map((role) => newKey(role, { tenant })));
  await open(page, '/keys', admin.secret);
  await field(page, 'Name or id contains').fill('of READER');
  await expect(rows(page, 'API keys')).toHaveCount(2);
  await visit(page, `/keys?search=${admin.id}`);
  await expect(rows(page, 'API keys')).toHaveText([/Test of admin/]);

  const request = `GET /v1/keys?tenant=${tenant}&search=reader&limit=1`;
  const first = await api<KeyPage>(request);
  const second = await api<KeyPage>(`${request}&page_token=${first.next_page_token}`);
  expect([...first.keys, ...second.keys].map((key) => key.id)).toEqual(readers.map((key) => key.id).sort());
  expect(second.next_page_token).toBeFalsy();
});
