import { html, nothing } from 'lit-html';
import { here } from '../core/router.js';
import { empty } from './parts.js';

/**
 * @template T
 * @typedef {[heading: string, cell: (row: T) => unknown, kind?: 'number' | 'text' | 'buttons' | 'lead' | 'menu']} Column
 *   A text column wraps; the others don't. On a phone, lead columns and a menu form a row's first line, without labels.
 */

/**
 * @template T
 * @param {string} name for screen readers
 * @param {T[]} rows
 * @param {Column<T>[]} columns
 */
export function table(name, rows, columns) {
  return html`
    <div class="table" role="group" aria-label=${name} tabindex="0">
      <table aria-label=${name}>
        <thead>
          <tr>${columns.map(([heading, , kind]) => html`<th scope="col" class=${kind ?? nothing}><span>${heading}</span></th>`)}</tr>
        </thead>
        <tbody>
          ${rows.map((row) => html`<tr>${columns.map(([heading, cell, kind]) => html`<td class=${kind ?? nothing} data-heading=${heading}><div>${cell(row)}</div></td>`)}</tr>`)}
        </tbody>
      </table>
    </div>`;
}

/**
 * Shows one page of a list that the server pages. The page token is the URL's parameter `page`.
 * @template T
 * @param {object} list
 * @param {string} list.name
 * @param {T[]} list.rows
 * @param {string | null | undefined} list.next the token of the next page
 * @param {Column<T>[]} list.columns
 * @param {unknown} list.whenEmpty
 */
export function pagedTable({ name, rows, next, columns, whenEmpty }) {
  if (rows.length > 0) return html`${table(name, rows, columns)}${pager(next)}`;
  const unfinished = empty(
    'No match so far',
    'One request searches only part of a long list. The next page continues.',
  );
  return html`${next ? unfinished : whenEmpty}${pager(next)}`;
}

/**
 * @param {string | null | undefined} next the token of the next page
 * @param {string} [name] for screen readers
 */
export function pager(next, name = 'Pages') {
  const first = !new URLSearchParams(location.search).has('page');
  if (first && !next) return nothing;
  const cameFromList = history.state?.from?.split('?')[0] === location.pathname;
  return html`
    <nav class="pager" aria-label=${name}>
      ${first ? nothing : html`<a class="button" href=${here({ page: null })}>First</a>`}
      ${first || !cameFromList ? nothing : html`<button type="button" @click=${() => history.back()}>Previous</button>`}
      ${next ? html`<a class="button" href=${here({ page: next })}>Next</a>` : nothing}
    </nav>`;
}
