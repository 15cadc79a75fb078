// Creates or changes a namespace, with a preview that follows the typing.

/** @import { Namespace, Preview } from '#api' */
/** @import { ApiRequest } from '../core/api.js' */
/** @import { Page, Resource, View } from '../core/view.js' */
/** @import { RuleField } from './rule-fields.js' */
import { html, nothing } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { ApiError, call, path } from '../core/api.js';
import { href, navigate } from '../core/router.js';
import { can, grantedPatterns } from '../core/session.js';
import { ask, toast } from '../ui/dialog.js';
import { field, onSubmit } from '../ui/form.js';
import { card, empty, failure, loaded } from '../ui/parts.js';
import { previewedIds } from './namespace.js';
import { applicableFields, NEW_VALUES, patchOf, ruleOf, valuesOfRule } from './rule-fields.js';

const TYPING_PAUSE_MILLIS = 250;

/**
 * @param {View} view
 * @returns {Page}
 */
export function newNamespacePage(view) {
  const editor = new Editor(view);
  return { title: 'New namespace', content: () => editor.draw() };
}

/**
 * @param {View} view
 * @param {string} name
 * @returns {Page}
 */
export function editNamespacePage(view, name) {
  /** @type {Resource<Editor>} */
  const editor = view.load(
    { path: path`/v1/namespaces/${name}` },
    { read: async (response) => new Editor(view, await response.json()) },
  );
  return { title: `Edit ${name}`, content: () => loaded(editor, (value) => value.draw()) };
}

class Editor {
  /** @type {Preview | undefined} */
  #preview;
  /** @type {ApiError | undefined} */
  #previewError;
  /** @type {ApiError | undefined} */
  #saveError;
  #saving = false;
  #previewing = new AbortController();

  /**
   * @param {View} view
   * @param {Namespace} [stored] omitted for a new namespace
   */
  constructor(view, stored) {
    this.view = view;
    this.stored = stored;
    this.values = stored ? valuesOfRule(stored) : NEW_VALUES;
    /** What the inputs show. Unlike `values` it isn't trimmed, and so never disturbs the typing. */
    this.shown = this.values;
    this.#changed();
  }

  draw() {
    const fields = applicableFields(this.values);
    const name = this.#field({
      name: 'name',
      label: 'Name',
      required: true,
      placeholder: 'invoices',
      hint: 'Lower-case letters, digits, dots, dashes and underscores.',
    });
    return html`
      <div class="columns wide-first">
        <form class="card" aria-label="Rule" @input=${this.#onInput} @submit=${onSubmit(this.#save)}>
          ${this.stored ? nothing : name}
          ${this.#fields(fields.filter((each) => !each.advanced))}
          <details><summary>More settings</summary>${this.#fields(fields.filter((each) => each.advanced))}</details>
          ${failure(this.#saveError)}
          <div class="actions">
            <button type="submit" class="primary" ?disabled=${this.#saving || !this.#allowed()}>${this.stored ? 'Save changes' : 'Create namespace'}</button>
            <a class="button" href=${href(this.stored ? path`/namespaces/${this.stored.name}` : '/namespaces')}>Back</a>
          </div>
        </form>
        ${card('Preview', html`<div aria-live="polite" class="stack">${this.#previewed()}</div>`)}
      </div>`;
  }

  /** @param {RuleField[]} fields */
  #fields(fields) {
    return repeat(
      fields,
      (each) => each.name,
      (each) => this.#field(each),
    );
  }

  /** @param {RuleField} spec */
  #field(spec) {
    const disabled = this.stored && spec.frozen && (this.stored.frozen || spec.name === 'kind');
    return field({
      ...spec,
      value: this.shown[spec.name],
      disabled,
      hint: disabled ? 'Fixed, because a change could repeat an ID.' : spec.hint,
      error: (this.#saveError ?? this.#previewError)?.fields.find((each) => each.field === spec.name)?.detail,
    });
  }

  /** A key for some namespaces would be refused, and audited, for each other name that is typed. */
  #allowed() {
    return can('manage', this.values.name ?? '');
  }

  #previewed() {
    if (!this.#allowed()) {
      return empty('No preview', `Your key can manage only these names: ${grantedPatterns('manage')?.join(', ')}`);
    }
    if (this.#previewError) return empty('No preview', this.#previewError.message);
    return this.#preview ? previewedIds(this.#preview) : nothing;
  }

  /** @param {Event} event */
  #onInput = (event) => {
    const { name, value } = /** @type {HTMLInputElement} */ (event.target);
    this.shown = { ...this.shown, [name]: value };
    this.values = { ...this.values, [name]: value.trim() };
    this.#saveError = undefined;
    this.#changed();
    this.view.redraw();
  };

  #changed() {
    /** @type {ApiRequest} */
    const request = {
      method: 'POST',
      path: path`/v1/namespaces/${this.values.name || 'example'}/preview`,
      body: ruleOf(this.values, this.stored),
    };
    this.view.requests = [request, this.#saveRequest()];
    this.#previewing.abort();
    if (!this.#allowed()) return;
    this.#previewing = new AbortController();
    const signal = AbortSignal.any([this.view.signal, this.#previewing.signal]);
    this.view.later(TYPING_PAUSE_MILLIS, () => this.#loadPreview(request, signal), signal);
  }

  /**
   * @param {ApiRequest} request
   * @param {AbortSignal} signal
   */
  async #loadPreview(request, signal) {
    try {
      this.#preview = await call(request, signal);
      this.#previewError = undefined;
    } catch (thrown) {
      if (signal.aborted) return;
      this.#previewError = ApiError.of(thrown);
    }
    this.view.redraw();
  }

  /**
   * The conditions keep it from overwriting a rule that someone else has just stored.
   * @returns {ApiRequest}
   */
  #saveRequest() {
    const { stored, values } = this;
    const target = path`/v1/namespaces/${values.name || 'NAME'}`;
    return stored
      ? {
          method: 'PATCH',
          path: target,
          headers: { 'If-Match': `"${stored.generation}"` },
          body: patchOf(values, stored),
        }
      : { method: 'PUT', path: target, headers: { 'If-None-Match': '*' }, body: ruleOf(values) };
  }

  #save = async () => {
    this.#saving = true;
    this.view.redraw();
    try {
      /** @type {Namespace | undefined} */
      const saved = await (this.#mayDeleteDocuments() ? this.#saveAfterAsking() : call(this.#saveRequest()));
      if (saved) {
        navigate(href(path`/namespaces/${saved.name}`));
        toast(`Saved namespace ${saved.name}.`);
      }
    } catch (thrown) {
      this.#saveError = this.#explained(ApiError.of(thrown));
    }
    this.#saving = false;
    this.view.redraw();
  };

  #mayDeleteDocuments() {
    const { retention } = this.values;
    return this.stored && retention && retention !== this.stored.retention;
  }

  /** @returns {Promise<Namespace | undefined>} */
  #saveAfterAsking() {
    return ask({
      title: 'Change how long documents are kept?',
      text: `Documents older than ${this.values.retention} are deleted from the register, and can't be brought back.`,
      confirm: 'Change retention',
      destructive: true,
      request: () => this.#saveRequest(),
    });
  }

  /** @param {ApiError} error */
  #explained(error) {
    if (error.status !== 412) return error;
    return new ApiError(
      error.status,
      this.stored
        ? {
            title: 'Changed by someone else',
            detail: 'Reload this page to see the current rule, and repeat your change.',
          }
        : { title: 'The name is taken', detail: 'Choose another name, or edit the existing namespace.' },
    );
  }
}
