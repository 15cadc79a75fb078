// A namespace's register, and the numbers that are missing from it.

/** @import { DocumentPage, Gaps, ListedDocument, Namespace } from '#api' */
/** @import { ApiRequest } from '../core/api.js' */
/** @import { Page, Resource, View } from '../core/view.js' */
/** @import { Field } from '../ui/form.js' */
/** @import { Column } from '../ui/table.js' */
import { html, nothing } from 'lit-html';
import { ApiError, download, path } from '../core/api.js';
import { here, href } from '../core/router.js';
import { can } from '../core/session.js';
import { ask, toast } from '../ui/dialog.js';
import { filters } from '../ui/form.js';
import { code, NONE, time } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { searchLink, transactionLink } from '../ui/links.js';
import { badge, card, empty, loaded } from '../ui/parts.js';
import { pagedTable } from '../ui/table.js';
import { CANCEL_UNDOES_NOTHING } from './compensations.js';
import { numberLine } from './number-line.js';

/** In the URL, where a missing period means the current one. */
const ALL_PERIODS = 'all';

/**
 * @param {View} view
 * @param {string} name
 * @returns {Page}
 */
export function documentsPage(view, name) {
  /** @type {Resource<() => unknown>} */
  const content = view.load(
    { path: path`/v1/namespaces/${name}` },
    { read: async (response) => register(view, await response.json()) },
  );
  return {
    title: `Documents of ${name}`,
    actions: () => html`<a class="button" href=${href(path`/namespaces/${name}`)}>Namespace</a>`,
    content: () => loaded(content, (draw) => draw()),
  };
}

/**
 * @param {View} view
 * @param {Namespace} namespace
 */
function register(view, namespace) {
  const { name } = namespace;
  const { series, state, from, to, page } = view.query;
  const period = view.query.period === ALL_PERIODS ? null : (view.query.period ?? namespace.period);
  const documentsRequest = { path: path`/v1/namespaces/${name}/documents`, query: { period, series, state, from, to } };
  const gapsRequest = { path: path`/v1/namespaces/${name}/gaps`, query: { period, series } };
  const needsSeries = namespace.series_counter === 'separate' && !series;

  /** @type {Resource<DocumentPage>} */
  const documents = view.load({
    ...documentsRequest,
    query: { ...documentsRequest.query, page_token: page, limit: 50 },
  });
  /** @type {Resource<Gaps> | undefined} */
  const gaps = namespace.kind === 'sequence' && !needsSeries ? view.load(gapsRequest) : undefined;

  function reload() {
    documents.reload();
    gaps?.reload();
  }

  function line() {
    if (needsSeries)
      return card(
        'Number line',
        html`<p class="muted">Each series has its own numbers. Choose a series to see its gaps.</p>`,
      );
    if (!gaps) return nothing;
    const title = ['Number line', gaps.value?.period, series].filter(Boolean).join(' · ');
    return card(
      title,
      loaded(gaps, (report) => numberLine(report, namespace)),
      downloads(gapsRequest, `${name}-gaps`),
    );
  }

  return () => html`
    ${filters(view, filterFields(namespace, period, documents.value?.documents ?? []))}
    ${line()}
    ${card(
      'Register',
      loaded(documents, (value) => documentsTable(namespace, value, reload)),
      downloads(documentsRequest, name),
    )}`;
}

/**
 * @param {Namespace} namespace
 * @param {string | null | undefined} period the one that is shown
 * @param {ListedDocument[]} documents those that are shown, for suggestions
 * @returns {Field[]}
 */
function filterFields(namespace, period, documents) {
  /** @param {(string | null | undefined)[]} values */
  const distinct = (values) => [...new Set(values.filter((value) => value != null))];
  const periods = distinct([namespace.period, ...documents.map((each) => each.period)]);
  const series = distinct(documents.map((each) => each.series));
  return [
    ...(namespace.period
      ? [
          {
            name: 'period',
            label: 'Period',
            value: period,
            placeholder: 'all',
            cleared: ALL_PERIODS,
            suggestions: periods,
          },
        ]
      : []),
    ...(namespace.series_counter ? [{ name: 'series', label: 'Series', placeholder: 'all', suggestions: series }] : []),
    { name: 'state', label: 'State', options: [['', 'any'], 'issued', 'cancelled'] },
    { name: 'from', label: 'From date', type: 'date' },
    { name: 'to', label: 'To date', type: 'date' },
  ];
}

/**
 * @param {Namespace} namespace
 * @param {DocumentPage} page
 * @param {() => void} reload
 */
function documentsTable({ name, series_counter: hasSeries }, page, reload) {
  /** @type {Column<ListedDocument>} */
  const series = [
    'Series',
    (row) => (row.series ? html`<a href=${here({ series: row.series, page: null })}>${row.series}</a>` : NONE),
  ];
  return pagedTable({
    name: 'Documents',
    rows: page.documents,
    next: page.next_page_token,
    whenEmpty: empty('No documents', 'None match the filters, or no ID was issued for a ref or in a transaction yet.'),
    columns: [
      ['ID', (row) => searchLink(row.id, name)],
      ['Ref or transaction', (row) => (row.transaction ? transactionLink(row.transaction) : code(row.ref)), 'text'],
      ...(hasSeries ? [series] : []),
      ['Date', (row) => row.date],
      ['State', (row) => badge(row.state)],
      ['Issued', (row) => time(row.issued_at)],
      ['By', (row) => code(row.by)],
      ['Actions', (row) => cancelButton(name, row, reload), 'buttons'],
    ],
  });
}

/**
 * @param {string} namespace
 * @param {Pick<ListedDocument, 'id' | 'ref' | 'transaction' | 'state'>} document
 * @param {() => void} reload
 */
export function cancelButton(namespace, { id, ref, transaction, state }, reload) {
  const target = transaction
    ? path`/v1/transactions/${transaction}/cancel`
    : ref && path`/v1/namespaces/${namespace}/refs/${ref}/cancel`;
  if (!target || state !== 'issued' || !can('issue', namespace)) return nothing;
  const others = transaction ? ` This cancels all numbers of transaction ${transaction}. ${CANCEL_UNDOES_NOTHING}` : '';

  const cancel = async () => {
    const cancelled = await ask({
      title: `Cancel document ${id}?`,
      text: `The number stays in the register and is never issued again.${others} You can't undo this.`,
      fields: [{ name: 'reason', label: 'Reason', required: true, hint: 'Auditors see it in the gap report.' }],
      confirm: 'Cancel document',
      destructive: true,
      request: ({ reason }) => {
        // Browsers remove these from a path, even if they are encoded.
        if (!transaction && (ref === '.' || ref === '..')) {
          throw new ApiError(422, { title: "A browser can't send this ref", detail: 'Run: tidemark documents cancel' });
        }
        return { method: 'POST', path: target, body: { reason } };
      },
    });
    if (cancelled) toast(`Cancelled ${id}.`);
    reload();
  };
  return html`<button type="button" aria-label="Cancel ${id}" @click=${cancel}>Cancel</button>`;
}

/**
 * @param {ApiRequest} request
 * @param {string} baseName
 */
function downloads(request, baseName) {
  const { period, series } = request.query ?? {};
  const fileName = `${[baseName, period, series].filter(Boolean).join('-')}.csv`;
  // Excel expects semicolons where the decimal mark is a comma.
  const separator = (0.5).toLocaleString().includes(',') ? 'semicolon' : null;

  /** @param {Record<string, string | null>} format */
  const save = (format) => async () => {
    toast(`Preparing ${fileName}…`);
    try {
      await download({ ...request, query: { ...request.query, ...format }, headers: { Accept: 'text/csv' } }, fileName);
    } catch (thrown) {
      toast(`${fileName} was not saved: ${ApiError.of(thrown).message}`);
    }
  };
  return html`
    <button type="button" @click=${save({ excel: 'true', separator })}>${icon('download')}CSV for spreadsheets</button>
    <button type="button" title="Exact values, for programs" @click=${save({})}>${icon('download')}Plain CSV</button>`;
}
