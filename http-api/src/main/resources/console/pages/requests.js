// The requests that this node has served recently.

/** @import { LoggedRequest } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html } from 'lit-html';
import { jsonLines } from '../core/api.js';
import { filters } from '../ui/form.js';
import { code, millis, time, who } from '../ui/format.js';
import { searchLink } from '../ui/links.js';
import { badge, empty, loaded } from '../ui/parts.js';
import { table } from '../ui/table.js';

const LIMIT = 200;

/**
 * @param {View} view
 * @returns {Page}
 */
export function requestsPage(view) {
  const { path, status, request_id, since } = view.query;
  /** @type {Resource<LoggedRequest[]>} */
  const list = view.load(
    {
      path: '/logs',
      query: { path, status, request_id, since, limit: LIMIT },
      headers: { Accept: 'application/x-ndjson' },
    },
    { read: (response) => jsonLines(response) },
  );
  return {
    title: 'Recent requests',
    actions: () => html`<button type="button" @click=${list.reload}>Refresh</button>`,
    content: () => html`
      <p class="muted">The last ${LIMIT} matching requests that ${location.host} has served. Each node keeps its own, in memory.</p>
      <section class="card">
        ${filters(view, [
          { name: 'path', label: 'Path contains' },
          { name: 'status', label: 'Status', placeholder: 'such as 503 or 5xx' },
          { name: 'request_id', label: 'Request id' },
          { name: 'since', label: 'Since', placeholder: 'such as 15m' },
        ])}
        ${loaded(list, requestsTable)}
      </section>`,
  };
}

/** @param {LoggedRequest[]} requests */
function requestsTable(requests) {
  if (requests.length === 0)
    return empty('No requests', 'None match the filters. Another node may have served the one that you want.');
  const newestFirst = requests.toSorted((a, b) => Date.parse(b.time) - Date.parse(a.time));
  return table('Requests', newestFirst, [
    ['Time', (row) => time(row.time)],
    ['Status', (row) => badge(String(row.status), row.status >= 500 ? 'bad' : row.status >= 400 ? 'warning' : 'good')],
    ['Request', (row) => code(`${row.method} ${row.path}`), 'text'],
    ['Duration', (row) => millis(row.micros && row.micros / 1000), 'number'],
    ['By', (row) => who(row.principal)],
    ['Request id', (row) => searchLink(row.request_id)],
  ]);
}
