import { defineConfig } from '@playwright/test';

export default defineConfig({
  testDir: 'tests',
  outputDir: 'target/results',
  // All tests share one cluster. The limits are only reached after a failure, so they can be generous.
  workers: 1,
  timeout: 240_000,
  expect: { timeout: 45_000 },
  maxFailures: 5,
  forbidOnly: true,
  reporter: 'list',
  use: {
    actionTimeout: 45_000,
    viewport: { width: 1360, height: 850 },
    locale: 'en-GB',
    timezoneId: 'UTC',
    contextOptions: { reducedMotion: 'reduce' },
    screenshot: 'only-on-failure',
    launchOptions: {
      executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
      args: [
        '--disable-background-networking',
        '--disable-gpu',
        '--no-proxy-server',
        '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
      ],
    },
  },
  // The outage test kills the cluster, so it runs last.
  projects: process.env.README_PICTURE
    ? [{ name: 'picture', testMatch: 'readme-picture.ts' }]
    : [
        { name: 'console', testIgnore: 'outage.spec.ts' },
        { name: 'outage', testMatch: 'outage.spec.ts' },
      ],
});
