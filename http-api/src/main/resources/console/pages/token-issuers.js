// The identity providers whose tokens the cluster accepts.

/** @import { TokenIssuer, TokenIssuers } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html } from 'lit-html';
import { code, prose } from '../ui/format.js';
import { empty, loaded } from '../ui/parts.js';
import { table } from '../ui/table.js';
import { accessTabs, roles } from './keys.js';

/**
 * @param {View} view
 * @returns {Page}
 */
export function tokenIssuersPage(view) {
  /** @type {Resource<TokenIssuers>} */
  const list = view.load({ path: '/v1/token-issuers' });
  return {
    title: 'Token issuers',
    content: () => html`
      ${accessTabs('/token-issuers')}
      <p class="muted">Their tokens give access without an API key. Add one with ${code('tidemark token trust')}.</p>
      <section class="card">${loaded(list, issuersTable)}</section>`,
  };
}

/** @param {TokenIssuers} list */
function issuersTable({ token_issuers: issuers }) {
  if (issuers.length === 0) return empty('No token issuers', "The cluster accepts no other system's tokens.");
  return table('Token issuers', issuers, [
    [
      'Issuer',
      ({ name, issuer, warnings }) => html`
        <strong>${name}</strong><small>${code(issuer)}</small>
        ${warnings?.map((warning) => html`<small class="warning">${warning}</small>`)}`,
      'text',
    ],
    ['Tenant', (row) => row.tenant],
    ['Audience', (row) => code(row.audience), 'text'],
    ['Accepts', accepted, 'text'],
    ['Roles', roles, 'text'],
  ]);
}

/** @param {TokenIssuer} issuer */
function accepted({ subjects, claims }) {
  const required = Object.entries(claims ?? {}).map(
    ([name, values]) => html`<small>${code(name)} is ${prose([values].flat().join(' or '))}</small>`,
  );
  return html`${subjects.length === 0 ? 'any subject' : prose(subjects.join(', '))}${required}`;
}
