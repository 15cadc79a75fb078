// Answers "what is this ID?" for IDs, refs, transaction ids and request ids.

/** @import { Document as IssuedDocument, IdReading, LoggedRequest, Namespace, SearchMatch, SearchResult } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { path } from '../core/api.js';
import { href } from '../core/router.js';
import { can } from '../core/session.js';
import { filters } from '../ui/form.js';
import { code, count, counted, millis, prose, time, who } from '../ui/format.js';
import { correctionLink, namespaceLink, numberingLink, searchLink, transactionLink } from '../ui/links.js';
import { badge, card, empty, facts, loaded, notice } from '../ui/parts.js';
import { eventsTable } from './audit.js';
import { cancelButton } from './register/cancel.js';
import { creditNoteButton } from './register/credit-note.js';
import { causeBadge, explainButton } from './register/gaps.js';
import { namespaceOf, waits } from './requests.js';
import { numbersTable, transactionFacts } from './transaction.js';

/**
 * What the buttons of a match need.
 * @typedef {{ reload: () => void, closedThrough: (namespace: string) => string | null | undefined }} Context
 */

/**
 * @param {View} view
 * @returns {Page}
 */
export function searchPage(view) {
  const { q, namespace } = view.query;
  if (!q) {
    const hint =
      'Type what the customer gave you into the box above, such as 4711, invoice 31 or ORDER-9004. Any ID works too.';
    return { title: 'Search', content: () => empty('What are you looking for?', hint) };
  }
  /** @type {Resource<SearchResult>} */
  const result = view.load({ path: '/v1/search', query: { q, namespace } });
  const context = { reload: result.reload, closedThrough: closingDates(view) };
  return {
    title: 'Search',
    content: () => html`
      ${filters(view, [{ name: 'namespace', label: 'Only in namespace', placeholder: 'all' }])}
      ${loaded(result, (value) => results(value, context))}`,
  };
}

/**
 * Returns a function that tells through which day a namespace's books are closed. It loads each namespace once.
 * @param {View} view
 * @returns {Context['closedThrough']}
 */
function closingDates(view) {
  /** @type {Map<string, Resource<Namespace>>} */
  const namespaces = new Map();
  return (name) => {
    if (!namespaces.has(name) && can('read', name) && can('issue', name)) {
      namespaces.set(name, view.load({ path: path`/v1/namespaces/${name}` }));
    }
    return namespaces.get(name)?.value?.closed_through;
  };
}

/**
 * @param {SearchResult} result
 * @param {Context} context
 */
function results({ query, matches, events, complete }, context) {
  const nothingFound = empty(
    'No match',
    html`Nothing that you may see is named ${code(query)}. Check the spelling, or try only the number.`,
  );
  const [best, ...others] = matches;
  return html`
    ${best?.approximate ? html`<p class="muted">The closest match for ${code(query)}:</p>` : nothing}
    ${best ? match(best, context) : events.length === 0 ? nothingFound : nothing}
    ${others.length === 0 ? nothing : otherMatches(others, context)}
    ${events.length === 0 ? nothing : card('Events', eventsTable(events))}
    ${complete ? nothing : notice('info', 'There may be more', 'The search stopped at its limit. The audit log and the register can list everything.')}`;
}

/**
 * Names the other documents, because a number such as 31 exists in every year. A snowflake's other layouts are unfolded.
 * @param {SearchMatch[]} others
 * @param {Context} context
 */
function otherMatches(others, context) {
  const named = others
    .flatMap((each) => each.document?.id ?? each.transaction?.id ?? each.number?.id ?? [])
    .slice(0, 3);
  return html`
    <details ?open=${others.some((each) => each.type === 'id' && each.reading?.worker != null)}>
      <summary>${counted(others.length, 'other match', 'other matches')}${named.map((id) => html` · ${code(id)}`)}</summary>
      <div class="stack">${others.map((each) => match(each, context))}</div>
    </details>`;
}

/**
 * @param {SearchMatch} found
 * @param {Context} context
 */
function match(found, context) {
  const { type, namespace, reading, document, number, transaction, request, key } = found;
  if (type === 'request') return request ? requestCard(request) : nothing; // Otherwise only its events are known.
  if (type === 'namespace')
    return card(html`Namespace ${namespaceLink(namespace)}`, answer(found), registerButton(namespace, {}));
  if (key) return card(html`Key ${prose(key.name ?? key.principal)}`, answer(found));
  if (type === 'transaction' && transaction) {
    return card(
      html`Transaction ${transactionLink(transaction.id)}`,
      html`${answer(found)}${transactionFacts(transaction)}${transaction.reserved.length === 0 ? nothing : numbersTable(transaction)}`,
      badge(transaction.state),
    );
  }
  if (namespace && document) return documentCard(found, namespace, document, context);
  if (namespace && number) return numberCard(found, namespace, number, context.reload);
  return card(
    reading?.kind === 'sequence' ? 'Number' : `ID in the format ${reading?.kind}`,
    html`${answer(found)}${facts({ Namespace: namespaceLink(namespace ?? reading?.namespace), ...readingFacts(reading ?? {}) })}`,
    reading?.state ? badge(reading.state) : nothing,
  );
}

/** @param {SearchMatch} found */
function answer({ summary }) {
  return summary ? html`<p class="answer">${prose(summary)}</p>` : nothing;
}

/**
 * @param {SearchMatch} found
 * @param {string} namespace
 * @param {IssuedDocument} document
 * @param {Context} context
 */
function documentCard(found, namespace, document, { reload, closedThrough }) {
  const transaction = found.reading?.transaction?.id;
  const corrections = document.corrections?.map((each) => html`<div>${correctionLink(each)}</div>`);
  return card(
    html`Document ${code(document.id)}`,
    html`${answer(found)}${facts({
      Namespace: namespaceLink(namespace),
      Ref: code(document.ref || found.reading?.ref),
      Transaction: numberingLink(transaction),
      Series: document.series,
      'Document date': document.date ?? 'unknown',
      Recorded: time(document.bound_at),
      'Issued by': who(found.by ?? found.reading?.by),
      Cancelled: time(document.cancelled_at),
      'Cancelled by': who(document.cancelled_by),
      Reason: prose(document.reason),
      Corrects: searchLink(document.corrects, document.corrects_namespace ?? namespace),
      'Corrected by': corrections?.length ? corrections : null,
    })}`,
    html`${badge(document.state)}${registerButton(namespace, document, document.id)}${document.value == null ? nothing : creditNoteButton(namespace, document, reload)}${cancelButton(namespace, { ...document, transaction }, closedThrough(namespace), reload)}`,
  );
}

/**
 * Shows a number of a sequence that no document has.
 * @param {SearchMatch} found
 * @param {string} namespace
 * @param {NonNullable<SearchMatch['number']>} number
 * @param {() => void} reload
 */
function numberCard(found, namespace, number, reload) {
  const { id, status, latest, gap } = number;
  const state = gap ? causeBadge(gap) : status === 'not_issued' ? badge('never issued', 'warning') : badge('no record');
  return card(
    html`Number ${code(id)}`,
    html`${answer(found)}${facts({
      Namespace: namespaceLink(namespace),
      Latest: searchLink(latest, namespace),
      ...(status === 'unrecorded' && readingFacts(found.reading ?? {})),
      ...(gap && {
        Reason: prose(gap.reason),
        Transaction: numberingLink(gap.transaction),
        Recorded: time(gap.time),
        By: who(gap.by),
      }),
    })}`,
    html`${state}${registerButton(namespace, number)}${gap ? explainButton(namespace, { ...gap, first: id, last: id }, reload) : nothing}`,
  );
}

/**
 * @param {string | null | undefined} namespace
 * @param {Partial<Pick<IssuedDocument, 'period' | 'series' | 'date'>>} place
 * @param {string} [id] of the document to show
 */
function registerButton(namespace, { period, series, date }, id) {
  if (!namespace || !can('read', namespace)) return nothing;
  const url = href(path`/documents/${namespace}`, { period, series, from: date, to: date, id });
  return html`<a class="button" href=${url}>Show in register</a>`;
}

/** @param {IdReading} reading */
function readingFacts(reading) {
  return {
    Transaction: numberingLink(reading.transaction?.id),
    By: who(reading.by),
    Period: reading.period,
    Series: reading.series,
    'Read as': code(reading.read_as),
    'As a UUID': code(reading.uuid),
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
      By: who(request.principal),
      Namespace: namespaceOf(request),
      Duration: millis(request.micros && request.micros / 1000),
      'Waited for': waits(request),
    }),
  );
}
