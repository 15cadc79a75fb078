// API keys: create, edit, rotate and revoke.

/** @import { Key, KeyPage, RevokedKey } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
/** @import { Field } from '../ui/form.js' */
import { html, nothing } from 'lit-html';
import { credential, idempotencyHeader, path } from '../core/api.js';
import { askToSignIn, can, currentTenant, identify, session, signIn } from '../core/session.js';
import { ask, inform, toast, warningsOf } from '../ui/dialog.js';
import { filters } from '../ui/form.js';
import { code, relativeTime, time } from '../ui/format.js';
import { badge, copyable, empty, loaded, notice, tabs } from '../ui/parts.js';
import { pagedTable } from '../ui/table.js';

/** @type {[string, string][]} */
const TENANT_ROLES = [
  ['issuer', 'Issuer: gets IDs and runs transactions'],
  ['reader', 'Reader: looks up IDs and documents'],
  ['counter', 'Counter: issuer and reader, and creates counters'],
  ['auditor', 'Auditor: also reads events and keys'],
  ['admin', 'Admin: everything in the tenant'],
];

/** Only root can grant these. @type {[string, string][]} */
const CLUSTER_ROLES = [
  ['monitor', 'Monitor: reads the status and metrics'],
  ['operator', 'Operator: manages nodes'],
  ['cluster-auditor', 'Cluster auditor: reads the events of all tenants'],
  ['config-reader', 'Config reader: reads the rules and quotas of all tenants'],
  ['config-writer', 'Config writer: also changes them'],
  ['backup', 'Backup: downloads the whole state'],
  ['root', 'Root: everything in all tenants'],
];

/** @param {string} current */
export function accessTabs(current) {
  const links = [
    { name: 'API keys', page: '/keys' },
    { name: 'Usage', page: '/usage' },
    ...(can('root')
      ? [
          { name: 'Tenants', page: '/tenants' },
          { name: 'Token issuers', page: '/token-issuers' },
        ]
      : []),
  ];
  return tabs(links.map((link) => ({ ...link, current: link.page === current })));
}

/**
 * @param {View} view
 * @returns {Page}
 */
export function keysPage(view) {
  const { search, page } = view.query;
  /** @type {Resource<KeyPage>} */
  const list = view.load({ path: '/v1/keys', query: { search, page_token: page, limit: 50 } });
  const holdsKeys = keysPermission(view);
  /** @param {() => Promise<void>} change */
  const thenReload = (change) => () => change().then(list.reload);

  /** @param {Key} key */
  const rotateButton = (key) =>
    html`<button type="button" aria-label="Rotate ${key.id}" @click=${thenReload(() => rotate(key))}>Rotate</button>`;

  /** @param {Key} key */
  const buttons = (key) => html`
    ${key.expired ? nothing : html`<button type="button" aria-label="Edit ${key.id}" @click=${thenReload(() => edit(key))}>Edit</button>`}
    ${mayRotate(key) ? rotateButton(key) : nothing}
    ${isLastRoot(key) ? nothing : html`<button type="button" aria-label="Revoke ${key.id}" @click=${thenReload(() => revoke(key))}>Revoke</button>`}`;

  /**
   * After a lost response, the old secret can change no key, but can repeat its own rotation.
   * @param {Key} key
   */
  function actions(key) {
    if (isOwn(key) && key.new_secret_unused) return rotateButton(key);
    return holdsKeys() && mayChange(key) ? buttons(key) : nothing;
  }

  /**
   * Access control can't be enforced without a root key that never expires. Only a complete list shows the last one.
   * @param {Key} key
   */
  function isLastRoot(key) {
    if (session.caller?.access !== 'enforce' || search || page || list.value?.next_page_token) return false;
    const roots = list.value?.keys.filter(
      (each) => !each.expires_at && each.grants.some(({ role }) => role === 'root'),
    );
    return roots?.length === 1 && roots[0] === key;
  }

  return {
    title: 'API keys',
    actions: () =>
      holdsKeys()
        ? html`<button type="button" class="primary" @click=${thenReload(create)}>New key</button>`
        : signInButton('keys'),
    content: () => html`
      ${accessTabs('/keys')}
      ${session.caller?.access === 'enforce' ? nothing : notEnforced(holdsKeys())}
      <section class="card">
        ${filters(view, [{ name: 'search', label: 'Name or id contains', type: 'search' }])}
        ${loaded(list, (value) =>
          pagedTable({
            name: 'API keys',
            rows: value.keys,
            next: value.next_page_token,
            whenEmpty: search
              ? empty('No match', html`No key has ${code(search)} in its name or id.`)
              : empty('No keys yet', 'Give each application and each person a key of their own.'),
            columns: [
              ['Key', nameCell, 'text'],
              ['Roles', roles, 'text'],
              ['Created', (key) => time(key.created_at)],
              ['Hour of last use', (key) => time(key.last_used)],
              ['Expires', (key) => (key.expires_at ? relativeTime(key.expires_at) : 'never')],
              ['Actions', actions, 'buttons'],
            ],
          }),
        )}
      </section>`,
  };
}

/**
 * Offers a caller without a credential to sign in, because these changes need a key in every access mode.
 * @param {string} what
 */
export function signInButton(what) {
  if (credential.get()) return nothing;
  return html`<button type="button" class="primary" @click=${askToSignIn}>Sign in to change ${what}</button>`;
}

/** @param {boolean} holdsKeys */
function notEnforced(holdsKeys) {
  const remedy = html`Changing keys still needs an admin or root key. To create the first one, run ${code('tidemark access report')} on a node's machine.`;
  return notice(
    'warning',
    'Access control is not enforced',
    html`Anyone who can reach a node can use it without a key. ${holdsKeys ? nothing : remedy}`,
  );
}

/**
 * Returns a function that tells whether the caller may change keys. That needs an API key with the permission.
 * Unless access is enforced, the node reports every permission for every caller, so the key's roles are looked up.
 * @param {View} view
 */
function keysPermission(view) {
  const id = session.caller?.principal?.match(/^key:(.+)/)?.[1];
  if (!id) return () => false;
  if (session.caller?.root || session.caller?.access === 'enforce') return () => can('keys');
  /** @type {Resource<Key>} */
  const own = view.load({ path: path`/v1/keys/${id}` });
  return () =>
    can('keys') &&
    Boolean(own.value?.grants.some(({ role, namespaces }) => role === 'admin' && namespaces?.includes('*')));
}

/** @param {Key} key */
function hasOnlyTenantRoles({ grants }) {
  return grants.every(({ role }) => TENANT_ROLES.some(([each]) => each === role));
}

/** @param {Key} key */
function mayChange(key) {
  return session.caller?.root || hasOnlyTenantRoles(key);
}

/**
 * A new secret wouldn't extend an expired key. Only tenant default gets new secrets for cluster-wide roles.
 * @param {Key} key
 */
function mayRotate(key) {
  return !key.expired && (currentTenant() === 'default' || hasOnlyTenantRoles(key));
}

/** @param {Key} key */
function isOwn(key) {
  return session.caller?.principal === `key:${key.id}`;
}

/** @param {Key} key */
function titleOf({ id, description }) {
  return description ? `${id} (${description})` : id;
}

/** @param {Key} key */
function nameCell(key) {
  return html`
    <strong><bdi>${key.description}</bdi></strong> ${isOwn(key) ? badge('you', 'info') : nothing}
    ${key.expired ? badge('expired') : nothing} ${key.new_secret_unused ? badge('new secret unused') : nothing}
    <small>${code(key.id)}</small>
    ${key.warnings?.map((warning) => html`<small class="warning">${warning}</small>`)}`;
}

/** @param {Pick<Key, 'grants'>} holder */
export function roles({ grants }) {
  return grants.map(({ role, namespaces }) => {
    const limits = namespaces?.filter((pattern) => pattern !== '*').join(', ');
    return html`<div>${role}${limits ? html` on ${code(limits)}` : nothing}</div>`;
  });
}

/**
 * @param {string} [role]
 * @param {string} [namespaces]
 * @returns {Field[]}
 */
function grantFields(role, namespaces) {
  const ofCluster = session.caller?.root && currentTenant() === 'default';
  const options = [...TENANT_ROLES, ...CLUSTER_ROLES.filter(([each]) => ofCluster || each === role)];
  return [
    { name: 'role', label: 'Role', value: role, options },
    {
      name: 'namespaces',
      label: 'Namespaces',
      value: namespaces,
      placeholder: 'all',
      hint: 'Such as: invoices, shop.*',
    },
  ];
}

/** @param {string | undefined} text */
function listOf(text) {
  return text ? text.split(/[\s,;]+/).filter(Boolean) : null;
}

/**
 * Sends only what was edited, so that another user's change of the other fields stays.
 * @param {Key} key
 */
async function edit(key) {
  const grant = key.grants.length === 1 ? key.grants[0] : undefined;
  /** @type {Field[]} */
  const fields = [
    { name: 'description', label: 'Description', value: key.description },
    ...(grant ? grantFields(grant.role, grant.namespaces?.join(', ').replace(/^\*$/, '')) : []),
    { name: 'networks', label: 'Networks', value: key.networks.join(', '), placeholder: 'any' },
    {
      name: 'limits.ids_per_second',
      label: 'IDs per second',
      value: key.limits.ids_per_second,
      placeholder: 'no limit',
      hint: 'The keys that this one has created share it.',
    },
    { name: 'expires_in', label: 'Expires in', placeholder: 'as before, or such as 90d or never' },
  ];
  /** @type {Key | undefined} */
  const changed = await ask({
    title: `Edit key ${titleOf(key)}`,
    text: `The secret stays the same. ${grant ? '' : 'To change its several roles, use tidemark key update.'}`,
    fields,
    confirm: 'Save key',
    request: (values) => {
      const edited = fields.filter(({ name, value }) => values[name] !== (value ?? '')).map(({ name }) => name);
      const { description, role, namespaces, networks, expires_in } = values;
      const rate = values['limits.ids_per_second'];
      const newGrant = edited.includes('role') || edited.includes('namespaces');
      const body = {
        ...(edited.includes('description') && { description }),
        ...(newGrant && { grants: [{ role, namespaces: listOf(namespaces) }] }),
        ...(edited.includes('networks') && { networks: listOf(networks) }),
        ...(edited.includes('limits.ids_per_second') && { limits: { ids_per_second: rate || null } }),
        ...(expires_in && { expires_in: expires_in === 'never' ? null : expires_in }),
      };
      return { method: 'PATCH', path: path`/v1/keys/${key.id}`, body };
    },
  });
  if (!changed) return;
  const holding = changed.still_holding?.map(
    ({ node, until }) => html`<p>${node} did not respond, and may use the former settings until ${time(until)}.</p>`,
  );
  if (changed.warnings || holding?.length) await inform('Key saved', html`${warningsOf(changed)} ${holding}`);
  else toast(`Saved key ${key.id}.`);
  if (isOwn(key)) await identify().catch(askToSignIn);
}

async function create() {
  const headers = idempotencyHeader();
  /** @type {Key | undefined} */
  const key = await ask({
    title: 'New API key',
    fields: [
      {
        name: 'description',
        label: 'Description',
        required: true,
        hint: 'Who or what will use it. Documents and events show this name.',
      },
      ...grantFields(),
      { name: 'expires_in', label: 'Expires in', placeholder: 'with your key, or such as 90d or 1y' },
    ],
    confirm: 'Create key',
    request: ({ description, role, namespaces, expires_in }) => ({
      method: 'POST',
      path: '/v1/keys',
      headers,
      body: {
        description,
        grants: [{ role, namespaces: listOf(namespaces) }],
        expires_in: expires_in || null,
      },
    }),
  });
  await showSecret(key);
}

/** @param {Key} key */
async function rotate(key) {
  const headers = idempotencyHeader();
  /** @type {Key | undefined} */
  const rotated = await ask({
    title: `Rotate key ${titleOf(key)}?`,
    text: 'The key gets a new secret. Applications must switch to it before the old one expires.',
    fields: [
      {
        name: 'overlap',
        label: 'The old secret works for',
        value: '24h',
        required: true,
        hint: 'For a leaked key: 1s',
      },
    ],
    confirm: 'Rotate key',
    destructive: true,
    request: ({ overlap }) => ({ method: 'POST', path: path`/v1/keys/${key.id}/rotate`, headers, body: { overlap } }),
  });
  await showSecret(rotated);
  // Using the new secret ends the old one's right to repeat the rotation.
  if (rotated?.key && isOwn(key)) await signIn(rotated.key).catch(askToSignIn);
}

/** @param {Key} key */
async function revoke(key) {
  /** @type {RevokedKey | undefined} */
  const revoked = await ask({
    title: `Revoke key ${titleOf(key)}?`,
    text: `${isOwn(key) ? 'You are signed in with this key. ' : ''}Everything that uses it stops working. You can't undo this.`,
    confirm: 'Revoke key',
    destructive: true,
    request: () => ({ method: 'DELETE', path: path`/v1/keys/${key.id}` }),
  });
  if (!revoked) return;
  if (revoked.still_holding.length === 0) {
    toast(`Revoked key ${key.id}.`);
    return;
  }
  await inform(
    'Revoked, but not yet everywhere',
    revoked.still_holding.map(
      ({ node, until }) => html`<p>${node} did not respond, and may accept the key until ${time(until)}.</p>`,
    ),
  );
}

/** @param {Key | undefined} key */
async function showSecret(key) {
  if (!key?.key) return;
  await inform(
    'Copy the key now',
    html`
      <p>It is shown only this once. Tidemark keeps just a hash of it.</p>
      ${copyable(key.key)}
      ${warningsOf(key)}`,
  );
}
