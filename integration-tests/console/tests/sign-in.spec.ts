import { generateKeyPairSync, sign } from 'node:crypto';
import { api, newKey, rootKey, unique } from './support/cluster';
import { button, expect, field, heading, link, menu, open, rows, signIn, test } from './support/console';

test('a wrong key is refused with a reason, and the right one then works', async ({ page }) => {
  await page.goto('/console');
  await signIn(page, 'Schlüssel');
  await expect(page.getByRole('alert')).toContainText('Paste the whole API key');

  await signIn(page, rootKey.slice(0, -3));
  await expect(page.getByRole('alert')).toContainText(/Request \w+-\w+/);
  expect(await page.evaluate(() => sessionStorage.length)).toBe(0);

  await signIn(page, rootKey);
  await expect(heading(page)).toHaveText('Overview');
});

test('a key may be pasted with spaces, quotes or its header, and signing out forgets it', async ({ page }) => {
  const { secret } = await newKey('reader');
  await page.goto('/console');
  for (const pasted of [`  ${secret} `, `"${secret}"`, `Bearer ${secret}`, `'Authorization: Bearer ${secret}'`]) {
    await signIn(page, pasted);
    await expect(page.getByRole('banner')).toContainText('Test of reader');
    expect(await page.evaluate(() => JSON.stringify([localStorage, document.cookie, location]))).not.toContain(secret);

    await button(page, 'Sign out').click();
    await expect(heading(page)).toHaveText('Sign in to Tidemark');
    expect(await page.evaluate(() => sessionStorage.length)).toBe(0);
  }
  await page.goBack();
  await expect(heading(page)).toHaveText('Sign in to Tidemark');
});

test('a token signs in with the rights of its key', async ({ page }) => {
  const { secret } = await newKey('reader');
  const { token } = await api<{ token: string }>('POST /v1/tokens', { expires_in: '1h' }, secret);
  await open(page, '/namespaces?search=invoices', token);
  await expect(rows(page, 'Namespaces')).toContainText(['invoices']);
  await expect(menu(page).getByRole('link')).toHaveText(['Namespaces', 'Documents', 'Transactions']);
});

test("an identity provider's token signs in, until the provider is no longer trusted", async ({ page }) => {
  const name = unique('sso');
  const [iss, aud] = [`https://${name}.example`, 'tidemark'];
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  await api(`PUT /v1/token-issuers/${name}`, {
    issuer: iss,
    audience: aud,
    algorithms: ['ES256'],
    subjects: ['ann'],
    grants: [{ role: 'admin' }],
    jwks: { keys: [{ ...publicKey.export({ format: 'jwk' }), kid: 'k1' }] },
  });
  const now = Math.floor(Date.now() / 1000);
  const signed = [
    { alg: 'ES256', kid: 'k1' },
    { iss, aud, sub: 'ann', iat: now, exp: now + 900 },
  ]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
  const signature = sign('sha256', Buffer.from(signed), { key: privateKey, dsaEncoding: 'ieee-p1363' });

  await open(page, '/keys', `${signed}.${signature.toString('base64url')}`);
  await expect(page.getByRole('banner')).toContainText(`token:${name}:ann`);
  // Only an API key can change keys.
  await expect(rows(page, 'API keys')).not.toHaveCount(0);
  await expect(page.getByRole('main').getByRole('button', { name: /^(New key|Rotate|Revoke)/ })).toHaveCount(0);

  await api(`DELETE /v1/token-issuers/${name}`);
  await page.reload();
  await expect(heading(page)).toHaveText('Sign in to Tidemark');
});

test('a shared URL survives signing in and reloading', async ({ page }) => {
  await open(page, '/documents/invoices?state=cancelled');
  await expect(field(page, 'State')).toHaveValue('cancelled');
  await page.reload();
  await expect(rows(page, 'Documents', 'order-9004')).toContainText('Cancelled');
  await expect(rows(page, 'Documents', 'Issued')).toHaveCount(0);
});

test('a link that is opened in a new tab needs no second sign-in', async ({ page }) => {
  await open(page, '/search');
  const [tab] = await Promise.all([
    page.context().waitForEvent('page'),
    link(menu(page), 'Transactions').click({ modifiers: ['ControlOrMeta'] }),
  ]);
  await expect(heading(tab)).toHaveText('Transactions');
  await tab.close();
});

test('revoking the key of an open console hides its data and asks for another key', async ({ page }) => {
  const { id, secret } = await newKey('monitor');
  await open(page, '/overview', secret);
  await api(`DELETE /v1/keys/${id}`);

  await expect(heading(page)).toHaveText('Sign in to Tidemark');
  await expect(page.getByRole('alert')).toBeVisible();
  await expect(page.getByRole('table')).toHaveCount(0);
  await signIn(page, rootKey);
  await expect(rows(page, 'Members')).toHaveCount(3);
});

test('a browser that opens / or /logs reaches the console', async ({ page }) => {
  await page.goto('/');
  await expect(page).toHaveURL('/console');

  await page.goto('/logs?path=generate');
  await signIn(page, rootKey);
  await expect(heading(page)).toHaveText('Recent requests');
  await expect(field(page, 'Path contains')).toHaveValue('generate');
});

test('an unknown address says so and keeps the menu', async ({ page }) => {
  await open(page, '/no/such/page');
  await expect(heading(page)).toHaveText('Page not found');
  await link(menu(page), 'Namespaces').click();
  await expect(heading(page)).toHaveText('Namespaces');
});
