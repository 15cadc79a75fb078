package io.tidemark.node.recovery.archive;

import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.log.StateReader;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What the archive needs from the Raft member that it runs on. Thread-safe. */
public interface ArchiveHost extends StateReader {
  /** Returns the term in which this node is a ready leader, or -1. */
  long leadingTerm();

  /** Logs a command if this node leads. Returns whether it was applied here, and accepted. */
  boolean log(ArchiveCommand command);

  Set<NodeName> voters();

  /** Fails if no leader responds. */
  CompletableFuture<ArchiveStatus> leaderStatus();

  /**
   * Asks a voter about its history. Completes with {@link HistoryStatus#UNKNOWN} if it doesn't
   * respond.
   *
   * @param voter null for the leader
   */
  CompletableFuture<HistoryStatus> historyOf(@Nullable NodeName voter);

  /** Has a voter, which may be this node, run {@link Archiver#probe}. */
  CompletableFuture<StoreProbe.Result> probe(
      NodeName voter, @Nullable UUID race, long timeoutMillis);
}
