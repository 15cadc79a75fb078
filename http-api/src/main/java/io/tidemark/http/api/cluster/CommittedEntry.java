package io.tidemark.http.api.cluster;

import io.tidemark.node.operate.OperationsService;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/**
 * A no-op log entry that a majority has committed.
 *
 * @param term the entry's term
 * @param index the entry's log index
 * @param leader the leader's name
 * @param millis how long it took
 */
public record CommittedEntry(long term, long index, @Nullable String leader, BigDecimal millis) {

  /** Converts the node's result. */
  public static CommittedEntry of(OperationsService.Commit commit) {
    return new CommittedEntry(
        commit.position().term(),
        commit.position().index(),
        Unknowns.name(commit.leader()),
        BigDecimal.valueOf(commit.nanos(), 6).setScale(3, RoundingMode.HALF_UP));
  }
}
