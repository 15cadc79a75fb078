// The list of transactions.

/** @import { CompensationPage, Transaction, TransactionPage } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { href } from '../core/router.js';
import { filters } from '../ui/form.js';
import { code, counted, NONE, relativeTime, time } from '../ui/format.js';
import { transactionLink } from '../ui/links.js';
import { badge, empty, loaded, notice, tabs } from '../ui/parts.js';
import { pagedTable } from '../ui/table.js';

const STATES = ['open', 'committed', 'voided', 'expired', 'cancelled', 'unknown', 'any'];
const REFRESH_MILLIS = 10_000;

/** @param {string} current */
export function transactionTabs(current) {
  const links = [
    { name: 'Transactions', page: '/transactions' },
    { name: 'Compensations', page: '/compensations' },
  ];
  return tabs(links.map((link) => ({ ...link, current: link.page === current })));
}

/**
 * @param {View} view
 * @returns {Page}
 */
export function transactionsPage(view) {
  const { state = 'open', namespace, page } = view.query;
  /** @type {Resource<TransactionPage>} */
  const list = view.load(
    {
      path: '/v1/transactions',
      query: { state: state === 'any' ? null : state, namespace, page_token: page, limit: 50 },
    },
    { every: state === 'open' ? REFRESH_MILLIS : undefined },
  );
  /** @type {Resource<CompensationPage>} */
  const failing = view.load({ path: '/v1/compensations', query: { failing: 'true', limit: 1 } });
  const showThem = html`<a href=${href('/compensations')}>Show them</a>`;
  return {
    title: 'Transactions',
    content: () => html`
      ${transactionTabs('/transactions')}
      ${failing.value?.compensations.length ? notice('warning', 'Some refunds or other compensations keep failing', showThem) : nothing}
      <section class="card">
        ${filters(view, [
          { name: 'state', label: 'State', options: STATES, value: state },
          { name: 'namespace', label: 'Namespace', placeholder: 'all' },
        ])}
        ${page || list.value?.next_page_token ? html`<p class="muted">A list of several pages is not sorted by time. The audit log is.</p>` : nothing}
        ${loaded(list, (value) =>
          pagedTable({
            name: 'Transactions',
            rows: page || value.next_page_token ? value.transactions : value.transactions.toSorted(newestFirst),
            next: value.next_page_token,
            whenEmpty: empty(
              state === 'any' ? 'No transactions' : `No ${state} transactions`,
              'Change the filters, or search for a transaction by its id.',
            ),
            columns: [
              ['Transaction', (row) => transactionLink(row.id)],
              ['State', (row) => badge(row.state)],
              ['Ref', (row) => code(row.ref), 'text'],
              ['Reserves', reservations, 'text'],
              ['Opened', (row) => time(row.opened_at)],
              state === 'open'
                ? ['Expires', (row) => relativeTime(row.expires_at)]
                : ['Ended', (row) => time(row.ended_at)],
            ],
          }),
        )}
      </section>`,
  };
}

/** @type {(a: Transaction, b: Transaction) => number} */
const newestFirst = (a, b) => Date.parse(b.opened_at) - Date.parse(a.opened_at);

/** @param {Transaction} transaction */
function reservations({ reserved }) {
  return reserved.map(({ count, namespace }) => `${counted(count, 'ID')} from ${namespace}`).join(', ') || NONE;
}
