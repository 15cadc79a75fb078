// Who is signed in, and what they may do. This only decides what to offer; the API enforces it.

/** @import { CallerIdentity } from '#api' */
import { ApiError, call, credential, selectedTenant } from './api.js';

/** @typedef {'issue' | 'read' | 'manage' | 'audit' | 'keys' | 'monitor' | 'operate' | 'cluster_audit' | 'root'} Permission */

/** @type {{ caller: CallerIdentity | null }} */
export const session = { caller: null };

/** Asks the node who the stored credential belongs to. */
export async function identify() {
  session.caller = await call({ path: '/v1/caller' });
}

/** @param {string} pasted a key or token, perhaps with spaces, quotes or "Bearer" around it */
export async function signIn(pasted) {
  const secret = pasted.replace(/^[\s"']*(Authorization:\s*)?(Bearer\s)?/i, '').replace(/[\s"']/g, '');
  if (!/^[!-~]+$/.test(secret)) {
    throw new ApiError(401, {
      title: 'Not a key or token',
      detail: 'Paste the whole API key, which starts with tmk_, or a token.',
    });
  }
  credential.set(secret);
  try {
    await identify();
  } catch (error) {
    credential.clear();
    throw error;
  }
}

/** Opens the sign-in screen, which returns to the current page. */
export function askToSignIn() {
  dispatchEvent(new Event('sign-in'));
}

export function currentTenant() {
  return selectedTenant() ?? session.caller?.tenant;
}

/**
 * @param {Permission} permission
 * @param {string} [namespace] if omitted, any namespace will do
 * @returns {boolean}
 */
export function can(permission, namespace) {
  // The console uses it for the request log, which needs a key once the cluster has a root key.
  if (permission === 'operate' && !credential.get()) return can('root');
  const patterns = grantedPatterns(permission);
  if (!patterns) return false;
  return namespace === undefined || patterns.some((each) => matches(each, namespace));
}

/** @param {Permission} permission */
export function grantedPatterns(permission) {
  return session.caller?.permissions.find((each) => each.permission === permission)?.namespaces;
}

/**
 * @param {string} pattern
 * @param {string} name
 */
function matches(pattern, name) {
  return pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
}
