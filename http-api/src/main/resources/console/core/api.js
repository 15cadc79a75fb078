// Requests to the public HTTP API of the node that served the console.

/** @import { FieldError, Problem } from '#api' */
import { setWarnings } from './warnings.js';

/**
 * @typedef {Record<string, string | string[] | number | null | undefined>} Query
 *   Empty values are left out, and a list repeats its parameter.
 * @typedef {object} ApiRequest
 * @property {string} path
 * @property {string} [method] GET by default
 * @property {Query} [query]
 * @property {Record<string, string>} [headers]
 * @property {unknown} [body] sent as JSON
 * @property {File} [file] sent as it is, in place of a body
 */

const CREDENTIAL = 'tidemark.credential';
const TIMEOUT_MILLIS = 15_000;
const UPLOAD_TIMEOUT_MILLIS = 600_000;
const CLUSTER_WIDE = /^\/(logs|health|v1\/(caller|cluster|tenants|token-issuers|usage))/;
const API_KEY = /tmk_([a-z0-9]{16})/;
const OTHER_SECRET = /eyJ[\w-]+\.eyJ[\w-]+\.|whsec_[\w+/]{16}/;

/** The latest change that got no response. If it was made, its repetition fails its condition. */
let unanswered = '';

/** A failed request. The status is 0 if there was no response. */
export class ApiError extends Error {
  /**
   * @param {number} status
   * @param {Partial<Problem>} problem
   */
  constructor(status, problem) {
    super(problem.detail ?? `The response had status ${status}.`);
    this.status = status;
    this.title = problem.title ?? 'The request failed';
    this.code = problem.code;
    this.requestId = problem.request_id;
    /** @type {FieldError[]} */
    this.fields = problem.errors ?? [];
  }

  /** Whether the cause may pass by itself, as during an election. */
  get temporary() {
    return this.status === 0 || this.status === 429 || (this.status >= 502 && this.status <= 504);
  }

  /** @param {unknown} thrown */
  static of(thrown) {
    return thrown instanceof ApiError ? thrown : new ApiError(500, { detail: String(thrown) });
  }
}

/** The API key or token. It is kept for this tab only, and never sent as a cookie. */
export const credential = {
  get: () => sessionStorage.getItem(CREDENTIAL),
  /** @param {string} value */
  set: (value) => sessionStorage.setItem(CREDENTIAL, value),
  clear: () => sessionStorage.removeItem(CREDENTIAL),
};

/**
 * Replaces text that contains an API key with the key's id, and hides any other secret.
 * @param {string} text
 */
export function withoutSecret(text) {
  return text.match(API_KEY)?.[1] ?? (OTHER_SECRET.test(text) ? '(secret)' : text);
}

/**
 * Encodes a part of a URL. Browsers and proxies record URLs, so a secret that was pasted by mistake stays out.
 * @param {string | number} value
 */
function encode(value) {
  return encodeURIComponent(withoutSecret(String(value)));
}

/**
 * A template tag that encodes each value as one path segment.
 * @param {TemplateStringsArray} parts
 * @param {string[]} values
 */
export function path(parts, ...values) {
  return String.raw(parts, ...values.map(encode));
}

/**
 * @param {string} base
 * @param {Query} query
 */
export function withQuery(base, query) {
  const pairs = Object.entries(query)
    .flatMap(([name, values]) => [values].flat().map((value) => ({ name, value })))
    .filter(({ value }) => (value ?? '') !== '')
    .map(({ name, value }) => `${encodeURIComponent(name)}=${encode(value ?? '')}`);
  return pairs.length === 0 ? base : `${base}?${pairs.join('&')}`;
}

/** Returns the header with which the repetition of a change gets the first response. */
export function idempotencyHeader() {
  return { 'Idempotency-Key': crypto.getRandomValues(new Uint32Array(4)).join('-') };
}

/** The tenant that a root key has switched to. It is in the URL, so that links keep it. */
export function selectedTenant() {
  return new URLSearchParams(location.search).get('tenant');
}

/** @param {ApiRequest} request */
function urlOf(request) {
  const tenant = CLUSTER_WIDE.test(request.path) ? null : (request.query?.tenant ?? selectedTenant());
  return withQuery(request.path, { ...request.query, tenant });
}

/**
 * Returns the successful response. The time limit covers only the wait for its headers.
 * @param {ApiRequest} request
 * @param {AbortSignal} [signal]
 * @throws {ApiError}
 */
export async function send(request, signal) {
  const headers = new Headers(request.headers);
  const secret = credential.get();
  if (secret) headers.set('Authorization', `Bearer ${secret}`);
  if (request.body !== undefined) headers.set('Content-Type', 'application/json');
  if (request.file) headers.set('Content-Type', 'application/octet-stream');

  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), request.file ? UPLOAD_TIMEOUT_MILLIS : TIMEOUT_MILLIS);
  const response = await fetch(urlOf(request), {
    method: request.method,
    headers,
    body: request.file ?? JSON.stringify(request.body),
    signal: AbortSignal.any(signal ? [signal, timeout.signal] : [timeout.signal]),
  })
    .catch(() => {
      if (isChange(request)) unanswered = JSON.stringify(request);
      throw noResponse(request);
    })
    .finally(() => clearTimeout(timer));
  if (response.ok) return response;

  if (response.status >= 500 && isChange(request)) unanswered = JSON.stringify(request);
  if (response.status === 412 && unanswered === JSON.stringify(request)) {
    throw new ApiError(412, {
      title: 'Probably saved already',
      detail: 'Your earlier attempt seems to have succeeded after all. Reload this page to check.',
    });
  }
  if (response.status === 412 && headers.has('If-Match')) {
    throw new ApiError(412, {
      title: 'Changed by someone else',
      detail: 'Nothing was saved. Reload this page to see their change, and then repeat yours.',
    });
  }
  const error = new ApiError(response.status, await response.json().catch(() => ({})));
  if (error.code === 'unknown_feature' && headers.has('Idempotency-Key')) {
    // A cluster can't store the key before its upgrade is finished.
    headers.delete('Idempotency-Key');
    return send({ ...request, headers: Object.fromEntries(headers) }, signal);
  }
  if (error.status === 401) dispatchEvent(new CustomEvent('unauthenticated', { detail: error }));
  throw error;
}

/**
 * Previews, comparisons and dry runs are posted, but change nothing.
 * @param {ApiRequest} request
 */
function isChange({ method, path, query, body }) {
  if (method === 'POST' && /\/(preview|reconcile|series\/read)$/.test(path)) return false;
  return method !== undefined && !query?.dry_run && !Object(body).dry_run;
}

/** @param {ApiRequest} request */
function noResponse(request) {
  const advice = isChange(request)
    ? 'The change may or may not have been made. Check before you repeat it.'
    : 'Check your connection, or open the console on another node.';
  return new ApiError(0, { title: 'No response', detail: `${location.host} did not respond. ${advice}` });
}

/**
 * Returns the response's JSON. Every change passes here, so that none of its warnings is lost.
 * @template T
 * @param {ApiRequest} request
 * @param {AbortSignal} [signal]
 * @returns {Promise<T>}
 */
export async function call(request, signal) {
  const body = await (await send(request, signal)).json();
  if (isChange(request)) setWarnings(body.warnings ?? []);
  return body;
}

/**
 * @template T
 * @param {Response} response
 * @returns {Promise<T[]>}
 */
export async function jsonLines(response) {
  const lines = (await response.text()).split('\n');
  return lines.filter((line) => line !== '').map((line) => JSON.parse(line));
}

/**
 * Saves a response as a file. A plain link can't, because it would carry no credential.
 * @param {ApiRequest} request
 * @param {string} fileName
 */
export async function download(request, fileName) {
  saveFile(await (await send(request)).blob(), fileName);
}

/**
 * @param {Blob} content
 * @param {string} fileName
 */
export function saveFile(content, fileName) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content);
  link.download = fileName;
  link.click();
  URL.revokeObjectURL(link.href);
}

/**
 * Returns the same request as a shell command, with a variable in place of the credential.
 * @param {ApiRequest} request
 */
export function curl(request) {
  /** @param {string} text */
  const quote = (text) => `'${text.replaceAll("'", String.raw`'\''`)}'`;
  const method = request.method ? `-X ${request.method} ` : '';
  return [
    `curl ${method}${quote(location.origin + urlOf(request))}`,
    ...(credential.get() ? ['-H "Authorization: Bearer $TIDEMARK_API_KEY"'] : []),
    ...Object.entries(request.headers ?? {}).map((header) => `-H ${quote(header.join(': '))}`),
    ...(request.body === undefined ? [] : [`-d ${quote(JSON.stringify(request.body))}`]),
    ...(request.file ? [`--data-binary ${quote(`@${request.file.name}`)}`] : []),
  ].join(' \\\n  ');
}
