// Imports the documents of a previous system, after a preview.

/** @import { FileImportReport, ImportPreview } from '#api' */
/** @import { View } from '../../core/view.js' */
import { html, nothing } from 'lit-html';
import { path } from '../../core/api.js';
import { href } from '../../core/router.js';
import { markRead } from '../../core/warnings.js';
import { ask } from '../../ui/dialog.js';
import { code, count, counted, longDate, NONE, prose } from '../../ui/format.js';
import { badge, card, facts, figures, notice } from '../../ui/parts.js';
import { table } from '../../ui/table.js';
import { fileField, fileReport, orderCell, overwriteOffer } from './file-report.js';
import { COLUMNS, LABELS } from './file-words.js';
import { ALL_PERIODS, registerTab } from './frame.js';
import { orderQuestion } from './order-question.js';
import { remindToContinue } from './reminder.js';
import { Upload } from './upload.js';

const LINES_CONFIRMED_MAX = 5;

/**
 * @param {View} view
 * @param {string} name
 */
export function importPage(view, name) {
  /** @type {Upload<FileImportReport>} */
  const upload = new Upload(view, () => ({
    path: path`/v1/namespaces/${name}/documents/import-file`,
    query: { dry_run: 'true' },
  }));
  const orders = orderQuestion(upload);
  return registerTab(
    view,
    name,
    '/import',
    () => () =>
      html`
    <section class="card">
      <p>Record the documents of your previous system. Nothing changes until you have seen a preview and confirmed it.</p>
      ${fileField(upload)}
    </section>
    ${fileReport(upload, (report) => (report.dry_run ? preview(name, upload, report, orders.isOpen()) : done(name, report)), orders.draw())}`,
  );
}

/**
 * @param {string} name
 * @param {Upload<FileImportReport>} upload
 * @param {FileImportReport} report
 * @param {boolean} unanswered whether the question about orders is open
 */
function preview(name, upload, report, unanswered) {
  const update = html`
    The file has cancellations, refs, dates or reasons that the register lacks.
    <button type="button" class="link" @click=${() => upload.set({ name: 'update', value: 'true' })}>${LABELS.update}</button>`;
  return card(
    'Preview',
    html`
      ${report.updatable === 0 ? nothing : notice('info', `${counted(report.updatable, 'document')} could be updated`, update)}
      ${overwriteOffer(upload, report.suggested_options)}
      ${effects(report)}
      ${asRead(report.preview)}`,
    report.imported + report.updated === 0
      ? badge('nothing to import')
      : html`
          ${unanswered ? html`<span class="muted">First say how your application requests numbers.</span>` : nothing}
          <button type="button" class="primary" ?disabled=${unanswered} @click=${() => confirm(name, upload, report)}>Import…</button>`,
  );
}

/**
 * @param {string} name
 * @param {Upload<FileImportReport>} upload
 * @param {FileImportReport} report
 */
async function confirm(name, upload, { imported, updated, cancelled, lines }) {
  const next = lines.filter((line) => line.from !== line.to).map((line) => line.next_id ?? 'none, as all are used');
  const more = next.length > LINES_CONFIRMED_MAX ? ', and so on as in the preview' : '';
  const moves =
    next.length === 0
      ? 'No counter moves.'
      : `The next number will be ${next.slice(0, LINES_CONFIRMED_MAX).join(', ')}${more}. A counter can never go back.`;
  const cancellations = `The file marks ${cancelled === 0 ? 'no document' : counted(cancelled, 'document')} as cancelled.`;
  const overwriting = upload.value('overwrite')
    ? "The file's dates and reasons replace the recorded ones, and imported cancellations that it contradicts are reversed."
    : '';
  const updating = updated > 0 ? "Cancelling a document that is already here can't be undone." : '';
  const previewed = upload.request();
  /** @type {FileImportReport | undefined} */
  const result = await ask({
    title: `Import ${counted(imported, 'new document')}${updated > 0 ? ` and update ${count(updated)}` : ''}?`,
    text: html`<strong>${cancellations}</strong> ${overwriting} ${updating} ${moves} Documents can't be removed, their numbers and orders can't change, and the format becomes permanent.`,
    confirm: 'Import documents',
    destructive: true,
    request: () => ({ ...previewed, query: { ...previewed.query, dry_run: null } }),
  });
  if (result) remindToContinue(name, false);
  if (result && upload.file === previewed.file) {
    upload.report = result;
    markRead(result.warnings);
  }
  upload.view.redraw();
}

/**
 * @param {string} name
 * @param {FileImportReport} report
 */
function done(name, report) {
  return card(
    'Result',
    html`${notice('good', 'The file was imported', 'Check the register for numbers that the file lacked.')}${effects(report)}`,
    html`<a class="button primary" href=${href(path`/documents/${name}`, { period: ALL_PERIODS, gaps: 'shown' })}>Open the register</a>`,
  );
}

/** @param {ImportPreview | undefined} preview  */
function asRead(preview) {
  if (!preview?.rows.length) return nothing;
  const { rows, documents, first_date: first, last_date: last } = preview;
  return html`
    ${facts({ 'First date': longDate(first), 'Last date': longDate(last) })}
    <p class="muted">${count(rows.length)} of ${counted(documents, 'document')}, as read. Compare them with your file.</p>
    ${table('Rows as read', rows, [
      ['Row', (each) => count(each.row), 'number'],
      [COLUMNS.id, (each) => code(each.id)],
      [COLUMNS.ref, orderCell, 'text'],
      [COLUMNS.date, (each) => each.date ?? NONE],
      [COLUMNS.state, (each) => badge(each.state ?? 'issued')],
      [
        'Notes',
        ({ reason, corrects }) =>
          html`${reason ? prose(reason) : nothing}${corrects ? html`<p>Corrects ${code(corrects)}</p>` : nothing}`,
        'text',
      ],
    ])}`;
}

/** @param {FileImportReport} report */
function effects({ imported, updated, unchanged, cancelled, lines }) {
  const counters = table('Next numbers', lines, [
    [
      'Next number',
      (line) => (line.next_id ? html`<strong>${code(line.next_id)}</strong>` : badge('none left', 'bad')),
    ],
    ['Series and period', (line) => [line.series, line.period].filter(Boolean).join(' · ') || 'all'],
    ['Counter', ({ from, to }) => (from === to ? 'stays as it is' : `moves from ${count(from)} to ${count(to)}`)],
  ]);
  return html`${figures({ New: imported, Updated: updated, 'Already here': unchanged, 'Cancelled in the file': cancelled })}${lines.length === 0 ? nothing : counters}`;
}
