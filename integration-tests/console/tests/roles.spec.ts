// The fixture fails a test on any 403, so these also show that nothing on offer is refused.

import type { Page } from '@playwright/test';
import { api, importDocuments, issue, newKey, newSequence, openTransaction, send, unique } from './support/cluster';
import {
  button,
  card,
  expect,
  field,
  heading,
  link,
  menu,
  open,
  rows,
  search,
  settled,
  showGaps,
  test,
  upload,
} from './support/console';

/** The request without which a section has nothing to show. */
const SECTIONS = {
  Overview: 'GET /v1/cluster',
  Namespaces: 'GET /v1/namespaces',
  Documents: 'GET /v1/namespaces',
  Transactions: 'GET /v1/transactions',
  'Audit log': 'GET /v1/events?limit=1',
  Requests: 'GET /logs?limit=1',
  Access: 'GET /v1/keys',
};

const READING = ['Namespaces', 'Documents', 'Transactions'];
const AUDITING = [...READING, 'Audit log', 'Access'];
const ISSUING = ['Cancel', 'Credit note', 'Void transaction'];
const COMPARING = ['Compare with your books'];
const BOOKKEEPING = [...COMPARING, 'Cancel by number', 'Explain', 'Import', 'Continue numbering', 'Close the books'];
const MANAGING = [
  ...ISSUING,
  ...BOOKKEEPING,
  'New namespace',
  'Edit',
  'Delete',
  'Retry',
  'Dismiss',
  'New key',
  'Rotate',
  'Revoke',
];
const ACTIONS = [...MANAGING, 'Tenants'];

const ROLES: Record<string, { sections: string[]; actions: string[]; home?: string }> = {
  issuer: { sections: [], actions: ISSUING },
  reader: { sections: READING, actions: COMPARING, home: 'Documents' },
  auditor: { sections: AUDITING, actions: COMPARING, home: 'Documents' },
  'cluster-auditor': { sections: AUDITING, actions: COMPARING, home: 'Documents' },
  admin: { sections: AUDITING, actions: MANAGING },
  monitor: { sections: ['Overview'], actions: [] },
  operator: { sections: ['Overview', 'Requests'], actions: [] },
  backup: { sections: [], actions: [] },
  root: { sections: Object.keys(SECTIONS), actions: ACTIONS },
};

/** Returns the menu's sections, after checking that they are those that the API allows. */
async function checkedSections(page: Page, key: string) {
  const allowed = [];
  for (const [section, request] of Object.entries(SECTIONS)) {
    const { status } = await send(request, undefined, key);
    expect([200, 403]).toContain(status);
    if (status === 200) allowed.push(section);
  }
  await expect(menu(page).getByRole('link')).toHaveText(allowed);
  return allowed;
}

/** Walks through everything that is offered about a namespace and a transaction, and returns the actions on the way. */
async function tour(page: Page, sections: string[], namespace: string, ref: string, transaction: string) {
  const offered = new Set<string>();
  async function look() {
    await settled(page);
    await expect(page.getByRole('alert')).toHaveCount(0);
    await expect(heading(page)).not.toHaveText('Not allowed');
    for (const text of await page.locator('main :is(a, button)').allInnerTexts()) offered.add(text.trim());
  }

  for (const section of sections) {
    await link(menu(page), section).click();
    await look();
  }
  await search(page, transaction);
  await look();
  if (await link(page, transaction).count()) {
    await link(page, transaction).first().click();
    await look();
  }
  await search(page, ref);
  await look();
  if (sections.includes('Namespaces')) {
    await link(page, namespace).first().click();
    await look();
    await link(page.getByRole('main'), 'Documents').click();
    await showGaps(page);
    await look();
    for (const tab of ['Compare with your books', 'Import'].filter((each) => offered.has(each))) {
      await link(page, tab).click();
      await upload(page, ['id,ref', `${namespace}-0001,${ref}`]);
      await look();
    }
    await link(menu(page), 'Transactions').click();
    await link(page, 'Compensations').click();
    await field(page, 'State').selectOption('pending');
    await look();
  }
  return ACTIONS.filter((action) => offered.has(action));
}

let namespace: string;
let transaction: string;
const ref = unique('ref');

test.beforeAll(async () => {
  namespace = await newSequence('shop.sales');
  await issue(namespace, ref);
  await importDocuments(namespace, [{ id: `${namespace}-0003`, ref: 'after a gap' }]);
  transaction = await openTransaction(namespace, ['payment']);
});

for (const [role, expected] of Object.entries(ROLES)) {
  test(`the role ${role} is offered what it may do`, async ({ page }) => {
    const { secret } = await newKey(role);
    await open(page, '', secret);
    const sections = await checkedSections(page, secret);
    expect(sections).toEqual(expected.sections);
    await expect(heading(page)).toHaveText(expected.home ?? sections[0] ?? 'Search');
    expect(await tour(page, sections, namespace, ref, transaction)).toEqual(expected.actions);
  });
}

test('a key for some namespaces sees and changes only those', async ({ page }) => {
  const { secret } = await newKey('admin', { namespaces: ['shop.*'] });
  await open(page, '', secret);
  const sections = await checkedSections(page, secret);
  await expect(link(page, namespace)).toBeVisible();
  await expect(
    rows(page, 'Namespaces')
      .getByRole('link')
      .filter({ hasNotText: /^shop\./ }),
  ).toHaveCount(0);
  expect(await tour(page, sections, namespace, ref, transaction)).toEqual(
    expect.arrayContaining(['Cancel', 'Void transaction', 'Edit', 'Delete']),
  );
  await search(page, 'order-9004');
  await expect(page.getByRole('main')).toContainText('No match');

  await link(menu(page), 'Namespaces').click();
  await link(page, 'New namespace').click();
  await page.getByText('Something else').click();
  await field(page, 'Name').fill('elsewhere');
  await expect(card(page, 'Preview')).toContainText('shop.*');
  await expect(button(page, 'Create namespace')).toBeDisabled();
  const name = unique('shop.new');
  await field(page, 'Name').fill(name);
  await expect(card(page, 'Preview').getByRole('listitem')).toHaveCount(10);
  await button(page, 'Create namespace').click();
  await expect(heading(page)).toHaveText(name);
});

test("a key of another tenant sees nothing of the shop's", async ({ page }) => {
  const tenant = unique('other');
  await api(`PUT /v1/tenants/${tenant}`, {});
  const { id, secret } = await newKey('admin', { tenant });
  await open(page, '', secret);
  await expect(page.getByRole('banner')).toContainText(`Tenant ${tenant}`);
  await expect(page.getByRole('main')).toContainText('No namespaces yet');
  for (const section of await checkedSections(page, secret)) {
    await link(menu(page), section).click();
    await settled(page);
    await expect(page.getByRole('alert')).toHaveCount(0);
    await expect(page.getByRole('main')).not.toContainText(/invoices|order-9|Web shop/);
  }
  await expect(rows(page, 'API keys')).toHaveText([new RegExp(id)]);
  await search(page, 'order-9004');
  await expect(page.getByRole('main')).toContainText('No match');
});

test('a link to a page that the key may not use names the missing permission', async ({ page }) => {
  await open(page, '/keys', (await newKey('reader')).secret);
  await expect(heading(page)).toHaveText('Not allowed');
  await expect(page.getByRole('main')).toContainText('audit');
});
