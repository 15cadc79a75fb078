// A picture of one counter's numbers and gaps.

/** @import { Gap, Gaps, Namespace } from '#api' */
/** @import { Tone } from '../../ui/parts.js' */
import { html, nothing, svg } from 'lit-html';
import { count } from '../../ui/format.js';

/** One missing number among millions must still be visible. */
const GAP_PERCENT_MIN = 0.4;

/** @type {Record<string, Tone>} */
const TONES = { cancelled: 'warning', external: 'neutral' };

/** @param {Gap} gap */
export const isUnexplained = (gap) => gap.cause === 'not_imported' && !gap.explained;

/** @param {Gap} gap */
export const toneOf = (gap) => (isUnexplained(gap) ? 'bad' : (TONES[gap.cause] ?? 'info'));

/** @param {Pick<Gap, 'first' | 'last'>} gap */
export const span = ({ first, last }) => (first === last ? first : `${first} to ${last}`);

/** @param {Gaps} report */
export const totalOf = ({ issued, unconfirmed, explained, unexplained, external }) =>
  BigInt(issued) + BigInt(unconfirmed ?? 0) + BigInt(explained) + BigInt(unexplained) + BigInt(external);

/**
 * @param {Gaps} report
 * @param {Namespace} namespace
 */
export function numberLine(report, namespace) {
  const total = totalOf(report);
  const outsideGaps = BigInt(report.issued) + BigInt(report.unconfirmed ?? 0);
  const first = BigInt(namespace.start ?? 1);
  const last = first + (total - 1n) * BigInt(namespace.step ?? 1);
  return html`
    <div class="number-line">
      <svg role="img" aria-label="${count(String(outsideGaps))} of ${count(String(total))} numbers are not in a gap">
        <rect class="issued" width="100%" height="100%" />
        ${unlisted(report, Number(total))}
        ${report.gaps.map((gap) => mark(gap, Number(total)))}
      </svg>
      <div class="scale"><span>${count(String(first))}</span><span>${count(String(last))}</span></div>
    </div>`;
}

/**
 * @param {Gap} gap
 * @param {number} total
 */
function mark(gap, total) {
  const width = Math.max(GAP_PERCENT_MIN, (100 * Number(gap.count)) / total);
  const x = Math.min(100 - width, (100 * Number(gap.offset ?? 0)) / total);
  const title = [span(gap), gap.reason].filter(Boolean).join(' · ');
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
