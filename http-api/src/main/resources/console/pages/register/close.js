// Closes the books up to a date, after showing what is unfinished, and reopens them.

/** @import { Gaps, Namespace, Transaction, TransactionPage } from '#api' */
/** @import { Resource, View } from '../../core/view.js' */
import { html, nothing } from 'lit-html';
import { ApiError, path } from '../../core/api.js';
import { here, href, navigate } from '../../core/router.js';
import { ask, toast } from '../../ui/dialog.js';
import { field, onSubmit } from '../../ui/form.js';
import { code, counted, relativeTime, time } from '../../ui/format.js';
import { transactionLink } from '../../ui/links.js';
import { card, loaded, notice } from '../../ui/parts.js';
import { table } from '../../ui/table.js';
import { ALL_PERIODS, registerTab } from './frame.js';
import { gapReport } from './gaps.js';

const GAPS_SHOWN_AT_FIRST = 5;

const TRANSACTIONS_MAX = 1000;
const EFFECT =
  "Documents dated up to that day can't be issued, imported, changed or cancelled. A later credit note can still correct them.";

/**
 * @param {View} view
 * @param {string} name
 */
export function closePage(view, name) {
  return registerTab(view, name, '/close', (namespace) => {
    const { through } = view.query;
    const closed = namespace.closed_through;
    const review = through ? reviewOf(view, namespace, through) : undefined;
    let edited = false;
    function onInput() {
      edited = true;
      view.redraw();
    }
    return () => html`
      ${card(
        closed ? `The books are closed through ${closed}` : 'The books are open',
        html`
          <p>Once you have filed a month or a year, enter its last day. ${EFFECT}</p>
          <form class="filters" aria-label="Closing date" @input=${onInput} @submit=${onSubmit((values) => navigate(here(values)))}>
            ${field({ name: 'through', label: 'Last day to close', type: 'date', value: through, required: true })}
            <button type="submit">Review</button>
          </form>`,
        closed ? html`<button type="button" @click=${() => reopen(namespace, closed)}>Reopen…</button>` : nothing,
      )}
      ${edited ? nothing : review?.()}`;
  });
}

/**
 * @param {View} view
 * @param {Namespace} namespace
 * @param {string} through
 */
function reviewOf(view, namespace, through) {
  const { name, closed_through: closed } = namespace;
  if (closed && through <= closed) return () => notice('info', `${through} is already closed`);

  const scope = { period: namespace.period ? ALL_PERIODS : undefined, to: through };
  /** @type {Resource<Gaps>} */
  const gaps = view.load({ path: path`/v1/namespaces/${name}/gaps`, query: scope });
  /** @type {Resource<TransactionPage>} */
  const open = view.load({
    path: '/v1/transactions',
    query: { state: 'open', namespace: name, limit: TRANSACTIONS_MAX },
  });
  /** @type {Resource<unknown>} */
  const dryRun = view.load({
    method: 'POST',
    path: path`/v1/namespaces/${name}/preview`,
    body: { closed_through: through },
  });
  const drawGaps = gapReport(view, namespace, scope, gaps.reload, GAPS_SHOWN_AT_FIRST);
  const closeButton = () => html`
    <div class="actions">
      <button type="button" class="primary" ?disabled=${!gaps.value || !open.value}
        @click=${() => gaps.value && close(namespace, through, gaps.value)}>Close through ${through}…</button>
    </div>`;
  return () => html`
    ${card(`Totals and gaps · to ${through}`, loaded(gaps, drawGaps))}
    ${card(
      'Open transactions',
      loaded(open, (page) => openTransactions(name, page)),
    )}
    ${loaded(dryRun, closeButton)}`;
}

/**
 * @param {string} name
 * @param {TransactionPage} page
 */
function openTransactions(name, { transactions, next_page_token: more }) {
  if (transactions.length === 0 && !more) return html`<p class="muted">None.</p>`;
  /** @param {Transaction} transaction */
  const dates = ({ reserved }) =>
    reserved
      .filter((each) => each.namespace === name)
      .map((each) => each.date ?? (each.number_at === 'commit' ? 'the day of its commit' : 'the day it was opened'))
      .join(', ');
  return html`
    <p class="muted">
      Those dated up to the last day to close must end first. If an order was paid, let your application commit it, or
      run ${code('tidemark tx commit ID')}. Otherwise, select it and void it. Later ones can stay open.
      ${more ? html`<a href=${href('/transactions', { namespace: name })}>There may be more.</a>` : nothing}
    </p>
    ${table('Open transactions', transactions, [
      ['Transaction', (each) => transactionLink(each.id)],
      ['Document date', dates, 'text'],
      ['Opened', (each) => time(each.opened_at)],
      ['Expires', (each) => relativeTime(each.expires_at)],
    ])}`;
}

/**
 * @param {Namespace} namespace
 * @param {string} through
 * @param {Gaps} report
 */
async function close(namespace, through, { unexplained }) {
  const missing = html`<strong>${counted(unexplained, 'number is', 'numbers are')} still missing without a reason.</strong>`;
  const saved = await ask({
    title: `Close the books through ${through}?`,
    text: html`${unexplained === '0' ? nothing : missing} ${EFFECT} An administrator can reopen the books.`,
    confirm: 'Close the books',
    request: () => change(namespace, through),
  });
  if (saved) finish(`Closed the books through ${through}.`);
}

/**
 * @param {Namespace} namespace
 * @param {string} closed
 */
async function reopen(namespace, closed) {
  const saved = await ask({
    title: 'Reopen the books?',
    text: 'Documents that you may have filed can then change. The audit log records who reopened the books.',
    fields: [
      { name: 'through', label: 'Keep closed through', type: 'date', hint: 'Leave it empty to reopen everything.' },
    ],
    confirm: 'Reopen the books',
    destructive: true,
    request: ({ through }) => {
      if (through && through >= closed) {
        throw new ApiError(422, { title: 'That reopens nothing', detail: `Choose a day before ${closed}.` });
      }
      return change(namespace, through || null);
    },
  });
  if (saved) finish('Reopened the books.');
}

/**
 * The condition keeps it from reopening what someone else has just closed.
 * @param {Namespace} namespace
 * @param {string | null} through
 */
function change({ name, generation }, through) {
  return {
    method: 'PATCH',
    path: path`/v1/namespaces/${name}`,
    headers: { 'If-Match': `"${generation}"` },
    body: { closed_through: through },
  };
}

/** @param {string} message */
function finish(message) {
  navigate(here({ through: null }), { replace: true });
  toast(message);
}
