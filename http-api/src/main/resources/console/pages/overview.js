// The state of the cluster: what is wrong, the traffic, and the nodes.

/** @import { Cluster, Finding, Findings, IssuerProcess, Member } from '#api' */
/** @import { Page, Resource, View } from '../core/view.js' */
import { html, nothing } from 'lit-html';
import { path } from '../core/api.js';
import { href } from '../core/router.js';
import { can } from '../core/session.js';
import { bytes, code, count, millis, NONE, relativeTime } from '../ui/format.js';
import { badge, card, loaded, notice } from '../ui/parts.js';
import { table } from '../ui/table.js';
import { archiveCard } from './archive.js';
import { unexplainedNotice } from './register/unexplained.js';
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
  const unexplained = unexplainedNotice(view);
  const archive = archiveCard(view);
  /** @param {Cluster} value */
  const members = (value) => nodes(value, Boolean(cluster.error));
  return {
    title: 'Overview',
    content: () => html`
      <section aria-label="Health" class="stack">${loaded(findings, (report) => health(report, Boolean(findings.error)))}${cluster.error?.status === 0 && cluster.value ? otherConsoles(cluster.value) : nothing}${unexplained()}</section>
      ${traffic()}
      ${archive()}
      ${findings.error && cluster.value ? members(cluster.value) : loaded(cluster, members)}`,
  };
}

/**
 * @param {Findings} report
 * @param {boolean} stale
 */
function health({ findings }, stale) {
  const problems = ['critical', 'warning'].flatMap((severity) => findings.filter((each) => each.severity === severity));
  return problems.length === 0 && !stale ? notice('good', 'All checks of the cluster pass') : problems.map(problem);
}

/** @param {Finding} finding */
function problem(finding) {
  const { severity, node, message, advice, command, ends_at: end } = finding;
  const [before, after] = command && advice?.includes(command) ? advice.split(command) : [advice];
  return notice(
    severity === 'critical' ? 'bad' : 'warning',
    html`${node && !message.includes(node) ? `${node}: ` : ''}${message}${end ? html` (${relativeTime(end)})` : nothing}`,
    html`${before}${after === undefined ? nothing : code(command)}${after}<span class="line">${subjectLink(finding)}</span>`,
  );
}

/** @param {Finding} finding */
function subjectLink({ namespace, transaction, tenant, compensation_state: state }) {
  if (tenant ? !can('root') : !can('read', namespace ?? undefined)) return nothing;
  if (transaction) return html`<a href=${href(path`/transactions/${transaction}`, { tenant })}>Open ${transaction}</a>`;
  if (state) return html`<a href=${href('/compensations', { state, tenant })}>Show them</a>`;
  return namespace ? html`<a href=${href(path`/namespaces/${namespace}`, { tenant })}>Open ${namespace}</a>` : nothing;
}

/** @param {Cluster} cluster */
function otherConsoles({ members, self }) {
  const links = members
    .filter((member) => member.name !== self && member.http_address)
    .map(({ name, http_address: http, raft_address: raft }) => {
      // A node that listens on all interfaces is reached at the host that its peers use.
      const address = http?.replace(/^(0\.0\.0\.0|\[[0:]+\])(?=:)/, raft.replace(/:\d+$/, ''));
      return html`<a class="button" href="${location.protocol}//${address}/console">Open the console on ${name}</a>`;
    });
  return html`<div class="actions">${links}</div>`;
}

/**
 * @param {Cluster} cluster
 * @param {boolean} stale
 */
function nodes(cluster, stale) {
  const up = cluster.members.filter((member) => member.state === 'up').length;
  const summary = stale
    ? badge('out of date', 'warning')
    : html`<span class="muted">${up} of ${cluster.members.length} up</span>${cluster.leader ? nothing : badge('no leader', 'bad')}`;
  const members = table('Members', byZone(cluster.members), [
    [
      'Node',
      (member) =>
        html`<strong>${member.name}</strong>${member.name === cluster.self ? html` <span class="muted">reporting</span>` : nothing}`,
    ],
    ['Zone', (member) => member.zone ?? NONE],
    [
      'Role',
      (member) =>
        stale
          ? member.role
          : member.raft_role === 'leader'
            ? badge('leader', 'info')
            : (member.raft_role ?? member.role),
    ],
    ['State', (member) => (stale ? badge('unknown', 'neutral') : state(member)), 'text'],
    ['Lag', (member) => count(member.lag), 'number'],
    ['Clock offset', (member) => millis(member.clock_offset_millis), 'number'],
    ['Certificate expires', (member) => relativeTime(member.peer_certificate_ends)],
    ['Disk', (member) => (stale ? NONE : disk(member))],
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
