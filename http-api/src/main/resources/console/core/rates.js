// Turns two readings of the nodes' cumulative counters into rates and percentiles.

/** @import { Traffic } from '#api' */

/**
 * @typedef {object} Sample
 * @property {number} seconds the time of the later reading
 * @property {number | null} idsPerSecond null if no node has both readings
 * @property {number | null} medianMillis null if there were no requests
 * @property {number | null} p99Millis
 * @property {number | null} errorPercent of the requests for IDs; null if there were none
 */

/**
 * Skips nodes that are new or were restarted, because their counters have no comparable start.
 * @param {Traffic} before
 * @param {Traffic} after
 * @returns {Sample}
 */
export function sampleBetween(before, after) {
  /** @type {number | null} */
  let idsPerSecond = null;
  let succeeded = 0;
  let failed = 0;
  /** @type {Map<number, number>} */
  const requestsUpTo = new Map();
  for (const node of after.nodes) {
    const earlier = before.nodes.find((each) => each.name === node.name && each.incarnation === node.incarnation);
    if (!earlier || node.requests < earlier.requests || node.ids < earlier.ids) continue;
    const elapsedSeconds = (Date.parse(node.time) - Date.parse(earlier.time)) / 1000;
    if (elapsedSeconds <= 0) continue;
    idsPerSecond = (idsPerSecond ?? 0) + (node.ids - earlier.ids) / elapsedSeconds;
    succeeded += node.requests - earlier.requests;
    failed += Math.max(0, node.errors - earlier.errors);
    node.latency_buckets.forEach((bucket, index) => {
      const bound = bucket.le_micros ?? Infinity;
      const added = bucket.count - (earlier.latency_buckets[index]?.count ?? 0);
      requestsUpTo.set(bound, (requestsUpTo.get(bound) ?? 0) + added);
    });
  }
  const buckets = [...requestsUpTo].sort(([a], [b]) => a - b);
  return {
    seconds: Date.parse(after.time) / 1000,
    idsPerSecond,
    medianMillis: quantileMillis(buckets, 0.5),
    p99Millis: quantileMillis(buckets, 0.99),
    errorPercent: succeeded + failed === 0 ? null : (100 * failed) / (succeeded + failed),
  };
}

/**
 * Interpolates within a bucket, as Prometheus' histogram_quantile does.
 * @param {[boundMicros: number, requests: number][]} buckets cumulative and ascending
 * @param {number} quantile
 */
function quantileMillis(buckets, quantile) {
  const rank = quantile * (buckets.at(-1)?.[1] ?? 0);
  if (rank <= 0) return null;
  const index = buckets.findIndex(([, requests]) => requests >= rank);
  const [lower, below] = buckets[index - 1] ?? [0, 0];
  const [upper, upTo] = buckets[index] ?? [Infinity, 0];
  const micros = upper === Infinity ? lower : lower + ((upper - lower) * (rank - below)) / (upTo - below);
  return micros / 1000;
}
