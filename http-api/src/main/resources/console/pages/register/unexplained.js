// Keeps unexplained numbers in sight after their period has ended.

/** @import { Gaps, NamespacePage } from '#api' */
/** @import { Resource, View } from '../../core/view.js' */
/** @import { Problem } from '../findings.js' */
import { html, nothing } from 'lit-html';
import { call, path } from '../../core/api.js';
import { href } from '../../core/router.js';
import { can } from '../../core/session.js';
import { counted } from '../../ui/format.js';
import { notice } from '../../ui/parts.js';
import { ALL_PERIODS, CHOICES_MAX, isGapless } from './frame.js';

const CHECKED_MAX = 50;

/** @param {string} name */
export const allPeriodsUrl = (name) => href(path`/documents/${name}`, { period: ALL_PERIODS, gaps: 'shown' });

/**
 * Loads totals when they are first shown, one at a time, because a report can take a while.
 * @param {View} view
 * @returns {(name: string, period?: string | null) => Gaps | null | undefined} undefined while loading, null after an error
 */
export function lazyTotals(view) {
  /** @type {Map<string, Gaps | null | undefined>} */
  const reports = new Map();
  let queue = Promise.resolve();
  return (name, period) => {
    const key = `${name} ${period ?? ''}`;
    if (!reports.has(key)) {
      reports.set(key, undefined);
      queue = queue.then(async () => {
        const request = { path: path`/v1/namespaces/${name}/gaps`, query: { period, limit: 1 } };
        // The register's own page shows the cause of an error.
        reports.set(key, await call(request, view.signal).catch(() => null));
        view.redraw();
      });
    }
    return reports.get(key);
  };
}

/**
 * Returns a function that tells the overview what is missing from the tenant's registers.
 * @param {View} view
 */
export function unexplainedNumbers(view) {
  /** @type {Resource<NamespacePage> | undefined} */
  const list = can('read') ? view.load({ path: '/v1/namespaces', query: { limit: CHOICES_MAX } }) : undefined;
  const totalsOf = lazyTotals(view);
  return () => {
    const registers = list?.value?.namespaces.filter(isGapless) ?? [];
    const reports = registers.slice(0, CHECKED_MAX).map(({ name, period }) => totalsOf(name, period && ALL_PERIODS));
    const links = reports.flatMap((report) =>
      report && report.unexplained !== '0'
        ? html`<a href=${allPeriodsUrl(report.name)}>${counted(report.unexplained, 'number')} in ${report.name}</a>`
        : [],
    );
    const advice = links.map((link, index) => html`${index === 0 ? '' : ', '}${link}`);
    /** @type {Problem[]} */
    const problems = links.length === 0 ? [] : [{ title: 'Some numbers are missing without a reason', advice }];
    const partial = list?.value?.next_page_token || registers.length > CHECKED_MAX || reports.includes(null);
    const note = html`<p class="muted">Not every register was checked for missing numbers. See Documents for the others.</p>`;
    return { problems, note: partial ? note : nothing };
  };
}

/**
 * @param {string} name
 * @param {Gaps} selected
 * @param {Gaps} all
 */
export function unexplainedElsewhere(name, selected, all) {
  const others = BigInt(all.unexplained) - BigInt(selected.unexplained);
  if (others <= 0n) return nothing;
  return notice(
    'warning',
    `Outside this selection, ${counted(String(others), 'number is', 'numbers are')} missing without a reason`,
    html`<a href=${allPeriodsUrl(name)}>Show all periods</a>`,
  );
}
