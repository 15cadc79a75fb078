import type { Key, Problem } from '#api';
import { api, issue, newKey, newSequence, send, unique } from './support/cluster';
import { button, dialog, expect, field, heading, link, open, rows, test } from './support/console';

test('events are filtered, newest first, and paged without a gap or a repeat', async ({ page }) => {
  const { id, secret } = await newKey('admin');
  const name = await newSequence('audited');
  for (let change = 1; change <= 52; change++) {
    await api(`PATCH /v1/namespaces/${name}`, { description: `Change ${change}` }, secret);
  }
  await open(page, '/audit');
  await field(page, 'Action').fill('namespace');
  await field(page, 'Object').fill(name);
  await button(page, 'Apply').click();
  const events = rows(page, 'Events');
  await expect(rows(page, 'Events', name)).toHaveCount(50);
  await expect(events.first()).toContainText('Test of admin');

  await button(events.last(), 'Details').click();
  await expect(dialog(page)).toContainText('"generation": "4"');
  await button(dialog(page), 'Close').click();
  await link(page, 'Next').click();
  await expect(events).toHaveCount(3);
  await expect(events.last()).toContainText('namespace.created');

  await field(page, 'By').fill(`key:${id}`);
  await field(page, 'Action').fill('namespace.created');
  await button(page, 'Apply').click();
  await expect(page.getByRole('main')).toContainText('No events');
});

test('a change shows its former and new values, but not a description', async ({ page }) => {
  const name = await newSequence('changed');
  await api(`PATCH /v1/namespaces/${name}`, { range_size_min: '7', description: 'Ask Ann' });
  await open(page, `/audit?object=${name}&action=namespace.changed`);
  await expect(rows(page, 'Events')).toContainText(['range_size_min from 100 to 7']);
  await expect(rows(page, 'Events')).toContainText(['description changed']);
  await expect(page.getByRole('main')).not.toContainText('Ask Ann');
});

// At any time, one of these zones has another date than UTC.
for (const timezoneId of ['Pacific/Kiritimati', 'Pacific/Pago_Pago']) {
  test.describe(timezoneId, () => {
    test.use({ timezoneId });
    test('the dates of the filter include both days, as the rows show them', async ({ page }) => {
      const name = await newSequence('dated');
      await open(page, `/audit?object=${name}`);
      const day = (await rows(page, 'Events').locator('time').innerText()).slice(0, 10);
      await field(page, 'To').fill('2020-01-01');
      await button(page, 'Apply').click();
      await expect(page.getByRole('main')).toContainText('No events');

      await field(page, 'From').fill(day);
      await field(page, 'To').fill(day);
      await button(page, 'Apply').click();
      await expect(rows(page, 'Events')).toContainText(['namespace.created']);
    });
  });
}

test('a row names its document, and the filters take what the columns show', async ({ page }) => {
  const name = await newSequence('named');
  const [clerk, ref] = [unique('Clerk'), unique('order')];
  const { key } = await api<Key>('POST /v1/keys', { description: clerk, grants: [{ role: 'admin' }] });
  const id = await issue(name, ref);
  await api(`POST /v1/namespaces/${name}/refs/${ref}/cancel`, {}, String(key));

  await open(page, '/audit');
  for (const [label, text] of Object.entries({ By: clerk, Object: id }).concat([['Object', ref]])) {
    await page.goto(new URL('?action=document', page.url()).href);
    await field(page, label).fill(text);
    await button(page, 'Apply').click();
    await expect(page).toHaveURL(new RegExp(text));
    await expect(rows(page, 'Events')).toHaveText([new RegExp(`cancelled.*${id} for ${ref}.*${clerk}`, 's')]);
  }
});

test('the live tail adds each matching event once, at the top', async ({ page }) => {
  const name = unique('tailed');
  await open(page, `/audit?object=${name}`);
  const following = page.waitForResponse(/\/v1\/events\?.*after=/);
  await button(page, 'Live tail').click();
  await expect(button(page, 'Live tail')).toHaveAttribute('aria-pressed', 'true');
  await following;

  await api(`PUT /v1/namespaces/${name}`, { kind: 'uuid4' });
  await newSequence('unrelated');
  await expect(rows(page, 'Events')).toHaveText([/namespace.created/]);
  await api(`DELETE /v1/namespaces/${name}`);
  await expect(rows(page, 'Events')).toHaveText([/namespace.deleted/, /namespace.created/]);
});

test("the node's recent requests are filtered, and link to the search", async ({ page }) => {
  await open(page, '/logs');
  const name = unique('missing');
  const { request_id: requestId }: Problem = await (await send(`GET /v1/namespaces/${name}`)).json();
  await field(page, 'Path contains').fill(name);
  await field(page, 'Status').fill('4xx');
  await button(page, 'Apply').click();
  await expect(rows(page, 'Requests')).toHaveText([new RegExp(`404\\s*GET /v1/namespaces/${name}`)]);

  await send(`DELETE /v1/namespaces/${name}`);
  await button(page, 'Refresh').click();
  await expect(rows(page, 'Requests')).toHaveText([/DELETE/, /GET/]);
  await link(page, String(requestId)).click();
  await expect(heading(page)).toHaveText('Search');
  await expect(page.getByRole('main')).toContainText(`GET /v1/namespaces/${name}`);
});
