// What surrounds every page: the menu, the search box, the cluster's health and the account.

/** @import { Page, View } from './core/view.js' */
/** @import { FormValues } from './ui/form.js' */
import { html, nothing } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { credential, curl, selectedTenant, withoutSecret } from './core/api.js';
import { briefHealth } from './core/health.js';
import { href, navigate } from './core/router.js';
import { askToSignIn, can, currentTenant, session } from './core/session.js';
import { setWarnings, unreadWarnings } from './core/warnings.js';
import { reminders } from './pages/register/reminder.js';
import { allowedSections } from './routes.js';
import { inform, toast } from './ui/dialog.js';
import { onSubmit } from './ui/form.js';
import { prose } from './ui/format.js';
import { icon } from './ui/icons.js';
import { copyable, notice } from './ui/parts.js';

const THEME = 'tidemark.theme';

/**
 * @param {Page & { section?: string }} page
 * @param {View} view
 * @param {() => void} signOut
 */
export function shell(page, view, signOut) {
  return html`
    <div class="shell">
      <aside class="sidebar">
        <button type="button" class="skip" @click=${focusHeading}>Skip to content</button>
        <a class="brand" href=${href('')}><img src="/console/assets/icon.svg" alt="">Tidemark</a>
        ${healthIndicator()}
        ${menu(page.section)}
        <div class="secondary">
          <a href="/docs">${icon('book')}<span>API reference</span></a>
          <button type="button" @click=${toggleTheme}>${icon('theme')}<span>Switch theme</span></button>
        </div>
      </aside>
      <header class="topbar">${searchBox(view)}${caller(signOut)}</header>
      <main>
        <header>
          <h1 tabindex="-1"><bdi>${page.title}</bdi></h1>
          <div class="actions">${commandsButton(view)}${page.actions?.()}</div>
        </header>
        ${warnings()}
        ${reminders(view)}
        ${keyed(location.pathname, page.content())}
      </main>
      <div id="toasts" role="status"></div>
    </div>`;
}

function warnings() {
  const lines = unreadWarnings().map((each) => html`<span class="line">${prose(each)}</span>`);
  if (lines.length === 0) return nothing;
  const hide = html`<button type="button" class="link" @click=${() => setWarnings([])}>Hide</button>`;
  return html`<div id="warnings" role="status" aria-label="Warnings">${notice('warning', 'Done, but check this', [lines, hide])}</div>`;
}

function healthIndicator() {
  const { tone, label } = briefHealth() ?? { tone: 'neutral', label: 'Checking…' };
  return html`
    <div class="health ${tone}" role="status" aria-label="Health">
      ${can('monitor') ? html`<a href=${href('/overview')}>${label}</a>` : label}
    </div>`;
}

/** @param {string | undefined} current */
function menu(current) {
  return html`
    <nav aria-label="Main">
      ${allowedSections().map(
        ({ id, name, page }) =>
          html`<a href=${href(page)} aria-current=${id === current ? 'page' : nothing}>${icon(id)}${name}</a>`,
      )}
    </nav>`;
}

/** @param {View} view */
function searchBox(view) {
  return html`
    <form role="search" @submit=${onSubmit(search)}>
      ${icon('search')}
      <input id="search" name="q" type="search" .value=${view.query.q ?? ''} autocomplete="off" spellcheck="false"
        aria-label="Search" aria-keyshortcuts="/" placeholder="Invoice number, order or any ID">
      <kbd aria-hidden="true">/</kbd>
    </form>`;
}

/** @param {FormValues} values */
function search({ q = '' }) {
  if (withoutSecret(q) === q) {
    navigate(href('/search', { q }));
  } else {
    /** @type {HTMLInputElement} */ (document.getElementById('search')).value = '';
    toast("That looks like an API key or a token, so it wasn't sent. Keys are listed under Access.");
  }
}

/** @param {() => void} signOut */
function caller(signOut) {
  const [name, action, listener] = credential.get()
    ? [prose(session.caller?.name || session.caller?.principal), 'Sign out', signOut]
    : ['Not signed in', 'Sign in', askToSignIn];
  return html`
    <div class="account">
      <div><strong>${name}</strong><small>Tenant <bdi>${currentTenant()}</bdi></small></div>
      ${selectedTenant() ? html`<a class="button" href=${href('', { tenant: null })}>Leave tenant</a>` : nothing}
      <button type="button" @click=${listener}>${action}</button>
    </div>`;
}

/** @param {View} view */
function commandsButton(view) {
  if (view.requests.length === 0) return nothing;
  const show = () =>
    inform(
      'This view as commands',
      view.requests.map((request) => copyable(curl(request))),
    );
  return html`<button type="button" class="quiet" @click=${show}>${icon('terminal')}Show curl</button>`;
}

/** Tells keyboards and screen readers where the new page begins. */
export function focusHeading() {
  document.querySelector('h1')?.focus();
}

/** On a phone, the menu scrolls sideways. */
export function revealCurrentSection() {
  const link = document.querySelector('.sidebar [aria-current]');
  if (link instanceof HTMLElement) link.parentElement?.scrollTo({ left: link.offsetLeft - link.offsetWidth });
}

/** Applies the chosen theme. Without a choice, the system's applies. */
export function applyTheme() {
  document.documentElement.style.colorScheme = localStorage.getItem(THEME) ?? '';
}

function toggleTheme() {
  const system = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  if ((localStorage.getItem(THEME) ?? system) !== system) localStorage.removeItem(THEME);
  else localStorage.setItem(THEME, system === 'dark' ? 'light' : 'dark');
  applyTheme();
}

/** @param {KeyboardEvent} event */
export function focusSearchOnSlash(event) {
  const typing = event.target instanceof Element && event.target.closest('input, textarea, select, dialog');
  if (event.key === '/' && !typing && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    document.getElementById('search')?.focus();
  }
}
