// The audit log, newest first, with filters and a live tail.

/** @import { Event as AuditEvent, KeyPage } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
/** @import { Column } from '../ui/table.js' */
import { html, nothing } from 'lit-html';
import { jsonLines } from '../core/api.js';
import { here, navigate } from '../core/router.js';
import { currentTenant } from '../core/session.js';
import { inform } from '../ui/dialog.js';
import { filters } from '../ui/form.js';
import { code, time, who } from '../ui/format.js';
import { namespaceLink, searchLink, transactionLink } from '../ui/links.js';
import { badge, copyable, empty, failure, loaded } from '../ui/parts.js';
import { pagedTable, table } from '../ui/table.js';

/** @typedef {{ events: AuditEvent[], next: string | null }} EventPage */

const PAGE_SIZE = 50;
const TAIL_MAX = 200;
const TAIL_MILLIS = 1500;
const ACTION_GROUPS = [
  'access',
  'compensation',
  'document',
  'ids',
  'key',
  'leader',
  'lease',
  'namespace',
  'node',
  'tenant',
  'transaction',
];
const ABOUT_A_NAMESPACE = /^(namespace|sequence|documents?|ref|ids)\./;

/**
 * @param {View} view
 * @returns {Page}
 */
export function auditPage(view) {
  const { action, object, principal, request_id, from, to, page, live } = view.query;
  const days = { from: localTime(from, '00:00'), to: localTime(to, '23:59:59.999') };
  const filter = { action, object, principal, request_id, ...days, include_ids: 'true' };
  /** @type {Resource<unknown> | undefined} */
  let tail;
  /** @type {Resource<EventPage>} */
  const list = view.load(
    { path: '/v1/events', query: { ...filter, order: 'newest', before: page, limit: PAGE_SIZE } },
    {
      read: async (response) => {
        const shown = await readPage(response);
        if (live && !page) tail = follow(view, filter, shown);
        return shown;
      },
    },
  );
  /** @type {Resource<KeyPage>} */
  const keys = view.load({ path: '/v1/keys', query: { limit: 1000 } });
  const toggle = () => navigate(here({ live: live ? null : 'true', page: null }));
  return {
    title: 'Audit log',
    actions: () =>
      html`<button type="button" class="toggle" aria-pressed=${Boolean(live && !page)} @click=${toggle}>Live tail</button>`,
    content: () => html`
      <section class="card">
        ${filters(view, [
          { name: 'action', label: 'Action', placeholder: 'any', suggestions: ACTION_GROUPS },
          { name: 'object', label: 'Object', placeholder: 'name, ID or ref' },
          {
            name: 'principal',
            label: 'By',
            placeholder: 'anyone',
            suggestions: keys.value?.keys.map((key) => key.description || `key:${key.id}`),
          },
          { name: 'request_id', label: 'Request' },
          { name: 'from', label: 'From', type: 'date' },
          { name: 'to', label: 'To', type: 'date' },
        ])}
        ${failure(tail?.error)}
        ${loaded(list, ({ events, next }) =>
          pagedTable({
            name: 'Events',
            rows: events,
            next,
            columns: COLUMNS,
            whenEmpty: empty('No events', 'None match the filters. The cluster keeps events for up to 90 days.'),
          }),
        )}
      </section>`,
  };
}

/**
 * The rows show local times, so the filter's days are local too. The API reports an invalid day.
 * @param {string | undefined} day
 * @param {string} clock
 */
function localTime(day, clock) {
  return day && (new Date(`${day}T${clock}`).toJSON() ?? day);
}

/**
 * @param {Response} response
 * @returns {Promise<EventPage>}
 */
async function readPage(response) {
  /** @type {AuditEvent[]} */
  const lines = await jsonLines(response);
  const more = response.headers.get('Tidemark-More') === 'true';
  // Lines without an id are markers for readers that resume, not events.
  return { events: lines.filter((line) => line.id), next: more ? response.headers.get('Last-Event-ID') : null };
}

/**
 * Adds new events to the top of a page. Each request continues where the last one ended.
 * @param {View} view
 * @param {Record<string, string | undefined>} filter
 * @param {EventPage} shown
 */
function follow(view, filter, shown) {
  const query = { ...filter, after: shown.events[0]?.id ?? 'latest', limit: 1000 };

  /** @param {Response} response */
  async function read(response) {
    const { events } = await readPage(response);
    query.after = response.headers.get('Last-Event-ID') ?? query.after;
    shown.events = [...events.reverse(), ...shown.events];
    if (shown.events.length > TAIL_MAX) {
      shown.events.length = TAIL_MAX;
      shown.next = shown.events.at(-1)?.id ?? null;
    }
  }
  return view.load({ path: '/v1/events', query }, { every: TAIL_MILLIS, read });
}

/** @type {Column<AuditEvent>[]} */
const COLUMNS = [
  [
    'Time',
    (event) =>
      html`${time(event.time)}${event.action === 'ids.issued' ? html`<small>Sums up the minute before</small>` : nothing}`,
  ],
  ['Action', (event) => html`${event.action} ${event.outcome === 'refused' ? badge('refused') : nothing}`],
  [
    'Object',
    (event) => html`${objectOf(event)}${event.ids?.map(printedIds)}${event.changes?.map(changedField)}`,
    'text',
  ],
  ['By', (event) => who(event.principal)],
  ['Request', (event) => searchLink(event.request_id)],
  ['Details', (event) => html`<button type="button" @click=${() => showEvent(event)}>Details</button>`, 'buttons'],
];

/** @param {AuditEvent[]} events */
export function eventsTable(events) {
  return table('Events', events, COLUMNS);
}

/**
 * Links the object, unless it belongs to another tenant, where the same name means something else.
 * @param {AuditEvent} event
 */
function objectOf(event) {
  const { action, object, tenant } = event;
  if (tenant !== currentTenant()) return html`${code(object)}<small>Tenant ${tenant}</small>`;
  if (action?.startsWith('transaction.')) return transactionLink(object);
  if (action?.startsWith('compensation.') && 'transaction' in event) {
    return html`${transactionLink(String(event.transaction))}<small>${code(object)}</small>`;
  }
  if (action?.startsWith('key.') && object) return who(`key:${object}`);
  return ABOUT_A_NAMESPACE.test(action ?? '') ? namespaceLink(object) : code(object);
}

/** @param {NonNullable<AuditEvent['ids']>[number]} ids */
function printedIds({ namespace, first, last, ref }) {
  const rest = first === last ? nothing : html` to ${searchLink(last, namespace)}`;
  return html`<small>${searchLink(first, namespace)}${rest}${ref ? html` for ${code(ref)}` : nothing}</small>`;
}

/** @param {NonNullable<AuditEvent['changes']>[number]} change */
function changedField({ field, from, to }) {
  if (from == null && to == null) return html`<small>${field} changed</small>`;
  const [before, after] = [from, to].map((value) => (value == null ? 'none' : code(value)));
  return html`<small>${field} from ${before} to ${after}</small>`;
}

/**
 * Shows the event as it is stored.
 * @param {AuditEvent} event
 */
function showEvent({ ids: _, ...event }) {
  inform(event.action ?? 'Event', copyable(JSON.stringify(event, null, 2)));
}
