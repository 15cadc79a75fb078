import { api, unique } from './support/cluster';
import {
  answer,
  button,
  card,
  expect,
  fact,
  field,
  heading,
  link,
  open,
  rows,
  screenshots,
  test,
} from './support/console';

test('unprinted series are created, listed, looked up and deleted', async ({ page }) => {
  const name = unique('chat');
  await open(page, '/new-namespace');
  await page.getByRole('radio', { name: 'Counter for each entity' }).check();
  await field(page, 'Name').fill(name);
  await expect(field(page, 'Template')).toHaveCount(0);
  await expect(card(page, 'Preview').getByRole('listitem').first()).toHaveText('1');
  await screenshots(page, 'series-new');
  await button(page, 'Create namespace').click();
  await expect(heading(page)).toHaveText(name);
  await expect(card(page, 'Series')).toContainText('No series yet');
  await expect(link(page.getByRole('main'), 'Documents')).toHaveCount(0);

  await api('POST /generate', { namespace: name, series: ['ann@example.com', '..', 'ann@example.com'] });
  await link(page, 'Edit').click();
  await field(page, 'Description').fill('Messages');
  await button(page, 'Save changes').click();
  await expect(fact(page, 'Kind')).toHaveText('sequence · unprinted series');
  await expect(rows(page, 'Series')).toHaveText([/\.\.\s*1/, /ann@example\.com\s*2/]);
  await screenshots(page, 'series');

  await field(page, 'Exact name').fill('..');
  await expect(rows(page, 'Series')).toHaveCount(1);
  await button(page, 'Delete ..').click();
  await answer(page, 'Delete series');
  await expect(card(page, 'Series')).toContainText('No such series');
  await field(page, 'Exact name').fill('');
  await expect(rows(page, 'Series')).toHaveText([/ann@example\.com/]);
});
