import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Page } from '@playwright/test';
import { api, issue, newSequence, rootKey, unique } from './support/cluster';
import { answer, button, dialog, expect, field, open, search, test, visit } from './support/console';

/** A shell that interpreted any of this would send another text. */
const AWKWARD = `it's "$(echo x)" \`echo y\` $HOME \\ ! & [1-2] {a,b} #?%20`;

/** Runs the view's commands as a user would, and returns what each printed. */
async function runCommands(page: Page) {
  await button(page, 'Show curl').click();
  await expect(dialog(page)).toContainText('curl');
  const commands = await dialog(page).locator('pre').allInnerTexts();
  await answer(page, 'Close');
  const outputs = [];
  for (const command of commands) {
    expect(command).not.toContain(rootKey);
    const env = { PATH: process.env.PATH, TIDEMARK_API_KEY: rootKey };
    outputs.push((await promisify(execFile)('sh', ['-c', `${command} --fail-with-body`], { env })).stdout);
  }
  return outputs;
}

test("a view's commands return its data", async ({ page }) => {
  await open(page, '/documents/invoices?state=cancelled&order=oldest');
  const [namespace, documents, gaps] = (await runCommands(page)).map((output) => JSON.parse(output));
  expect(namespace.name).toBe('invoices');
  expect(documents.documents).toMatchObject([{ ref: 'order-8031' }, { ref: 'order-8168' }, { ref: 'order-9004' }]);
  expect(gaps.gaps[0].reason).toBe('A test order, never sent');

  await visit(page, '/namespaces/orders?tenant=outlet');
  expect(await runCommands(page)).toEqual([
    expect.stringContaining('OUT-{seq:6}'),
    expect.stringContaining('OUT-000001'),
  ]);
});

test('quotes and substitutions in a query reach the node unchanged', async ({ page }) => {
  const ref = `${unique('ref')} ${AWKWARD}`;
  const id = await issue(await newSequence('quoted'), ref);
  await open(page, '/search');
  await search(page, ref);
  const [result] = await runCommands(page);
  expect(JSON.parse(result)).toMatchObject({ query: ref, matches: [{ document: { id } }] });
});

test("the editor's command stores what the form shows", async ({ page }) => {
  const name = unique('scripted');
  await open(page, '/new-namespace');
  await page.getByText('Something else').click();
  await field(page, 'Name').fill(name);
  await field(page, 'Description').fill(AWKWARD);
  await runCommands(page);
  expect(await api(`GET /v1/namespaces/${name}`)).toMatchObject({ kind: 'sequence', description: AWKWARD });
});
