import { nodes } from './support/cluster';
import { card, expect, fact, link, menu, open, rows, screenshot, test } from './support/console';

test('the overview shows findings with advice, the members, and charts of the live traffic', async ({ page }) => {
  await open(page, '/overview');
  const health = page.getByRole('region', { name: 'Health' });
  await expect(health).toContainText('Namespace gift-cards is running out of values');
  await expect(health).toContainText('tidemark namespace set gift-cards max=');
  await expect(link(health, 'Open gift-cards')).toBeVisible();

  await expect(rows(page, 'Members')).toContainText(['n1', 'n2', 'n3']);
  await expect(rows(page, 'Members', /Ready/)).toHaveCount(3);
  await expect(rows(page, 'Members', /Leader/)).toHaveCount(1);

  await expect(card(page, 'IDs per second').locator('.figure')).toHaveText(/^[1-9]/);
  await expect(card(page, 'Error rate').locator('.figure')).toHaveText('0%');
  // Only a chart's lines have a colour; its axes and grid are grey.
  const hasLine = (canvas: HTMLCanvasElement) => {
    const pixels = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data ?? [];
    return pixels.some((red, at) => at % 4 === 0 && pixels[at + 3] > 200 && Math.abs(red - pixels[at + 2]) > 100);
  };
  await expect(page.locator('canvas')).toHaveCount(3);
  for (const chart of await page.locator('canvas').all()) await expect.poll(() => chart.evaluate(hasLine)).toBe(true);

  // The README's picture needs a minute of history.
  if (process.env.CONSOLE_SCREENSHOTS) {
    for (let readings = 0; readings < 30; readings++) await page.waitForResponse('/v1/cluster/traffic');
    await page.mouse.move(0, 0);
    await screenshot(page, 'console', { fullPage: false });
  }
});

test('an enabled archive shows its mode, lag and last base, and then its failure', async ({ page }) => {
  // The demo has no archive.
  const writer = {
    node: 'n1',
    location: 's3://backups/tidemark',
    lag_entries: 12,
    lag_millis: 40,
    last_base: { index: 5, time: new Date(Date.now() - 7_200_000).toISOString(), size_bytes: 8 << 20 },
    error: '',
  };
  await page.route('/v1/cluster/archive', (route) =>
    route.fulfill({ json: { mode: 'sync', restorable: true, writer } }),
  );
  await open(page, '/overview');
  const archive = card(page, 'Archive');
  await expect(archive).toContainText('Restorable');
  await expect(fact(archive, 'Mode')).toHaveText('sync');
  await expect(fact(archive, 'Lag')).toHaveText('40 ms, 12 entries');
  await expect(fact(archive, 'Last base')).toHaveText(/2 hours ago, 8(\.0)? MiB/);

  writer.error = 'the store refused the connection';
  await expect(archive).toContainText('Failing');
  await expect(fact(archive, 'Error')).toHaveText(writer.error);
  await screenshot(page, 'overview-archive');
});

test('refunds that keep failing show on the overview and above the transactions', async ({ page }) => {
  await open(page, '/overview');
  await link(page.getByRole('region', { name: 'Health' }), 'Open order-9027').click();
  await expect(card(page, 'Timeline')).toContainText('status 503');

  await link(menu(page), 'Transactions').click();
  await link(page, 'Show them').click();
  await expect(rows(page, 'Pending compensations', /order-9027.*Failing/s)).toContainText('status 503');
});

test('when its node stops responding, the overview shows nothing green and links to the other nodes', async ({
  page,
}) => {
  await open(page, '/overview');
  await expect(card(page, 'Members')).toContainText('3 of 3 up');
  await page.route('/v1/**', (route) => route.abort());
  for (const { name, url } of nodes.slice(1)) {
    await expect(link(page, `Open the console on ${name}`)).toHaveAttribute('href', `${url}/console`);
  }
  await expect(card(page, 'Members')).toContainText('Out of date');
  await expect(page.locator('main .good')).toHaveCount(0);
  await screenshot(page, 'overview-stale');
});
