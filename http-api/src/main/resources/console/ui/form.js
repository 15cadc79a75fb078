// Form fields, and filters that live in the URL.

/** @import { View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { here, navigate } from '../core/router.js';

/**
 * @typedef {object} Field
 * @property {string} name
 * @property {string} label
 * @property {string | null} [value]
 * @property {'text' | 'search' | 'date' | 'password' | 'lines'} [type]
 * @property {(string | [value: string, text: string])[]} [options] makes it a choice
 * @property {(string | [value: string, text: string])[]} [suggestions]
 * @property {string} [placeholder]
 * @property {string} [hint]
 * @property {string} [error] shown in place of the hint
 * @property {boolean} [required]
 */

const TYPING_PAUSE_MILLIS = 250;

/** Values are trimmed after the browser has checked them, so spaces must not satisfy a required field. */
const NOT_BLANK = '.*\\S.*';

/**
 * @param {Field} spec
 * @param {string} [scope] tells apart fields of one name in different forms
 */
export function field(spec, scope = 'field') {
  const id = `${scope}-${spec.name}`;
  const note = spec.error ?? spec.hint;
  return html`
    <div class="field ${spec.error ? 'invalid' : ''}">
      <label for=${id}>${spec.label}</label>
      ${control(spec, id, note ? `${id}-note` : nothing)}
      ${note ? html`<small id="${id}-note">${note}</small>` : nothing}
    </div>`;
}

/**
 * @param {Field} spec
 * @param {string} id
 * @param {string | typeof nothing} noteId
 */
function control(spec, id, noteId) {
  const value = spec.value ?? '';
  if (spec.options) {
    const options = withTexts(spec.options);
    return html`
      <select id=${id} name=${spec.name} ?required=${spec.required} aria-describedby=${noteId}>
        ${options.map(([each, text]) => html`<option value=${each} .selected=${each === value}>${text}</option>`)}
      </select>`;
  }
  if (spec.type === 'lines') {
    return html`<textarea id=${id} name=${spec.name} rows="3" .value=${value}
      placeholder=${spec.placeholder ?? nothing} aria-describedby=${noteId}></textarea>`;
  }
  return html`
    <input id=${id} name=${spec.name} type=${spec.type ?? 'text'} .value=${value}
      placeholder=${spec.placeholder ?? nothing} list=${spec.suggestions ? `${id}-list` : nothing}
      ?required=${spec.required} pattern=${spec.required ? NOT_BLANK : nothing} autocomplete="off" spellcheck="false"
      aria-describedby=${noteId} aria-invalid=${spec.error ? 'true' : nothing}>
    ${
      spec.suggestions
        ? html`<datalist id="${id}-list">${withTexts(spec.suggestions).map(([each, text]) => html`<option value=${each} label=${text}></option>`)}</datalist>`
        : nothing
    }`;
}

/** @param {NonNullable<Field['options']>} options */
function withTexts(options) {
  return options.map((option) => (Array.isArray(option) ? option : [option, option]));
}

/** @typedef {Record<string, string | undefined>} FormValues */

/**
 * Returns the trimmed values of the form that an event is about.
 * @param {Event} event
 * @returns {FormValues}
 */
export function valuesOf(event) {
  const data = new FormData(/** @type {HTMLFormElement} */ (event.currentTarget));
  return Object.fromEntries([...data].map(([name, value]) => [name, String(value).trim()]));
}

/**
 * Returns a submit listener that keeps the browser from loading another page.
 * @param {(values: FormValues) => unknown} listener
 */
export function onSubmit(listener) {
  return (/** @type {Event} */ event) => {
    event.preventDefault();
    listener(valuesOf(event));
  };
}

/** @type {ReturnType<typeof setTimeout> | undefined} */
let typing;

/**
 * Shows filters. Choices apply at once, searches while typing, and the others on Enter.
 * @param {View} view
 * @param {Field[]} fields
 * @param {(values: FormValues) => FormValues} [adjust] for filters that depend on each other
 */
export function filters(view, fields, adjust = (values) => values) {
  /** @param {FormValues} values */
  function url(values) {
    return here({ ...adjust(values), page: null });
  }

  /** @param {Event} event */
  function onInput(event) {
    const next = url(valuesOf(event));
    clearTimeout(typing);
    if (event.target instanceof HTMLSelectElement) {
      navigate(next);
    } else if (event.target instanceof HTMLInputElement && event.target.type === 'search') {
      typing = setTimeout(() => view.signal.aborted || navigate(next, { replace: true }), TYPING_PAUSE_MILLIS);
    }
  }

  const needsButton = fields.some((each) => !each.options && each.type !== 'search');
  return html`
    <form class="filters" aria-label="Filters" @input=${onInput} @submit=${onSubmit((values) => navigate(url(values)))}>
      ${fields.map((each) => field({ value: view.query[each.name], ...each }, 'filter'))}
      ${needsButton ? html`<button type="submit">Apply</button>` : nothing}
    </form>`;
}

/**
 * Returns a function that draws filters. On a phone they wait behind a button, unless one of them is in use.
 * @param {View} view
 * @param {(values: FormValues) => FormValues} adjust
 */
export function foldedFilters(view, adjust) {
  /** @type {boolean | undefined} */
  let chosen;
  return (/** @type {Field[]} */ fields) => {
    const shown = chosen ?? fields.some(({ name }) => view.query[name]);
    function toggle() {
      chosen = !shown;
      view.redraw();
    }
    return html`
      <button type="button" class="fold" aria-expanded=${shown} @click=${toggle}>${shown ? 'Hide filters' : 'Show filters'}</button>
      ${filters(view, fields, adjust)}`;
  };
}
