import { newKey } from './support/cluster';
import { button, expect, link, open, screenshot, test } from './support/console';

test('the API reference sends a real request with a key', async ({ page }) => {
  const { secret } = await newKey('issuer');
  await open(page, '', secret);
  await link(page, 'API reference').click();

  await page.locator('button.authorize').click();
  const bearer = page.locator('.auth-container', { hasText: 'Bearer' }).first();
  await bearer.getByRole('textbox').fill(secret);
  await bearer.getByRole('button', { name: 'Apply credentials' }).click();
  await button(bearer, 'Close').click();

  await expect(link(page, 'Open the console')).toBeVisible();
  const operation = page.locator('.opblock-post', { has: page.locator('[data-path="/generate"]') });
  await operation.locator('.opblock-summary-control').click();
  await expect(operation).toContainText('Requires the permission issue');
  await button(operation, 'Try it out').click();
  await button(operation, 'Execute').click();

  const response = operation.locator('.live-responses-table tbody');
  await expect(response.locator('.response-col_status')).toHaveText('200');
  await expect(response).toContainText(/[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-/);
  await screenshot(page, 'api-reference', { fullPage: false });
});
