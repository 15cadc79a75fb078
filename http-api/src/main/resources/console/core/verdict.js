// Decides whether the cluster serves, from what one node reports about it.

/** @import { Cluster, Finding, Member } from '#api' */

/**
 * @typedef {object} Verdict
 * @property {'good' | 'warning' | 'bad' | 'neutral'} tone
 * @property {string} label a word or two, for the top of every page
 * @property {string} title
 * @property {string} detail
 */

/** @typedef {Cluster & { stopped?: boolean }} ClusterStatus stopped if the node no longer issues even from memory */

/** A critical finding of these checks can mean that requests fail although every node is ready. */
const REQUEST_CHECKS = ['progress', 'archive', 'rollback', 'history', 'clock'];

const LIST = new Intl.ListFormat('en-GB');

/**
 * @param {ClusterStatus} cluster
 * @param {Finding[]} findings
 * @returns {Verdict}
 */
export function verdictOf({ members, issuers, self, stopped }, findings) {
  const voters = members.filter((member) => member.role === 'voter');
  const responding = voters.filter((voter) => voter.state === 'up');
  const spareVoters = responding.length - (Math.floor(voters.length / 2) + 1);
  // For a moment, the others still name a leader that has died, and a former leader may not know its successor.
  const [leader] = responding
    .filter((voter) => voter.raft_role === 'leader')
    .sort((a, b) => Number(b.term) - Number(a.term));
  const unready = members.filter((member) => !isReady(member)).map((member) => member.name);
  const meanwhile = stopped
    ? `${self} issues no IDs until that is repaired.`
    : `${self} issues only the IDs that it has reserved, and only for a short time.`;

  if (spareVoters < 0) {
    return {
      tone: 'bad',
      label: 'No quorum',
      title: 'The cluster has no quorum',
      detail: `${self} reaches only ${responding.length} of ${voters.length} voters. ${meanwhile}`,
    };
  }
  if (!leader) {
    return {
      tone: 'bad',
      label: 'No leader',
      title: 'The cluster has no leader',
      detail: `An election should take a few seconds. ${meanwhile}`,
    };
  }
  if (unready.length === members.length && issuers.length === 0) {
    return {
      tone: 'bad',
      label: 'Not serving',
      title: 'The cluster is not serving',
      detail: `${leader.name} leads, but no node is ready to issue IDs.`,
    };
  }

  const ready = members.length - unready.length;
  const spare = issuers.length === 0 ? Math.min(spareVoters, ready - 1) : spareVoters;
  const detail =
    members.length === 1
      ? `${leader.name} is its only member.`
      : `${ready} of ${members.length} nodes ${ready === 1 ? 'is' : 'are'} ready, and ${leader.name} leads. ${tolerance(spare)}`;
  const critical = findings.filter((finding) => finding.severity === 'critical');
  if (critical.some(({ check }) => REQUEST_CHECKS.includes(check))) {
    return { tone: 'bad', label: 'Requests may fail', title: 'The cluster may fail requests', detail };
  }
  if (unready.length > 0) {
    const title = `The cluster is serving without ${LIST.format(unready)}`;
    return {
      tone: 'warning',
      label: `${ready} of ${members.length} serving`,
      title,
      detail,
    };
  }
  if (findings.some(({ check, severity }) => check === 'requests' && severity !== 'ok')) {
    return { tone: 'warning', label: 'Some requests fail', title: 'The cluster is failing some requests', detail };
  }
  if (critical.length > 0) {
    return { tone: 'warning', label: 'Needs attention', title: 'The cluster is serving, but needs attention', detail };
  }
  return { tone: 'good', label: 'Serving', title: 'The cluster is serving', detail };
}

/** @param {Member} member */
export function isReady({ state, draining, ready, trouble }) {
  return state === 'up' && !draining && ready !== false && !trouble;
}

/** @param {number} spare how many more nodes may fail */
function tolerance(spare) {
  if (spare === 0) return 'One more failure can stop the cluster.';
  return `The cluster keeps serving if ${spare === 1 ? 'one node fails' : `${spare} nodes fail`}.`;
}
