// Compares an export of the books with the register.

/** @import { Discrepancy, Namespace, ReconciliationReport } from '#api' */
/** @import { View } from '../../core/view.js' */
/** @import { FormValues } from '../../ui/form.js' */
/** @import { Column } from '../../ui/table.js' */
/** @import { Option } from './upload.js' */
import { html, nothing } from 'lit-html';
import { path, saveFile } from '../../core/api.js';
import { csvName, spreadsheetCsv } from '../../core/csv.js';
import { session } from '../../core/session.js';
import { field, onSubmit, valuesOf } from '../../ui/form.js';
import { count, counted, NONE, prose } from '../../ui/format.js';
import { icon } from '../../ui/icons.js';
import { searchLink } from '../../ui/links.js';
import { badge, card, figures, notice } from '../../ui/parts.js';
import { table } from '../../ui/table.js';
import { comparisonRows } from './comparison-rows.js';
import { fileField, fileReport, orderCell } from './file-report.js';
import { COLUMNS } from './file-words.js';
import { ALL_PERIODS, changedScope, registerTab, scopeChoices, scopeOf, scopeQuery, scopeWords } from './frame.js';
import { Upload } from './upload.js';

/** @type {Column<Discrepancy>} */
const ROW = ['Row in the file', (each) => count(each.row), 'number'];

/** @type {Column<Discrepancy>} */
const ORDER = [COLUMNS.ref, orderCell, 'text'];

/** @type {Column<Discrepancy>[]} */
const DETAILS = [
  ORDER,
  [COLUMNS.date, (each) => each.date ?? NONE],
  [COLUMNS.state, (each) => (each.state ? badge(each.state, 'neutral') : NONE)],
];

/** @type {Column<Discrepancy>[]} */
const DIFFERENCES = [
  [
    'In the register',
    ({ differences }) => differences.map((each) => html`<div>${COLUMNS[each.field]}: ${prose(each.here)}</div>`),
    'text',
  ],
  [
    'In your books',
    ({ differences }) => differences.map((each) => html`<div>${COLUMNS[each.field]}: ${prose(each.in_file)}</div>`),
    'text',
  ],
];

/**
 * The comparison that was left last. It stays in memory only, because the books are confidential.
 * @type {{ url: string, caller: unknown, scope: FormValues, file: File, options: Option[] } | undefined}
 */
let left;

/**
 * @param {View} view
 * @param {string} name
 */
export function reconcilePage(view, name) {
  return registerTab(view, name, '/reconcile', (namespace) => comparison(view, namespace));
}

/**
 * @param {View} view
 * @param {Namespace} namespace
 */
function comparison(view, namespace) {
  const { name } = namespace;
  const choices = scopeChoices(view, namespace);
  // Changes stay out of the URL, because a navigation would drop the file.
  let scope = scopeOf(view, namespace, ALL_PERIODS);
  /** @type {Upload<ReconciliationReport>} */
  const upload = new Upload(view, () => ({
    path: path`/v1/namespaces/${name}/documents/reconcile`,
    query: scopeQuery(scope),
  }));

  const url = location.href;
  const { caller } = session;
  if (left?.url === url && left.caller === caller) {
    // The file is compared again, because the user may have left to fix a difference.
    scope = left.scope;
    upload.choose(left.file, left.options);
  }
  view.signal.addEventListener('abort', () => {
    if (upload.file) left = { url, caller, scope, file: upload.file, options: upload.options };
  });

  /** @param {FormValues} values */
  function select(values) {
    scope = changedScope(scope, values);
    upload.send();
  }

  /** @param {Event} event */
  function onChange(event) {
    const values = valuesOf(event);
    // While a year is being typed, it passes through 0002, 0020 and 0202.
    if (![values.from, values.to].some((date) => date?.startsWith('0'))) select(values);
  }

  return () => html`
    <section class="card">
      <p>Choose what your books cover, and upload their list of documents. Comparing changes nothing.</p>
      <form class="filters" aria-label="What to compare" @change=${onChange} @submit=${onSubmit(select)}>
        ${choices.fields(scope).map((each) => field(each))}
      </form>
      ${choices.failure()}
      ${fileField(upload)}
    </section>
    ${fileReport(upload, (report) => result(name, report, scopeWords(scope)))}`;
}

/**
 * @param {string} namespace
 * @param {ReconciliationReport} report
 * @param {string[]} selection
 */
function result(namespace, report, selection) {
  const { matching, only_here_count: here, only_in_file_count: inFile, differing_count: differing } = report;
  /**
   * @param {string} title
   * @param {Discrepancy[]} rows
   * @param {number} total
   * @param {Column<Discrepancy>[]} columns
   */
  function list(title, rows, total, columns) {
    if (total === 0) return nothing;
    const cut = html`<span class="muted">The first ${count(rows.length)} of ${count(total)}. Choose fewer days to see the rest.</span>`;
    return card(
      title,
      table(title, rows, [['Number', (each) => searchLink(each.id, namespace)], ...columns]),
      rows.length < total ? cut : nothing,
    );
  }
  const totals = figures({
    Matching: matching,
    'Only in the register': here,
    'Only in your books': inFile,
    Different: differing,
  });
  const limited =
    selection.length === 0
      ? nothing
      : html`<span class="muted">Rows of the file outside this selection are not compared.</span>`;
  return html`
    ${card(['Result', ...selection].join(' · '), html`${verdict(report, here + inFile + differing)}${totals}`, html`${limited}${here + inFile + differing === 0 ? nothing : downloadButton(namespace, report, selection)}`)}
    ${list('Only in the register', report.only_here, here, DETAILS)}
    ${list('Only in your books', report.only_in_file, inFile, [...DETAILS, ROW])}
    ${list('Different', report.differing, differing, [ORDER, ...DIFFERENCES, ROW])}`;
}

/**
 * @param {string} namespace
 * @param {ReconciliationReport} report
 * @param {string[]} selection
 */
function downloadButton(namespace, report, selection) {
  const name = csvName([namespace, 'differences', ...selection, report.truncated ? 'incomplete' : '']);
  const save = () => saveFile(new Blob([spreadsheetCsv(comparisonRows(report))], { type: 'text/csv' }), name);
  return html`<button type="button" @click=${save}>${icon('download')}Download ${report.truncated ? 'the first ' : ''}differences</button>`;
}

/**
 * @param {ReconciliationReport} report
 * @param {number} others
 */
function verdict({ matching, skipped }, others) {
  if (others > 0) return notice('bad', `Your books and the register disagree on ${counted(others, 'document')}`);
  if (matching === 0)
    return notice(
      'warning',
      'Nothing was compared',
      'Neither has a document in this selection. Check the period and the dates.',
    );
  const outside = skipped.find((group) => group.reason === 'out_of_range');
  if (outside)
    return notice(
      'warning',
      `${counted(outside.count, 'row was', 'rows were')} not compared`,
      'Only the selected documents agree. To compare the whole file, select all periods and series, and no dates.',
    );
  return notice('good', 'Your books and the register agree');
}
