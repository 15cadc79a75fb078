package io.tidemark.node.config;

/**
 * The timeouts and size limits of a node.
 *
 * @param requestMillisMax how long a request for IDs may wait for a reservation, and a read for
 *     quorum confirmation
 * @param changeMillisMax how long a namespace change may wait for its outcome
 * @param leaderlessMillisMax how long the node may know no leader before requests that need one
 *     fail immediately
 * @param holdMillisMax how long a node may use its cached rules and a time window, measured from
 *     the start of its last successful contact with a majority
 * @param demandMillis how much demand a holding covers, so that a leader failover stalls no client
 * @param windowAheadMillis how far ahead of the clock a time window is requested; below {@code
 *     60_000}
 * @param clockReportMillis how often an idle node reports its clock; its sum with {@code
 *     windowAheadMillis} is at most {@code 55_000}
 * @param proposalMillisMax how long a proposal may take before its outcome is considered unknown
 * @param entryCommandsMax how many commands go into one log entry
 * @param entriesInFlightMax how many entries may be in flight at once
 * @param queuedCommandsMax how many commands may wait for an entry
 * @param waitersMax how many requests may wait on the node at once
 * @param electionMillisMin the shortest election timeout
 * @param electionMillisMax the longest election timeout
 * @param snapshotEntries the number of log entries that triggers a snapshot
 * @param snapshotBytes the number of log bytes that triggers a snapshot
 * @param logKeptEntries the most log entries that are retained before a snapshot
 * @param logSegmentBytes the size of a log segment, the unit in which the log is purged
 * @param drainMillisMax how long a graceful shutdown may take
 * @param diskReserveBytes the free disk space below which history stops growing; -1 for automatic
 */
public record NodeLimits(
    long requestMillisMax,
    long changeMillisMax,
    long leaderlessMillisMax,
    long holdMillisMax,
    long demandMillis,
    long windowAheadMillis,
    long clockReportMillis,
    long proposalMillisMax,
    int entryCommandsMax,
    int entriesInFlightMax,
    int queuedCommandsMax,
    int waitersMax,
    long electionMillisMin,
    long electionMillisMax,
    long snapshotEntries,
    long snapshotBytes,
    long logKeptEntries,
    int logSegmentBytes,
    long drainMillisMax,
    long diskReserveBytes) {

  /** The default limits. */
  public static final NodeLimits DEFAULT = Limit.limits(Limit::defaultValue);
}
