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
import { markRead } from '../core/warnings.js';
import { toast } from '../ui/dialog.js';
import { field, onSubmit } from '../ui/form.js';
import { code } from '../ui/format.js';
import { card, empty, facts, failure } from '../ui/parts.js';
import { previewedIds, UNUSED_PERIODS } from './namespace.js';
import { deletedUrl, isAboutDeleted, loadedNamespace } from './namespaces.js';
import { isContinuable } from './register/frame.js';
import { remindToContinue } from './register/reminder.js';
import { saveWithRetention } from './retention.js';
import {
  applicableFields,
  isFixed,
  isUnprinted,
  layoutInWords,
  PRESETS,
  patchOf,
  ruleOf,
  shownValue,
  valuesOfRule,
} from './rule-fields.js';

const TYPING_PAUSE_MILLIS = 250;

/** Not part of the rule: the answer decides which page follows. @type {RuleField} */
const PREVIOUS_SYSTEM = {
  name: 'previous_system',
  label: 'Has another system issued these numbers?',
  options: [
    ['', 'No, they are new'],
    ['yes', 'Yes, continue after its last number'],
  ],
  hint: 'If it has, you enter its last number next, so that none is repeated.',
};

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
  return { title: `Edit ${name}`, content: () => loadedNamespace(name, editor, (value) => value.draw()) };
}

class Editor {
  /** @type {Preview | undefined} */
  #preview;
  /** @type {ApiError | undefined} */
  #previewError;
  /** @type {ApiError | undefined} */
  #saveError;
  #preset = PRESETS[0];
  #saving = false;
  #previewing = new AbortController();

  /**
   * @param {View} view
   * @param {Namespace} [stored] omitted for a new namespace
   */
  constructor(view, stored) {
    this.view = view;
    this.stored = stored;
    this.values = stored ? valuesOfRule(stored) : this.#preset.values;
    /** What the inputs show. Unlike `values` it isn't trimmed, and so never disturbs the typing. */
    this.shown = this.values;
    this.#changed();
  }

  draw() {
    const { stored } = this;
    const fields = applicableFields(this.values).filter((each) => !stored || !isFixed(each, stored));
    const name = this.#field({
      name: 'name',
      label: 'Name',
      required: true,
      placeholder: `such as ${this.#preset.example}`,
      hint: 'Lower-case letters, digits, dots, dashes and underscores.',
    });
    return html`
      ${stored ? nothing : this.#presets()}
      <div class="columns wide-first">
        <form class="card" aria-label="Rule" @input=${this.#onInput} @submit=${onSubmit(this.#save)}>
          ${this.stored ? nothing : name}
          ${this.#fields(fields.filter((each) => !each.advanced))}
          ${this.#asksAboutPreviousSystem() ? this.#field(PREVIOUS_SYSTEM) : nothing}
          <details><summary>More settings</summary>${this.#fields(fields.filter((each) => each.advanced))}</details>
          ${failure(this.#saveError)}
          <div class="actions">
            <button type="submit" class="primary" ?disabled=${this.#saving || !this.#allowed()}>${this.stored ? 'Save changes' : 'Create namespace'}</button>
            <a class="button" href=${href(this.stored ? path`/namespaces/${this.stored.name}` : '/namespaces')}>Back</a>
          </div>
        </form>
        <div class="stack">
          ${this.#permanent()}
          ${card('Preview', html`<div aria-live="polite" class="stack">${this.#previewed()}</div>`)}
        </div>
      </div>`;
  }

  #asksAboutPreviousSystem() {
    return !this.stored && isContinuable(this.values);
  }

  #presets() {
    return html`
      <fieldset class="presets">
        <legend>What is it for?</legend>
        ${PRESETS.map(
          (preset) => html`
            <label>
              <input type="radio" name="purpose" .checked=${preset === this.#preset} @change=${() => this.#startFrom(preset)}>
              <span><strong>${preset.name}</strong><small>${preset.summary}</small></span>
            </label>`,
        )}
      </fieldset>`;
  }

  /** @param {(typeof PRESETS)[number]} preset */
  #startFrom(preset) {
    const { name, description, labels, previous_system } = this.values;
    this.#preset = preset;
    this.values = { ...preset.values, name, description, labels, previous_system };
    this.shown = this.values;
    this.#saveError = undefined;
    this.#changed();
    this.view.redraw();
  }

  #permanent() {
    const { stored, values } = this;
    const sequence = values.kind === 'sequence';
    const fields = applicableFields(values).filter((each) => (stored?.frozen ? isFixed(each, stored) : each.frozen));
    const shown = Object.fromEntries(fields.map((each) => [each.label, shownValue(each, values)]));
    const when = sequence ? 'Once the first number is issued or imported' : 'Once the namespace is created';
    return card(
      stored?.frozen ? 'What is permanent' : 'What becomes permanent',
      html`
        <p class="muted">
          ${stored?.frozen ? 'These' : `${when}, these`} settings can't change, because an ID could then repeat.
          ${sequence && !isUnprinted(values) ? html`The template can change only in safe ways, such as from ${code('{seq:4}')} to ${code('{seq:4+}')}.` : nothing}
        </p>
        ${facts(stored?.layout ? { ...shown, Layout: layoutInWords(stored.layout) } : shown)}`,
    );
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
    return field({
      ...spec,
      value: this.shown[spec.name],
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
    if (isAboutDeleted(this.#previewError)) {
      const undelete = html`<a href=${deletedUrl(this.values.name)}>undelete it</a>`;
      return empty(
        'No preview',
        html`A deleted namespace of this name had another format, and an ID could repeat. Choose another name, or ${undelete}.`,
      );
    }
    if (this.#previewError) return empty('No preview', this.#previewError.message);
    return this.#preview ? previewedIds(this.#preview, this.stored) : nothing;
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
      path: path`/v1/namespaces/${this.values.name || 'new-namespace'}/preview`,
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
      const request = this.#saveRequest();
      /** @type {Namespace | undefined} */
      const saved = await (this.#mayDeleteDocuments() ? saveWithRetention(request, this.view.signal) : call(request));
      if (saved) {
        // The form asks about other systems in its own words.
        markRead(saved.warnings?.filter((each) => UNUSED_PERIODS.test(each) || this.#preview?.warnings.includes(each)));
        const continues = this.#asksAboutPreviousSystem() && this.values.previous_system;
        if (continues) remindToContinue(saved.name, true);
        navigate(href(continues ? path`/documents/${saved.name}/continue` : path`/namespaces/${saved.name}`));
        const kept = saved.kept ? ` It keeps these fields of the deleted one: ${saved.kept.join(', ')}.` : '';
        toast(`Saved namespace ${saved.name}.${kept}`);
      }
    } catch (thrown) {
      this.#saveError = this.#explained(ApiError.of(thrown));
    }
    this.#saving = false;
    this.view.redraw();
  };

  /** Even a new namespace has documents, if one of that name was deleted. */
  #mayDeleteDocuments() {
    const { retention } = this.values;
    return retention && retention !== this.stored?.retention;
  }

  /** @param {ApiError} error */
  #explained(error) {
    if (isAboutDeleted(error)) {
      return new ApiError(error.status, {
        title: 'A namespace of this name was deleted',
        detail: 'Nothing was saved. Choose another name, or undelete it under Namespaces, Deleted.',
      });
    }
    if (error.code === 'rule_frozen') {
      return new ApiError(error.status, {
        title: 'This change could repeat an ID',
        detail: `IDs may already have been issued under this name, so nothing was saved. For another format, create a namespace with another name and prefix. Details: ${error.message}`,
      });
    }
    if (error.code !== 'precondition_failed' || this.stored) return error;
    return new ApiError(error.status, {
      title: 'The name is taken',
      detail: 'Choose another name, or edit the existing namespace.',
    });
  }
}
