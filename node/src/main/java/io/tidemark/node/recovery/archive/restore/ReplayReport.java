package io.tidemark.node.recovery.archive.restore;

import io.tidemark.archive.BaseRef;
import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.state.ClusterRecord;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a replay of the archive found.
 *
 * @param cluster after the last archived entry
 * @param base where the replay started
 * @param fence the number of the fence at the archive's end; null if it has none
 * @param masterKeyId null unless the cluster is encrypted
 * @param age how long ago the last replayed segment was written, when the archive was listed
 * @param warnings the damage that the replay got around, and what the bound must allow for
 */
public record ReplayReport(
    ClusterRecord cluster,
    ArchiveMode mode,
    Exactness exactness,
    BaseRef base,
    long lastSegment,
    @Nullable Long fence,
    @Nullable String masterKeyId,
    Duration age,
    List<String> warnings) {

  /** Whether the archive has everything that the cluster acknowledged, and why it may not. */
  public enum Exactness {
    EXACT,
    /** It ends in sync mode, but only the operator knows whether the cluster stayed in it. */
    UNCONFIRMED,
    /** It ends with the first of the two entries that leave sync mode or disable it. */
    CHANGING,
    ASYNC,
    /** The file was written without a fence, so the cluster may have gone on. */
    UNFENCED
  }

  public ReplayReport {
    warnings = List.copyOf(warnings);
  }
}
