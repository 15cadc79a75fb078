// Reminds of new sequences that should continue another system's numbers, but don't yet. The list is the tab's own.

/** @import { View } from '../../core/view.js' */
import { html } from 'lit-html';
import { path } from '../../core/api.js';
import { currentPage, href } from '../../core/router.js';
import { currentTenant } from '../../core/session.js';
import { notice } from '../../ui/parts.js';

const storageKey = () => `tidemark.to-continue.${currentTenant()}`;

/** @returns {string[]} */
const waiting = () => JSON.parse(sessionStorage.getItem(storageKey()) ?? '[]');

/**
 * @param {string} name
 * @param {boolean} wanted
 */
export function remindToContinue(name, wanted) {
  const others = waiting().filter((each) => each !== name);
  sessionStorage.setItem(storageKey(), JSON.stringify(wanted ? [...others, name] : others));
}

/** @param {View} view */
export function reminders(view) {
  return waiting().map((name) => {
    const page = path`/documents/${name}/continue`;
    function dismiss() {
      remindToContinue(name, false);
      view.redraw();
    }
    const next = html`
      <a class="button" href=${href(page)}>Enter its last number</a>
      <button type="button" class="button" @click=${dismiss}>Don't remind me</button>`;
    return notice(
      'warning',
      `${name} would repeat the numbers of your previous system`,
      html`Applications can already use it, and it starts at its first number. ${currentPage() === page ? '' : html`<span class="line">${next}</span>`}`,
    );
  });
}
