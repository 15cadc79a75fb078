// One namespace: its use, its rule and its next IDs.

/** @import { Generated, Namespace, Preview } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { ApiError, curl, path } from '../core/api.js';
import { href, navigate } from '../core/router.js';
import { can, currentTenant } from '../core/session.js';
import { ask, inform, toast, warningsOf } from '../ui/dialog.js';
import { code, count, counted, time } from '../ui/format.js';
import { card, copyable, facts, loaded, notice } from '../ui/parts.js';
import { deletedUrl, exhaustion, isAboutDeleted, kindOf, loadedNamespace, rateOf } from './namespaces.js';
import { isContinuable } from './register/frame.js';
import { remindToContinue } from './register/reminder.js';
import { retentionNotice } from './retention.js';
import { isUnprinted, layoutInWords } from './rule-fields.js';
import { seriesCard } from './series.js';

const REFRESH_MILLIS = 5000;

/** The API's warning that an open past period may have been numbered elsewhere. It names a field and a command. */
export const UNUSED_PERIODS = /^late opens periods/;

/** The API's warning that a new rule has the name of a deleted namespace. */
const DELETED_NAME = /^this name was deleted/;

/**
 * @param {View} view
 * @param {string} name
 * @returns {Page}
 */
export function namespacePage(view, name) {
  /** @type {Resource<Namespace>} */
  const namespace = view.load({ path: path`/v1/namespaces/${name}` }, { every: REFRESH_MILLIS });
  /** Loaded once the rule turns out to have unprinted series. @type {(() => unknown) | undefined} */
  let series;
  /** @type {Resource<Preview>} */
  const preview = view.load({ method: 'POST', path: path`/v1/namespaces/${name}/preview` });

  /** @param {Namespace} value */
  function columns(value) {
    const settings = html`${card('Rule', rule(value))}${howToUse(value, preview.reload)}`;
    if (isUnprinted(value)) {
      series ??= seriesCard(view, name);
      return html`${series()}<div class="stack">${settings}</div>`;
    }
    const examples = loaded(preview, (shown) => previewedIds(shown, value));
    return html`<div class="stack">${usage(value)}${settings}</div>${card('Preview', examples)}`;
  }

  return {
    title: name,
    actions: () => (namespace.value && !isAboutDeleted(namespace.error) ? actions(namespace.value) : nothing),
    content: () =>
      loadedNamespace(
        name,
        namespace,
        (value) => html`
          ${value.description ? html`<p class="muted"><bdi>${value.description}</bdi></p>` : nothing}
          ${value.held ? notice('bad', 'On hold after a restore', html`It issues nothing until you import what it issued after the backup, and run ${code(`tidemark namespace resume ${name}`)}.`) : nothing}
          ${retentionNotice(value)}
          <div class="columns wide-first">${columns(value)}</div>`,
      ),
  };
}

/** @param {Namespace} namespace */
function actions(namespace) {
  const { name } = namespace;
  const documents = isUnprinted(namespace)
    ? nothing
    : html`<a class="button" href=${href(path`/documents/${name}`)}>Documents</a>`;
  if (!can('manage', name)) return documents;
  const permanent = name === 'default' && currentTenant() === 'default';
  return html`
    ${documents}
    ${permanent ? nothing : html`<button type="button" @click=${() => remove(namespace)}>Delete</button>`}
    <a class="button primary" href=${href(path`/namespaces/${name}/edit`)}>Edit</a>`;
}

/** @param {Namespace} namespace */
async function remove(namespace) {
  const { name, generation } = namespace;
  const documents = isUnprinted(namespace)
    ? ''
    : 'Its documents and gaps disappear from the register and from the search.';
  const deleted = await ask({
    title: `Delete namespace ${name}?`,
    text: `Applications can no longer get IDs from it. ${documents}
      Nothing is erased: you can undelete it under Namespaces, Deleted.`,
    fields: [{ name: 'typed', label: 'Type its name to confirm', required: true }],
    confirm: 'Delete namespace',
    destructive: true,
    request: ({ typed }) => {
      if (typed !== name) throw new ApiError(422, { title: 'That is another name', detail: `Type ${name}.` });
      return { method: 'DELETE', path: path`/v1/namespaces/${name}`, headers: { 'If-Match': `"${generation}"` } };
    },
  });
  if (!deleted) return;
  remindToContinue(name, false);
  navigate(href('/namespaces'));
  toast(`Deleted namespace ${name}.`);
}

/** @param {Namespace} namespace */
function usage(namespace) {
  const values = {
    'Current period': namespace.period,
    'First unreserved number': count(namespace.high_water_mark),
    'Numbers left': count(namespace.values_left),
    'IDs per second': rateOf(namespace),
    'Runs out': exhaustion(namespace),
    'Rule changed': time(namespace.changed_at),
  };
  return card('Usage', facts(values));
}

/** @param {Namespace} namespace */
function rule(namespace) {
  const { layout } = namespace;
  const labels = Object.entries(namespace.labels).map(
    ([key, value]) => html`<span class="badge"><bdi>${key}=${value}</bdi></span> `,
  );
  return facts({
    Kind: kindOf(namespace),
    Template: code(namespace.template),
    Prefix: code(namespace.prefix),
    Rendering: namespace.rendering,
    Start: count(namespace.start),
    Step: count(namespace.step),
    Maximum: count(namespace.max),
    'Time zone': namespace.zone,
    'Year starts': namespace.year_starts,
    'Periods open early by': namespace.early,
    'Periods stay open for': namespace.late,
    'Books closed through': namespace.closed_through,
    Dates: namespace.chronological ? 'must be in order' : null,
    'Series counter': namespace.series_counter,
    'Allowed series': namespace.allowed_series?.join(', '),
    'Longest ID': namespace.max_length && counted(namespace.max_length, 'character'),
    Layout: layout && layoutInWords(layout),
    Epoch: time(layout?.epoch),
    Workers: namespace.workers,
    'Documents kept': isUnprinted(namespace) ? null : (namespace.retention ?? 'for ever'),
    Labels: labels.length === 0 ? null : labels,
  });
}

/**
 * @param {Namespace} namespace
 * @param {() => void} reload
 */
function howToUse(namespace, reload) {
  const { name, mode, frozen, series_counter: hasSeries, allowed_series: allowed } = namespace;
  if (!can('issue', name)) return nothing;
  const gapless = mode === 'gapless';
  const body = {
    namespace: name,
    ref: gapless ? 'YOUR_ORDER' : undefined,
    series: hasSeries ? (allowed?.[0] ?? 'SERIES') : undefined,
  };
  const headers = isUnprinted(namespace) ? { 'Idempotency-Key': 'YOUR_MESSAGE' } : undefined;
  const request = { method: 'POST', path: '/generate', headers, body };

  async function tryIt() {
    /** @type {Generated | undefined} */
    const generated = await ask({
      title: `Get an ID from ${name}?`,
      text: `It is a real ID, and is never issued again.${frozen ? '' : ' The first ID makes the format permanent.'}`,
      confirm: 'Get an ID',
      request: () => request,
    });
    reload();
    if (generated?.id) await inform('Your ID', [warningsOf(generated), copyable(generated.id)]);
  }

  // A trial would leave a document in the books, or open a series.
  const mayTry = !gapless && !hasSeries;
  return card(
    'Request an ID',
    copyable(curl(request)),
    mayTry ? html`<button type="button" @click=${tryIt}>Try it</button>` : nothing,
  );
}

/** @param {Namespace} namespace */
function unusedPeriods(namespace) {
  const { name } = namespace;
  const link = html`<a href=${href(path`/documents/${name}/continue`)}>Continue after its last number</a> in each period.`;
  return notice(
    'info',
    'Has another system issued these numbers?',
    html`A past period is still open, and would begin at the first number again. ${isContinuable(namespace) && can('manage', name) ? link : nothing}`,
  );
}

/**
 * @param {Preview} preview
 * @param {Namespace} [stored] omitted for a new namespace, whose form asks about another system itself
 */
export function previewedIds({ name, examples, warnings }, stored) {
  /** @param {string} warning */
  function shown(warning) {
    if (DELETED_NAME.test(warning)) {
      const text = html`A new rule takes over its counters and documents. To get its former rule back too, <a href=${deletedUrl(name)}>undelete it</a>.`;
      return notice('warning', 'A namespace of this name was deleted', text);
    }
    if (!UNUSED_PERIODS.test(warning)) return notice('warning', 'Warning', warning);
    return stored ? unusedPeriods(stored) : nothing;
  }
  return html`
    ${warnings.map(shown)}
    <ol class="examples">${examples.map((id) => html`<li>${code(id)}</li>`)}</ol>
    <p class="muted">A preview reserves nothing.</p>`;
}
