// The first step to documents: choosing whose register to open.

/** @import { Gaps, Namespace } from '#api' */
/** @import { Page, View } from '../../core/view.js' */
import { html } from 'lit-html';
import { call, path } from '../../core/api.js';
import { code, count, NONE } from '../../ui/format.js';
import { badge } from '../../ui/parts.js';
import { nameCell, namespaceList } from '../namespaces.js';
import { isGapless } from './frame.js';

/**
 * @param {View} view
 * @returns {Page}
 */
export function registersPage(view) {
  const totalsOf = totals(view);
  const list = namespaceList(
    view,
    [
      ['Register', (namespace) => nameCell(namespace, path`/documents/${namespace.name}`), 'text'],
      ['Format', (namespace) => code(namespace.template ?? namespace.kind)],
      ['Period', (namespace) => namespace.period ?? NONE],
      ['Issued', (namespace) => count(totalsOf(namespace)?.issued), 'number'],
      ['Cancelled', (namespace) => count(totalsOf(namespace)?.cancelled), 'number'],
      ['Unexplained', (namespace) => unexplained(totalsOf(namespace)), 'number'],
    ],
    (a, b) => Number(isGapless(b)) - Number(isGapless(a)),
  );
  return {
    title: 'Documents',
    content: () =>
      html`<p class="muted">To find one document, type its number or its order into the search box. Gapless registers show the totals of their current period.</p>${list()}`,
  };
}

/** @param {Gaps | undefined} report */
function unexplained(report) {
  return Number(report?.unexplained) > 0 ? badge(count(report?.unexplained), 'bad') : count(report?.unexplained);
}

/**
 * Loads each register's totals when it is first shown, one at a time, because a report can take a while.
 * @param {View} view
 */
function totals(view) {
  /** @type {Map<string, Gaps | undefined>} */
  const reports = new Map();
  let queue = Promise.resolve();

  /** @param {string} name */
  async function load(name) {
    const request = { path: path`/v1/namespaces/${name}/gaps`, query: { limit: 1 } };
    // After an error the cells stay empty. The register's own page shows the cause.
    reports.set(name, await call(request, view.signal).catch(() => undefined));
    view.redraw();
  }

  return (/** @type {Namespace} */ namespace) => {
    const { name } = namespace;
    if (isGapless(namespace) && !reports.has(name)) {
      reports.set(name, undefined);
      queue = queue.then(() => load(name));
    }
    return reports.get(name);
  };
}
