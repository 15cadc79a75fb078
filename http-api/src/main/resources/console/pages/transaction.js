// One transaction: its numbers, and a timeline with its compensations.

/** @import { Compensation, CompensationPage, Transaction } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { path } from '../core/api.js';
import { href } from '../core/router.js';
import { can } from '../core/session.js';
import { ask, reportEnding } from '../ui/dialog.js';
import { code, count, NONE, prose, relativeTime, time, who } from '../ui/format.js';
import { namespaceLink, searchLink } from '../ui/links.js';
import { badge, card, facts, failure, loaded } from '../ui/parts.js';
import { table } from '../ui/table.js';
import { CANCEL_UNDOES_NOTHING, compensationBadge, compensationButtons, lastAttempt } from './compensations.js';

const REFRESH_MILLIS = 5000;
const IDS_SHOWN_MAX = 20;

/**
 * @param {View} view
 * @param {string} id
 * @returns {Page}
 */
export function transactionPage(view, id) {
  /** @type {Resource<Transaction>} */
  const transaction = view.load({ path: path`/v1/transactions/${id}` }, { every: REFRESH_MILLIS });
  /** @type {Resource<CompensationPage> | undefined} */
  const compensations = can('read')
    ? view.load({ path: '/v1/compensations', query: { transaction: id, limit: 1000 } }, { every: REFRESH_MILLIS })
    : undefined;

  function reload() {
    transaction.reload();
    compensations?.reload();
  }

  return {
    title: `Transaction ${id}`,
    actions: () => html`
      ${can('audit') ? html`<a class="button" href=${href('/search', { q: id })}>Events</a>` : nothing}
      ${transaction.value ? endButton(transaction.value, reload) : nothing}`,
    content: () =>
      loaded(
        transaction,
        (value) => html`
          <div class="columns">
            <div class="stack">${card('Summary', transactionFacts(value), badge(value.state))}${numbers(value)}</div>
            ${card('Timeline', html`${timeline(value, compensations?.value?.compensations ?? [], reload)}${failure(compensations?.error)}`)}
          </div>`,
      ),
  };
}

/** @param {Transaction} transaction */
export function transactionFacts(transaction) {
  return facts({
    Ref: code(transaction.ref),
    Opened: time(transaction.opened_at),
    Expires: relativeTime(transaction.expires_at),
    Ended: time(transaction.ended_at),
    By: who(transaction.by),
    Reason: prose(transaction.reason),
  });
}

/** @param {Transaction} transaction */
function numbers(transaction) {
  return transaction.reserved.length === 0 ? nothing : card('Numbers', numbersTable(transaction));
}

/** @param {Transaction} transaction */
export function numbersTable({ reserved, state }) {
  const unassigned = state === 'open' ? 'assigned at commit' : NONE;
  return table('Numbers', reserved, [
    ['Namespace', (row) => namespaceLink(row.namespace)],
    ['Count', (row) => count(row.count), 'number'],
    [
      'IDs',
      ({ ids, namespace }) =>
        ids?.length
          ? html`${ids.slice(0, IDS_SHOWN_MAX).map((id) => html`${searchLink(id, namespace)} `)}${ids.length > IDS_SHOWN_MAX ? '…' : ''}`
          : unassigned,
      'text',
    ],
  ]);
}

/**
 * Compensations appear once: where they were registered or, once they are due, where they ran.
 * @param {Transaction} transaction
 * @param {Compensation[]} compensations
 * @param {() => void} reload
 */
function timeline(transaction, compensations, reload) {
  const steps = compensations.toSorted((a, b) => a.step - b.step);
  const registered = steps.filter((each) => each.state === 'registered');
  const due = steps.filter((each) => each.state !== 'registered').reverse();
  // Only a committed transaction can be cancelled. The API then reports only the time of the cancellation.
  const commit = transaction.state === 'cancelled' ? html`<li><div>${badge('committed')}</div></li>` : nothing;
  const end =
    transaction.state === 'open'
      ? entry(html`<strong>Expires</strong> unless it is committed or voided`, transaction.expires_at)
      : entry(html`${badge(transaction.state)} <bdi>${transaction.reason}</bdi>`, transaction.ended_at);

  /** @param {Compensation} compensation */
  const step = (compensation) =>
    entry(
      html`<strong>Undo step ${compensation.step}</strong> ${compensationBadge(compensation)}`,
      compensation.changed_at,
      html`
        <small>${code(compensation.url)}</small>
        <small>${lastAttempt(compensation)}</small>
        <div class="actions">${compensationButtons(compensation, reload)}</div>`,
    );
  return html`
    <ol class="timeline">
      ${entry(html`<strong>Opened</strong>`, transaction.opened_at)}${registered.map(step)}${commit}${end}${due.map(step)}
    </ol>`;
}

/**
 * @param {unknown} title
 * @param {string | null | undefined} instant
 * @param {unknown} [details]
 */
function entry(title, instant, details = nothing) {
  return html`<li><div>${title}</div><small>${time(instant)}</small>${details}</li>`;
}

/**
 * @param {Transaction} transaction
 * @param {() => void} reload
 */
function endButton({ id, state, attempt, reserved }, reload) {
  const allowed = can('issue') && reserved.every(({ namespace }) => can('issue', namespace));
  if (!allowed || (state !== 'open' && state !== 'committed')) return nothing;
  const [verb, route, extra] = state === 'open' ? ['Void', 'void', { attempt }] : ['Cancel', 'cancel', {}];
  const undoing =
    state === 'open'
      ? "Its compensations are called, and your application can't commit or reopen it."
      : CANCEL_UNDOES_NOTHING;

  async function end() {
    const ended = await ask({
      title: `${verb} transaction ${id}?`,
      text: `Its numbers are never issued again. ${undoing} You can't undo this.`,
      fields: [{ name: 'reason', label: 'Reason', required: true }],
      confirm: `${verb} transaction`,
      destructive: true,
      request: ({ reason }) => ({
        method: 'POST',
        path: path`/v1/transactions/${id}/${route}`,
        body: { reason, ...extra },
      }),
    });
    if (ended) reportEnding(ended, `Ended transaction ${id}.`);
    reload();
  }
  return html`<button type="button" @click=${end}>${verb} transaction</button>`;
}
