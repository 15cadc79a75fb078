// The namespaces and API keys with the most requests for IDs.

/** @import { Busiest, TrafficShare } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { currentTenant } from '../core/session.js';
import { code, count, counted, millis, percent, who } from '../ui/format.js';
import { namespaceLink } from '../ui/links.js';
import { empty, loaded, tabs } from '../ui/parts.js';
import { table } from '../ui/table.js';

const POLL_MILLIS = 5000;

/**
 * @param {View} view
 * @returns {Page}
 */
export function busiestPage(view) {
  const byKey = view.query.by === 'key';
  /** @type {Resource<Busiest>} */
  const traffic = view.load(
    { path: '/v1/cluster/traffic/busiest', query: { by: byKey ? 'key' : 'namespace' } },
    { every: POLL_MILLIS },
  );
  return {
    title: 'Traffic',
    content: () => html`
      ${tabs([
        { name: 'By namespace', page: '/traffic', current: !byKey },
        { name: 'By API key', page: '/traffic', query: { by: 'key' }, current: byKey },
      ])}
      <section class="card">${loaded(traffic, (value) => busiestTable(value, byKey))}</section>`,
  };
}

/**
 * @param {Busiest} traffic
 * @param {boolean} byKey
 */
function busiestTable({ busiest, nodes }, byKey) {
  if (busiest.length === 0) return empty('No requests for IDs', 'There were none in the last minute that you may see.');
  return html`
    <p class="muted">
      Requests for IDs in the last minute, on ${counted(nodes, 'node')}. The numbers of a busy node are estimates.
      The wait is the mean of the requests that waited.
    </p>
    ${table('Busiest', busiest, [
      [byKey ? 'API key' : 'Namespace', byKey ? caller : source, 'lead'],
      ['Tenant', (row) => row.tenant],
      ['Requests', (row) => count(row.requests), 'number'],
      ['IDs', (row) => count(row.ids), 'number'],
      ['Failed', (row) => count(row.failed), 'number'],
      ['Wait', (row) => millis(row.mean_wait_micros && row.mean_wait_micros / 1000), 'number'],
      ['From memory', (row) => percent(Math.floor((100 * row.from_memory) / row.requests)), 'number'],
    ])}`;
}

/** @param {TrafficShare} row */
function source({ tenant, namespace, kind }) {
  if (kind) return html`${kind} <span class="muted">without a namespace</span>`;
  return tenant === currentTenant() ? namespaceLink(namespace) : namespace;
}

/** @param {TrafficShare} row */
function caller({ principal, description }) {
  if (!principal) return html`<span class="muted">Without a key</span>`;
  return html`${who(principal)}${description ? html`<small>${code(principal)}</small>` : nothing}`;
}
