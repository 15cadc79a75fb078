// A file that the user has chosen, and the node's report on it. Each change of an option sends the file again.

/** @import { ApiRequest } from '../../core/api.js' */
/** @import { View } from '../../core/view.js' */
import { ApiError, call } from '../../core/api.js';

/** @typedef {{ name: string, value: string }} Option a query parameter */

export const SIZE_MIB_MAX = 10;

/** @template Report */
export class Upload {
  /** @type {File | undefined} */
  file;
  /** @type {Option[]} */
  options = [];
  /** Describes the present file and options only if the upload is `settled`. @type {Report | undefined} */
  report;
  /** @type {ApiError | undefined} */
  error;
  busy = false;
  #sending = new AbortController();

  /**
   * @param {View} view
   * @param {() => ApiRequest} target a request that changes nothing
   */
  constructor(view, target) {
    this.view = view;
    this.target = target;
  }

  get settled() {
    return !this.busy && !this.error;
  }

  /**
   * Starts over, because what the user has allowed for one file must not apply to the next.
   * @param {File | undefined} file
   * @param {Option[]} [options] what was chosen for this same file earlier
   */
  choose(file, options = []) {
    this.file = file;
    this.options = options;
    this.report = undefined;
    this.send();
  }

  /** @param {string} name */
  value(name) {
    return this.options.find((each) => each.name === name)?.value;
  }

  /** @param {Option[]} added each replaces the option on the same subject; an empty value only removes it */
  set(...added) {
    const subjects = added.map(subjectOf);
    this.options = [
      ...this.options.filter((each) => !subjects.includes(subjectOf(each))),
      ...added.filter((each) => each.value),
    ];
    this.send();
  }

  /** @param {Option} option */
  remove(option) {
    this.options = this.options.filter((each) => each !== option);
    this.send();
  }

  /** @returns {ApiRequest} */
  request() {
    const { path, query } = this.target();
    const options = [...Map.groupBy(this.options, (each) => each.name)].map(([name, group]) => [
      name,
      group.map((each) => each.value),
    ]);
    return { method: 'POST', path, query: { ...Object.fromEntries(options), ...query }, file: this.file };
  }

  async send() {
    this.#sending.abort();
    this.#sending = new AbortController();
    const signal = AbortSignal.any([this.view.signal, this.#sending.signal]);
    this.error = undefined;
    this.busy = this.file !== undefined;
    this.view.redraw();
    if (!this.file) return;
    try {
      this.file = await inMemory(this.file).finally(() => signal.throwIfAborted());
      this.view.requests = [this.request()];
      this.report = await call(this.request(), signal);
    } catch (thrown) {
      if (signal.aborted) return;
      this.error = ApiError.of(thrown);
    }
    this.busy = false;
    this.view.redraw();
  }
}

/**
 * Copies a file, so that what is imported is what was previewed, even if the file is edited meanwhile.
 * @param {File} file
 */
async function inMemory(file) {
  if (file.size > SIZE_MIB_MAX * 2 ** 20) {
    throw new ApiError(413, {
      title: 'The file is too large',
      detail: `The limit is ${SIZE_MIB_MAX} MiB. Export a shorter time span or fewer columns, or use the tidemark command.`,
    });
  }
  return new File([await file.arrayBuffer()], file.name);
}

/** @param {Option} option */
function subjectOf({ name, value }) {
  if (name === 'column') return `column ${value.slice(0, value.indexOf('='))}`;
  if (name === 'state') return `state ${value.slice(0, value.lastIndexOf('=')).toLowerCase()}`;
  return name === 'where' || name === 'cancelled_if' ? `${name} ${value}` : name;
}
