// The list of namespaces.

/** @import { Namespace, NamespacePage } from '#api' */
/** @import { ApiError } from '../core/api.js' */
/** @import { Page, Resource, View } from '../core/view.js' */
/** @import { Column } from '../ui/table.js' */
import { html, nothing } from 'lit-html';
import { path } from '../core/api.js';
import { href, navigate } from '../core/router.js';
import { can } from '../core/session.js';
import { ask, toast } from '../ui/dialog.js';
import { filters } from '../ui/form.js';
import { code, compact, count, NONE, relativeTime, time } from '../ui/format.js';
import { badge, empty, loaded, notice } from '../ui/parts.js';
import { pagedTable } from '../ui/table.js';

const REFRESH_MILLIS = 10_000;
const NEVER_MILLIS = 1000 * 365 * 86_400_000;

/**
 * @param {View} view
 * @returns {Page}
 */
export function namespacesPage(view) {
  if (view.query.deleted) return deletedPage(view);
  /** @type {Column<Namespace>[]} */
  const columns = [
    ['Name', (namespace) => nameCell(namespace, path`/namespaces/${namespace.name}`), 'text'],
    ['Kind', kindOf],
    ['Template', (namespace) => code(namespace.template)],
    ['IDs per second', rateOf, 'number'],
    ['Left', valuesLeft, 'number'],
    ['Runs out', exhaustion],
  ];
  return {
    title: 'Namespaces',
    actions: () => html`
      <a class="button" href=${href('/traffic')}>Traffic</a>
      <a class="button" href=${deletedUrl()}>Deleted</a>
      ${can('manage') ? html`<a class="button primary" href=${href('/new-namespace')}>New namespace</a>` : nothing}`,
    content: namespaceList(view, columns, nearestEndFirst(view)),
  };
}

/**
 * Moves the namespaces whose end is in sight to the top of the first page.
 * @param {View} view
 * @returns {(page: Namespace[]) => Namespace[]}
 */
function nearestEndFirst(view) {
  const { search, page } = view.query;
  /** @type {Resource<NamespacePage>} */
  const ending = view.load(
    { path: '/v1/namespaces', query: { search, ending: 'true', limit: 50 } },
    { every: REFRESH_MILLIS },
  );
  return (rows) => {
    const first = ending.value?.namespaces ?? [];
    const others = rows.filter((row) => !first.some(({ name }) => name === row.name));
    return page ? others : [...first, ...others];
  };
}

/** @param {string} [search] */
export const deletedUrl = (search) => href('/namespaces', { deleted: 'true', search });

/**
 * @param {View} view
 * @returns {Page}
 */
function deletedPage(view) {
  return {
    title: 'Deleted namespaces',
    actions: () => html`<a class="button" href=${href('/namespaces')}>Back</a>`,
    content: namespaceList(view, [
      ['Name', ({ name, description }) => html`<strong>${name}</strong><small>${description}</small>`, 'text'],
      ['Kind', kindOf],
      ['Template', (namespace) => code(namespace.template)],
      ['Deleted', (namespace) => time(namespace.changed_at)],
      ['Actions', undeleteButton, 'buttons'],
    ]),
  };
}

/**
 * Returns whether a request failed because a namespace was deleted.
 * @param {ApiError | undefined} error
 */
export function isAboutDeleted(error) {
  return Boolean(error?.message.includes('/undelete'));
}

/**
 * Shows a namespace's page or, if it was deleted, the way back.
 * @template T
 * @param {string} name
 * @param {Resource<T>} resource
 * @param {(value: T) => unknown} show
 */
export function loadedNamespace(name, resource, show) {
  if (!isAboutDeleted(resource.error)) return loaded(resource, show);
  const text = html`Its rule, counters and documents are kept. <span class="line">${undeleteButton({ name })}</span>`;
  return notice('info', `Namespace ${name} was deleted`, text);
}

/** @param {Pick<Namespace, 'name'>} namespace */
function undeleteButton({ name }) {
  async function undelete() {
    const undeleted = await ask({
      title: `Undelete namespace ${name}?`,
      text: 'It returns with its rule, counters and documents, and applications can get IDs from it again.',
      confirm: 'Undelete namespace',
      request: () => ({ method: 'POST', path: path`/v1/namespaces/${name}/undelete` }),
    });
    if (!undeleted) return;
    navigate(href(path`/namespaces/${name}`));
    toast(`Undeleted namespace ${name}.`);
  }
  if (!can('manage', name)) return nothing;
  return html`<button type="button" aria-label="Undelete ${name}" @click=${undelete}>Undelete</button>`;
}

/**
 * @param {View} view
 * @param {Column<Namespace>[]} columns
 * @param {(page: Namespace[]) => Namespace[]} [arrange]
 */
export function namespaceList(view, columns, arrange = (page) => page) {
  const { search, deleted, page } = view.query;
  /** @type {Resource<NamespacePage>} */
  const list = view.load(
    { path: '/v1/namespaces', query: { search, deleted, page_token: page, limit: 50 } },
    { every: REFRESH_MILLIS },
  );
  const none = deleted
    ? empty('No deleted namespaces', 'A namespace that you delete waits here until you undelete it.')
    : empty('No namespaces yet', 'A namespace is a named rule for IDs, such as the format of your invoice numbers.');
  const whenEmpty = search ? empty('No match', html`No namespace has ${code(search)} in its name.`) : none;
  return () => html`
    <section class="card">
      ${filters(view, [{ name: 'search', label: 'Name contains', type: 'search' }])}
      ${loaded(list, (value) => pagedTable({ name: 'Namespaces', rows: arrange(value.namespaces), next: value.next_page_token, columns, whenEmpty }))}
    </section>`;
}

/**
 * @param {Namespace} namespace
 * @param {string} page
 */
export function nameCell({ name, description, held }, page) {
  return html`<a href=${href(page)}><strong>${name}</strong></a> ${held ? badge('on hold', 'bad') : nothing}<small>${description}</small>`;
}

/** @param {Namespace} namespace */
export function kindOf({ kind, mode, reset, series_counter: counter }) {
  if (counter === 'unprinted') return `${kind} · unprinted series`;
  return [kind, mode, reset === 'none' ? null : reset].filter(Boolean).join(' · ');
}

/** @param {Namespace} namespace */
export function rateOf({ kind, per_second: rate }) {
  return kind === 'sequence' ? compact(rate) : html`<span class="muted">not measured</span>`;
}

/** @param {Namespace} namespace */
function valuesLeft({ nearest_end: end }) {
  if (!end?.values_left) return NONE;
  const amount = end.values_left.length > 12 ? 'plenty' : count(end.values_left);
  return end.series ? html`${amount} in ${code(end.series)}` : amount;
}

/** @param {Namespace} namespace */
export function exhaustion({ nearest_end: end, per_second: rate }) {
  const at = end?.exhausted_at;
  const idle = at && rate === 0 ? html`<small>at its earlier rate</small>` : nothing;
  if (end?.severity === 'critical') return badge('exhausted', 'bad');
  if (end?.severity === 'warning')
    return html`<span class="badge warning">${at ? relativeTime(at) : 'few left'}</span>${idle}`;
  if (!at) return NONE;
  return Date.parse(at) - Date.now() < NEVER_MILLIS ? html`${relativeTime(at)}${idle}` : 'in over 1,000 years';
}
