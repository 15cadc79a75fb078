// The screens before the caller is known.

/** @import { FormValues } from '../ui/form.js' */
import { html, nothing } from 'lit-html';
import { ApiError } from '../core/api.js';
import { signIn } from '../core/session.js';
import { field, onSubmit } from '../ui/form.js';
import { failure, notice } from '../ui/parts.js';

/**
 * @param {object} options
 * @param {(screen: unknown) => void} options.draw
 * @param {ApiError} [options.reason]
 * @param {() => void} options.done
 * @param {() => void} [options.skip] offered if the cluster doesn't require a key
 */
export function signInScreen(options) {
  /** @param {FormValues} values */
  async function submit(values) {
    try {
      await signIn(values.credential ?? '');
      options.done();
    } catch (thrown) {
      signInScreen({ ...options, reason: ApiError.of(thrown) });
    }
  }

  const credentialField = field({
    name: 'credential',
    label: 'API key or token',
    type: 'password',
    placeholder: 'tmk_…',
    required: true,
    hint: 'Kept in this tab until you close it or sign out. An administrator can create a key for you.',
  });
  const form = html`
    <form @submit=${onSubmit(submit)}>
      ${isSecureContext ? nothing : notice('warning', 'This connection is not encrypted', 'Others on the network can read your key.')}
      ${credentialField}
      ${failure(options.reason)}
      <button type="submit" class="primary">Sign in</button>
      ${options.skip ? html`<button type="button" @click=${options.skip}>Continue without a key</button>` : nothing}
    </form>`;
  options.draw(screen('Sign in to Tidemark', form));
  document.querySelector('input')?.focus();
}

/** @param {ApiError} error */
export function waitingScreen(error) {
  return screen('Waiting for this node', failure(error, html`<small>Retrying.</small>`));
}

/**
 * @param {string} title
 * @param {unknown} content
 */
function screen(title, content) {
  return html`
    <main class="sign-in">
      <div class="card"><img src="/console/assets/icon.svg" alt=""><h1>${title}</h1>${content}</div>
    </main>`;
}
