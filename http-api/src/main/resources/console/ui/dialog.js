// Modal dialogs and short confirmations.

/** @import { ApiRequest } from '../core/api.js' */
/** @import { Field, FormValues } from './form.js' */
import { html, nothing, render } from 'lit-html';
import { ApiError, call } from '../core/api.js';
import { markRead } from '../core/warnings.js';
import { field, onSubmit, valuesOf } from './form.js';
import { failure, notice } from './parts.js';

const TOAST_MILLIS = 6000;

/**
 * Opens a dialog that removes itself when it is closed.
 * @param {(dialog: HTMLDialogElement) => void} draw
 * @returns {Promise<void>} resolved when it is closed
 */
function open(draw) {
  const dialog = document.createElement('dialog');
  dialog.setAttribute('aria-labelledby', 'dialog-title');
  document.body.append(dialog);
  draw(dialog);
  dialog.showModal();
  return new Promise((resolve) => dialog.addEventListener('close', () => resolve(dialog.remove())));
}

/**
 * @param {string} title
 * @param {unknown} content
 */
export function inform(title, content) {
  return open((dialog) =>
    render(
      html`
        <h2 id="dialog-title">${title}</h2>
        ${content}
        <div class="actions"><button type="button" class="primary" @click=${() => dialog.close()}>Close</button></div>`,
      dialog,
    ),
  );
}

/**
 * Asks before a change, and makes it. After an error the dialog stays open and shows it.
 * @template T
 * @param {object} question
 * @param {string} question.title
 * @param {unknown} [question.text] the consequences
 * @param {string[]} [question.warnings] from a dry run
 * @param {Field[] | ((values: FormValues) => Field[])} [question.fields] a function if they depend on a choice
 * @param {string} question.confirm the label of the button
 * @param {boolean} [question.destructive]
 * @param {(values: FormValues) => ApiRequest | Promise<ApiRequest>} question.request may throw an ApiError
 * @returns {Promise<T | undefined>} the response, unless the user declined
 */
export async function ask({ title, text, warnings = [], fields = [], confirm, destructive, request }) {
  /** @type {Promise<T> | undefined} */
  let response;
  /** @type {FormValues} */
  let entered = {};
  const shownFields = () => (Array.isArray(fields) ? fields : fields(entered));
  await open(function draw(dialog, busy = false, /** @type {ApiError=} */ error = undefined) {
    /** @param {FormValues} values */
    async function submit(values) {
      draw(dialog, true);
      try {
        response = Promise.resolve(request(values)).then((made) => call(made));
        await response;
        markRead(warnings);
        dialog.close();
      } catch (thrown) {
        if (dialog.open) draw(dialog, false, withLabels(ApiError.of(thrown), shownFields()));
        else toast(ApiError.of(thrown).message);
      }
    }
    /** @param {Event} event */
    function onChange(event) {
      entered = valuesOf(event);
      draw(dialog, busy, error);
    }
    render(
      html`
        <form @change=${onChange} @submit=${onSubmit(submit)}>
          <h2 id="dialog-title">${title}</h2>
          ${text ? html`<p>${text}</p>` : nothing}
          ${warnings.map((warning) => notice('warning', 'Warning', warning))}
          ${shownFields().map((each) => field(each, 'dialog'))}
          ${failure(error)}
          <div class="actions">
            <button type="button" @click=${() => dialog.close()}>Back</button>
            <button type="submit" class=${destructive ? 'danger' : 'primary'} ?disabled=${busy}>${confirm}</button>
          </div>
        </form>`,
      dialog,
    );
  });
  // Closing the dialog doesn't stop a request that is under way, so its result still counts.
  return response?.catch(() => undefined);
}

/**
 * Calls invalid fields what the form calls them.
 * @param {ApiError} error
 * @param {Field[]} fields
 */
function withLabels(error, fields) {
  const labels = error.fields.map((fault) => fields.find(({ name }) => name === fault.field)?.label);
  if (error.code === 'request_invalid' && labels.length > 0 && labels.every(Boolean)) {
    error.message = error.fields.map(({ detail }, index) => `“${labels[index]}” ${detail}.`).join(' ');
  }
  return error;
}

/**
 * Shows a change's warnings beside its result, in place of the page's notice.
 * @param {{ warnings?: string[] | null }} response
 * @param {string} [title]
 */
export function warningsOf({ warnings }, title = 'Warning') {
  markRead(warnings);
  return warnings?.map((warning) => notice('warning', title, warning));
}

/**
 * Reports a final change. The API warns if another user had already made it.
 * @param {{ warnings?: string[] | null }} response
 * @param {string} message
 */
export function reportEnding(response, message) {
  if (!response.warnings) return toast(message);
  inform('Someone else was first', warningsOf(response, 'Nothing was changed'));
}

/**
 * Shows a message for a few seconds. Screen readers announce it.
 * @param {string} message
 */
export function toast(message) {
  const element = Object.assign(document.createElement('p'), { textContent: message });
  document.getElementById('toasts')?.append(element);
  setTimeout(() => element.remove(), TOAST_MILLIS);
}
