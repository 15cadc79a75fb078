// The names of API keys, loaded in batches as pages come across them.

/** @import { PrincipalList } from '#api' */
import { call } from './api.js';
import { currentTenant, session } from './session.js';

const BATCH_MAX = 100;
const REFRESH_MILLIS = 60_000;

/** @type {Map<string, { name?: string | null, requestedAt: number }>} */
let known = new Map();
/** What is known depends on who asks, and in which tenant. */
let knownTo = '';
/** @type {string[]} */
const wanted = [];

/**
 * Returns a principal's name if it is known. Otherwise it loads the name, and then fires the event `named`.
 * @param {string} principal
 */
export function nameOf(principal) {
  if (!principal.startsWith('key:')) return undefined;
  const asker = `${session.caller?.principal} ${currentTenant()}`;
  if (asker !== knownTo) [known, knownTo] = [new Map(), asker];
  const entry = known.get(principal);
  if (!entry || Date.now() - entry.requestedAt > REFRESH_MILLIS) {
    known.set(principal, { ...entry, requestedAt: Date.now() });
    if (wanted.push(principal) === 1) queueMicrotask(loadWanted);
  }
  return entry?.name;
}

function loadWanted() {
  while (wanted.length > 0) load(wanted.splice(0, BATCH_MAX), known);
}

/**
 * @param {string[]} batch
 * @param {typeof known} into
 */
async function load(batch, into) {
  /** @type {PrincipalList} */
  let response;
  try {
    response = await call({ path: '/v1/principals', query: { principal: batch } });
  } catch {
    return; // Pages show the key's id until the next attempt.
  }
  for (const principal of batch) {
    const name = response.principals.find((each) => each.principal === principal)?.name;
    into.set(principal, { name, requestedAt: Date.now() });
  }
  dispatchEvent(new Event('named'));
}
