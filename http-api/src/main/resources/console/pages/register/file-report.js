// What importing and comparing share: choosing a file, its problems with their remedies, and skipped rows.

/** @import { FileImportReport, ReconciliationReport, SuggestedOption } from '#api' */
/** @import { AnyUpload } from './file-options.js' */
import { html, nothing } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { field, onSubmit } from '../../ui/form.js';
import { code, count, prose } from '../../ui/format.js';
import { card, failure, loading, notice } from '../../ui/parts.js';
import { table } from '../../ui/table.js';
import { optionsCard } from './file-options.js';
import { describe, LABELS, questionOf, withoutFlags } from './file-words.js';
import { SIZE_MIB_MAX } from './upload.js';

/** @typedef {FileImportReport | ReconciliationReport} FileReport */

const ROW_NUMBERS_MAX = 8;

/** Doubts that the user can overrule. Imported numbers are final, so each needs a click of its own. */
const OVERRIDES = [
  { code: 'jump', name: 'allow_jump', condition: 'that number really is one of your documents' },
  { code: 'unusual_date', name: 'allow_unusual_dates', condition: 'the documents really have these dates' },
  { code: 'mostly_cancelled', name: 'allow_mostly_cancelled', condition: 'these documents really are cancelled' },
];

const OVERWRITE = {
  name: 'overwrite',
  condition: 'this file is right, and the recorded dates, reasons or imported cancellations are wrong',
};

/** @param {AnyUpload} upload */
export function fileField(upload) {
  /** @param {Event} event */
  function onChange(event) {
    const input = /** @type {HTMLInputElement} */ (event.target);
    const file = input.files?.[0];
    if (file) upload.choose(file);
    input.value = ''; // Otherwise choosing the same file after correcting it fires no event.
  }
  return html`
    <div class="file">
      <input type="file" aria-label="Choose a file" aria-describedby="file-note" @change=${onChange}>
      <span class="button" aria-hidden="true">Choose a file</span>
      <div id="file-note">
        <strong>${prose(upload.file?.name ?? 'or drop it here')}</strong>
        <small>CSV, text or Excel (.xlsx), as your system saved it. Up to ${SIZE_MIB_MAX} MiB and 100,000 rows.</small>
      </div>
    </div>`;
}

/**
 * @template {FileReport} Report
 * @param {AnyUpload & { report: Report | undefined }} upload
 * @param {(report: Report) => unknown} result shows a report on a file that could be read
 * @param {unknown} [question] shown below the options
 */
export function fileReport(upload, result, question = nothing) {
  if (!upload.file) return nothing;
  const { report, error, settled } = upload;
  /** @param {Report} value */
  const outcome = (value) => html`
    ${warnings(value)}
    ${value.problems.every((each) => each.code === 'nothing_compared') ? result(value) : refusal(upload, value)}
    ${skipped(value)}`;
  const retry = html`<button type="button" class="link" @click=${() => upload.send()}>Try again</button>`;
  return html`
    ${report ? optionsCard(upload, report.file) : nothing}
    ${question}
    <div class="stack" aria-live="polite">${error ? failure(error, retry) : settled && report ? outcome(report) : loading()}</div>`;
}

/**
 * @param {AnyUpload} upload
 * @param {FileReport} report
 */
function refusal(upload, { problems, suggested_options: suggested }) {
  const suggestions = suggested.filter((each) => ![...OVERRIDES, OVERWRITE].some(({ name }) => name === each.name));
  const overrides = OVERRIDES.filter((each) => problems.some((problem) => problem.code === each.code));
  return card(
    'The file needs your attention',
    html`
      ${table('Problems', problems, [
        ['Rows', (problem) => (problem.row === 0 ? 'all' : rowNumbers(problem))],
        ['Number', (problem) => code(problem.id || null)],
        ['Problem', (problem) => inWords(problem.row === 0 ? `the file ${problem.detail}` : problem.detail), 'text'],
      ])}
      ${suggestions.length === 0 ? html`<p>Change how the file is read, or correct the file and choose it again.</p>` : keyed(suggested, remedies(upload, suggestions))}
      ${overrides.map((each) => overrideButton(upload, each))}
      ${overwriteOffer(upload, suggested)}`,
  );
}

/**
 * @param {AnyUpload} upload
 * @param {SuggestedOption[]} suggested
 */
export function overwriteOffer(upload, suggested) {
  return suggested.some(({ name }) => name === OVERWRITE.name) ? overrideButton(upload, OVERWRITE) : nothing;
}

/**
 * @param {AnyUpload} upload
 * @param {{ name: string, condition: string }} override
 */
function overrideButton(upload, { name, condition }) {
  const allow = () => upload.set({ name, value: 'true' });
  return html`<p>Only if ${condition}: <button type="button" @click=${allow}>${LABELS[name]}</button></p>`;
}

/**
 * @param {AnyUpload} upload
 * @param {SuggestedOption[]} suggestions
 */
function remedies(upload, suggestions) {
  const apply = onSubmit((values) =>
    upload.set(...suggestions.map((each, index) => answersOf(each)[Number(values[index] ?? 0)])),
  );
  return html`
    <form class="stack remedies" aria-label="Suggestions" @submit=${apply}>
      ${suggestions.map(remedy)}
      <div class="actions"><button type="submit" class="primary">Read the file this way</button></div>
    </form>`;
}

/** @param {SuggestedOption} suggestion */
const answersOf = ({ name, value, alternatives }) => [value, ...alternatives].map((each) => ({ name, value: each }));

/**
 * @param {SuggestedOption} suggestion
 * @param {number} index
 */
function remedy(suggestion, index) {
  const { reason, alternatives, needs_answer: needsAnswer } = suggestion;
  if (alternatives.length === 0) {
    return html`<div><strong>${prose(describe(suggestion))}</strong><small>${inWords(reason)}</small></div>`;
  }
  /** @type {[string, string][]} */
  const options = answersOf(suggestion).map((answer, position) => [String(position), describe(answer)]);
  const question = { name: String(index), label: questionOf(suggestion), required: true };
  return field(
    needsAnswer
      ? { ...question, options: [['', 'choose an answer'], ...options] }
      : { ...question, options, value: '0', hint: `The first choice ${reason}.` },
    'remedy',
  );
}

/** @param {FileReport} report */
function warnings(report) {
  // The import's preview has its own notice about updating, with a button.
  const lines = report.warnings
    .filter((each) => !each.startsWith('--update'))
    .map((each) => html`<span class="line">${inWords(each)}</span>`);
  return lines.length === 0 ? nothing : notice('warning', 'Check this', lines);
}

/** @param {FileReport} report */
function skipped(report) {
  if (report.skipped.length === 0) return nothing;
  return card(
    'Skipped rows',
    table('Skipped rows', report.skipped, [
      ['Why', (group) => inWords(group.detail), 'text'],
      ['How many', (group) => count(group.count), 'number'],
      ['Rows', rowNumbers],
    ]),
  );
}

/**
 * An order is a document's ref, or the ID of the transaction that numbered it.
 * @param {{ ref?: string | null, transaction?: string | null }} document
 */
export function orderCell({ ref, transaction }) {
  return html`${code(transaction || ref || null)}${transaction && ref && ref !== transaction ? html`<small>${code(ref)}</small>` : nothing}`;
}

/** @param {{ rows: number[], count: number }} group */
function rowNumbers(group) {
  const shown = group.rows.slice(0, ROW_NUMBERS_MAX);
  return shown.join(', ') + (group.count > shown.length ? ` and ${count(group.count - shown.length)} more` : '');
}

/** @param {string} message */
function inWords(message) {
  return prose(withoutFlags(message));
}
