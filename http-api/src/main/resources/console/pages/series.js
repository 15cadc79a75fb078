// The unprinted series of a namespace: listing them, looking one up and deleting it.

/** @import { SeriesPage, SeriesValues } from '#api' */
/** @import { Resource, View } from '../core/view.js' */
/** @import { Column } from '../ui/table.js' */
import { html } from 'lit-html';
import { path } from '../core/api.js';
import { can } from '../core/session.js';
import { ask, toast } from '../ui/dialog.js';
import { filters } from '../ui/form.js';
import { code, count } from '../ui/format.js';
import { card, empty, loaded } from '../ui/parts.js';
import { pagedTable } from '../ui/table.js';

/** @typedef {{ name: string, last?: string | null }} Series */
/** @typedef {{ rows: Series[], next?: string | null }} Shown */

const REFRESH_MILLIS = 5000;

/**
 * Loads a page of series, or the one that the URL names, and returns a function that draws it.
 * @param {View} view
 * @param {string} namespace
 */
export function seriesCard(view, namespace) {
  const { series: wanted, page } = view.query;
  const base = path`/v1/namespaces/${namespace}/series`;
  /** @type {Resource<Shown>} */
  const shown = view.load(
    wanted
      ? { method: 'POST', path: `${base}/read`, body: { series: [wanted] } }
      : { path: base, query: { page_token: page, limit: 50 } },
    { every: REFRESH_MILLIS, read: async (response) => (wanted ? found : listed)(await response.json()) },
  );

  /** @param {string} name */
  async function remove(name) {
    const deleted = await ask({
      title: 'Delete this series?',
      text: html`The name ${code(name)} is erased. If it is used again, it continues after its last number.`,
      confirm: 'Delete series',
      destructive: true,
      // In a path, the browser would resolve a name such as "..".
      request: () => ({ method: 'POST', path: `${base}/delete`, body: { series: [name] } }),
    });
    if (!deleted) return;
    shown.reload();
    toast('Deleted the series.');
  }

  /** @param {Series} series */
  const deleteButton = ({ name }) =>
    html`<button type="button" aria-label="Delete ${name}" @click=${() => remove(name)}>Delete</button>`;
  /** @type {Column<Series>[]} */
  const columns = [
    ['Series', ({ name }) => code(name), 'text'],
    ['Last number', ({ last }) => count(last), 'number'],
  ];
  if (can('manage', namespace)) columns.push(['Actions', deleteButton, 'buttons']);
  const whenEmpty = wanted
    ? empty('No such series', html`${code(wanted)} has issued nothing, or was deleted.`)
    : empty('No series yet', 'A series appears with its first number.');
  return () =>
    card(
      'Series',
      html`
        ${filters(view, [{ name: 'series', label: 'Exact name', type: 'search' }])}
        ${loaded(shown, ({ rows, next }) => pagedTable({ name: 'Series', rows, next, columns, whenEmpty }))}`,
    );
}

/** @type {(values: SeriesValues) => Shown} */
const found = ({ series }) => ({ rows: series.filter(({ last }) => last) });

/** @type {(page: SeriesPage) => Shown} */
const listed = ({ series, next_page_token: next }) => ({
  rows: series.map((each) => ({ name: each.series, last: each.last_id })),
  next,
});
