// A picture of a sequence's numbers, and the reason for each gap.

/** @import { Gap, Gaps, Namespace } from '#api' */
/** @import { Tone } from '../ui/parts.js' */
import { html, nothing, svg } from 'lit-html';
import { code, count, NONE, time } from '../ui/format.js';
import { transactionLink } from '../ui/links.js';
import { badge } from '../ui/parts.js';
import { table } from '../ui/table.js';

/** One missing number among millions must still be visible. */
const GAP_PERCENT_MIN = 0.4;

/** @type {Record<string, Tone>} */
const TONES = { cancelled: 'bad', open: 'info', external: 'neutral', not_imported: 'neutral' };

/** @param {Gap} gap */
const toneOf = (gap) => TONES[gap.cause] ?? 'warning';

/** @param {Gap} gap */
const span = ({ first, last }) => (first === last ? first : `${first} to ${last}`);

/**
 * @param {Gaps} report
 * @param {Namespace} namespace
 */
export function numberLine(report, namespace) {
  const total = BigInt(report.issued) + BigInt(report.explained) + BigInt(report.external);
  if (total === 0n) return html`<p class="muted">No number has been used yet.</p>`;
  const first = BigInt(namespace.start ?? 1);
  const last = first + (total - 1n) * BigInt(namespace.step ?? 1);
  const gapless = namespace.mode === 'gapless';
  return html`
    <div class="number-line">
      <svg role="img" aria-label="${count(report.issued)} of ${count(String(total))} numbers are not in a gap">
        <rect class="issued" width="100%" height="100%" />
        ${unlisted(report, Number(total))}
        ${report.gaps.map((gap) => mark(gap, Number(total)))}
      </svg>
      <div class="scale"><span>${count(String(first))}</span><span>${count(String(last))}</span></div>
    </div>
    <div class="legend">
      <span class="key issued">${count(report.issued)} ${gapless ? 'issued' : 'issued or reserved by nodes'}</span>
      ${legend(report.gaps)}
      ${report.complete ? badge('every number is accounted for', 'good') : nothing}
    </div>
    ${gapless ? nothing : html`<p class="muted">This sequence is not gapless, so numbers can also be lost without a record.</p>`}
    ${report.next_page_token ? html`<p class="muted">Only the first ${count(report.gaps.length)} gaps are drawn. The CSV file has all.</p>` : nothing}
    ${report.gaps.length === 0 ? nothing : html`<div class="gaps">${gapsTable(report.gaps)}</div>`}`;
}

/**
 * @param {Gap} gap
 * @param {number} total
 */
function mark(gap, total) {
  const width = Math.max(GAP_PERCENT_MIN, (100 * Number(gap.count)) / total);
  const x = Math.min(100 - width, (100 * Number(gap.offset ?? 0)) / total);
  const title = [span(gap), gap.cause, gap.reason].filter(Boolean).join(' · ');
  return svg`<rect class=${toneOf(gap)} x="${x}%" width="${width}%" height="100%"><title>${title}</title></rect>`;
}

/**
 * Fades the part of the line whose gaps are on later pages, so that it doesn't look free of them.
 * @param {Gaps} report
 * @param {number} total
 */
function unlisted({ gaps, next_page_token: more }, total) {
  if (!more) return nothing;
  return svg`<rect class="unlisted" x="${(100 * Number(gaps.at(-1)?.offset ?? 0)) / total}%" width="100%" height="100%" />`;
}

/** @param {Gap[]} gaps */
function legend(gaps) {
  return [...Map.groupBy(gaps, (gap) => gap.cause)].map(([cause, group]) => {
    const numbers = group.reduce((sum, gap) => sum + BigInt(gap.count), 0n);
    return html`<span class="key ${TONES[cause] ?? 'warning'}">${count(String(numbers))} ${cause.replace('_', ' ')}</span>`;
  });
}

/** @param {Gap[]} gaps */
function gapsTable(gaps) {
  return table('Gaps', gaps, [
    ['Gap', (gap) => code(span(gap))],
    ['Numbers', (gap) => count(gap.count), 'number'],
    ['Cause', (gap) => badge(gap.cause, toneOf(gap))],
    ['Reason', (gap) => html`<bdi>${gap.reason ?? NONE}</bdi>`, 'text'],
    ['Transaction', (gap) => transactionLink(gap.transaction)],
    ['Time', (gap) => time(gap.time)],
  ]);
}
