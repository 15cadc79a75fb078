// Compensations, by default those that are due and haven't succeeded.

/** @import { Compensation, CompensationPage } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { path } from '../core/api.js';
import { here } from '../core/router.js';
import { can } from '../core/session.js';
import { ask, reportEnding, toast } from '../ui/dialog.js';
import { filters } from '../ui/form.js';
import { code, counted, label, relativeTime, time, who } from '../ui/format.js';
import { transactionLink } from '../ui/links.js';
import { badge, card, loaded } from '../ui/parts.js';
import { pagedTable } from '../ui/table.js';
import { transactionTabs } from './transactions.js';

const REFRESH_MILLIS = 10_000;

/** For the dialogs that cancel a committed transaction. */
export const CANCEL_UNDOES_NOTHING = 'No compensation is called: refund any payment separately.';

/**
 * @param {View} view
 * @returns {Page}
 */
export function compensationsPage(view) {
  const { state } = view.query;
  const lists = (state ? [state] : ['dead', 'pending']).map((each) => listOf(view, each));
  return {
    title: 'Compensations',
    content: () => html`
      ${transactionTabs('/compensations')}
      <p class="muted">A compensation undoes one step of a transaction that failed. A refund is an example.</p>
      ${filters(view, [
        {
          name: 'state',
          label: 'State',
          options: [['', 'unfinished'], ['dead', 'dead letters'], 'pending', 'registered', 'done', 'dismissed'],
        },
      ])}
      ${lists.map((draw) => draw())}`,
  };
}

/**
 * @param {View} view
 * @param {string} state
 */
function listOf(view, state) {
  const alone = view.query.state === state;
  /** @type {Resource<CompensationPage>} */
  const list = view.load(
    { path: '/v1/compensations', query: { state, page_token: view.query.page, limit: 50 } },
    { every: state === 'pending' ? REFRESH_MILLIS : undefined },
  );
  const name = state === 'dead' ? 'Dead letters' : `${label(state)} compensations`;
  const hint =
    state === 'dead' ? 'A compensation becomes one after about a day of failed attempts, or after a restore.' : '';
  return () =>
    card(
      name,
      loaded(list, (value) =>
        pagedTable({
          name,
          rows: value.compensations,
          next: alone ? value.next_page_token : null,
          whenEmpty: html`<p class="muted">No ${name.toLowerCase()}. ${hint}</p>`,
          columns: [
            ['Transaction', (row) => transactionLink(row.transaction)],
            ['Step', (row) => row.step, 'number'],
            ['State', compensationBadge],
            ['Destination', (row) => html`${code(row.url)}<small>${lastAttempt(row)}</small>`, 'text'],
            ['Changed', (row) => time(row.changed_at)],
            ['Actions', (row) => compensationButtons(row, list.reload), 'buttons'],
          ],
        }),
      ),
      !alone && list.value?.next_page_token ? html`<a class="button" href=${here({ state })}>Show all</a>` : nothing,
    );
}

/**
 * The API calls a step pending as soon as its transaction fails, even while later steps must be undone first.
 * @param {Compensation} compensation
 */
function isWaiting({ state, attempts, next_attempt_at: next }) {
  return state === 'pending' && attempts === 0 && !next;
}

/** @param {Compensation} compensation */
export function compensationBadge(compensation) {
  const { state, last_status: status, reason } = compensation;
  if (isWaiting(compensation)) return badge('waiting');
  return state === 'pending' && (status || reason) ? badge('failing', 'warning') : badge(state);
}

/** @param {Compensation} compensation */
export function lastAttempt(compensation) {
  if (isWaiting(compensation)) return 'Later steps are undone first.';
  const { attempts, last_status: status, reason, next_attempt_at: next, state, by } = compensation;
  const summary = [attempts > 0 && counted(attempts, 'attempt'), status && `status ${status}`, reason];
  return html`<bdi>${summary.filter(Boolean).join(' · ')}</bdi> ${next ? html`<div>Next attempt ${relativeTime(next)}</div>` : nothing}
    ${state === 'dismissed' && by ? html`<div>Dismissed by ${who(by)}</div>` : nothing}`;
}

/**
 * @param {Compensation} compensation
 * @param {() => void} reload
 */
export function compensationButtons({ id, state, url, next_attempt_at: next }, reload) {
  if (!can('manage') || (state !== 'dead' && state !== 'pending')) return nothing;

  async function retry() {
    /** @type {Compensation | undefined} */
    const retried = await ask({
      title: 'Retry this compensation?',
      text: html`Tidemark calls ${code(url)} again now.`,
      confirm: 'Retry now',
      request: () => ({ method: 'POST', path: path`/v1/compensations/${id}/retry` }),
    });
    if (retried) toast(`The compensation ${retried.state === 'done' ? 'has succeeded' : 'is being retried'}.`);
    reload();
  }

  async function dismiss() {
    const dismissed = await ask({
      title: 'Dismiss this compensation?',
      text: html`Tidemark stops calling ${code(url)}. Do this once the step has been undone in another way. You can't retry it afterwards.`,
      fields: [{ name: 'reason', label: 'Reason', required: true }],
      confirm: 'Dismiss compensation',
      destructive: true,
      request: ({ reason }) => ({ method: 'POST', path: path`/v1/compensations/${id}/dismiss`, body: { reason } }),
    });
    if (dismissed) reportEnding(dismissed, 'Dismissed the compensation.');
    reload();
  }

  // Without a next attempt, a pending step is waiting for later ones or is being called.
  const retryButton = state === 'dead' || next ? html`<button type="button" @click=${retry}>Retry</button>` : nothing;
  return html`${retryButton} <button type="button" @click=${dismiss}>Dismiss</button>`;
}
