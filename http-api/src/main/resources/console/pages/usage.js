// What a tenant has used by day, and its quotas.

/** @import { TenantUsage, UsagePage } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { ApiError, call, path, saveFile } from '../core/api.js';
import { csvName, spreadsheetCsv } from '../core/csv.js';
import { can, currentTenant, session } from '../core/session.js';
import { filters } from '../ui/form.js';
import { count } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { card, empty, facts, failure, figures, loaded, notice } from '../ui/parts.js';
import { table } from '../ui/table.js';
import { accessTabs } from './keys.js';

/** @type {[name: 'ids_per_second' | 'ids_per_day' | 'namespaces', label: string][]} */
export const QUOTAS = [
  ['ids_per_second', 'IDs per second'],
  ['ids_per_day', 'IDs per day'],
  ['namespaces', 'Namespaces'],
];

const MEASURES = /** @type {const} */ (['documents', 'imported', 'transactions']);

export const SUSPENSION =
  'It gets nothing new. Reads, exports, retries and lease renewals continue, and open transactions can finish.';

/** @param {string | number | null | undefined} limit */
export function quota(limit) {
  return limit == null ? html`<span class="muted">no limit</span>` : count(limit);
}

/** Other tenants need a credential, even while access control is off. */
export function seesAllUsage() {
  return session.caller?.root || (session.caller?.access === 'enforce' && can('cluster_audit'));
}

/**
 * @param {View} view
 * @returns {Page}
 */
export function usagePage(view) {
  const report = usageReport(view, currentTenant() ?? '');
  /** How many tenants a running export has read. @type {number | undefined} */
  let exported;
  /** @type {ApiError | undefined} */
  let error;

  async function exportAll() {
    const { from, to } = view.query;
    const parts = [csvHeader()];
    /** @type {string | null | undefined} */
    let token;
    [exported, error] = [0, undefined];
    try {
      do {
        view.redraw();
        /** @type {UsagePage} */
        const page = await call({ path: '/v1/usage', query: { from, to, limit: 200, page_token: token } }, view.signal);
        parts.push(csvRows(page.tenants));
        exported += page.tenants.length;
        token = page.next_page_token;
      } while (token);
      saveFile(new Blob(parts), csvName(['usage', from, to]));
    } catch (thrown) {
      error = ApiError.of(thrown);
    }
    exported = undefined;
    view.redraw();
  }

  const exportButton = () => html`
    <button type="button" ?disabled=${exported !== undefined} @click=${exportAll}>
      ${icon('download')}${exported === undefined ? 'CSV of all tenants' : `${count(exported)} tenants read`}
    </button>`;
  return {
    title: 'Usage',
    actions: () => (seesAllUsage() ? exportButton() : nothing),
    content: () => html`${accessTabs('/usage')}${failure(error, 'Nothing was saved.')}${report()}`,
  };
}

/**
 * @param {View} view
 * @param {string} tenant
 */
export function usageReport(view, tenant) {
  const { from, to } = view.query;
  /** @type {Resource<TenantUsage>} */
  const usage = view.load({ path: path`/v1/tenants/${tenant}/usage`, query: { from, to, include_deleted: 'true' } });
  /** @param {TenantUsage} value */
  const save = (value) => saveFile(new Blob([csvHeader(), csvRows([value])]), csvName(['usage', tenant, from, to]));

  return () => {
    const { value } = usage;
    const dates = filters(view, [
      { name: 'from', label: 'From (UTC)', type: 'date' },
      { name: 'to', label: 'To (UTC)', type: 'date' },
    ]);
    const button =
      value && html`<button type="button" @click=${() => save(value)}>${icon('download')}CSV for spreadsheets</button>`;
    return html`
      ${value?.state === 'suspended' ? notice('warning', 'This tenant is suspended', SUSPENSION) : nothing}
      ${value && card('Quotas', facts(Object.fromEntries(QUOTAS.map(([name, label]) => [label, quota(value.limits[name])]))))}
      ${card('Usage by day', html`${dates}${loaded(usage, daysTable)}`, button)}`;
  };
}

/** @param {TenantUsage} usage */
function daysTable({ days }) {
  const hint = "The last 100 days are kept. Retries, and IDs that are not recorded as documents, don't count.";
  if (days.length === 0) return empty('No usage in these days', hint);
  const [Documents, Imported, Transactions] = MEASURES.map((measure) =>
    days.reduce((sum, day) => sum + Number(day[measure]), 0),
  );
  return html`
    ${figures({ Documents, Imported, Transactions })}
    <p class="muted">${hint}</p>
    ${table('Usage by day', days.toReversed(), [
      ['Date', (day) => day.date],
      ['Documents', (day) => count(day.documents), 'number'],
      ['Imported', (day) => count(day.imported), 'number'],
      ['Transactions', (day) => count(day.transactions), 'number'],
    ])}`;
}

function csvHeader() {
  return spreadsheetCsv([['tenant', 'date', ...MEASURES]]);
}

/** @param {TenantUsage[]} tenants */
function csvRows(tenants) {
  const rows = tenants.flatMap(({ tenant, days }) =>
    days.map((day) => [tenant, day.date, ...MEASURES.map((measure) => Number(day[measure]))]),
  );
  // Only the header keeps its byte order mark.
  return rows.length === 0 ? '' : spreadsheetCsv(rows).slice(1);
}
