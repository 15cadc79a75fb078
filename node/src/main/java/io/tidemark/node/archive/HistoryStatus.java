package io.tidemark.node.archive;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether the cluster and its archive belong together, as one voter sees it. Serialized between
 * nodes; fields may be added.
 *
 * @param location the address of the voter's archive; null if it has none
 * @param doubt why this leader may repeat IDs; null if it has no reason to think so
 * @param strayVoters those whose location this leader could not record
 */
public record HistoryStatus(
    @Nullable String location, @Nullable Doubt doubt, List<String> strayVoters) {
  public static final HistoryStatus UNKNOWN = new HistoryStatus(null, null, List.of());

  /** What was found, as a clause, and what to do, as sentences. */
  public record Doubt(String cause, String advice) {
    String text() {
      return cause + ". " + advice;
    }
  }
}
