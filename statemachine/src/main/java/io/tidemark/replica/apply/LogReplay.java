package io.tidemark.replica.apply;

import io.tidemark.core.state.Store;
import io.tidemark.core.value.LogPosition;
import io.tidemark.replica.disk.LogSegment;
import io.tidemark.replica.disk.RaftFiles;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.disk.StoredConfiguration;
import io.tidemark.replica.live.ReplicaKeys;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** Applies entries that the replica has already applied to a second store, from the log's files. */
public final class LogReplay {
  private static final int ATTEMPTS_MAX = 3;

  private final RaftFiles raft;
  private final SkippedEntries skips;
  private final EntryReplay replay;

  /** The term that was applied from each index on. It grows by one per election. */
  private final NavigableMap<Long, Long> terms = new ConcurrentSkipListMap<>();

  public LogReplay(RaftFiles raft, SkippedEntries skips, ReplicaKeys keys) {
    this.raft = raft;
    this.skips = skips;
    this.replay = new EntryReplay(keys);
  }

  /** Notes an entry that the live store has applied. */
  public void applied(LogPosition position) {
    if (!isApplied(position.term(), position.index())) {
      terms.put(position.index(), position.term());
    }
  }

  /** A file may still have a deposed leader's entry, until Ratis gets to truncate it. */
  private boolean isApplied(long term, long index) {
    Map.Entry<Long, Long> known = terms.floorEntry(index);
    return known != null && known.getValue() == term;
  }

  public static long indexOf(Store store) {
    return store.read(view -> view.cluster().applied().index());
  }

  /** Applies the next entries up to an index, but only those of one log segment. */
  public void advance(Store store, long lastIndex) throws IOException {
    long next = indexOf(store) + 1;
    long[] wanted = {next};
    // Ratis renames the open segment when it is full.
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      try {
        for (LogSegment segment : raft.segments()) {
          if (segment.start() <= next && (segment.isOpen() || next <= segment.end())) {
            segment.forEach(entry -> {
              if (entry.getIndex() == wanted[0]
                  && entry.getIndex() <= lastIndex
                  && isApplied(entry.getTerm(), entry.getIndex())) {
                store.writeOnly(tables -> replay.apply(tables, asApplied(entry, skips)));
                wanted[0]++;
              }
            });
            break;
          }
        }
      } catch (NoSuchFileException e) {
        continue;
      }
      if (wanted[0] > next) {
        return;
      }
    }
    throw new IOException("entry %d is not in the log".formatted(next));
  }

  public static AppliedEntry asApplied(LogEntryProto entry, SkippedEntries skips) {
    LogPosition position = new LogPosition(entry.getTerm(), entry.getIndex());
    if (entry.hasConfigurationEntry()) {
      return AppliedEntry.configuration(
          position, StoredConfiguration.membersOf(entry.getConfigurationEntry()));
    }
    return entry.hasStateMachineLogEntry() && !skips.skipped().contains(position)
        ? AppliedEntry.commands(
            position, entry.getStateMachineLogEntry().getLogData().toByteArray())
        : AppliedEntry.empty(position);
  }
}
