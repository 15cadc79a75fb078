// The building blocks of pages.

/** @import { ApiError, Query } from '../core/api.js' */
/** @import { Resource } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { otherConsoles } from '../core/health.js';
import { href } from '../core/router.js';
import { code, count, label, NONE } from './format.js';
import { icon } from './icons.js';

/** @typedef {'good' | 'warning' | 'bad' | 'info' | 'neutral'} Tone */

/** @type {Record<string, Tone>} */
const TONES = {
  issued: 'good',
  committed: 'good',
  done: 'good',
  active: 'good',
  purging: 'info',
  open: 'info',
  pending: 'info',
  suspended: 'warning',
  expired: 'warning',
  voided: 'warning',
  unknown: 'warning',
  cancelled: 'warning',
  dead: 'bad',
  refused: 'bad',
};

/**
 * @param {string} state
 * @param {Tone} [tone] by default, the usual one for this state
 */
export function badge(state, tone = TONES[state] ?? 'neutral') {
  return html`<span class="badge ${tone}">${label(state)}</span>`;
}

/**
 * @param {unknown} title
 * @param {unknown} content
 * @param {unknown} [actions]
 */
export function card(title, content, actions = nothing) {
  return html`
    <section class="card">
      <header><h2>${title}</h2><div class="actions">${actions}</div></header>
      ${content}
    </section>`;
}

/**
 * Lists named values, and skips those that are missing.
 * @param {Record<string, unknown>} values
 */
export function facts(values) {
  const present = Object.entries(values).filter(([, value]) => value != null && value !== '' && value !== NONE);
  return html`
    <dl class="facts">
      ${present.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}
    </dl>`;
}

/**
 * @param {Tone} tone
 * @param {unknown} title
 * @param {unknown} [detail]
 */
export function notice(tone, title, detail) {
  return html`
    <div class="notice ${tone}">
      ${icon(tone === 'good' ? 'ok' : tone === 'info' ? 'info' : 'warning')}
      <div><strong>${title}</strong>${detail ? html`<p>${detail}</p>` : nothing}</div>
    </div>`;
}

/**
 * @param {string} title
 * @param {unknown} hint
 */
export function empty(title, hint) {
  return html`<div class="empty"><strong>${title}</strong><p>${hint}</p></div>`;
}

/**
 * @param {ApiError | undefined} error
 * @param {unknown} [next] what happens next, or what the user can do
 */
export function failure(error, next = nothing) {
  if (!error) return nothing;
  const request = error.requestId ? html`<small>Request ${code(error.requestId)}</small>` : nothing;
  const tone = error.temporary ? 'warning' : 'bad';
  return html`<div role="alert" class=${error.temporary ? 'outage' : nothing}>${notice(tone, error.title, html`${error.message} ${next}${request}`)}</div>`;
}

export function loading() {
  return html`<div class="loading" role="status" aria-label="Loading"><i></i><i></i><i></i></div>`;
}

/**
 * Shows a resource's value, or that it is loading or has failed.
 * @template T
 * @param {Resource<T>} resource
 * @param {(value: T) => unknown} show
 */
export function loaded(resource, show) {
  const { value, error } = resource;
  if (value === undefined && !error) return loading();
  return html`${loadFailure(resource)}${value === undefined ? nothing : show(value)}`;
}

/**
 * Shows why a resource failed to load, if it did, and what the user can do.
 * @param {Resource<unknown>} resource
 */
export function loadFailure({ value, error, reload }) {
  const consoles = (error?.status === 0 ? otherConsoles() : []).map(
    ({ name, url }) => html`<a class="button" href=${url}>Open the console on ${name}</a>`,
  );
  const next = error?.temporary
    ? html`<small>Retrying. ${value === undefined ? '' : 'What you see below may be out of date.'}</small>${consoles}`
    : html`<button type="button" class="link" @click=${reload}>Try again</button>`;
  return failure(error, next);
}

/** @param {Record<string, number>} values counts, by what they count */
export function figures(values) {
  return facts(
    Object.fromEntries(
      Object.entries(values).map(([name, value]) => [name, html`<span class="figure">${count(value)}</span>`]),
    ),
  );
}

/** @param {{ name: string, page: string, query?: Query, current: boolean }[]} links */
export function tabs(links) {
  return html`
    <nav class="tabs" aria-label="Section">
      ${links.map(
        ({ name, page, query, current }) =>
          html`<a href=${href(page, query)} aria-current=${current ? 'page' : nothing}>${name}</a>`,
      )}
    </nav>`;
}

/**
 * Shows text with a button that copies it.
 * @param {string} text
 */
export function copyable(text) {
  /** @param {MouseEvent & { currentTarget: HTMLElement }} event */
  async function copy({ currentTarget: button }) {
    getSelection()?.selectAllChildren(button.previousElementSibling ?? button);
    // Browsers offer the clipboard only over HTTPS and on localhost.
    const copied = await navigator.clipboard?.writeText(text).then(
      () => true,
      () => false,
    );
    button.textContent = copied ? 'Copied' : 'Press Ctrl+C';
  }
  return html`<div class="copyable"><pre>${text}</pre><button type="button" @click=${copy}>Copy</button></div>`;
}
