// Cancels a document, from its row or by its number.

/** @import { ListedDocument, SearchResult } from '#api' */
/** @import { ApiRequest } from '../../core/api.js' */
/** @import { Invoice } from './credit-note.js' */
import { html, nothing } from 'lit-html';
import { path } from '../../core/api.js';
import { href, navigate } from '../../core/router.js';
import { can } from '../../core/session.js';
import { ask, reportEnding } from '../../ui/dialog.js';
import { CANCEL_UNDOES_NOTHING } from '../compensations.js';

const STAYS = 'The number stays in the register and is never issued again.';
const IF_SENT = 'If the customer already has the invoice, issue a credit note instead.';
const REASON = { name: 'reason', label: 'Reason', required: true, hint: 'Auditors see it in the gap report.' };

/**
 * @param {string} namespace
 * @param {Pick<ListedDocument, 'id' | 'ref' | 'transaction' | 'state' | 'date'> & Invoice} document
 * @param {string | null | undefined} closedThrough the last day of the closed books
 * @param {() => void} reload
 */
export function cancelButton(namespace, document, closedThrough, reload) {
  const { id, transaction, state, date } = document;
  const closed = closedThrough && date && date <= closedThrough;
  if (state !== 'issued' || closed || !can('issue', namespace)) return nothing;
  const others = transaction ? ` This cancels all numbers of transaction ${transaction}. ${CANCEL_UNDOES_NOTHING}` : '';

  async function cancel() {
    const cancelled = await ask({
      title: `Cancel document ${id}?`,
      text: `${creditAdvice(document)} ${STAYS}${others} You can't undo this.`,
      fields: [REASON],
      confirm: 'Cancel document',
      destructive: true,
      request: ({ reason }) => cancellation(namespace, document, reason),
    });
    if (cancelled) reportEnding(cancelled, `Cancelled ${id}.`);
    reload();
  }
  return html`<button type="button" aria-label="Cancel ${id}" @click=${cancel}>Cancel</button>`;
}

/** @param {Invoice} document */
function creditAdvice({ corrects, corrections }) {
  if (corrects) return `It corrects ${corrects}, which is not cancelled with it.`;
  const notes = corrections?.filter((each) => each.state !== 'cancelled').map((each) => each.id);
  return notes?.length
    ? `It is already corrected by ${notes.join(', ')}, which stays valid. Cancelling it too would reverse it twice.`
    : IF_SENT;
}

/**
 * Leads to the document first, because a mistyped number is usually another customer's invoice.
 * @param {string} namespace
 */
export function cancelByNumberButton(namespace) {
  if (!can('issue', namespace)) return nothing;

  async function find() {
    /** @type {SearchResult | undefined} */
    const found = await ask({
      title: 'Cancel a document',
      text: 'You see its order and its date before you cancel it.',
      fields: [{ name: 'q', label: 'Number', required: true, hint: "As printed on the document, not the order's." }],
      confirm: 'Find document',
      request: ({ q }) => ({ path: '/v1/search', query: { q, namespace } }),
    });
    if (found) navigate(href('/search', { q: found.query, namespace }));
  }
  return html`<button type="button" @click=${find}>Cancel by number</button>`;
}

/**
 * Prefers the ref, which works for every kind of ID and during an upgrade.
 * @param {string} namespace
 * @param {Pick<ListedDocument, 'id' | 'ref' | 'transaction'>} document
 * @param {string | undefined} reason
 * @returns {ApiRequest}
 */
function cancellation(namespace, { id, ref, transaction }, reason) {
  const method = 'POST';
  if (transaction) return { method, path: path`/v1/transactions/${transaction}/cancel`, body: { reason } };
  // Browsers remove . and .. from a path, even if they are encoded.
  return ref && ref !== '.' && ref !== '..'
    ? { method, path: path`/v1/namespaces/${namespace}/refs/${ref}/cancel`, body: { reason } }
    : { method, path: path`/v1/namespaces/${namespace}/documents/cancel`, body: { id, reason } };
}
