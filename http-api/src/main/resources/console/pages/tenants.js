// Tenants and their quotas.

/** @import { Tenant, Tenants } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { ApiError, path } from '../core/api.js';
import { href } from '../core/router.js';
import { session } from '../core/session.js';
import { ask, toast } from '../ui/dialog.js';
import { count, time } from '../ui/format.js';
import { loaded } from '../ui/parts.js';
import { table } from '../ui/table.js';
import { accessTabs } from './keys.js';

/** @type {[name: 'ids_per_second' | 'ids_per_day' | 'namespaces', label: string][]} */
const QUOTAS = [
  ['ids_per_second', 'IDs per second'],
  ['ids_per_day', 'IDs per day'],
  ['namespaces', 'Namespaces'],
];

/**
 * @param {View} view
 * @returns {Page}
 */
export function tenantsPage(view) {
  /** @type {Resource<Tenants>} */
  const list = view.load({ path: '/v1/tenants' });
  /** @param {() => Promise<void>} change */
  const thenReload = (change) => () => change().then(list.reload);
  const names = () => list.value?.tenants.map((tenant) => tenant.name) ?? [];

  /** @param {Tenant} tenant */
  const buttons = (tenant) => html`
    <button type="button" aria-label="Quotas of ${tenant.name}" @click=${thenReload(() => edit(tenant, []))}>Quotas</button>
    ${tenant.name === 'default' ? nothing : html`<button type="button" aria-label="Delete ${tenant.name}" @click=${thenReload(() => remove(tenant))}>Delete</button>`}`;

  return {
    title: 'Tenants',
    actions: () =>
      html`<button type="button" class="primary" ?disabled=${!list.value} @click=${thenReload(() => edit(undefined, names()))}>New tenant</button>`,
    content: () => html`
      ${accessTabs('/tenants')}
      <section class="card">
        ${loaded(list, ({ tenants }) =>
          table('Tenants', tenants, [
            ['Tenant', nameCell],
            ['Keys', (tenant) => count(tenant.keys), 'number'],
            ['IDs per second', (tenant) => quota(tenant.limits.ids_per_second), 'number'],
            ['IDs per day', (tenant) => quota(tenant.limits.ids_per_day), 'number'],
            ['Namespaces', (tenant) => quota(tenant.limits.namespaces), 'number'],
            ['Created', (tenant) => time(tenant.created_at)],
            ['Actions', buttons, 'buttons'],
          ]),
        )}
      </section>`,
  };
}

/** @param {string | number | null | undefined} limit */
function quota(limit) {
  return limit == null ? html`<span class="muted">no limit</span>` : count(limit);
}

/**
 * Only a root key can enter another tenant, even while access control is off.
 * @param {Tenant} tenant
 */
function nameCell({ name }) {
  if (!session.caller?.root) return html`<strong>${name}</strong>`;
  return html`<a href=${href('/keys', { tenant: name === session.caller.tenant ? null : name })}><strong>${name}</strong></a>`;
}

/**
 * @param {Tenant | undefined} tenant undefined to create one
 * @param {string[]} taken names that a new tenant can't have, because PUT would replace their quotas
 */
async function edit(tenant, taken) {
  const quotas = QUOTAS.map(([name, label]) => ({
    name,
    label,
    value: String(tenant?.limits[name] ?? ''),
    placeholder: 'no limit',
  }));
  /** @type {Tenant | undefined} */
  const saved = await ask({
    title: tenant ? `Quotas of ${tenant.name}` : 'New tenant',
    fields: tenant ? quotas : [{ name: 'name', label: 'Name', required: true }, ...quotas],
    confirm: tenant ? 'Save quotas' : 'Create tenant',
    request: (values) => {
      const name = tenant?.name ?? values.name ?? '';
      if (taken.includes(name)) throw new ApiError(409, { title: 'The name is taken', detail: 'Choose another name.' });
      const limits = Object.fromEntries(QUOTAS.map(([quota, label]) => [quota, wholeNumber(label, values[quota])]));
      return { method: 'PUT', path: path`/v1/tenants/${name}`, body: { limits } };
    },
  });
  if (saved) toast(`Saved tenant ${saved.name}.`);
}

/**
 * @param {string} label
 * @param {string | undefined} text digits, perhaps grouped as the table shows them
 */
function wholeNumber(label, text) {
  if (!text) return null;
  const number = /^(\d+|\d{1,3}([, ]\d{3})+)$/.test(text) ? Number(text.replace(/\D/g, '')) : Number.NaN;
  if (Number.isSafeInteger(number)) return number;
  throw new ApiError(422, {
    title: `${label} is not valid`,
    detail: 'Enter a whole number of up to 15 digits, or nothing for no limit.',
  });
}

/** @param {Tenant} tenant */
async function remove({ name }) {
  const deleted = await ask({
    title: `Delete tenant ${name}?`,
    text: "Its applications can no longer get IDs, its documents can never be read again, and its token issuers and destinations are removed. If it had numbers or documents, its name can't be used again. You can't undo this.",
    confirm: 'Delete tenant',
    destructive: true,
    request: () => ({ method: 'DELETE', path: path`/v1/tenants/${name}` }),
  });
  if (deleted) toast(`Deleted tenant ${name}.`);
}
