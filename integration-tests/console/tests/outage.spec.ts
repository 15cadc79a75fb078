// Kills the cluster node by node, so no test can run after it.

import type { Page } from '@playwright/test';
import type { Cluster } from '#api';
import { api, nodes } from './support/cluster';
import {
  card,
  expect,
  findings,
  heading,
  health,
  link,
  menu,
  open,
  PHONE,
  rows,
  screenshot,
  status,
  test,
} from './support/console';

const [serving, ...others] = nodes;

/** Checks that the status and all nodes are on the first screen of a desktop and of a phone. */
async function expectStatus(page: Page, title: string, picture: string) {
  await expect(status(page).getByRole('heading')).toHaveText(title);
  await expect(status(page)).toBeInViewport({ ratio: 1 });
  await screenshot(page, picture);
  const desktop = page.viewportSize() ?? PHONE;
  await page.setViewportSize(PHONE);
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect(rows(page, 'Members').last()).toBeInViewport();
  await screenshot(page, `${picture}-narrow`);
  await page.emulateMedia({ colorScheme: 'light' });
  await page.setViewportSize(desktop);
}

test('an open console reports the loss of the leader, of the quorum and of its own node', async ({ page }) => {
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
    await expect(findings(page)).toContainText(`${leader.name} doesn't respond`);
    await expect(findings(page)).toContainText('Start it, or check the network');
    await expect(status(page)).toContainText('2 of 3 nodes are ready');
    await expect(rows(page, 'Members', /Leader/)).toHaveText([new RegExp(`${serving.name}|${follower.name}`)]);
    await expect(card(page, 'IDs per second').locator('.figure')).toHaveText(/^[1-9]/);
    await expect(page.getByRole('alert')).toHaveCount(0);
    await expectStatus(page, `The cluster is serving without ${leader.name}`, 'outage-leader');
  });

  await test.step('a second node dies, and with it the quorum', async () => {
    process.kill(follower.pid, 'SIGKILL');
    await expect(card(page, 'Critical')).toContainText('There is no quorum');
    await expect(findings(page)).toContainText(`Start ${leader.name} and ${follower.name}`);
    await expect(status(page)).toContainText('only 1 of 3 voters');
    await expect(findings(page)).not.toContainText('member replace');
    await expect(card(page, 'Error rate').locator('.figure.bad')).toHaveText(/[1-9].*%/);
    await expectStatus(page, 'The cluster has no quorum', 'outage-quorum');

    // The node stops issuing from memory only after a minute.
    await page.route('/health/issuing', (route) => route.fulfill({ status: 503, json: { status: 'down' } }));
    await expect(status(page)).toContainText(`${serving.name} issues no IDs`);

    await link(menu(page), 'Transactions').click();
    await expect(page.getByRole('alert')).toContainText(/quorum[\s\S]*Retrying/i);
    await expect(health(page)).toHaveText('No quorum');
    await screenshot(page, 'outage-list');

    await page.goto('/console/overview');
    await expect(findings(page)).toContainText('There is no quorum');
    await expect(rows(page, 'Members')).toHaveCount(3);
  });

  await test.step('the node that serves the console dies', async () => {
    process.kill(serving.pid, 'SIGKILL');
    await expect(page.getByRole('alert')).toContainText('open the console on another node');
    await expect(page.getByRole('alert')).toContainText('may be out of date');
    await expect(card(page, 'IDs per second')).toContainText('Unavailable');
    await expect(rows(page, 'Members', 'Unknown')).toHaveCount(3);
    await expect(page.locator('main .good')).toHaveCount(0);
    await expectStatus(page, "The cluster's status is unknown", 'outage-node');

    await link(menu(page), 'Namespaces').click();
    await expect(heading(page)).toHaveText('Namespaces');
    await expect(page.getByRole('alert')).toContainText('did not respond');
  });
});
