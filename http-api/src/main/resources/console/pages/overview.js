// The state of the cluster: what is wrong, the traffic, and the nodes.

/** @import { Cluster, Findings, IssuerProcess, Member } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { bytes, code, count, millis, NONE, relativeTime } from '../ui/format.js';
import { badge, card, loaded, notice } from '../ui/parts.js';
import { table } from '../ui/table.js';
import { trafficCharts } from './traffic.js';

const CLUSTER_MILLIS = 3000;
const FINDINGS_MILLIS = 5000;

/**
 * @param {View} view
 * @returns {Page}
 */
export function overviewPage(view) {
  /** @type {Resource<Findings>} */
  const findings = view.load({ path: '/v1/cluster/findings' }, { every: FINDINGS_MILLIS });
  /** @type {Resource<Cluster>} */
  const cluster = view.load({ path: '/v1/cluster' }, { every: CLUSTER_MILLIS });
  const traffic = trafficCharts(view);
  return {
    title: 'Overview',
    content: () => html`
      <section aria-label="Health" class="stack">${loaded(findings, health)}</section>
      ${traffic()}
      ${findings.error && cluster.value ? nodes(cluster.value) : loaded(cluster, nodes)}`,
  };
}

/** @param {Findings} report */
function health({ findings }) {
  const problems = ['critical', 'warning'].flatMap((severity) => findings.filter((each) => each.severity === severity));
  if (problems.length === 0) return notice('good', 'All checks pass');
  return problems.map(({ severity, node, message, advice }) =>
    notice(
      severity === 'critical' ? 'bad' : 'warning',
      node && !message.includes(node) ? `${node}: ${message}` : message,
      advice,
    ),
  );
}

/** @param {Cluster} cluster */
function nodes(cluster) {
  const up = cluster.members.filter((member) => member.state === 'up').length;
  const summary = html`
    <span class="muted">${up} of ${cluster.members.length} up</span>
    ${cluster.leader ? nothing : badge('no leader', 'bad')}`;
  const members = table('Members', byZone(cluster.members), [
    [
      'Node',
      (member) =>
        html`<strong>${member.name}</strong>${member.name === cluster.self ? html` <span class="muted">reporting</span>` : nothing}`,
    ],
    ['Zone', (member) => member.zone ?? NONE],
    ['Role', (member) => (member.raft_role === 'leader' ? badge('leader', 'info') : (member.raft_role ?? member.role))],
    ['State', state, 'text'],
    ['Lag', (member) => count(member.lag), 'number'],
    ['Clock offset', (member) => millis(member.clock_offset_millis), 'number'],
    ['Certificate expires', (member) => relativeTime(member.peer_certificate_ends)],
    ['Disk', disk],
    ['Version', (member) => member.version ?? NONE],
  ]);
  return html`
    ${card('Members', members, summary)}
    ${cluster.issuers.length === 0 ? nothing : issuers(cluster.issuers)}
    <p class="muted">Cluster ${code(cluster.cluster_id)} · epoch ${cluster.epoch} · term ${count(cluster.term)}</p>`;
}

/** @param {Member} member */
function state(member) {
  const trouble = member.trouble ? html`<small>${member.trouble}</small>` : nothing;
  if (member.state !== 'up') return html`${badge(member.state, 'bad')}${trouble}`;
  if (member.draining) return badge('drained', 'warning');
  return html`${member.ready ? badge('ready', 'good') : badge('not ready', 'warning')}${trouble}`;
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
