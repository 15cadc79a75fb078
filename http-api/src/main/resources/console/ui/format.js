// Numbers, sizes and times as people read them.

import { html } from 'lit-html';
import { nameOf } from '../core/names.js';

/** Stands for a missing value. */
export const NONE = '–';

const EXACT = new Intl.NumberFormat('en');
const COMPACT = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 });
const RELATIVE = new Intl.RelativeTimeFormat('en');
// Swedish dates are in the ISO format, which no reader can misread.
const LOCAL_TIME = new Intl.DateTimeFormat('sv', { dateStyle: 'short', timeStyle: 'medium' });
const LONG_DATE = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' });

/** @type {[Intl.RelativeTimeFormatUnit, number][]} */
const SECONDS_PER = [
  ['year', 31_557_600],
  ['month', 2_629_800],
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
];

/** @param {string | number | null | undefined} value an integer; a string may exceed 2^53 */
export function count(value) {
  return value == null ? NONE : EXACT.format(BigInt(value));
}

/**
 * @param {string | number} value
 * @param {string} one such as "number is"
 * @param {string} [many]
 */
export function counted(value, one, many = `${one}s`) {
  return `${count(value)} ${String(value) === '1' ? one : many}`;
}

/** @param {number | null | undefined} value */
export function percent(value) {
  return value == null ? NONE : `${compact(value)}%`;
}

/** @param {number | null | undefined} value */
export function compact(value) {
  if (value == null) return NONE;
  return value > 0 && value < 0.01 ? '< 0.01' : COMPACT.format(value);
}

/** @param {number | null | undefined} value */
export function millis(value) {
  if (value == null) return NONE;
  return Math.abs(value) >= 1000 ? `${compact(value / 1000)} s` : `${COMPACT.format(value)} ms`;
}

/** @param {number} value */
export function bytes(value) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = Math.min(units.length - 1, Math.floor(Math.log2(Math.max(value, 1)) / 10));
  return `${EXACT.format(Number((value / 1024 ** power).toPrecision(3)))} ${units[power]}`;
}

/**
 * Spells out the month, so that a swapped day and month stand out.
 * @param {string | null | undefined} day such as 2026-01-31
 */
export function longDate(day) {
  return timeElement(day, (date) => LONG_DATE.format(date));
}

/** @param {string | null | undefined} instant */
export function time(instant) {
  return timeElement(instant, (date) => LOCAL_TIME.format(date));
}

/** @param {string | null | undefined} instant */
export function relativeTime(instant) {
  return timeElement(instant, (date) => {
    const seconds = (date.getTime() - Date.now()) / 1000;
    const [unit, length] = SECONDS_PER.find(([, each]) => Math.abs(seconds) >= 2 * each) ?? ['second', 1];
    return RELATIVE.format(Math.round(seconds / length), unit);
  });
}

/**
 * @param {string | null | undefined} instant
 * @param {(date: Date) => string} format
 */
function timeElement(instant, format) {
  if (!instant) return NONE;
  const date = new Date(instant);
  const text = Number.isNaN(date.getTime()) ? instant : format(date);
  return html`<time datetime=${instant} title=${instant}>${text}</time>`;
}

/** @param {string} word such as not_imported */
export function label(word) {
  return word.charAt(0).toUpperCase() + word.slice(1).replaceAll('_', ' ');
}

/**
 * Shows an ID or a user's text. Isolation keeps its direction marks from reordering other text.
 * @param {string | number | null | undefined} value
 */
export function code(value) {
  return value == null ? NONE : html`<code><bdi>${value}</bdi></code>`;
}

/**
 * Shows a user's words, such as a reason, isolated in the same way.
 * @param {string | null | undefined} value
 */
export function prose(value) {
  return value ? html`<bdi>${value}</bdi>` : NONE;
}

/**
 * Shows a person or a service by name. Names need not be unique, so pointing at one shows its key.
 * @param {string | null | undefined} principal
 */
export function who(principal) {
  return principal ? html`<bdi class="who" title=${principal}>${nameOf(principal) || principal}</bdi>` : NONE;
}
