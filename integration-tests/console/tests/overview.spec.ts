import type { Cluster } from '#api';
import { api, newKey, nodes } from './support/cluster';
import {
  card,
  expect,
  fact,
  findings,
  health,
  link,
  menu,
  open,
  PHONE,
  rows,
  screenshot,
  status,
  test,
  visit,
} from './support/console';

test('the overview shows findings with advice, the members, and charts of the live traffic', async ({ page }) => {
  await open(page, '/overview');
  await expect(status(page).getByRole('heading')).toHaveText('The cluster is serving');
  const warnings = card(page, 'Warnings');
  await expect(warnings).toContainText('Namespace gift-cards is running out of values');
  await expect(warnings).toContainText('tidemark namespace set gift-cards max=');
  await expect(link(warnings, 'Open gift-cards')).toBeVisible();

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
  await link(findings(page), 'Open order-9027').click();
  await expect(card(page, 'Timeline')).toContainText('status 503');

  await link(menu(page), 'Transactions').click();
  await link(page, 'Show them').click();
  await expect(rows(page, 'Pending compensations', /order-9027.*Failing/s)).toContainText('status 503');
});

test('when its node stops responding, the overview shows nothing green and links to the other nodes', async ({
  page,
}) => {
  await open(page, '/overview');
  await expect(status(page)).toContainText('3 of 3 nodes are ready');
  await page.route('/v1/**', (route) => route.abort());
  for (const { name, url } of nodes.slice(1)) {
    await expect(link(page.getByRole('alert'), `Open the console on ${name}`)).toHaveAttribute(
      'href',
      `${url}/console`,
    );
  }
  await expect(status(page)).toContainText('Out of date');
  await expect(health(page)).toHaveText('No response');
  await expect(page.locator('main .good')).toHaveCount(0);
  await screenshot(page, 'overview-stale');

  await link(menu(page), 'Namespaces').click();
  await expect(page.getByRole('alert').getByRole('link')).toHaveCount(2);
});

test('findings are grouped by severity, below the status and the nodes', async ({ page }) => {
  const found = [
    { severity: 'critical', check: 'disk', node: 'n2', message: 'The disk of n2 is 95% full', advice: 'Free space' },
    ...Array.from({ length: 8 }, (_, n) => ({ severity: 'warning', check: 'keys', message: `Key ${n} expires` })),
    { severity: 'ok', check: 'lag', message: 'The members are up to date' },
  ];
  await page.route('/v1/cluster/findings', (route) => route.fulfill({ json: { findings: found } }));
  await open(page, '/overview', (await newKey('monitor')).secret);
  await expect(findings(page).getByRole('heading')).toHaveText(['Critical 1', 'Warnings 8']);
  await expect(card(page, 'Critical').getByRole('listitem')).toHaveText([/95% full.*Free space/]);
  await expect(findings(page)).not.toContainText('up to date');
  await expect(status(page)).toContainText('The cluster is serving, but needs attention');
  await expect(status(page)).toBeInViewport({ ratio: 1 });
  await screenshot(page, 'overview-critical');
  await page.setViewportSize(PHONE);
  await expect(status(page)).toBeInViewport({ ratio: 1 });

  found.splice(0, 9, { severity: 'ok', check: 'disk', message: 'The disks have room' });
  await expect(status(page)).toContainText('All 2 checks pass');
  await expect(findings(page).getByRole('heading')).toHaveCount(0);
});

test("every page shows the cluster's health", async ({ page }) => {
  await open(page, '/namespaces');
  await expect(health(page)).toHaveText('Serving');
  // Draining a node for real would fail the sample shop's requests.
  const cluster = await api<Cluster>('GET /v1/cluster');
  for (const member of cluster.members) member.draining = member.name === 'n3';
  await page.route('/v1/cluster', (route) => route.fulfill({ json: cluster }));
  await expect(health(page)).toHaveText('2 of 3 serving');
  await visit(page, '/audit');
  await health(page).getByRole('link').click();
  await expect(status(page).getByRole('heading')).toHaveText('The cluster is serving without n3');
});

test("a key that may not monitor the cluster sees the health of the console's node", async ({ page }) => {
  await open(page, '/namespaces', (await newKey('reader')).secret);
  await expect(health(page)).toHaveText('Node ready');
  await expect(health(page).getByRole('link')).toHaveCount(0);
  await page.route('/health/readiness', (route) => route.fulfill({ status: 503, json: { status: 'down' } }));
  await page.reload();
  await expect(health(page)).toHaveText('Node not ready');
});

test("on a phone, a member's certificate stands beside its label", async ({ page }) => {
  // The demo has no TLS.
  const cluster = await api<Cluster>('GET /v1/cluster');
  for (const member of cluster.members) member.peer_certificate_ends = new Date(Date.now() + 1e9).toISOString();
  await page.route('/v1/cluster', (route) => route.fulfill({ json: cluster }));
  await page.setViewportSize(PHONE);
  await open(page, '/overview');
  const cell = rows(page, 'Members').first().locator('[data-heading="Certificate expires"]');
  await expect(cell).toHaveText('in 12 days');
  const layout = await cell.evaluate((element) => {
    const label = getComputedStyle(element, '::before');
    const indent = (element.querySelector('time')?.getBoundingClientRect().x ?? 0) - element.getBoundingClientRect().x;
    return { label: label.content, room: indent - Number.parseFloat(label.width) };
  });
  expect(layout.label).toBe('"Certificate expires"');
  expect(layout.room).toBeGreaterThan(0);
  await screenshot(page, 'overview-certificates');
});
