// Links to the pages of objects. Without the permission for a page, they are plain text.

/** @import { CorrectingDocument } from '#api' */
import { html } from 'lit-html';
import { path } from '../core/api.js';
import { href } from '../core/router.js';
import { can, grantedPatterns } from '../core/session.js';
import { code, NONE } from './format.js';

/** @param {string | null | undefined} name */
export function namespaceLink(name) {
  if (!name || !can('read', name)) return name ?? NONE;
  return html`<a href=${href(path`/namespaces/${name}`)}>${name}</a>`;
}

/** @param {string | null | undefined} id */
export function transactionLink(id) {
  return id ? html`<a href=${href(path`/transactions/${id}`)}>${code(id)}</a>` : NONE;
}

/**
 * Links the transaction of a number. It may span other namespaces, which a key for only some can't read.
 * @param {string | null | undefined} id
 */
export function numberingLink(id) {
  const readsAll = grantedPatterns('read')?.includes('*') || grantedPatterns('issue')?.includes('*');
  return readsAll ? transactionLink(id) : code(id || null);
}

/**
 * @param {string | null | undefined} text
 * @param {string | null} [namespace]
 */
export function searchLink(text, namespace) {
  return text ? html`<a href=${href('/search', { q: text, namespace })}>${code(text)}</a>` : NONE;
}

/** @param {CorrectingDocument} correction */
export function correctionLink({ id, namespace, state }) {
  return html`${searchLink(id, namespace)}${state === 'cancelled' ? ' (cancelled)' : ''}`;
}
