// The dialogs that change a tenant.

/** @import { Namespace, Tenant } from '#api' */
import { html } from 'lit-html';
import { ApiError, call, path, selectedTenant } from '../core/api.js';
import { href, navigate } from '../core/router.js';
import { session } from '../core/session.js';
import { ask, inform, toast } from '../ui/dialog.js';
import { counted } from '../ui/format.js';
import { ungrouped } from './rule-fields.js';
import { QUOTAS, SUSPENSION } from './usage.js';

export const AFTER_A_PURGE =
  'Its audit events and idempotency records remain until they expire, and erased rows stay on disk until compaction. Earlier backups, archives and exports keep its data until you delete them.';

/** What each state allows, by the label of its button. @type {Record<string, Record<string, (tenant: Tenant) => Promise<unknown>>>} */
const CHANGES = {
  active: { Quotas: editTenant, Suspend: suspend, Delete: remove },
  suspended: { Quotas: editTenant, Resume: resume, Delete: remove },
  deleted: { Undelete: undelete, Purge: purge },
};

/**
 * @param {Tenant} tenant
 * @param {() => void} reload
 */
export function tenantButtons(tenant, reload) {
  // Changing a tenant needs a root key in every access mode.
  if (!session.caller?.root) return [];
  const changes = tenant.name === 'default' ? { Quotas: editTenant } : CHANGES[tenant.state ?? 'active'];
  return Object.entries(changes ?? {}).map(
    ([label, change]) => html`
    <button type="button" aria-label="${label === 'Quotas' ? 'Quotas of' : label} ${tenant.name}"
      @click=${() => change(tenant).then(reload)}>${label}</button>`,
  );
}

/** @param {Tenant | undefined} tenant undefined to create one */
export async function editTenant(tenant) {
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
    request: async (values) => {
      const name = tenant?.name ?? values.name ?? '';
      if (!tenant) await requireFree(name);
      const limits = Object.fromEntries(QUOTAS.map(([quota, label]) => [quota, wholeNumber(label, values[quota])]));
      return { method: 'PUT', path: path`/v1/tenants/${name}`, body: { limits } };
    },
  });
  if (saved) toast(`Saved tenant ${saved.name}.`);
  return saved;
}

/**
 * A PUT would replace the quotas of an existing tenant, or erase what a deleted one has left.
 * @param {string} name
 */
async function requireFree(name) {
  try {
    await call({ path: path`/v1/tenants/${name}`, query: { include_deleted: 'true' } });
  } catch (thrown) {
    if (ApiError.of(thrown).status === 404) return;
    throw thrown;
  }
  throw new ApiError(409, {
    title: 'The name is taken',
    detail: 'Choose another name. If that tenant was deleted, you can list the deleted ones and undelete it.',
  });
}

/**
 * @param {string} label
 * @param {string | undefined} text digits, perhaps grouped as the table shows them
 */
function wholeNumber(label, text) {
  if (!text) return null;
  const digits = ungrouped(text);
  if (/^\d+$/.test(digits) && Number.isSafeInteger(Number(digits))) return Number(digits);
  throw new ApiError(422, {
    title: `${label} is not valid`,
    detail: 'Enter a whole number of up to 15 digits, or nothing for no limit.',
  });
}

/** @param {Tenant} tenant */
async function suspend({ name }) {
  const suspended = await ask({
    title: `Suspend tenant ${name}?`,
    text: SUSPENSION,
    confirm: 'Suspend tenant',
    destructive: true,
    request: () => ({ method: 'POST', path: path`/v1/tenants/${name}/suspend` }),
  });
  if (suspended) toast(`Suspended tenant ${name}.`);
}

/** @param {Tenant} tenant */
async function resume({ name }) {
  const resumed = await ask({
    title: `Resume tenant ${name}?`,
    text: 'Its applications get IDs again.',
    confirm: 'Resume tenant',
    request: () => ({ method: 'POST', path: path`/v1/tenants/${name}/resume` }),
  });
  if (resumed) toast(`Resumed tenant ${name}.`);
}

/** @param {Tenant} tenant */
async function remove({ name, keys }) {
  if (keys) {
    await inform(
      `Tenant ${name} can't be deleted yet`,
      html`<p>Revoke its ${counted(keys, 'key')} and delete its namespaces first.</p>`,
    );
    return;
  }
  const deleted = await ask({
    title: `Delete tenant ${name}?`,
    text: "It must have no namespaces left. It loses its token issuers and destinations for good. Its documents are kept until you purge it, but can't be read unless you undelete it.",
    confirm: 'Delete tenant',
    destructive: true,
    request: () => ({ method: 'DELETE', path: path`/v1/tenants/${name}` }),
  });
  if (!deleted) return;
  if (selectedTenant() === name) navigate(href('/tenants', { tenant: null }));
  toast(`Deleted tenant ${name}.`);
}

/** @param {Tenant} tenant */
async function undelete({ name }) {
  /** @type {Tenant | undefined} */
  const tenant = await ask({
    title: `Undelete tenant ${name}?`,
    text: 'It becomes active again, without keys, token issuers or destinations. You can then bring back its namespaces.',
    confirm: 'Undelete tenant',
    request: () => ({ method: 'POST', path: path`/v1/tenants/${name}/undelete` }),
  });
  if (!tenant) return;
  toast(`Undeleted tenant ${name}.`);
  await offerNamespaces(name, Object.keys(tenant.deleted_namespaces ?? {}));
}

/**
 * Offers to undelete namespaces, until none is left or the user declines.
 * @param {string} tenant
 * @param {string[]} names
 */
async function offerNamespaces(tenant, names) {
  if (names.length === 0) return;
  /** @type {Namespace | undefined} */
  const restored = await ask({
    title: 'Bring back a namespace?',
    text: 'It returns with its rule, documents and counters. You can also do this later, under Namespaces, Deleted.',
    fields: [{ name: 'name', label: 'Deleted namespace', options: names }],
    confirm: 'Bring it back',
    request: ({ name = '' }) => ({ method: 'POST', path: path`/v1/namespaces/${name}/undelete`, query: { tenant } }),
  });
  if (!restored) return;
  toast(`Brought back namespace ${restored.name}.`);
  const others = names.filter((name) => name !== restored.name);
  await offerNamespaces(tenant, others);
}

/** @param {Tenant} tenant */
async function purge({ name }) {
  const begun = await ask({
    title: `Purge tenant ${name}?`,
    text: `Its namespaces, documents, refs, transactions and usage are erased, and its name can't be used again. You can't undo this. ${AFTER_A_PURGE}`,
    fields: [{ name: 'typed', label: `Type ${name} to confirm`, required: true }],
    confirm: 'Purge tenant',
    destructive: true,
    request: ({ typed }) => {
      if (typed !== name) throw new ApiError(422, { title: 'The name differs', detail: 'Nothing was erased.' });
      return { method: 'POST', path: path`/v1/tenants/${name}/purge` };
    },
  });
  if (begun) navigate(href(path`/tenants/${name}`));
}
