package io.tidemark.node.recovery.archive;

import io.tidemark.archive.Segment;
import io.tidemark.core.archive.ArchiveChain;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.state.View;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.recovery.archive.HistoryStatus.Doubt;
import io.tidemark.node.recovery.archive.restore.ArchiveReader;
import io.tidemark.node.support.failure.Causes;
import io.tidemark.node.support.objectstore.ArchiveLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks in the archive for IDs that the cluster's state doesn't know of. Used by one thread at a
 * time.
 */
final class ArchiveComparison implements RollbackGuard.Comparison {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveComparison.class);

  private final StateReader state;
  private final NodeStore store;
  private final ArchiveLocation location;
  private final ArchiveReader reader;

  /** Determined once, because the cluster may begin to serve while the store is down. */
  private @Nullable Boolean freshlyRestored;

  /** The result of the replay, which is too expensive to repeat. */
  private RollbackGuard.@Nullable Comparison replayed;

  ArchiveComparison(
      StateReader state, NodeStore store, ArchiveLocation location, ArchiveReader reader) {
    this.state = state;
    this.store = store;
    this.location = location;
    this.reader = reader;
  }

  @Override
  public @Nullable Doubt conflict(Runnable replaying) throws IOException {
    if (freshlyRestored == null) {
      freshlyRestored = state.read(RestoreCoverage::isFreshlyRestored);
    }
    ArchiveRecord record = record().orElse(null);
    if (record != null && record.isEnabled()) {
      return whileEnabled(record);
    }
    if (location instanceof ArchiveLocation.Directory(Path path) && Files.notExists(path)) {
      return null; // Enabling the archive creates it.
    }
    Segment last = reader.lastSegment(store.unchecked());
    if (last == null) {
      return null;
    }
    if (state.read(view -> isLaterHistory(view, last))) {
      return rolledBack(last.number());
    }
    if (record != null || !freshlyRestored) {
      return null;
    }
    if (replayed == null) {
      replaying.run();
      replayed = replay(last);
    }
    return replayed.conflict(replaying);
  }

  private @Nullable Doubt whileEnabled(ArchiveRecord record) throws IOException {
    try {
      if (!record.chain().allows(location.address())) {
        throw RecordedLocations.notRecorded(location.address(), record);
      }
      Tail tail = Tail.require(store.unchecked(), record, 0);
      // This leader's writer may have claimed and written meanwhile, and its claim may have
      // replaced the tail's token.
      return tail.belongsTo(record) || tail.belongsTo(record().orElseThrow())
          ? null
          : rolledBack(tail.number());
    } catch (IOException e) {
      // The disks may be from before the archive was moved here.
      Segment last = reader.lastSegment(store.unchecked());
      if (last != null && state.read(view -> isLaterHistory(view, last))) {
        return rolledBack(last.number());
      }
      throw e;
    }
  }

  /**
   * Returns whether this cluster wrote a segment that its state doesn't know of. A former location
   * has forgotten tokens too, but it ends before the term of the oldest known writer does. Unlike
   * the applied index, that limit doesn't grow when a rolled-back cluster restarts.
   */
  private static boolean isLaterHistory(View view, Segment last) {
    if (!last.author().clusterId().equals(view.cluster().clusterId())) {
      return false;
    }
    ArchiveRecord record = ArchiveRecord.of(view);
    if (record == null) {
      return true;
    }
    ArchiveChain chain = record.chain();
    if (chain.writers().isEmpty()) {
      return last.author().archiveId().equals(record.id())
          || last.lastIndex() > view.cluster().applied().index();
    }
    return !chain.covers(last.author().token(), last.lastIndex())
        && last.lastIndex() > chain.writers().getFirst().lastIndex();
  }

  private Doubt rolledBack(long segment) {
    return new Doubt(
        "this cluster doesn't know segment %d of %s, so it was rolled back, cloned or replaced, and would issue IDs again"
            .formatted(segment, location),
        Doubt.withCommand(
            "Stop all its nodes. Unless another cluster has taken over, restore it",
            "archive restore %s --to FILE".formatted(location)));
  }

  private RollbackGuard.Comparison replay(Segment last) {
    LOG.info("replaying {}, to check the bound of the restore", location);
    try {
      Doubt found =
          reader
              .read(store.unchecked(), last, archived -> RestoreCoverage.shortfall(archived, state))
              .map(this::boundTooLow)
              .orElse(null);
      return _ -> found;
    } catch (IOException | RuntimeException e) {
      return _ -> {
        throw new IOException(
            "the replay that checks the bound of the restore failed: " + Causes.message(e), e);
      };
    }
  }

  private Doubt boundTooLow(String shortfall) {
    // Callers of every tenant see the refusal, so only the log names the namespace.
    LOG.error("the bound of the restore is too low: {}", shortfall);
    return new Doubt(
        "%s shows that this cluster was restored with too low a bound, and would issue IDs again; the leader's log names the sequence"
            .formatted(location),
        Doubt.withCommand(
            "Stop all nodes, and restore again with a higher bound, or from the archive",
            "archive restore %s --to FILE".formatted(location)));
  }

  private Optional<ArchiveRecord> record() {
    return state.read(view -> Optional.ofNullable(ArchiveRecord.of(view)));
  }
}
