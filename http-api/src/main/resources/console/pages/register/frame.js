// What the pages of one register share: their tabs, and the choice of period, series and dates.

/** @import { Namespace, PeriodPage, SeriesPage } from '#api' */
/** @import { Page, Resource, View } from '../../core/view.js' */
/** @import { Field, FormValues } from '../../ui/form.js' */
import { html, nothing } from 'lit-html';
import { path } from '../../core/api.js';
import { href } from '../../core/router.js';
import { can } from '../../core/session.js';
import { empty, failure, tabs } from '../../ui/parts.js';
import { loadedNamespace } from '../namespaces.js';
import { retentionNotice } from '../retention.js';
import { isUnprinted } from '../rule-fields.js';

export const ALL_PERIODS = 'all';
export const CHOICES_MAX = 1000;

/** @param {Namespace} namespace */
export const isGapless = (namespace) => namespace.mode === 'gapless';

/**
 * An opaque template prints its values in an order of its own, so no other system's last ID has a place in it.
 * @param {{ kind?: string, template?: string | null, series_counter?: string | null }} rule
 */
export const isContinuable = (rule) =>
  rule.kind === 'sequence' && !isUnprinted(rule) && !rule.template?.includes('{opaque');

/** @type {{ name: string, tab: string, offered: (namespace: Namespace) => boolean }[]} */
const TABS = [
  { name: 'Register', tab: '', offered: () => true },
  { name: 'Compare with your books', tab: '/reconcile', offered: ({ kind }) => kind === 'sequence' },
  { name: 'Import', tab: '/import', offered: (namespace) => isGapless(namespace) && can('manage', namespace.name) },
  {
    name: 'Continue numbering',
    tab: '/continue',
    offered: (namespace) => isContinuable(namespace) && can('manage', namespace.name),
  },
  { name: 'Close the books', tab: '/close', offered: ({ kind, name }) => kind === 'sequence' && can('manage', name) },
];

/**
 * @param {View} view
 * @param {string} name
 * @param {string} current the end of the page's path
 * @param {(namespace: Namespace) => () => unknown} open returns a function that draws the tab
 * @returns {Page}
 */
export function registerTab(view, name, current, open) {
  const { period, series, from, to } = view.query;

  /** @param {Namespace} namespace */
  function framed(namespace) {
    if (isUnprinted(namespace))
      return () => empty('No documents', "It counts in unprinted series, which the namespace's page lists.");
    const links = TABS.filter(({ offered }) => offered(namespace)).map((each) => ({
      name: each.name,
      page: path`/documents/${name}` + each.tab,
      query: { period, series, from, to },
      current: each.tab === current,
    }));
    const draw = links.some((link) => link.current)
      ? open(namespace)
      : () => empty('Not available here', "This kind of namespace doesn't support it, or your key may not manage it.");
    return () => html`${links.length > 1 ? tabs(links) : nothing}${retentionNotice(namespace)}${draw()}`;
  }

  /** @type {Resource<() => unknown>} */
  const content = view.load(
    { path: path`/v1/namespaces/${name}` },
    { read: async (response) => framed(await response.json()) },
  );
  return {
    title: `Documents of ${name}`,
    actions: () => html`<a class="button" href=${href(path`/namespaces/${name}`)}>Namespace</a>`,
    content: () => loadedNamespace(name, content, (draw) => draw()),
  };
}

/**
 * Returns what the URL selects. Without a period or dates, that is the default period.
 * @param {View} view
 * @param {Namespace} namespace
 * @param {string} [defaultPeriod] the current one, unless given
 * @returns {FormValues}
 */
export function scopeOf({ query: { period, series, from, to } }, { period: current }, defaultPeriod) {
  return {
    period: current ? (period ?? (from || to ? ALL_PERIODS : (defaultPeriod ?? current))) : undefined,
    series,
    from,
    to,
  };
}

/**
 * Loads the periods and series that exist, and offers them as fields.
 * @param {View} view
 * @param {Namespace} namespace
 */
export function scopeChoices(view, { name, period: current, series_counter: hasSeries }) {
  const query = { limit: CHOICES_MAX };
  /** @type {Resource<PeriodPage> | undefined} */
  const periods = current ? view.load({ path: path`/v1/namespaces/${name}/periods`, query }) : undefined;
  /** @type {Resource<SeriesPage> | undefined} */
  const series = hasSeries ? view.load({ path: path`/v1/namespaces/${name}/series`, query }) : undefined;
  /** @param {(string | null | undefined)[]} values */
  const distinct = (values) => [...new Set(values.flatMap((value) => value || []))].sort();

  /**
   * @param {FormValues} scope
   * @returns {Field[]}
   */
  function fields(scope) {
    /** @type {Field[]} */
    const lists = [];
    if (periods) {
      const used = periods.value?.periods.map((each) => each.period) ?? [];
      const known = distinct([ALL_PERIODS, current, scope.period, ...used]).reverse();
      // With more periods or series than a list can hold, any of them can be typed.
      if (periods.value?.next_page_token) lists.push({ name: 'period', label: 'Period', suggestions: known });
      else lists.push({ name: 'period', label: 'Period', options: known });
    }
    if (series) {
      const used = distinct([scope.series, ...(series.value?.series.map((each) => each.series) ?? [])]);
      if (series.value?.next_page_token)
        lists.push({ name: 'series', label: 'Series', placeholder: 'all', suggestions: used });
      else lists.push({ name: 'series', label: 'Series', options: [['', 'all'], ...used] });
    }
    lists.push({ name: 'from', label: 'From date', type: 'date' }, { name: 'to', label: 'To date', type: 'date' });
    return lists.map((each) => ({ ...each, value: scope[each.name] }));
  }
  return { fields, failure: () => failure(periods?.error ?? series?.error) };
}

/**
 * Lets the later choice win, because the dates of one year select nothing in the period of another.
 * @param {FormValues} before
 * @param {FormValues} after
 * @returns {FormValues}
 */
export function changedScope(before, after) {
  if (!after.period || after.period === ALL_PERIODS) return after;
  if (after.period !== before.period) return { ...after, from: '', to: '' };
  const dated = ['from', 'to'].some((name) => after[name] && after[name] !== before[name]);
  return dated ? { ...after, period: ALL_PERIODS } : after;
}

/**
 * Returns a scope as the parameters that select documents.
 * @param {FormValues} scope
 */
export function scopeQuery({ period, series, from, to }) {
  return { period: period === ALL_PERIODS ? undefined : period, series, from, to };
}

/**
 * Returns what a scope selects, for titles and file names.
 * @param {FormValues} scope
 */
export function scopeWords(scope) {
  const { period, series, from, to } = scopeQuery(scope);
  return [period, series, from && `from ${from}`, to && `to ${to}`].flatMap((each) => each || []);
}
