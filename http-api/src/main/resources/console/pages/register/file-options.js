// Shows how a file was read, and lets the user change that.

/** @import { FileImportReport, FileLayout, ReconciliationReport } from '#api' */
/** @import { Field, FormValues } from '../../ui/form.js' */
/** @import { Upload } from './upload.js' */
import { html, nothing } from 'lit-html';
import { field, onSubmit } from '../../ui/form.js';
import { prose } from '../../ui/format.js';
import { card } from '../../ui/parts.js';
import { COLUMNS, describe, LABELS } from './file-words.js';

/** @typedef {Upload<FileImportReport> | Upload<ReconciliationReport>} AnyUpload */

const USUAL_COLUMNS = ['id', 'ref', 'date', 'state'];

/** @type {[string, string][]} */
const DATE_ORDERS = [
  ['', 'automatic'],
  ['dmy', 'day, month, year'],
  ['mdy', 'month, day, year'],
  ['ymd', 'year, month, day'],
];

/**
 * @param {AnyUpload} upload
 * @param {FileLayout} layout
 */
export function optionsCard(upload, layout) {
  const headings = layout.headings.filter(Boolean);
  const roles = headings.length === 0 ? [] : Object.keys(COLUMNS);
  /** @param {string} role */
  const prominent = (role) => USUAL_COLUMNS.includes(role) || role in layout.columns;

  /** @param {string} role */
  function column(role) {
    const picked = upload.options.find(({ name, value }) => name === 'column' && value.startsWith(`${role}=`));
    const value = picked?.value.slice(role.length + 1) ?? layout.columns[role];
    const names = !value || headings.includes(value) ? headings : [...headings, value]; // It may have no heading.
    return field({ name: role, label: COLUMNS[role], value, options: [['', 'no column'], ...names] }, 'file');
  }

  /** @param {Omit<Field, 'label'>} spec */
  const setting = (spec) => field({ label: LABELS[spec.name], value: upload.value(spec.name), ...spec }, 'file');

  /** @param {Event} event */
  function onChange(event) {
    const { name, value } = /** @type {HTMLInputElement} */ (event.target);
    if (name === 'sheet') upload.options = []; // They are about the other sheet's columns.
    upload.set(name in COLUMNS ? { name: 'column', value: `${name}=${value}` } : { name, value: value.trim() });
  }

  return card(
    'How the file is read',
    html`
      <div class="filters" @change=${onChange}>
        ${layout.sheets.length > 1 ? setting({ name: 'sheet', value: layout.sheet, options: [['', 'automatic'], ...layout.sheets] }) : nothing}
        ${roles.filter(prominent).map(column)}
      </div>
      ${upload.value('cancelled_if') ? nothing : layout.cancelled_if.map((value) => html`<p>${prose(describe({ name: 'cancelled_if', value }))}</p>`)}
      ${choices(upload)}
      <details>
        <summary>More options</summary>
        <div class="stack">
          <div class="filters" @change=${onChange}>
            ${roles.filter((role) => !prominent(role)).map(column)}
            ${setting({ name: 'date_format', options: DATE_ORDERS })}
            ${setting({ name: 'year', placeholder: 'such as 2026' })}
            ${setting({ name: 'encoding', placeholder: 'automatic', suggestions: ['utf-8', 'windows-1252', 'windows-1250', 'shift_jis'] })}
          </div>
          ${headings.length === 0 ? nothing : rowRules(upload, headings)}
        </div>
      </details>`,
  );
}

/** @param {AnyUpload} upload */
function choices(upload) {
  if (upload.options.length === 0) return nothing;
  return html`
    <ul class="choices" aria-label="Your choices">
      ${upload.options.map(
        (option) => html`
          <li>
            ${prose(describe(option))}
            <button type="button" class="link" aria-label="Remove: ${describe(option)}" @click=${() => upload.remove(option)}>Remove</button>
          </li>`,
      )}
    </ul>`;
}

/**
 * Offers the options that can be given several times.
 * @param {AnyUpload} upload
 * @param {string[]} headings
 */
function rowRules(upload, headings) {
  /**
   * @param {string} name
   * @param {Field[]} fields
   * @param {(values: FormValues) => string} join
   */
  const rule = (name, fields, join) => html`
    <form class="filters" @submit=${onSubmit((values) => upload.set({ name, value: join(values) }))}>
      ${fields.map((each) => field(each, name))}
      <button type="submit" aria-label="Add: ${LABELS[name]}">Add</button>
    </form>`;
  /** @type {(label: string) => Field} */
  const column = (label) => ({
    name: 'heading',
    label,
    required: true,
    options: [['', 'choose a column'], ...headings],
  });
  return [
    rule(
      'where',
      [
        column(LABELS.where),
        {
          name: 'operator',
          label: 'Condition',
          options: [
            ['=', 'is'],
            ['!=', 'is not'],
          ],
        },
        { name: 'text', label: 'Value', placeholder: 'such as Invoice or INV*' },
      ],
      ({ heading, operator, text }) => `${heading}${operator}${text}`,
    ),
    rule(
      'state',
      [
        { name: 'word', label: LABELS.state, placeholder: 'such as Refunded', required: true },
        { name: 'meaning', label: 'Means', options: ['issued', 'cancelled', ['skip', 'skip the row']] },
      ],
      ({ word, meaning }) => `${word}=${meaning}`,
    ),
    rule(
      'cancelled_if',
      [column(LABELS.cancelled_if), { name: 'text', label: 'Has the value', placeholder: 'a yes or a date' }],
      ({ heading, text }) => (text ? `${heading}=${text}` : `${heading}`),
    ),
  ];
}
