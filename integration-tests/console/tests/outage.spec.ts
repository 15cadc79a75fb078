// Kills the cluster node by node, so no test can run after it.

import type { Cluster } from '#api';
import { api, nodes } from './support/cluster';
import { card, expect, heading, link, menu, open, rows, screenshot, test } from './support/console';

const [serving, ...others] = nodes;

test('an open console reports the loss of the leader, of the quorum and of its own node', async ({ page }) => {
  const health = page.getByRole('region', { name: 'Health' });
  const [leader, follower] = others;
  await expect(async () => {
    if ((await api<Cluster>('GET /v1/cluster')).leader !== leader.name) {
      await api('POST /v1/cluster/transfer-leader', { to: leader.name });
    }
    expect((await api<Cluster>('GET /v1/cluster')).leader).toBe(leader.name);
  }).toPass();
  await open(page, '/overview');
  await expect(rows(page, 'Members', /Leader/)).toHaveCount(1);

  await test.step('the leader dies, and another takes over', async () => {
    process.kill(leader.pid, 'SIGKILL');
    await expect(health).toContainText(`${leader.name} doesn't respond`);
    await expect(health).toContainText('Start it, or check the network');
    await expect(card(page, 'Members')).toContainText('2 of 3 up');
    await expect(rows(page, 'Members', /Leader/)).toHaveText([new RegExp(`${serving.name}|${follower.name}`)]);
    await expect(card(page, 'IDs per second').locator('.figure')).toHaveText(/^[1-9]/);
    await expect(page.getByRole('alert')).toHaveCount(0);
    await screenshot(page, 'outage-leader');
  });

  await test.step('a second node dies, and with it the quorum', async () => {
    process.kill(follower.pid, 'SIGKILL');
    await expect(health).toContainText('There is no quorum');
    await expect(health).toContainText(`Start ${leader.name} and ${follower.name}`);
    await expect(card(page, 'Members')).toContainText('1 of 3 up');
    await expect(health).not.toContainText('member replace');
    await expect(card(page, 'Error rate').locator('.figure.bad')).toHaveText(/[1-9].*%/);
    await screenshot(page, 'outage-quorum');

    await link(menu(page), 'Transactions').click();
    await expect(page.getByRole('alert')).toContainText(/quorum[\s\S]*Retrying/i);
    await screenshot(page, 'outage-list');

    await page.goto('/console/overview');
    await expect(health).toContainText('There is no quorum');
    await expect(rows(page, 'Members')).toHaveCount(3);
  });

  await test.step('the node that serves the console dies', async () => {
    process.kill(serving.pid, 'SIGKILL');
    await expect(health.getByRole('alert')).toContainText('open the console on another node');
    await expect(health.getByRole('alert')).toContainText('may be out of date');
    await expect(card(page, 'IDs per second')).toContainText('Unavailable');
    await expect(rows(page, 'Members', 'Unknown')).toHaveCount(3);
    await expect(page.locator('main .good')).toHaveCount(0);
    await screenshot(page, 'outage-node');

    await link(menu(page), 'Namespaces').click();
    await expect(heading(page)).toHaveText('Namespaces');
    await expect(page.getByRole('alert')).toContainText('did not respond');
  });
});
