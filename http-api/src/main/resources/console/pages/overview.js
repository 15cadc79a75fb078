// The state of the cluster: whether it serves, its nodes, what is wrong, and the traffic.

/** @import { Cluster, Finding, IssuerProcess, Member } from '#api' */
/** @import { Verdict } from '../core/verdict.js' */
/** @import { Page, View } from '../core/view.js' */
/** @import { Column } from '../ui/table.js' */
import { html, nothing } from 'lit-html';
import { health } from '../core/health.js';
import { isReady, verdictOf } from '../core/verdict.js';
import { bytes, code, count, counted, label, millis, NONE, relativeTime } from '../ui/format.js';
import { icon } from '../ui/icons.js';
import { badge, card, loaded, loadFailure } from '../ui/parts.js';
import { table } from '../ui/table.js';
import { archiveCard } from './archive.js';
import { findingGroups } from './findings.js';
import { unexplainedNumbers } from './register/unexplained.js';
import { trafficCharts } from './traffic.js';

const ICONS = /** @type {const} */ ({ good: 'ok', warning: 'warning', bad: 'critical', neutral: 'info' });

/** @type {Omit<Verdict, 'label'>} */
const UNKNOWN = { tone: 'neutral', title: "The cluster's status is unknown", detail: 'It may still be serving.' };

/**
 * @param {View} view
 * @returns {Page}
 */
export function overviewPage(view) {
  const { cluster, findings } = health;
  if (!cluster || !findings) throw new Error("the overview needs the cluster's health");
  view.requests.push(...(health.view?.requests ?? []));
  // Other pages refresh these less often.
  if (cluster.value) for (const resource of [cluster, findings]) resource.reload();
  const traffic = trafficCharts(view);
  const unexplained = unexplainedNumbers(view);
  const archive = archiveCard(view);

  /** @param {Cluster} value */
  function content(value) {
    const stale = Boolean(cluster?.error);
    const found = findings?.value?.findings ?? [];
    const { problems, note } = unexplained();
    const clear = found.length > 0 && found.every(({ severity }) => severity === 'ok') && problems.length === 0;
    return html`
      ${status(value, found, stale, clear && !findings?.error)}
      <section aria-label="Findings" class="stack">${findings && !stale ? loadFailure(findings) : nothing}${findingGroups(found, problems)}${note}</section>
      ${traffic()}
      ${archive()}
      ${value.issuers.length === 0 ? nothing : issuers(value.issuers)}
      <p class="muted">Reported by ${value.self} · cluster ${code(value.cluster_id)} · epoch ${value.epoch} · term ${count(value.term)}</p>`;
  }
  return { title: 'Overview', content: () => loaded(cluster, content) };
}

/**
 * @param {Cluster} cluster
 * @param {Finding[]} findings
 * @param {boolean} stale
 * @param {boolean} clear whether nothing at all was found
 */
function status(cluster, findings, stale, clear) {
  const { tone, title, detail } = stale ? UNKNOWN : verdictOf(cluster, findings);
  const passed = clear && tone === 'good' ? badge(`all ${counted(findings.length, 'check')} pass`, 'good') : nothing;
  return html`
    <section class="card status" aria-label="Status">
      <header class=${tone}>
        ${icon(ICONS[tone])}
        <div><h2>${title}</h2><p>${detail}</p></div>
        ${stale ? badge('out of date', 'warning') : passed}
      </header>
      ${members(cluster.members, stale)}
    </section>`;
}

/**
 * @param {Member[]} all
 * @param {boolean} stale
 */
function members(all, stale) {
  /**
   * Leaves out a column in which no member has a value.
   * @param {keyof Member} field
   * @param {Column<Member>} column
   */
  const ifUsed = (field, column) => (all.some((member) => member[field]) ? [column] : []);
  /**
   * A member that doesn't respond reports nothing.
   * @param {(member: Member) => unknown} cell
   */
  const ifUp = (cell) => (/** @type {Member} */ member) => (member.state === 'up' ? cell(member) : nothing);
  return table('Members', byZone(all), [
    ['Node', (member) => html`<strong>${member.name}</strong>`, 'lead'],
    ['State', (member) => (stale ? badge('unknown', 'neutral') : state(member)), 'lead'],
    ['Role', (member) => role(member, stale), 'lead'],
    ...ifUsed('zone', ['Zone', (member) => member.zone ?? NONE]),
    ['Lag', ifUp((member) => count(member.lag)), 'number'],
    ['Clock offset', ifUp((member) => millis(member.clock_offset_millis)), 'number'],
    ...ifUsed('peer_certificate_ends', [
      'Certificate expires',
      ifUp((member) => relativeTime(member.peer_certificate_ends)),
    ]),
    ['Disk', ifUp((member) => (stale ? NONE : disk(member)))],
    ['Version', ifUp((member) => member.version ?? NONE)],
  ]);
}

/**
 * @param {Member} member
 * @param {boolean} stale
 */
function role({ role, raft_role: raftRole }, stale) {
  if (stale || !raftRole) return label(role);
  return raftRole === 'leader' ? html`<strong>Leader</strong>` : label(raftRole);
}

/** @param {Member} member */
function state(member) {
  const trouble = member.trouble ? html`<small>${member.trouble}</small>` : nothing;
  if (member.state !== 'up') return html`${badge(member.state, 'bad')}${trouble}`;
  if (member.draining) return badge('drained', 'warning');
  return html`${isReady(member) ? badge('ready', 'good') : badge('not ready', 'warning')}${trouble}`;
}

/** @param {Member} member */
function disk({ disk_usable_bytes: free, disk_total_bytes: total }) {
  if (free == null || !total) return NONE;
  return html`<meter value=${1 - free / total} low="0.8" high="0.9" optimum="0" aria-label="Disk used"></meter> ${bytes(free)} free`;
}

/** @param {IssuerProcess[]} processes */
function issuers(processes) {
  return card(
    'Issuers',
    table('Issuers', byZone(processes), [
      ['Issuer', (issuer) => html`<strong>${issuer.name}</strong>`],
      ['Zone', (issuer) => issuer.zone ?? NONE],
      ['Address', (issuer) => code(issuer.http_address)],
      ['Started', (issuer) => relativeTime(issuer.started_at)],
      ['Lease expires', (issuer) => relativeTime(issuer.lease_expires_at)],
      ['Version', (issuer) => issuer.version],
    ]),
  );
}

/**
 * @template {{ name: string, zone?: string | null }} T
 * @param {T[]} nodes
 */
function byZone(nodes) {
  const { compare } = new Intl.Collator('en', { numeric: true });
  return nodes.toSorted((a, b) => compare(a.zone ?? '', b.zone ?? '') || compare(a.name, b.name));
}
