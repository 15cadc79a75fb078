// One button that opens the actions of a table's row.

import { html, nothing } from 'lit-html';
import { icon } from './icons.js';

/** With less room than this below its button, a menu opens upwards. */
const ROOM_PIXELS_MIN = 120;

/**
 * @param {string} subject names the row, and is unique on the page
 * @param {unknown[]} buttons those that are `nothing` are left out
 */
export function rowMenu(subject, buttons) {
  if (buttons.every((button) => button === nothing)) return nothing;
  const id = `menu-${encodeURIComponent(subject)}`;
  return html`
    <button type="button" class="quiet more" aria-label="Actions for ${subject}" popovertarget=${id}>${icon('more')}</button>
    <div id=${id} popover @beforetoggle=${place} @click=${{ handleEvent: close, capture: true }}>${buttons}</div>`;
}

/** @param {Event & { currentTarget: HTMLElement }} event */
function place({ currentTarget: menu }) {
  const button = menu.previousElementSibling?.getBoundingClientRect();
  if (!button) return;
  const upwards = innerHeight - button.bottom < ROOM_PIXELS_MIN;
  menu.style.top = `${scrollY + (upwards ? button.top : button.bottom)}px`;
  menu.style.right = `${document.documentElement.clientWidth - button.right}px`;
  menu.style.translate = upwards ? '0 -100%' : '';
}

/**
 * Runs before the action, so that its dialog returns the focus to the menu's button.
 * @param {Event & { currentTarget: HTMLElement }} event
 */
function close({ currentTarget: menu }) {
  menu.hidePopover();
}
