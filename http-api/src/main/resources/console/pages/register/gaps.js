// The totals of a sequence, and why each missing number is missing.

/** @import { Gap, Gaps, Namespace } from '#api' */
/** @import { View } from '../../core/view.js' */
/** @import { FormValues } from '../../ui/form.js' */
import { html, nothing } from 'lit-html';
import { path } from '../../core/api.js';
import { can } from '../../core/session.js';
import { ask, toast } from '../../ui/dialog.js';
import { code, count, counted, prose, time, who } from '../../ui/format.js';
import { numberingLink } from '../../ui/links.js';
import { badge, notice } from '../../ui/parts.js';
import { table } from '../../ui/table.js';
import { ALL_PERIODS, isGapless } from './frame.js';
import { isUnexplained, numberLine, span, toneOf, totalOf } from './number-line.js';

/** @type {Record<string, string>} */
const CAUSES = {
  open: 'in progress',
  raised: 'skipped',
  restored: 'skipped by a restore',
  unknown: 'outcome unknown',
  external: 'previous system',
  not_imported: 'explained',
};

/** @param {Gap} gap */
export function causeBadge(gap) {
  return badge(isUnexplained(gap) ? 'unexplained' : (CAUSES[gap.cause] ?? gap.cause), toneOf(gap));
}

/**
 * @param {View} view
 * @param {Namespace} namespace
 * @param {FormValues} scope
 * @param {() => void} reload
 * @param {number} shownAtFirst how many gaps are listed until the user asks for all
 * @returns {(report: Gaps, buttons?: unknown) => unknown}
 */
export function gapReport(view, namespace, { period, series, from, to }, reload, shownAtFirst) {
  const oneCounter = period !== ALL_PERIODS && (namespace.series_counter !== 'separate' || series);
  let expanded = view.query.gaps === 'shown';
  function toggle() {
    expanded = !expanded;
    view.redraw();
  }

  return (report, buttons = nothing) => {
    if (totalOf(report) === 0n) return html`<p class="muted">No number matches the filters.</p>${undated(report)}`;
    const gaps = report.gaps.toSorted((a, b) => Number(isUnexplained(b)) - Number(isUnexplained(a)));
    const shown = expanded ? gaps : gaps.slice(0, shownAtFirst);
    const more = `Show ${report.next_page_token ? 'the first ' : ''}${counted(gaps.length, 'gap')}`;
    const fewer = shownAtFirst === 0 ? 'Hide gaps' : 'Show fewer';
    const toggleButton = html`<button type="button" aria-expanded=${expanded} @click=${toggle}>${expanded ? fewer : more}</button>`;
    return html`
      ${verdict(report, namespace)}
      ${oneCounter && !from && !to ? numberLine(report, namespace) : nothing}
      <div class="totals">${totals(report, namespace)}<div class="actions">${gaps.length > shownAtFirst ? toggleButton : nothing}${buttons}</div></div>
      ${series && namespace.series_counter === 'shared' ? html`<p class="muted">All series share one counter, so this report covers them all.</p>` : nothing}
      ${undated(report)}
      ${shown.length === 0 ? nothing : gapsTable(namespace.name, shown, reload)}
      ${expanded && report.next_page_token ? html`<p class="muted">There are more gaps than this page can show. Narrow the filters, or download them.</p>` : nothing}`;
  };
}

/**
 * @param {Gaps} report
 * @param {Namespace} namespace
 */
function verdict(report, namespace) {
  if (report.unexplained !== '0') {
    const remedy = can('manage', namespace.name)
      ? 'Import the documents, or'
      : 'An administrator can import the documents, or';
    return notice(
      'bad',
      `${counted(report.unexplained, 'number is', 'numbers are')} missing without a reason`,
      `${remedy} explain why there are none.`,
    );
  }
  if (!isGapless(namespace))
    return notice('info', 'This sequence is not gapless', 'Numbers can also be lost without a record.');
  if (report.external !== '0') {
    return notice(
      'info',
      `${counted(report.external, 'number')} of the previous system can't be checked`,
      'Their documents have not been imported.',
    );
  }
  if (report.gaps.some((gap) => gap.cause === 'unknown' || gap.cause === 'restored')) {
    return notice(
      'warning',
      'Some numbers may have been issued before a restore',
      'Compare the register with your books.',
    );
  }
  return report.complete && !Number(report.undated)
    ? notice('good', 'Every number is accounted for')
    : notice('info', 'No number is missing without a reason so far', 'These totals can still change.');
}

/** @param {Gaps} report */
function undated(report) {
  if (!Number(report.undated)) return nothing;
  return notice(
    'warning',
    `${counted(report.undated, 'number has', 'numbers have')} no date`,
    'A filter by date leaves them out.',
  );
}

/**
 * @param {Gaps} report
 * @param {Namespace} namespace
 */
function totals(report, namespace) {
  const parts = [
    ['issued', report.unconfirmed ?? '0', 'reserved without a document, so issued or skipped'],
    ['warning', report.cancelled, 'cancelled'],
    ['info', String(BigInt(report.explained) - BigInt(report.cancelled)), 'unused, with a reason'],
    ['neutral', report.external, 'from the previous system'],
    ['bad', report.unexplained, 'unexplained'],
  ].filter(([, numbers]) => numbers !== '0');
  const { first_id: first, last_id: last } = report;
  return html`
    <div class="legend">
      <span class="key issued">${count(report.issued)} ${isGapless(namespace) ? 'issued' : 'issued with a document'}</span>
      ${parts.map(([tone, numbers, meaning]) => html`<span class="key ${tone}">${count(numbers)} ${meaning}</span>`)}
      ${first && last ? code(span({ first, last })) : nothing}
    </div>`;
}

/**
 * @param {string} namespace
 * @param {Gap[]} gaps
 * @param {() => void} reload
 */
function gapsTable(namespace, gaps, reload) {
  return table('Gaps', gaps, [
    [
      'Gap',
      ({ first, last }) => html`${code(first)} ${first === last ? nothing : html`<small>to ${code(last)}</small>`}`,
    ],
    ['Numbers', (gap) => count(gap.count), 'number'],
    ['Cause', causeBadge],
    [
      'Reason',
      (gap) =>
        html`${prose(gap.reason)}${gap.transaction ? html`<small>${numberingLink(gap.transaction)}</small>` : nothing}`,
      'text',
    ],
    ['Recorded', (gap) => html`${time(gap.time)}${gap.by ? html`<small>by ${who(gap.by)}</small>` : nothing}`],
    ['Actions', (gap) => explainButton(namespace, gap, reload), 'buttons'],
  ]);
}

/**
 * Imports and restores give no reason, so theirs can be corrected. That of a raise or a continuation is final.
 * @param {Gap} gap
 */
function takesReason({ cause, reason }) {
  return ['not_imported', 'restored'].includes(cause) || (['raised', 'external'].includes(cause) && !reason);
}

/**
 * @param {string} namespace
 * @param {Gap} gap
 * @param {() => void} reload
 */
export function explainButton(namespace, gap, reload) {
  if (!takesReason(gap) || !can('manage', namespace)) return nothing;
  const [action, title] = gap.reason
    ? ['Edit reason', `Edit reason for ${span(gap)}`]
    : ['Explain', `Explain ${span(gap)}`];
  const part = [
    { name: 'first', label: 'First number', value: gap.first, required: true },
    { name: 'last', label: 'Last number', value: gap.last, required: true, hint: 'Change these to explain only some.' },
  ];

  async function explain() {
    const explained = await ask({
      title,
      text: 'Auditors see your reason and your name. If a document turns up later, you can still import it.',
      fields: [
        { name: 'reason', label: 'Reason', value: gap.reason, required: true },
        ...(gap.first === gap.last ? [] : part),
      ],
      confirm: 'Save reason',
      request: (values) => ({
        method: 'POST',
        path: path`/v1/namespaces/${namespace}/gaps/explain`,
        body: { first: gap.first, ...values, overwrite: Boolean(gap.reason) },
      }),
    });
    if (explained) toast('Saved the reason.');
    reload();
  }
  return html`<button type="button" aria-label=${title} @click=${explain}>${action}</button>`;
}
