// Starts the console: finds out who the caller is, and shows the page that the URL names.

import { render } from 'lit-html';
import { ApiError, credential } from './core/api.js';
import { forgetHealth, watchHealth } from './core/health.js';
import { currentPage, href, navigate, onNavigation } from './core/router.js';
import { identify, session } from './core/session.js';
import { View } from './core/view.js';
import { setWarnings } from './core/warnings.js';
import { signInScreen, waitingScreen } from './pages/sign-in.js';
import { homePage, openPage } from './routes.js';
import { applyTheme, focusHeading, focusSearchOnSlash, revealCurrentSection, shell } from './shell.js';

const RETRY_MILLIS = 2000;

/** @type {View | undefined} */
let view;
let shownPath = '';
let lostFocusId = '';

/**
 * A field that disappears while its page reloads gets the focus back when it returns.
 * @param {unknown} screen
 */
function draw(screen) {
  const focusId = document.activeElement === document.body ? lostFocusId : (document.activeElement?.id ?? '');
  render(screen, document.body);
  const focused = focusId ? document.getElementById(focusId) : null;
  if (document.activeElement === document.body) focused?.focus();
  lostFocusId = focused ? '' : focusId;
}

async function start() {
  try {
    await identify();
    showPage();
  } catch (thrown) {
    const error = ApiError.of(thrown);
    if (error.status === 401 || error.status === 403) {
      showSignIn(credential.get() || error.status === 403 ? error : undefined);
    } else {
      draw(waitingScreen(error));
      setTimeout(start, RETRY_MILLIS);
    }
  }
}

function showPage() {
  if (!session.caller) return;
  if (currentPage() === '') {
    navigate(href(homePage()), { replace: true });
    return;
  }
  closePage();
  watchHealth(() => view?.redraw());
  const opened = new View(() => {
    if (view === opened) draw(shell(page, opened, signOut));
  });
  const page = openPage(currentPage(), opened);
  view = opened;
  document.title = `${page.title} · Tidemark`;
  view.redraw();
  revealCurrentSection();
  if (shownPath !== '' && shownPath !== location.pathname) focusHeading();
  shownPath = location.pathname;
}

function closePage() {
  view?.close();
  view = undefined;
  for (const dialog of document.querySelectorAll('dialog')) dialog.close();
}

/** @param {ApiError} [reason] why the last credential, or a call without one, was refused */
function showSignIn(reason) {
  const optional = session.caller !== null && !credential.get() && !reason;
  closePage();
  forgetHealth();
  setWarnings([]);
  credential.clear();
  session.caller = null;
  document.title = 'Sign in · Tidemark';
  signInScreen({ draw, reason, done: showPage, skip: optional ? start : undefined });
}

/** Loads the console anew, so that nothing of the caller's data stays in memory. */
function signOut() {
  sessionStorage.clear();
  location.assign('/console');
}

applyTheme();
onNavigation(showPage);
addEventListener('keydown', focusSearchOnSlash);
addEventListener('named', () => view?.redraw());
addEventListener('warned', () => {
  view?.redraw();
  requestAnimationFrame(() => document.getElementById('warnings')?.scrollIntoView({ block: 'nearest' }));
});
addEventListener('sign-in', () => showSignIn());
addEventListener('unauthenticated', (event) => {
  // The key was revoked or has expired, or access control was turned on.
  if (session.caller) showSignIn(/** @type {CustomEvent<ApiError>} */ (event).detail);
});
// The back button can restore a page from before the sign-out.
addEventListener('pageshow', (event) => event.persisted && location.reload());
start();
