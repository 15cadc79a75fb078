// Follows the cluster's health for as long as the caller is signed in, whichever page is open.

/** @import { Findings } from '#api' */
/** @import { ClusterStatus, Verdict } from './verdict.js' */
/** @import { Resource } from './view.js' */
import { ApiError, send } from './api.js';
import { currentPage } from './router.js';
import { can } from './session.js';
import { verdictOf } from './verdict.js';
import { View } from './view.js';

const OVERVIEW_MILLIS = 3000;
const ELSEWHERE_MILLIS = 10_000;

/**
 * A caller who may not monitor the cluster learns only the readiness of this node, which is public.
 * @type {{ view?: View, cluster?: Resource<ClusterStatus>, findings?: Resource<Findings>, readiness?: Resource<unknown> }}
 */
export let health = {};

/**
 * Does nothing if it is already watching.
 * @param {() => void} redraw
 */
export function watchHealth(redraw) {
  if (health.view) return;
  const view = new View(redraw);
  const every = () => (currentPage() === '/overview' ? OVERVIEW_MILLIS : ELSEWHERE_MILLIS);
  health = can('monitor')
    ? {
        view,
        findings: view.load({ path: '/v1/cluster/findings' }, { every }),
        cluster: view.load({ path: '/v1/cluster' }, { every, read: readStatus }),
      }
    : { view, readiness: view.load({ path: '/health/readiness' }, { every }) };
}

/**
 * Without a quorum, a node is not ready long before it stops issuing, so that takes another request.
 * @param {Response} response
 * @returns {Promise<ClusterStatus>}
 */
async function readStatus(response) {
  const cluster = await response.json();
  if (verdictOf(cluster, []).tone !== 'bad') return cluster;
  const stopped = await send({ path: '/health/issuing' }).then(
    () => false,
    (thrown) => ApiError.of(thrown).status === 503,
  );
  return { ...cluster, stopped };
}

export function forgetHealth() {
  health.view?.close();
  health = {};
}

/** @returns {Pick<Verdict, 'tone' | 'label'> | undefined} undefined until the first response */
export function briefHealth() {
  const { cluster, findings, readiness } = health;
  const error = (cluster ?? readiness)?.error;
  if (error?.status === 0) return { tone: 'bad', label: 'No response' };
  if (readiness && error?.status === 503) return { tone: 'bad', label: 'Node not ready' };
  if (error) return { tone: 'neutral', label: 'Status unknown' };
  if (cluster?.value) return verdictOf(cluster.value, findings?.value?.findings ?? []);
  return readiness?.value ? { tone: 'good', label: 'Node ready' } : undefined;
}

/** Returns the consoles of the other members that were last known. */
export function otherConsoles() {
  const cluster = health.cluster?.value;
  return (cluster?.members ?? []).flatMap(({ name, http_address: http, raft_address: raft }) => {
    if (name === cluster?.self || !http) return [];
    // A node that listens on all interfaces is reached at the host that its peers use.
    const address = http.replace(/^(0\.0\.0\.0|\[[0:]+\])(?=:)/, raft.replace(/:\d+$/, ''));
    return { name, url: `${location.protocol}//${address}/console` };
  });
}
