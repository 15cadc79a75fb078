// A namespace's register, and the numbers that are missing from it.

/** @import { DocumentPage, Gaps, ListedDocument, Namespace } from '#api' */
/** @import { ApiRequest } from '../../core/api.js' */
/** @import { Resource, View } from '../../core/view.js' */
/** @import { Field } from '../../ui/form.js' */
/** @import { Column } from '../../ui/table.js' */
import { html, nothing } from 'lit-html';
import { ApiError, download, path } from '../../core/api.js';
import { csvName, prefersSemicolons } from '../../core/csv.js';
import { here } from '../../core/router.js';
import { inform, toast } from '../../ui/dialog.js';
import { foldedFilters } from '../../ui/form.js';
import { code, NONE, prose, who } from '../../ui/format.js';
import { icon } from '../../ui/icons.js';
import { correctionLink, numberingLink, searchLink } from '../../ui/links.js';
import { rowMenu } from '../../ui/menu.js';
import { badge, card, empty, loaded } from '../../ui/parts.js';
import { pagedTable, pager } from '../../ui/table.js';
import { cancelButton, cancelByNumberButton } from './cancel.js';
import { creditNoteButton } from './credit-note.js';
import {
  ALL_PERIODS,
  changedScope,
  isGapless,
  registerTab,
  scopeChoices,
  scopeOf,
  scopeQuery,
  scopeWords,
} from './frame.js';
import { gapReport } from './gaps.js';
import { unexplainedElsewhere } from './unexplained.js';

/** @type {Field[]} */
const LIST_FILTERS = [
  { name: 'state', label: 'State', options: [['', 'any'], 'issued', 'cancelled'] },
  {
    name: 'order',
    label: 'Sort',
    options: [
      ['', 'newest first'],
      ['oldest', 'oldest first'],
    ],
  },
];

/**
 * @param {View} view
 * @param {string} name
 */
export function documentsPage(view, name) {
  return registerTab(view, name, '', (namespace) => register(view, namespace));
}

/**
 * @param {View} view
 * @param {Namespace} namespace
 */
function register(view, namespace) {
  const { name } = namespace;
  const { id, state, page, order = 'newest' } = view.query;
  const scope = scopeOf(view, namespace);
  const documentsRequest = {
    path: path`/v1/namespaces/${name}/documents`,
    query: { ...scopeQuery(scope), state, order },
  };
  const gapsRequest = { path: path`/v1/namespaces/${name}/gaps`, query: scope };

  /** @type {Resource<DocumentPage>} */
  const documents = view.load({
    ...documentsRequest,
    query: id ? { id } : { ...documentsRequest.query, page_token: page, limit: 50 },
  });
  /** @type {Resource<Gaps> | undefined} */
  const gaps = namespace.kind === 'sequence' ? view.load(gapsRequest) : undefined;
  /** @type {Resource<Gaps> | undefined} */
  const allGaps =
    isGapless(namespace) && scopeQuery(scope).period
      ? view.load({ ...gapsRequest, query: { period: ALL_PERIODS, limit: 1 } })
      : undefined;
  const choices = scopeChoices(view, namespace);

  function reload() {
    documents.reload();
    gaps?.reload();
    allGaps?.reload();
  }

  const selection = scopeWords(scope);
  const drawGaps = gapReport(view, namespace, scope, reload, 0);
  const downloadGaps = downloadButton('gaps', gapsRequest, [name, 'gaps', ...selection]);
  const drawFilters = foldedFilters(view, (values) => ({ ...changedScope(scope, values), id: '' }));
  const others = html`<p class="muted">Only ${code(id)} is shown. <a href=${here({ id: null })}>Show all that the filters select</a></p>`;
  return () => html`
    ${drawFilters([...choices.fields(scope), ...LIST_FILTERS])}
    ${documents.error ? nothing : choices.failure()}
    ${gaps?.value && allGaps?.value ? unexplainedElsewhere(name, gaps.value, allGaps.value) : nothing}
    ${
      gaps
        ? card(
            ['Totals and gaps', ...selection].join(' · '),
            loaded(gaps, (report) => drawGaps(report, downloadGaps)),
          )
        : nothing
    }
    ${card(
      'Register',
      html`${id ? others : nothing}${loaded(documents, (value) => documentsTable(namespace, value, reload))}`,
      html`${namespace.closed_through ? badge(`closed through ${namespace.closed_through}`) : nothing}${cancelByNumberButton(name)}${downloadButton('documents', documentsRequest, [name, ...selection, state])}${documents.value?.documents.length ? pager(documents.value.next_page_token, 'Pages, above the list') : nothing}`,
    )}`;
}

/**
 * @param {Namespace} namespace
 * @param {DocumentPage} page
 * @param {() => void} reload
 */
function documentsTable({ name, kind, series_counter: hasSeries, closed_through: closed }, page, reload) {
  /** @type {Column<ListedDocument>} */
  const series = [
    'Series',
    (row) =>
      row.series ? html`<a href=${here({ series: row.series, page: null, id: null })}>${row.series}</a>` : NONE,
  ];
  /** @param {ListedDocument} row */
  const actions = (row) =>
    rowMenu(row.id, [
      kind === 'sequence' ? creditNoteButton(name, row, reload) : nothing,
      cancelButton(name, row, closed, reload),
    ]);
  return pagedTable({
    name: 'Documents',
    rows: page.documents,
    next: page.next_page_token,
    whenEmpty: empty('No documents', 'None match the filters, or no ID was issued for a ref or in a transaction yet.'),
    columns: [
      ['Number', (row) => searchLink(row.id, name), 'lead'],
      [
        'Ref or transaction',
        (row) => (row.transaction ? numberingLink(row.transaction) : code(row.ref || null)),
        'text',
      ],
      ...(hasSeries ? [series] : []),
      ['Date', (row) => row.date ?? html`<span class="muted">unknown</span>`],
      ['State', (row) => badge(row.state), 'lead'],
      ['Notes', (row) => notes(name, row), 'text'],
      ['Issued by', (row) => who(row.by)],
      ['Actions', actions, 'menu'],
    ],
  });
}

/**
 * @param {string} namespace
 * @param {ListedDocument} document
 */
function notes(namespace, { reason, corrects, corrects_namespace: target, corrections }) {
  if (!reason && !corrects && !corrections?.length) return nothing;
  return html`
    ${reason ? prose(reason) : nothing}
    ${corrects ? html`<p>Corrects ${searchLink(corrects, target ?? namespace)}</p>` : nothing}
    ${corrections?.map((each) => html`<p>Corrected by ${correctionLink(each)}</p>`)}`;
}

/**
 * @param {string} what
 * @param {ApiRequest} request
 * @param {(string | undefined)[]} nameParts
 */
function downloadButton(what, request, nameParts) {
  const fileName = csvName(nameParts);
  const separator = prefersSemicolons() ? 'semicolon' : null;

  /** @param {Record<string, string | null>} format */
  const save = (format) => async () => {
    document.querySelector('dialog')?.close();
    toast(`Preparing ${fileName}…`);
    try {
      await download({ ...request, query: { ...request.query, ...format }, headers: { Accept: 'text/csv' } }, fileName);
    } catch (thrown) {
      toast(`${fileName} was not saved: ${ApiError.of(thrown).message}`);
    }
  };
  const choose = () =>
    inform(
      `Download ${what}`,
      html`
        <p>${code(fileName)} has all ${what} that the filters select.</p>
        <div>
          <button type="button" @click=${save({ excel: 'true', separator, include_names: 'true' })}>${icon('download')}CSV for spreadsheets</button>
          <small>Names people and applications, and opens in Excel with leading zeros and accents intact.</small>
        </div>
        <div>
          <button type="button" @click=${save({})}>${icon('download')}Plain CSV</button>
          <small>For other programs.</small>
        </div>`,
    );
  return html`<button type="button" @click=${choose}>${icon('download')}Download ${what}</button>`;
}
