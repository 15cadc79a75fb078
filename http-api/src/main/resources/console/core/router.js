// The URL holds the whole state of a view, so that it can be shared.

/** @import { Query } from './api.js' */
import { selectedTenant, withQuery } from './api.js';
import { setWarnings } from './warnings.js';

const BASE = '/console';

/**
 * Returns the URL of a page, within the selected tenant.
 * @param {string} page such as /namespaces
 * @param {Query} [query]
 */
export function href(page, query = {}) {
  return withQuery(BASE + page, { tenant: selectedTenant(), ...query });
}

/**
 * Returns the current URL with some parameters changed.
 * @param {Query} changes
 */
export function here(changes) {
  const current = Object.fromEntries(new URLSearchParams(location.search));
  return withQuery(location.pathname, { ...current, ...changes });
}

/** Returns the current path below the console's, still encoded. */
export function currentPage() {
  return location.pathname.slice(BASE.length).replace(/\/$/, '');
}

/**
 * @param {string} url
 * @param {{ replace?: boolean }} [options] whether to replace the current entry of the history
 */
export function navigate(url, { replace = false } = {}) {
  const from = location.pathname + location.search;
  if (replace || url === from) history.replaceState(history.state, '', url);
  else history.pushState({ from }, '', url);
  dispatchEvent(new PopStateEvent('popstate'));
}

/**
 * Calls the listener after every navigation, and handles the console's links without a page load.
 * Warnings follow a change to its result's page, and end when the user moves on.
 * @param {() => void} listener
 */
export function onNavigation(listener) {
  addEventListener('popstate', (event) => {
    if (event.isTrusted) setWarnings([]);
    listener();
  });
  addEventListener('click', (event) => {
    const url = event.target instanceof Element ? event.target.closest('a')?.getAttribute('href') : null;
    if (!url?.startsWith(BASE) || event.altKey) return;
    event.preventDefault();
    // A tab inherits the credential only if a script opens it.
    if (event.ctrlKey || event.metaKey || event.shiftKey) {
      window.open(url);
    } else {
      setWarnings([]);
      navigate(url);
    }
  });
}
