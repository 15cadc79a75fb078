// The requests that this node has served recently.

/** @import { LoggedRequest } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { jsonLines } from '../core/api.js';
import { filters } from '../ui/form.js';
import { code, millis, time, who } from '../ui/format.js';
import { searchLink } from '../ui/links.js';
import { badge, empty, loaded } from '../ui/parts.js';
import { table } from '../ui/table.js';

const LIMIT = 200;
const KEPT = 'Requests for IDs, such as POST /generate and INCR, are kept only if they fail or take 100 ms or more.';

/**
 * @param {View} view
 * @returns {Page}
 */
export function requestsPage(view) {
  const { path, status, request_id, since, namespace, slow } = view.query;
  /** @type {Resource<LoggedRequest[]>} */
  const list = view.load(
    {
      path: '/logs',
      query: { path, status, request_id, since, namespace, slow, limit: LIMIT },
      headers: { Accept: 'application/x-ndjson' },
    },
    { read: (response) => jsonLines(response) },
  );
  return {
    title: 'Recent requests',
    actions: () => html`<button type="button" @click=${list.reload}>Refresh</button>`,
    content: () => html`
      <p class="muted">The last ${LIMIT} matching requests that ${location.host} has served. Each node keeps its own, in memory. ${KEPT}</p>
      <section class="card">
        ${filters(view, [
          { name: 'path', label: 'Path contains' },
          { name: 'status', label: 'Status', placeholder: '503 or 5xx' },
          { name: 'request_id', label: 'Request id' },
          { name: 'since', label: 'Since', placeholder: 'such as 15m' },
          { name: 'namespace', label: 'Namespace' },
          {
            name: 'slow',
            label: 'Show',
            options: [
              ['', 'All'],
              ['true', 'Slow IDs'],
            ],
          },
        ])}
        ${loaded(list, requestsTable)}
      </section>`,
  };
}

/** @param {LoggedRequest[]} requests */
function requestsTable(requests) {
  if (requests.length === 0)
    return empty('No requests', `None match the filters. ${KEPT} Another node may have served yours.`);
  const newestFirst = requests.toSorted((a, b) => Date.parse(b.time) - Date.parse(a.time));
  return table('Requests', newestFirst, [
    ['Time', (row) => time(row.time)],
    ['Status', (row) => badge(String(row.status), row.status >= 500 ? 'bad' : row.status >= 400 ? 'warning' : 'good')],
    ['Request', (row) => html`${code(`${row.method} ${row.path}`)}${details(row)}`, 'text'],
    ['Duration', (row) => millis(row.micros && row.micros / 1000), 'number'],
    ['By', (row) => who(row.principal)],
    ['Request id', (row) => searchLink(row.request_id)],
  ]);
}

/** @param {LoggedRequest} request */
function details(request) {
  const waited = waits(request);
  const parts = [namespaceOf(request), waited && `waited for ${waited}`].filter(Boolean);
  return parts.length === 0 ? nothing : html`<small>${parts.join(' · ')}</small>`;
}

/** @param {LoggedRequest} request */
export function namespaceOf({ tenant, namespace }) {
  return namespace && (tenant === 'default' ? namespace : `${tenant}/${namespace}`);
}

/**
 * Describes where a request waited, the longest first.
 * @param {LoggedRequest} request
 */
export function waits(request) {
  return Object.entries(request.wait_micros ?? {})
    .toSorted(([, a], [, b]) => b - a)
    .map(([name, micros]) => `${name} ${millis(micros / 1000)}`)
    .join(', ');
}
