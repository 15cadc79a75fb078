// The console's pages, and the permissions without which they have nothing to show.

/** @import { Permission } from './core/session.js' */
/** @import { Page, View } from './core/view.js' */
/** @import { IconName } from './ui/icons.js' */
import { can } from './core/session.js';
import { auditPage } from './pages/audit.js';
import { busiestPage } from './pages/busiest.js';
import { compensationsPage } from './pages/compensations.js';
import { keysPage } from './pages/keys.js';
import { namespacePage } from './pages/namespace.js';
import { editNamespacePage, newNamespacePage } from './pages/namespace-editor.js';
import { namespacesPage } from './pages/namespaces.js';
import { overviewPage } from './pages/overview.js';
import { closePage } from './pages/register/close.js';
import { continuePage } from './pages/register/continue.js';
import { documentsPage } from './pages/register/documents.js';
import { importPage } from './pages/register/import.js';
import { reconcilePage } from './pages/register/reconcile.js';
import { registersPage } from './pages/register/registers.js';
import { requestsPage } from './pages/requests.js';
import { searchPage } from './pages/search.js';
import { tenantPage, tenantsPage } from './pages/tenants.js';
import { tokenIssuersPage } from './pages/token-issuers.js';
import { transactionPage } from './pages/transaction.js';
import { transactionsPage } from './pages/transactions.js';
import { usagePage } from './pages/usage.js';
import { empty } from './ui/parts.js';

/** @type {{ id: IconName, name: string, page: string, needs: Permission }[]} */
const SECTIONS = [
  { id: 'overview', name: 'Overview', page: '/overview', needs: 'monitor' },
  { id: 'namespaces', name: 'Namespaces', page: '/namespaces', needs: 'read' },
  { id: 'documents', name: 'Documents', page: '/documents', needs: 'read' },
  { id: 'transactions', name: 'Transactions', page: '/transactions', needs: 'read' },
  { id: 'audit', name: 'Audit log', page: '/audit', needs: 'audit' },
  { id: 'requests', name: 'Requests', page: '/logs', needs: 'operate' },
  { id: 'access', name: 'Access', page: '/keys', needs: 'audit' },
];

/**
 * @typedef {object} Route
 * @property {string} path a * stands for one segment, which is passed to `open`
 * @property {IconName} section
 * @property {Permission | Permission[]} [needs] of several, any will do
 * @property {(view: View, segment: string) => Page} open
 */

/** @type {Route[]} */
const ROUTES = [
  { path: '/overview', section: 'overview', needs: 'monitor', open: overviewPage },
  { path: '/traffic', section: 'overview', needs: ['monitor', 'read'], open: busiestPage },
  { path: '/search', section: 'search', open: searchPage },
  { path: '/namespaces', section: 'namespaces', needs: 'read', open: namespacesPage },
  { path: '/new-namespace', section: 'namespaces', needs: 'manage', open: newNamespacePage },
  { path: '/namespaces/*', section: 'namespaces', needs: 'read', open: namespacePage },
  { path: '/namespaces/*/edit', section: 'namespaces', needs: 'manage', open: editNamespacePage },
  { path: '/documents', section: 'documents', needs: 'read', open: registersPage },
  { path: '/documents/*', section: 'documents', needs: 'read', open: documentsPage },
  { path: '/documents/*/reconcile', section: 'documents', needs: 'read', open: reconcilePage },
  { path: '/documents/*/import', section: 'documents', needs: 'manage', open: importPage },
  { path: '/documents/*/continue', section: 'documents', needs: 'manage', open: continuePage },
  { path: '/documents/*/close', section: 'documents', needs: 'manage', open: closePage },
  { path: '/transactions', section: 'transactions', needs: 'read', open: transactionsPage },
  { path: '/transactions/*', section: 'transactions', open: transactionPage },
  { path: '/compensations', section: 'transactions', needs: 'read', open: compensationsPage },
  { path: '/audit', section: 'audit', needs: 'audit', open: auditPage },
  { path: '/logs', section: 'requests', needs: 'operate', open: requestsPage },
  { path: '/keys', section: 'access', needs: 'audit', open: keysPage },
  { path: '/tenants', section: 'access', needs: 'root', open: tenantsPage },
  { path: '/tenants/*', section: 'access', needs: 'root', open: tenantPage },
  { path: '/token-issuers', section: 'access', needs: 'root', open: tokenIssuersPage },
  { path: '/usage', section: 'access', needs: 'audit', open: usagePage },
];

export function allowedSections() {
  return SECTIONS.filter((section) => can(section.needs));
}

export function homePage() {
  // Those who only read are support staff, accountants and auditors.
  if (can('read') && !can('manage') && !can('monitor')) return '/documents';
  return allowedSections()[0]?.page ?? '/search';
}

/**
 * @param {string} path
 * @param {View} view
 * @returns {Page & { section?: IconName }}
 */
export function openPage(path, view) {
  for (const { path: pattern, section, needs, open } of ROUTES) {
    const match = path.match(`^${pattern.replace('*', '([^/]+)')}$`);
    if (!match) continue;
    const anyOf = [needs ?? []].flat();
    if (needs && !anyOf.some((each) => can(each))) {
      const names = anyOf.join('” or “');
      return refusal('Not allowed', `This page needs the permission “${names}”. Sign in with a key that has it.`);
    }
    return { ...open(view, decode(match[1] ?? '')), section };
  }
  return refusal('Page not found', 'Check the address, or choose a page from the menu.');
}

/**
 * @param {string} title
 * @param {string} hint
 */
function refusal(title, hint) {
  return { title, content: () => empty('Nothing to show', hint) };
}

/** @param {string} segment */
function decode(segment) {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment; // A typed % is meant literally.
  }
}
