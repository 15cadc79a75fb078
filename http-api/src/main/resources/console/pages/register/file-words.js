// The console's words for the options of the file reader.

/** @import { Option } from './upload.js' */

/** @type {Record<string, string>} */
export const COLUMNS = {
  id: 'Number',
  ref: 'Order or ref',
  date: 'Date',
  state: 'Status',
  reason: 'Reason for cancelling',
  corrects: 'Corrected document',
  corrects_namespace: 'Its namespace',
  transaction: 'Transaction',
};

/** The labels of the options' controls. @type {Record<string, string>} */
export const LABELS = {
  sheet: 'Worksheet',
  column: 'How the file is read',
  where: 'Keep only rows where',
  state: 'Status word',
  cancelled_if: 'Cancelled if',
  date_format: 'Date format',
  year: 'Year of dates without one',
  encoding: 'Encoding',
  allow_missing_refs: 'Import documents without an order or ref',
  allow_unusual_dates: 'Accept unusual dates',
  allow_mostly_cancelled: 'Accept a mostly cancelled file',
  allow_jump: 'Let the counter jump far ahead',
  update: 'Also update documents that are already here',
  overwrite: 'Overwrite recorded values',
};

/**
 * Returns the question that an option answers.
 * @param {Option} option
 */
export function questionOf({ name, value }) {
  if (name === 'state') return `What does “${value.slice(0, value.lastIndexOf('='))}” mean?`;
  if (name === 'cancelled_if') return `Does “${value.replace('=(never)', '')}” show cancellations?`;
  if (name === 'column' && value.startsWith('id=')) return "Which column has the documents' numbers?";
  if (name === 'column' && value.startsWith('ref=')) return 'Which column has the orders?';
  return name === 'date_format' ? 'How are the dates written?' : 'Which is right?';
}

/**
 * Says what an option does.
 * @param {Option} option
 */
export function describe({ name, value }) {
  const at = name === 'state' ? value.lastIndexOf('=') : value.indexOf('=');
  const [left, right] = [value.slice(0, at), value.slice(at + 1)];
  switch (name) {
    case 'column':
      return right ? `${COLUMNS[left]} is in the column “${right}”` : `${COLUMNS[left]} is not in the file`;
    case 'state':
      return right === 'skip' ? `Skip rows with “${left}”` : `“${left}” means ${right}`;
    case 'where':
      return left.endsWith('!')
        ? `Skip rows where “${left.slice(0, -1)}” is “${right}”`
        : `Keep only rows where “${left}” is “${right}”`;
    case 'cancelled_if':
      if (right === '(never)') return `“${left}” cancels nothing`;
      return at < 0 ? `Cancelled if “${value}” has a yes or a date` : `Cancelled if “${left}” is “${right}”`;
    case 'date_format':
      return `Dates begin with the ${{ dmy: 'day', mdy: 'month' }[value] ?? 'year'}`;
    default:
      return value === 'true' ? (LABELS[name] ?? name) : `${LABELS[name] ?? name}: ${value}`;
  }
}

/** A flag, with the verb before it and its example value. */
const FLAG = /(?<!\S)(pass )?--([a-z-]+)(?: (\w+)=(?:'[^']*'|[^\s,;]*)| dmy, mdy or ymd)?/g;

/**
 * The reader's messages name the CLI's flags. This names the controls instead.
 * @param {string} message
 */
export function withoutFlags(message) {
  return message
    .replace(', such as --column', ' under --column')
    .replace('--column or --cancelled-if', '--column state= or --cancelled-if')
    .replace(/answer with --state '(.*)=issued', =cancelled or =skip/, 'say what the status word “$1” means')
    .replace(FLAG, (whole, pass, flag, column) => {
      const label = (flag === 'column' && COLUMNS[column]) || LABELS[flag.replaceAll('-', '_')];
      return typeof label === 'string' ? `${pass ? 'use ' : ''}“${label}”` : whole;
    })
    .replace(/^(?=(has|is|would|repeats) )/, 'it ')
    .replace(/^[a-z](?=[a-z]*( |$))/, (first) => first.toUpperCase());
}
