// The data of the page that is open. Leaving the page cancels its requests and timers.

/** @import { ApiRequest } from './api.js' */
import { ApiError, send } from './api.js';

/**
 * @typedef {object} Page
 * @property {string} title
 * @property {() => unknown} [actions] buttons beside the title
 * @property {() => unknown} content
 */

/**
 * A response that is loading, has arrived or has failed. A failed reload keeps the last value.
 * @template T
 * @typedef {object} Resource
 * @property {T | undefined} value
 * @property {ApiError | undefined} error
 * @property {() => void} reload
 */

const RETRY_MILLIS = 3000;

export class View {
  #closing = new AbortController();

  /** The requests that the page is made of, for showing them as commands. @type {ApiRequest[]} */
  requests = [];

  /** @param {() => void} redraw */
  constructor(redraw) {
    this.redraw = redraw;
    this.signal = this.#closing.signal;
    /** @type {Record<string, string | undefined>} */
    this.query = Object.fromEntries(new URLSearchParams(location.search));
  }

  close() {
    this.#closing.abort();
  }

  /**
   * Loads a resource, and retries after temporary errors.
   * @template T
   * @param {ApiRequest} request
   * @param {object} [options]
   * @param {number | (() => number)} [options.every] milliseconds between reloads
   * @param {(response: Response) => Promise<T>} [options.read] parses JSON by default
   * @returns {Resource<T>}
   */
  load(request, { every, read = (response) => response.json() } = {}) {
    let loading = new AbortController();
    /** @type {Resource<T>} */
    const resource = {
      value: undefined,
      error: undefined,
      reload: async () => {
        loading.abort();
        loading = new AbortController();
        const signal = AbortSignal.any([this.signal, loading.signal]);
        try {
          resource.value = await read(await send(request, signal));
          resource.error = undefined;
        } catch (thrown) {
          if (signal.aborted) return;
          resource.error = ApiError.of(thrown);
        }
        this.redraw();
        const delay = resource.error?.temporary ? RETRY_MILLIS : typeof every === 'function' ? every() : every;
        if (delay !== undefined) this.later(delay, resource.reload, signal);
      },
    };
    this.requests.push(request);
    resource.reload();
    return resource;
  }

  /**
   * Runs a task after a delay, but not while the tab is hidden: a forgotten console costs nothing.
   * @param {number} millis
   * @param {() => void} task
   * @param {AbortSignal} [signal]
   */
  later(millis, task, signal = this.signal) {
    setTimeout(() => {
      if (signal.aborted) return;
      if (document.hidden) document.addEventListener('visibilitychange', task, { once: true, signal });
      else task();
    }, millis);
  }
}
