import type { Page } from '@playwright/test';
import type { Namespace } from '#api';
import { api, issue, newKey, newSequence } from './support/cluster';
import { answer, button, dialog, expect, fact, field, open, test, visit } from './support/console';

const NOTICE = 'The retention was shortened';

const ruleOf = (name: string) => api<Namespace>(`GET /v1/namespaces/${name}`);

async function save(page: Page, name: string, retention: string) {
  await open(page, `/namespaces/${name}/edit`);
  await page.getByText('More settings').click();
  await field(page, 'Keep documents for').fill(retention);
  await button(page, 'Save changes').click();
}

async function shortened() {
  const name = await newSequence('shortened', { retention: '4000d' });
  await issue(name, 'kept');
  await api(`PATCH /v1/namespaces/${name}`, { retention: '400d' });
  return name;
}

test('without documents, a retention applies once it is confirmed', async ({ page }) => {
  await save(page, await newSequence('retained'), '400d');
  await expect(dialog(page)).toContainText('From now on, documents older than 400 days are deleted');
  await answer(page, 'Change retention');
  await expect(fact(page, 'Documents kept')).toHaveText('400d');
  await expect(page.getByRole('main')).not.toContainText(NOTICE);
});

test('a mistyped retention is spelled out, waits, and can be taken back', async ({ page }) => {
  const name = await newSequence('mistyped');
  await issue(name, 'kept');
  await save(page, name, '84m');
  await expect(dialog(page)).toContainText('older than 84 minutes');
  await expect(dialog(page)).toContainText('the change can be taken back');
  expect(await ruleOf(name)).toMatchObject({ generation: 1 });
  await answer(page, 'Change retention');

  await button(page, 'Take the change back').click();
  await answer(page, 'Keep documents');
  await expect(fact(page, 'Documents kept')).toHaveText('for ever');
  await expect(page.getByRole('main')).not.toContainText(NOTICE);
});

test("a register's pages restore the former retention", async ({ page }) => {
  const name = await shortened();
  await open(page, `/documents/${name}/close`);
  await button(page, 'Take the change back').click();
  await answer(page, 'Keep documents');
  await expect(page.getByText(NOTICE)).toHaveCount(0);
  expect(await ruleOf(name)).toMatchObject({ retention: '4000d' });
});

test('a reader sees the notice without its button', async ({ page }) => {
  const name = await shortened();
  await open(page, `/namespaces/${name}`, (await newKey('reader')).secret);
  await expect(page.getByRole('main')).toContainText(NOTICE);
  await visit(page, `/documents/${name}`);
  await expect(page.getByRole('main')).toContainText(NOTICE);
  await expect(button(page, 'Take the change back')).toHaveCount(0);
});

test('a confirmation saves nothing if the rule has changed since its dry run', async ({ page }) => {
  const name = await newSequence('overtaken');
  await save(page, name, '10y');
  await expect(dialog(page)).toBeVisible();
  await api(`PATCH /v1/namespaces/${name}`, { retention: '4000d' });
  await answer(page, 'Change retention');
  await expect(dialog(page).getByRole('alert')).toBeVisible();
  expect(await ruleOf(name)).toMatchObject({ retention: '4000d' });
});
