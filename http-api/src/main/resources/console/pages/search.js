// Answers "what is this ID?" for IDs, refs, transaction ids and request ids.

/** @import { Document as IssuedDocument, IdReading, LoggedRequest, SearchMatch, SearchResult } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { path } from '../core/api.js';
import { href } from '../core/router.js';
import { can } from '../core/session.js';
import { code, count, millis, time } from '../ui/format.js';
import { namespaceLink, transactionLink } from '../ui/links.js';
import { badge, card, empty, facts, loaded, notice } from '../ui/parts.js';
import { eventsTable } from './audit.js';
import { cancelButton } from './documents.js';
import { transactionFacts } from './transaction.js';

const UNPROVEN = 'Only IDs with a ref or a transaction are recorded, so this does not prove that it was issued.';

/**
 * @param {View} view
 * @returns {Page}
 */
export function searchPage(view) {
  const { q, namespace } = view.query;
  if (!q) {
    const hint = 'Paste an ID, a document number, a ref, a transaction id or a request id into the box above.';
    return { title: 'Search', content: () => empty('What are you looking for?', hint) };
  }
  /** @type {Resource<SearchResult>} */
  const result = view.load({ path: '/v1/search', query: { q, namespace } });
  return { title: 'Search', content: () => loaded(result, (value) => results(value, result.reload)) };
}

/**
 * @param {SearchResult} result
 * @param {() => void} reload
 */
function results({ query, matches, events, complete }, reload) {
  const nothingFound = empty(
    'No match',
    html`Nothing that you may see is named ${code(query)}. Check the spelling; the search needs the whole text.`,
  );
  return html`
    ${matches.length + events.length === 0 ? nothingFound : matches.map((each) => match(each, reload))}
    ${events.length === 0 ? nothing : card('Events', eventsTable(events))}
    ${complete ? nothing : notice('info', 'There may be more', 'The search stopped at its limit. The audit log and the register can list everything.')}`;
}

/**
 * @param {SearchMatch} found
 * @param {() => void} reload
 */
function match(found, reload) {
  const { reading, document, transaction, request } = found;
  if (found.type === 'request') return request ? requestCard(request) : nothing; // Otherwise only its events are known.
  if (found.type === 'transaction' && transaction) {
    return card(
      html`Transaction ${transactionLink(transaction.id)}`,
      transactionFacts(transaction),
      badge(transaction.state),
    );
  }
  const namespace = found.namespace ?? reading?.namespace;
  const state = document?.state ?? reading?.state;
  const unproven = !state && !reading?.range;
  const cancel =
    namespace && document
      ? cancelButton(namespace, { ...document, transaction: reading?.transaction?.id }, reload)
      : nothing;
  return card(
    document ? html`Document ${code(document.id)}` : `ID of kind ${reading?.kind}`,
    html`${unproven ? notice('info', 'This text has the form of an ID', UNPROVEN) : nothing}${facts({
      Namespace: namespaceLink(namespace),
      Ref: code(document?.ref || reading?.ref),
      'Document date': document?.date ?? reading?.date,
      Issued: time(document?.bound_at ?? reading?.issued_at),
      'Issued by': code(found.by ?? reading?.by),
      Period: document?.period ?? reading?.period,
      Series: document?.series ?? reading?.series,
      ...readingFacts(reading ?? {}),
    })}`,
    html`${state ? badge(state) : nothing}${namespace && document ? registerButton(namespace, document) : nothing}${cancel}`,
  );
}

/**
 * Leads to the document's period and series, where the gap report has the reason for a cancellation.
 * @param {string} namespace
 * @param {IssuedDocument} document
 */
function registerButton(namespace, { period, series, date }) {
  if (!can('read', namespace)) return nothing;
  const url = href(path`/documents/${namespace}`, { period, series, from: date, to: date });
  return html`<a class="button" href=${url}>Show in register</a>`;
}

/** @param {IdReading} reading */
function readingFacts(reading) {
  return {
    Transaction: transactionLink(reading.transaction?.id),
    'Read as': code(reading.read_as),
    'Time in the ID': time(reading.time),
    Prefix: reading.prefix,
    Value: count(reading.value),
    'Check digits': reading.check && badge(reading.check, reading.check === 'valid' ? 'good' : 'bad'),
    Node: reading.node,
    Reserved: time(reading.reserved_at),
    Worker: reading.worker,
    Counter: reading.counter,
    Freshness: reading.stale ? badge('not confirmed by a quorum', 'warning') : null,
  };
}

/** @param {LoggedRequest} request */
function requestCard(request) {
  return card(
    html`Request ${code(request.request_id)}`,
    facts({
      Request: code(`${request.method} ${request.path}`),
      Status: request.status,
      Time: time(request.time),
      Principal: code(request.principal),
      Duration: millis(request.micros && request.micros / 1000),
    }),
  );
}
