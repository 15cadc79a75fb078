import { card, expect, open, rows, screenshot, test } from './support/console';

test('the overview shows findings with advice, the members, and charts of the live traffic', async ({ page }) => {
  await open(page, '/overview');
  const health = page.getByRole('region', { name: 'Health' });
  await expect(health).toContainText('Namespace gift-cards is running out of values');
  await expect(health).toContainText('Raise max or widen the template');

  await expect(rows(page, 'Members')).toContainText(['n1', 'n2', 'n3']);
  await expect(rows(page, 'Members', /Ready/)).toHaveCount(3);
  await expect(rows(page, 'Members', /Leader/)).toHaveCount(1);

  await expect(card(page, 'IDs per second').locator('.figure')).toHaveText(/^[1-9]/);
  // Only a chart's lines have a colour; its axes and grid are grey.
  const hasLine = (canvas: HTMLCanvasElement) => {
    const pixels = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data ?? [];
    return pixels.some((red, at) => at % 4 === 0 && pixels[at + 3] > 200 && Math.abs(red - pixels[at + 2]) > 100);
  };
  await expect(page.locator('canvas')).toHaveCount(2);
  for (const chart of await page.locator('canvas').all()) await expect.poll(() => chart.evaluate(hasLine)).toBe(true);

  // The README's picture needs a minute of history.
  if (process.env.CONSOLE_SCREENSHOTS) {
    for (let readings = 0; readings < 30; readings++) await page.waitForResponse('/v1/cluster/traffic');
    await screenshot(page, 'console');
  }
});
