import type { Namespace, NamespacePage } from '#api';
import { api, issue, newKey, newSequence, send, unique } from './support/cluster';
import {
  answer,
  button,
  card,
  dialog,
  expect,
  fact,
  field,
  heading,
  link,
  menu,
  open,
  PHONE,
  rows,
  screenshots,
  test,
  upload,
  visit,
} from './support/console';

test('the list is searched while typing, and paged by the server', async ({ page }) => {
  const prefix = unique('paged');
  const names = Array.from({ length: 52 }, (_, index) => `${prefix}-${index + 10}`);
  await Promise.all(names.map((name) => api(`PUT /v1/namespaces/${name}`, { kind: 'uuid4' })));
  const shown = rows(page, 'Namespaces').getByRole('link');

  await open(page, '/namespaces');
  const filter = field(page, 'Name contains');
  await filter.pressSequentially(prefix);
  await expect(page).toHaveURL(`/console/namespaces?search=${prefix}`);
  await expect(shown).toHaveText(names.slice(0, 50));
  await expect(filter).toBeFocused();

  await link(page, 'Next').click();
  await expect(shown).toHaveText(names.slice(50));
  await expect(link(page, 'Next')).toHaveCount(0);
  await button(page, 'Previous').click();
  await expect(shown).toHaveText(names.slice(0, 50));

  await filter.fill('no-such-name');
  await expect(page.getByRole('main')).toContainText('No namespace has no-such-name in its name');
  await Promise.all(names.map((name) => api(`DELETE /v1/namespaces/${name}`)));
});

test('the nearest end comes first, and a layout and a long description are shown as they are', async ({ page }) => {
  const prefix = unique('ending');
  const [flakes, short] = [`${prefix}-a`, `${prefix}-z`];
  const layout = { time_bits: 42, worker_bits: 9, sequence_bits: 12 };
  await api(`PUT /v1/namespaces/${flakes}`, { kind: 'snowflake', layout, description: 'x'.repeat(200) });
  await api(`PUT /v1/namespaces/${short}`, { kind: 'sequence', mode: 'monotonic', max: '10' });
  await api('POST /generate', { namespace: short, count: 9 });
  const ending = async () => (await api<NamespacePage>(`GET /v1/namespaces?ending=true&search=${short}`)).namespaces;
  await expect.poll(ending).toHaveLength(1);
  await open(page, `/namespaces?search=${prefix}`);
  await expect(rows(page, 'Namespaces')).toContainText(['few left', flakes]);
  await screenshots(page, 'namespaces-ending');

  await page.setViewportSize(PHONE);
  for (const path of [`/namespaces?search=${prefix}`, `/namespaces/${flakes}`]) {
    await visit(page, path);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.width);
  }
  await screenshots(page, 'namespace-long-description');
  await link(page, 'Edit').click();
  await expect(fact(page, 'Layout')).toHaveText('42 time, 9 worker and 12 sequence bits');
  await screenshots(page, 'editor-layout');

  // Only minutes without a request would make it idle.
  const end = { severity: 'warning', exhausted_at: new Date(Date.now() + 180_000) };
  const json = { ...(await ending())[0], per_second: 0, nearest_end: end };
  await page.route(`/v1/namespaces/${short}`, (route) => route.fulfill({ json }));
  await visit(page, `/namespaces/${short}`);
  await expect(fact(page, 'Runs out')).toContainText('at its earlier rate');
  await screenshots(page, 'namespace-idle');
  // Its finding would show in other tests.
  await api(`DELETE /v1/namespaces/${short}`);
});

test('a new namespace has a live preview with warnings and field errors', async ({ page }) => {
  const name = unique('credit-notes');
  await open(page, '/namespaces');
  await link(page, 'New namespace').click();
  const preview = card(page, 'Preview');
  const template = field(page, 'Template');
  await field(page, 'Name').fill(name);

  await template.fill('CN-{nope}');
  await expect(template).toHaveAccessibleDescription(/\{nope\} is unknown/);
  await expect(template).toHaveAttribute('aria-invalid', 'true');

  await template.fill('INV-{date:yyyy}-{seq:6}');
  await field(page, 'Restart counting').selectOption('yearly');
  await expect(preview).toContainText('namespace invoices can print the same IDs');

  await template.fill(`${name}/{date:yyyy}/{seq:3}`);
  await field(page, 'Mode').selectOption('gapless');
  await expect(preview.getByRole('listitem').first()).toHaveText(new RegExp(`^${name}/\\d{4}/001$`));
  await expect(preview).not.toContainText('can print the same IDs');
  const promised = await preview.getByRole('listitem').first().innerText();

  await button(page, 'Create namespace').click();
  await expect(heading(page)).toHaveText(name);
  await expect(fact(page, 'Kind')).toHaveText('sequence · gapless · yearly');
  expect(await issue(name, 'first')).toBe(promised);
});

test('presets fill in the rule and say what becomes permanent, and an ID can be tried', async ({ page }) => {
  const name = unique('preset');
  await open(page, '/new-namespace');
  await field(page, 'Name').fill(name);
  const permanent = card(page, 'What becomes permanent');
  const example = card(page, 'Preview').getByRole('listitem').first();
  await expect(fact(permanent, 'Mode')).toContainText('Gapless');
  await expect(fact(permanent, 'Restart counting')).toHaveText('yearly');
  await expect(fact(permanent, 'Open periods early by')).toHaveText('10d');
  await expect(field(page, 'Keep periods open for')).toHaveValue('31d');
  await expect(example).toHaveText(/^\d{4}-000001$/);

  await page.getByRole('radio', { name: 'Order number' }).check();
  await expect(field(page, 'Restart counting')).toHaveValue('none');
  await expect(example).toHaveText('ORD-000001');

  await page.getByRole('radio', { name: 'Database key' }).check();
  await expect(permanent).toContainText('Once the namespace is created');
  await button(page, 'Create namespace').click();
  await button(page, 'Try it').click();
  await answer(page, 'Get an ID');
  await expect(dialog(page)).toContainText(/[0-9a-f]{8}-[0-9a-f]{4}-7/);
});

test('a sequence in use can get a time zone, a list of series and a length limit', async ({ page }) => {
  const name = await newSequence('limited', { template: `${unique('L')}/{series}/{seq:3+}` });
  await api('POST /generate', { namespace: name, ref: 'freezes', series: 'MH' });
  await open(page, `/namespaces/${name}/edit`);
  await field(page, 'Time zone').fill('Asia/Kolkata');
  await field(page, 'Allowed series').fill('KA, MH');
  await page.getByText('More settings').click();
  await field(page, 'Longest ID').fill('20');
  await button(page, 'Save changes').click();
  await expect(fact(page, 'Allowed series')).toHaveText('KA, MH');
  await expect(fact(page, 'Longest ID')).toHaveText('20 characters');
  await expect(fact(page, 'Time zone')).toHaveText('Asia/Kolkata');
});

test('every kind that the form offers can be previewed and created', async ({ page }) => {
  await open(page, '/namespaces');
  await link(page, 'New namespace').click();
  const options = field(page, 'Kind').getByRole('option');
  await expect(options).not.toHaveCount(0);
  for (const kind of await options.allInnerTexts()) {
    const name = unique(kind);
    await field(page, 'Name').fill(name);
    await page.getByText('Something else').click();
    await field(page, 'Kind').selectOption(kind);
    await button(page, 'Create namespace').click();
    await expect(heading(page)).toHaveText(name);
    await expect(fact(page, 'Kind')).toContainText(kind);
    await expect(card(page, 'Preview').getByRole('listitem')).toHaveCount(10);
    await page.goBack();
  }
});

test('a new namespace never replaces an existing one', async ({ page }) => {
  const name = await newSequence('taken');
  await open(page, '/new-namespace');
  await field(page, 'Name').fill(name);
  await button(page, 'Create namespace').click();
  await expect(page.getByRole('alert')).toContainText('The name is taken');
  expect(await api(`GET /v1/namespaces/${name}`)).toMatchObject({ generation: 1, mode: 'gapless' });
});

test('an edit sends only what was changed, and frozen fields are not offered', async ({ page }) => {
  const rule = { description: ' Kept as it is ', range_size_min: '7', labels: { team: 'a', old: 'b' } };
  const name = await newSequence('edited', rule);
  await issue(name, 'freezes');
  await open(page, `/namespaces/${name}`);
  await link(page, 'Edit').click();
  await expect(fact(card(page, 'What is permanent'), 'Mode')).toContainText('Gapless');
  for (const label of ['Kind', 'Mode', 'Restart counting']) await expect(field(page, label)).toHaveCount(0);

  await page.getByText('More settings').click();
  await field(page, 'Last value').fill('5000');
  await field(page, 'Labels').fill('team = billing');
  await expect(card(page, 'Preview').getByRole('listitem').first()).toHaveText(`${name}-0002`);
  const patch = page.waitForRequest((request) => request.method() === 'PATCH');
  await button(page, 'Save changes').click();

  expect((await patch).postDataJSON()).toEqual({ max: '5000', labels: { team: 'billing', old: null } });
  await expect(fact(page, 'Maximum')).toHaveText('5,000');
  await expect(fact(page, 'Labels')).toHaveText('team=billing');
});

test("an edit doesn't overwrite someone else's", async ({ page }) => {
  const name = await newSequence('contested');
  await open(page, `/namespaces/${name}/edit`);
  await field(page, 'Description').fill('Mine');
  await api(`PATCH /v1/namespaces/${name}`, { description: 'Theirs' });
  await button(page, 'Save changes').click();

  await expect(page.getByRole('alert')).toContainText('Changed by someone else');
  await expect(field(page, 'Description')).toHaveValue('Mine');
  expect((await api<Namespace>(`GET /v1/namespaces/${name}`)).description).toBe('Theirs');

  await visit(page, `/namespaces/${name}/edit`);
  await field(page, 'Description').fill('Mine again');
  await page.route(
    `/v1/namespaces/${name}`,
    async (route) => {
      await api(`PATCH /v1/namespaces/${name}`, route.request().postDataJSON());
      await route.abort();
    },
    { times: 1 },
  );
  await button(page, 'Save changes').click();
  await expect(page.getByRole('alert')).toContainText('No response');
  await button(page, 'Save changes').click();
  await expect(page.getByRole('alert')).toContainText('Probably saved already');
});

test('deleting asks first', async ({ page }) => {
  const name = await newSequence('deleted');
  await open(page, `/namespaces/${name}`);
  await button(page, 'Delete').click();
  await expect(dialog(page)).toContainText('disappear from the register and from the search');
  await answer(page, 'Delete namespace', { 'Type its name to confirm': 'another' });
  await expect(dialog(page).getByRole('alert')).toContainText(name);
  await answer(page, 'Back');
  await expect(dialog(page)).toHaveCount(0);
  expect((await send(`GET /v1/namespaces/${name}`)).status).toBe(200);

  await button(page, 'Delete').click();
  await answer(page, 'Delete namespace', { 'Type its name to confirm': name });
  await expect(heading(page)).toHaveText('Namespaces');
  expect((await send(`GET /v1/namespaces/${name}`)).status).toBe(404);

  await page.goBack();
  await expect(page.getByRole('main')).toContainText(`Namespace ${name} was deleted`);
  await screenshots(page, 'namespace-deleted');
  await button(page, `Undelete ${name}`).click();
  await answer(page, 'Undelete namespace');
  await expect(card(page, 'Rule')).toBeVisible();
});

test('a deleted name shows its next number, and its namespace comes back as it was', async ({ page }) => {
  const name = unique('undeleted');
  const template = `${name}/{seq:3}`;
  const rule = { template, max: '77', description: 'Spare parts', labels: { team: 'x' } };
  await api(`PUT /v1/namespaces/${name}`, { kind: 'sequence', mode: 'gapless', ...rule });
  await issue(name, 'a');
  await api(`DELETE /v1/namespaces/${name}`);

  await open(page, '/new-namespace');
  await field(page, 'Name').fill(name);
  await expect(card(page, 'Preview')).toContainText('had another format');
  await screenshots(page, 'preview-refused');
  await field(page, 'Restart counting').selectOption('none');
  await field(page, 'Time zone').fill('');
  await field(page, 'Template').fill(template);
  await expect(card(page, 'Preview').getByRole('listitem').first()).toHaveText(`${name}/002`);
  await link(page, 'undelete it').click();
  await expect(heading(page)).toHaveText('Deleted namespaces');
  await expect(rows(page, 'Namespaces')).toContainText(['Spare parts']);

  // Undeleting has no place of its own for warnings, like most changes. This twin causes one.
  await newSequence('twin', { template });
  await button(page, `Undelete ${name}`).click();
  await answer(page, 'Undelete namespace');
  await expect(heading(page)).toHaveText(name);
  const warnings = page.getByRole('status', { name: 'Warnings' });
  await expect(warnings).toContainText('can print the same IDs');
  await screenshots(page, 'warnings');
  await link(menu(page), 'Namespaces').click();
  await expect(warnings).toHaveCount(0);
  expect(await api(`GET /v1/namespaces/${name}`)).toMatchObject(rule);
});

test("the form asks about another system's numbers instead of warning about a hidden field", async ({ page }) => {
  const name = unique('moved');
  await open(page, '/new-namespace');
  await field(page, 'Name').fill(name);
  // With daily periods, a past one is open on any date.
  await field(page, 'Restart counting').selectOption('daily');
  await field(page, 'Template').fill(`${name}/{date:yyyyMMdd}/{seq:3}`);
  const preview = card(page, 'Preview');
  await expect(preview.getByRole('listitem').first()).toContainText(name);
  await expect(preview.locator('.notice')).toHaveCount(0);

  await field(page, 'Has another system issued these numbers?').selectOption('yes');
  await button(page, 'Create namespace').click();
  await expect(field(page, 'Last number of the previous system')).toBeVisible();

  await link(page, 'Namespace').click();
  await expect(preview.locator('.notice')).toHaveText([/Has another system issued these numbers\?/]);
  await expect(link(preview, 'Continue after its last number')).toBeVisible();

  const reminder = page.getByText(`${name} would repeat the numbers`);
  await expect(reminder).toBeVisible();
  await visit(page, `/documents/${name}/import`);
  await upload(page, ['id,ref', `${name}/20250101/001,old-order`]);
  await button(page, 'Import…').click();
  await answer(page, 'Import documents');
  await expect(card(page, 'Result')).toBeVisible();
  await expect(reminder).toHaveCount(0);
});

test('a counter that should continue is not forgotten until it does', async ({ page }) => {
  const name = unique('counter');
  await open(page, '/new-namespace');
  await page.getByText('Order number').click();
  await field(page, 'Name').fill(name);
  await field(page, 'Template').fill('CONTINUED-{seq:6}');
  await field(page, 'Has another system issued these numbers?').selectOption('yes');
  await button(page, 'Create namespace').click();
  const last = field(page, 'Last number of the previous system');
  await last.fill('soon');
  await button(page, 'Preview').click();
  await expect(page.getByRole('alert')).toContainText('Check the last number');
  await screenshots(page, 'continue-refused');

  await link(menu(page), 'Transactions').click();
  await page.reload();
  const reminder = page.getByText(`${name} would repeat the numbers`);
  await expect(reminder).toBeVisible();
  await screenshots(page, 'continue-reminder');
  await link(page, 'Enter its last number').click();
  await last.fill('48211');
  await button(page, 'Preview').click();
  await button(page, 'Continue from here').click();
  await answer(page, 'Continue numbering');
  await expect(reminder).toHaveCount(0);
  expect(await issue(name)).toBe('CONTINUED-048212');
});

test('a namespace offers nothing that must fail', async ({ page }) => {
  await open(page, '/namespaces/default');
  await expect(link(page, 'Edit')).toBeVisible();
  await expect(button(page, 'Delete')).toHaveCount(0);
  await expect(card(page, 'Request an ID')).toBeVisible();

  await button(page, 'Sign out').click();
  await expect(heading(page)).toHaveText('Sign in to Tidemark');
  await open(page, '/namespaces/default', (await newKey('reader')).secret);
  await expect(card(page, 'Rule')).toBeVisible();
  await expect(card(page, 'Request an ID')).toHaveCount(0);
  await screenshots(page, 'namespace-reader');
});

test('an opaque sequence is not offered to continue other numbers', async ({ page }) => {
  const name = unique('opaque');
  await open(page, '/new-namespace');
  await page.getByText('Something else').click();
  await field(page, 'Name').fill(name);
  const question = field(page, 'Has another system issued these numbers?');
  await question.selectOption('yes');
  await field(page, 'Template').fill(`${name}-{opaque:8}`);
  await expect(question).toHaveCount(0);
  await button(page, 'Create namespace').click();
  await link(page.getByRole('main'), 'Documents').click();
  await expect(link(page, 'Close the books')).toBeVisible();
  await expect(link(page, 'Continue numbering')).toHaveCount(0);
});

test('a recreated namespace names the limit that it keeps, and the editor clears it', async ({ page }) => {
  const name = unique('limited');
  await api(`PUT /v1/namespaces/${name}`, { kind: 'sequence', max: '77' });
  await api(`DELETE /v1/namespaces/${name}`);
  await open(page, '/namespaces');
  await link(page, 'New namespace').click();
  await field(page, 'Name').fill(name);
  await button(page, 'Create namespace').click();
  await expect(page.locator('#toasts')).toContainText('It keeps these fields of the deleted one: max.');

  await link(page, 'Edit').click();
  await page.getByText('More settings').click();
  await field(page, 'Last value').fill('');
  await button(page, 'Save changes').click();
  await expect.poll(async () => (await api<Namespace>(`GET /v1/namespaces/${name}`)).max).not.toBe('77');
});
