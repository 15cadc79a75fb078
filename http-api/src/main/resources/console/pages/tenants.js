// The list of tenants, and the page of one.

/** @import { Tenant, Tenants } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { path } from '../core/api.js';
import { here, href, navigate } from '../core/router.js';
import { session } from '../core/session.js';
import { filters } from '../ui/form.js';
import { count, counted, time } from '../ui/format.js';
import { badge, card, empty, facts, loaded, notice } from '../ui/parts.js';
import { pagedTable } from '../ui/table.js';
import { accessTabs, signInButton } from './keys.js';
import { AFTER_A_PURGE, editTenant, tenantButtons } from './tenant-changes.js';
import { quota, seesAllUsage, usageReport } from './usage.js';

const REFRESH_MILLIS = 2000;

/**
 * @param {View} view
 * @returns {Page}
 */
export function tenantsPage(view) {
  const { search, state, page } = view.query;
  /** @type {Resource<Tenants>} */
  const list = view.load(
    { path: '/v1/tenants', query: { search, state, page_token: page, page_size: 50 } },
    { every: state === 'purging' ? REFRESH_MILLIS : undefined },
  );

  async function create() {
    const created = await editTenant(undefined);
    // It may belong on another page.
    if (created) navigate(href('/tenants', { search: created.name }));
  }

  /** @param {Tenant} tenant */
  const details = ({ name }) =>
    html`<a href=${href(path`/tenants/${name}`)} aria-label="Details of ${name}">Details</a>`;

  return {
    title: 'Tenants',
    actions: () =>
      session.caller?.root
        ? html`<button type="button" class="primary" @click=${create}>New tenant</button>`
        : signInButton('tenants'),
    content: () => html`
      ${accessTabs('/tenants')}
      <section class="card">
        ${filters(view, [
          { name: 'search', label: 'Name contains', type: 'search' },
          {
            name: 'state',
            label: 'State',
            options: [['', 'active or suspended'], 'active', 'suspended', 'deleted', 'purging', 'purged'],
          },
        ])}
        ${loaded(list, (value) =>
          pagedTable({
            name: 'Tenants',
            rows: value.tenants,
            next: value.next_page_token,
            whenEmpty: empty('No match', 'Change the name or the state.'),
            columns: [
              ['Tenant', nameCell, 'text'],
              ['State', (tenant) => html`${badge(tenant.state ?? 'active')} ${details(tenant)}`],
              ['Keys', (tenant) => count(tenant.keys), 'number'],
              ['IDs per second', (tenant) => quota(tenant.limits.ids_per_second), 'number'],
              ['IDs per day', (tenant) => quota(tenant.limits.ids_per_day), 'number'],
              ['Namespaces', (tenant) => quota(tenant.limits.namespaces), 'number'],
              ['Actions', (tenant) => tenantButtons(tenant, list.reload), 'buttons'],
            ],
          }),
        )}
      </section>`,
  };
}

/**
 * Only a root key can enter another tenant, even while access control is off.
 * @param {Tenant} tenant
 */
function nameCell({ name, state }) {
  if (!session.caller?.root || (state !== 'active' && state !== 'suspended')) return html`<strong>${name}</strong>`;
  return html`<a href=${href('/keys', { tenant: name === session.caller.tenant ? null : name })}><strong>${name}</strong></a>`;
}

/**
 * @param {View} view
 * @param {string} name
 * @returns {Page}
 */
export function tenantPage(view, name) {
  /** @type {Resource<Tenant>} */
  const tenant = view.load(
    { path: path`/v1/tenants/${name}`, query: { include_deleted: 'true' } },
    { every: REFRESH_MILLIS },
  );
  const usage =
    seesAllUsage() || name === session.caller?.tenant
      ? usageReport(view, name)
      : () => empty('Usage is not shown', "Sign in with a root key to see another tenant's usage.");

  /** @param {Tenant} value */
  const status = (value) =>
    card(
      'Status',
      facts({
        State: badge(value.state ?? 'active'),
        Keys: count(value.keys),
        Created: time(value.created_at),
        Deleted: time(value.deleted_at),
      }),
    );
  return {
    title: `Tenant ${name}`,
    actions: () =>
      html`${signInButton('tenants')}${tenant.value ? tenantButtons(tenant.value, () => navigate(here({}))) : nothing}`,
    content: () => html`
      ${accessTabs('/tenants')}
      ${loaded(tenant, (value) => html`${status(value)}${value.purged_rows == null ? usage() : purgeProgress(value)}`)}`,
  };
}

/** @param {Tenant} tenant */
function purgeProgress({ state, purged_rows: rows }) {
  const erased = `${counted(rows ?? 0, 'row')} erased`;
  const progress =
    state === 'purged'
      ? notice('good', `Purged: ${erased}`, AFTER_A_PURGE)
      : notice(
          'info',
          `Purging: ${erased}`,
          'It continues if you leave this page. If the count stands still, look for another purge ahead of it, or check the overview.',
        );
  return html`<div role="status">${progress}</div>`;
}
