// Numbers a credit note for a document. Its ref makes the request safe to repeat.

/** @import { Generated, ListedDocument, Namespace, NamespacePage } from '#api' */
/** @import { Field, FormValues } from '../../ui/form.js' */
import { html, nothing } from 'lit-html';
import { ApiError, call } from '../../core/api.js';
import { can } from '../../core/session.js';
import { ask, inform, toast, warningsOf } from '../../ui/dialog.js';
import { copyable } from '../../ui/parts.js';
import { CHOICES_MAX, isGapless } from './frame.js';

/** @typedef {Pick<ListedDocument, 'id' | 'state'> & Partial<Pick<ListedDocument, 'corrects' | 'corrections'>>} Invoice */

/**
 * @param {string} namespace
 * @param {Invoice} invoice
 * @param {() => void} reload
 */
export function creditNoteButton(namespace, invoice, reload) {
  if (invoice.state !== 'issued' || invoice.corrects || !can('issue')) return nothing;

  async function start() {
    const page = location.href;
    try {
      const registers = await registersFor(namespace);
      // While the list was loading, the user may have clicked again or left.
      if (location.href !== page || document.querySelector('dialog')) return;
      const note = await issue(namespace, invoice, registers);
      reload();
      if (note) await announce(invoice, note);
    } catch (thrown) {
      toast(ApiError.of(thrown).message);
    }
  }
  return html`<button type="button" aria-label="Credit note for ${invoice.id}" @click=${start}>Credit note</button>`;
}

/**
 * Returns the registers that can number the credit note, or none if they can't all be listed.
 * @param {string} own the invoice's namespace
 */
async function registersFor(own) {
  if (!can('read')) return [];
  /** @type {NamespacePage} */
  const list = await call({ path: '/v1/namespaces', query: { limit: CHOICES_MAX } });
  if (list.next_page_token) return [];
  return list.namespaces
    .filter(({ kind, name }) => kind === 'sequence' && can('issue', name))
    .sort((a, b) => Number(b.name === own) - Number(a.name === own) || Number(isGapless(b)) - Number(isGapless(a)));
}

/**
 * @param {string} own
 * @param {Invoice} invoice
 * @param {Namespace[]} registers
 * @returns {Promise<Generated | undefined>}
 */
function issue(own, invoice, registers) {
  const valid = invoice.corrections?.filter((each) => each.state !== 'cancelled');
  const earlier = valid?.map((each) => each.id).join(', ');
  return ask({
    title: `Issue a credit note for ${invoice.id}?`,
    text: html`
      ${earlier ? html`<strong>It is already corrected by ${earlier}.</strong>` : nothing}
      The invoice stays valid, and the register links the two. This only issues the number: no payment is refunded.
      You can cancel the credit note later, but its number stays used, and the link stays.`,
    // A second credit note must be intended, and needs another ref, so none is proposed for it.
    fields: (values) => fields(registers, invoice.corrections?.length ? '' : `credit-${invoice.id}`, values),
    confirm: 'Issue credit note',
    request: ({ namespace, ref, series, date }) => ({
      method: 'POST',
      path: '/generate',
      body: {
        namespace,
        ref,
        series: series || undefined,
        date: date || undefined,
        corrects: invoice.id,
        corrects_namespace: namespace === own ? undefined : own,
      },
    }),
  });
}

/**
 * @param {Namespace[]} registers
 * @param {string} ref
 * @param {FormValues} values
 * @returns {Field[]}
 */
function fields(registers, ref, values) {
  const listed = registers.length > 0;
  const chosen = registers.find((each) => each.name === values.namespace);
  /** @type {[string, string][]} */
  const options = registers.map(({ name, template }) => [name, template ? `${name} · ${template}` : name]);
  const series = { name: 'series', label: 'Series', required: listed, suggestions: chosen?.allowed_series ?? [] };
  return [
    {
      name: 'namespace',
      label: 'Take the number from',
      required: true,
      options: listed ? [['', 'choose a register'], ...options] : undefined,
      placeholder: 'a namespace, such as credit-notes',
    },
    {
      name: 'ref',
      label: 'Ref',
      value: ref,
      required: true,
      hint: "Such as the refund's ID. In one register, the same ref always gets the same number, so it is safe to try again.",
    },
    { name: 'date', label: 'Date', type: 'date', hint: 'Leave it empty for today.' },
    ...(!listed || chosen?.series_counter ? [series] : []),
  ];
}

/**
 * @param {Invoice} invoice
 * @param {Generated} note
 */
function announce(invoice, note) {
  const { id, state } = note;
  const cancelled = state === 'cancelled';
  const [title, text] =
    cancelled || invoice.corrections?.some((each) => each.id === id)
      ? [
          'No new number was issued',
          `That ref already has this ${cancelled ? 'cancelled ' : ''}credit note. For another one, use another ref.`,
        ]
      : ['Your credit note', `It corrects ${invoice.id}. Print this number on it.`];
  return inform(title, html`${warningsOf(note)}<p>${text}</p>${copyable(id ?? '')}`);
}
