package io.tidemark.node.cluster.peer;

import io.tidemark.node.config.Zones;
import org.jspecify.annotations.Nullable;

/**
 * The non-Raft status that a member reports. Serialized between nodes; fields may be added, and
 * those that an older node does not send are 0 or null.
 *
 * @param draining whether it is drained or stopping
 * @param diskUsableBytes the usable space on the disk of its data directory
 * @param diskTotalBytes the size of that disk; 0 if unknown
 * @param mapUsedBytes how much of the live store's map is in use; negative if unknown
 * @param mapBytes the maximum size of the live store; 0 if unknown
 * @param tls its peer TLS state; null if unknown
 * @param history its totals of the history; null if unknown
 * @param upgrade its supported feature level and upgrade mode; null if unknown
 * @param zones its zone settings; null if unknown
 * @param formsAlone whether its settings let it form a cluster by itself if it loses its data
 * @param recordFault why its records outside its data directory can't be relied on; null if they
 *     can
 */
public record Vitals(
    boolean draining,
    long diskUsableBytes,
    long diskTotalBytes,
    long mapUsedBytes,
    long mapBytes,
    @Nullable TlsState tls,
    @Nullable HistoryReport history,
    @Nullable UpgradeState upgrade,
    @Nullable Zones zones,
    boolean formsAlone,
    @Nullable String recordFault) {

  /** Returns a copy with the given peer TLS state. */
  public Vitals withTls(TlsState state) {
    return new Vitals(
        draining,
        diskUsableBytes,
        diskTotalBytes,
        mapUsedBytes,
        mapBytes,
        state,
        history,
        upgrade,
        zones,
        formsAlone,
        recordFault);
  }

  /** Returns a copy with the given history report. */
  public Vitals withHistory(@Nullable HistoryReport report) {
    return new Vitals(
        draining,
        diskUsableBytes,
        diskTotalBytes,
        mapUsedBytes,
        mapBytes,
        tls,
        report,
        upgrade,
        zones,
        formsAlone,
        recordFault);
  }
}
