import { html } from 'lit-html';

const PATHS = {
  overview: 'M2 10h3.5l2.5-6 4 12 2.5-6H18',
  namespaces: 'M8 3 6 17M14 3l-2 14M3.5 7.5h14M2.5 12.5h14',
  documents: 'M5 2.5h7l3.5 3.5v11.5H5zM8 10h4.5M8 13.5h4.5',
  transactions: 'M3 7h13l-3-3M17 13H4l3 3',
  audit: 'M10 2.5a7.5 7.5 0 1 0 0 15 7.5 7.5 0 0 0 0-15zM10 6v4l3 2',
  requests: 'M3 5h14M3 10h14M3 15h9',
  access: 'M6.5 10a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7zM9 11l8-8M14 6l2.5 2.5',
  search: 'M9 3a6 6 0 1 0 0 12A6 6 0 0 0 9 3zM13.5 13.5l4 4',
  terminal: 'M4 6l4 4-4 4M10 15h6',
  download: 'M10 3v10M6 9l4 4 4-4M4 17h12',
  theme: 'M16.5 12A7 7 0 0 1 8 3.5a7 7 0 1 0 8.5 8.5z',
  book: 'M10 5v12M10 5Q7 3 2.5 3.5v12Q7 15 10 17q3-2 7.5-1.5v-12Q13 3 10 5',
  ok: 'M10 2.5a7.5 7.5 0 1 0 0 15 7.5 7.5 0 0 0 0-15zM6.5 10l2.5 2.5 4.5-5',
  info: 'M10 2.5a7.5 7.5 0 1 0 0 15 7.5 7.5 0 0 0 0-15zM10 9.5v4M10 6.5v.01',
  critical: 'M7 2.5h6L17.5 7v6L13 17.5H7L2.5 13V7zM10 6.5v4M10 13.5v.01',
  more: 'M4 10a.6.6 0 1 0 0-.01M9.4 10a.6.6 0 1 0 0-.01M14.8 10a.6.6 0 1 0 0-.01',
  warning: 'M10 3 2 17h16zM10 8.5v3.5M10 14.5v.01',
};

/** @typedef {keyof typeof PATHS} IconName */

/** @param {IconName} name */
export function icon(name) {
  return html`<svg class="icon" viewBox="0 0 20 20" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;
}
