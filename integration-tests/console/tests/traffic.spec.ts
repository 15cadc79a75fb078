import { newKey, newSequence, send, unique } from './support/cluster';
import { expect, link, open, rows, test } from './support/console';

test('the busiest namespaces and keys are listed, as far as a key may see them', async ({ page }) => {
  const name = await newSequence('busy');
  const { id, secret } = await newKey('admin', { namespaces: [name] });
  for (let i = 0; i < 3; i++) await send('POST /generate', { namespace: name, count: 5 }, secret);

  await open(page, '/namespaces', secret);
  await link(page, 'Traffic').click();
  await expect(rows(page, 'Busiest')).toHaveText([new RegExp(`${name}\\s*default`)], { timeout: 20_000 });
  await link(page, 'By API key').click();
  await expect(rows(page, 'Busiest')).toHaveText([new RegExp(`key:${id}`)]);
});

test('a failed request for IDs names its key, and a note explains why a fast one is missing', async ({ page }) => {
  const name = unique('missing');
  const { id, secret } = await newKey('issuer');
  await send('POST /generate', { namespace: name }, secret);
  await open(page, `/logs?path=generate&namespace=${name}`);
  await expect(rows(page, 'Requests')).toHaveText([new RegExp(`404\\s*POST /generate\\s*${name}`)]);
  await expect(rows(page, 'Requests').getByTitle(`key:${id}`)).toBeVisible();

  await page.goto(`/console/logs?request_id=${unique('fast')}`);
  await expect(page.locator('.empty')).toContainText('kept only if they fail or take 100 ms or more');
});
