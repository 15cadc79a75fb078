// The first step to documents: choosing whose register to open.

/** @import { Gaps, Namespace } from '#api' */
/** @import { Page, View } from '../../core/view.js' */
import { html } from 'lit-html';
import { path } from '../../core/api.js';
import { code, count, NONE } from '../../ui/format.js';
import { badge } from '../../ui/parts.js';
import { nameCell, namespaceList } from '../namespaces.js';
import { isUnprinted } from '../rule-fields.js';
import { ALL_PERIODS, isGapless } from './frame.js';
import { allPeriodsUrl, lazyTotals } from './unexplained.js';

/**
 * @param {View} view
 * @returns {Page}
 */
export function registersPage(view) {
  const totals = lazyTotals(view);
  /** @type {(namespace: Namespace, period?: string | null) => Gaps | null | undefined} */
  const totalsOf = (namespace, period) => (isGapless(namespace) ? totals(namespace.name, period) : undefined);
  const list = namespaceList(
    view,
    [
      ['Register', (namespace) => nameCell(namespace, path`/documents/${namespace.name}`), 'text'],
      ['Format', (namespace) => code(namespace.template ?? namespace.kind)],
      ['Period', (namespace) => namespace.period ?? NONE],
      ['Issued', (namespace) => count(totalsOf(namespace)?.issued), 'number'],
      ['Cancelled', (namespace) => count(totalsOf(namespace)?.cancelled), 'number'],
      [
        'Unexplained, all periods',
        (namespace) => unexplained(totalsOf(namespace, namespace.period && ALL_PERIODS)),
        'number',
      ],
    ],
    (page) => page.filter((each) => !isUnprinted(each)).toSorted((a, b) => Number(isGapless(b)) - Number(isGapless(a))),
  );
  return {
    title: 'Documents',
    content: () =>
      html`<p class="muted">To find one document, type its number or its order into the search box. Gapless registers show what was issued and cancelled in their current period.</p>${list()}`,
  };
}

/** @param {Gaps | null | undefined} report */
function unexplained(report) {
  if (!report || report.unexplained === '0') return count(report?.unexplained);
  return html`<a href=${allPeriodsUrl(report.name)}>${badge(count(report.unexplained), 'bad')}</a>`;
}
