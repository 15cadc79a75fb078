package io.tidemark.replica.apply;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.encryption.EncryptionRules;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.fault.LaterLevelException;
import io.tidemark.core.state.BatchTables;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.crypto.DecryptionException;
import io.tidemark.crypto.EncryptedEntry;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.encoding.UnsupportedVersionException;
import io.tidemark.replica.disk.DurabilityMarkerFile;
import io.tidemark.replica.disk.SkippedEntries;
import io.tidemark.replica.live.FaultLatch;
import io.tidemark.replica.live.LiveStore;
import io.tidemark.replica.live.ReplicaKeys;
import io.tidemark.replica.snapshot.SnapshotLoader;
import io.tidemark.replica.snapshot.SnapshotSchedule;
import io.tidemark.replica.snapshot.SnapshotWriter;
import io.tidemark.store.StoreFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies log entries to the live store of a replica.
 *
 * <ol>
 *   <li>Entries are applied atomically, exactly once, and in log order.
 *   <li>An entry that can't be applied halts this node; nothing is applied after it.
 *   <li>An entry is only reported after its transaction has committed, also in a batch.
 * </ol>
 *
 * <p>One thread at a time applies. Any thread may read the position.
 */
public final class EntryApplier {

  private static final Logger LOG = LoggerFactory.getLogger(EntryApplier.class);

  private final LiveStore live;
  private final ReplicaKeys keys;
  private final SnapshotLoader loader;
  private final SnapshotSchedule schedule;
  private final SnapshotWriter writer;
  private final FaultLatch faults;
  private final ConflictHalt conflicts;
  private final AppliedListener listener;
  private final Supplier<ReplicaFiles> opened;
  private volatile LogPosition applied = LogPosition.NOTHING;

  // Only used by the apply thread.
  private boolean appliedSinceStart;
  private long batchesFromIndex;

  /** The replies of the entries that a batch has applied, until Ratis delivers those entries. */
  private final Map<LogPosition, List<Reply>> ahead = new HashMap<>();

  /** Port: the Raft log. */
  @FunctionalInterface
  public interface Log {

    /** Returns null if the log doesn't have the entry. */
    @Nullable LogEntryProto get(long index) throws IOException;
  }

  /** Port: the files that follow the applied entries. Called on the apply thread. */
  public interface ReplicaFiles {

    SkippedEntries skips();

    DurabilityMarkerFile markerFile();

    /** Notes the data key of an applied entry, if it has one. */
    void keyApplied(@Nullable WrappedKey entryKey);

    /** Notes that an entry of any kind was applied. */
    void advanced(LogPosition position);

    /** Makes the configuration at this position durable, or halts the node. */
    void confirmConfiguration(LogPosition position);
  }

  public EntryApplier(
      LiveStore live,
      ReplicaKeys keys,
      SnapshotLoader loader,
      SnapshotSchedule schedule,
      SnapshotWriter writer,
      FaultLatch faults,
      ConflictHalt conflicts,
      AppliedListener listener,
      Supplier<ReplicaFiles> opened) {
    this.live = live;
    this.keys = keys;
    this.loader = loader;
    this.schedule = schedule;
    this.writer = writer;
    this.faults = faults;
    this.conflicts = conflicts;
    this.listener = listener;
    this.opened = opened;
  }

  /** Returns the position of the last applied entry. */
  public LogPosition applied() {
    return applied;
  }

  /** Returns the index of the last applied entry that Ratis has delivered. */
  public long deliveredIndex() {
    return applied.index() - ahead.size();
  }

  /**
   * Applies the entries from a position on in one transaction, if {@link ReadAhead} finds a batch.
   * Each must still be passed to {@link #apply}. A batch that fails has no effect, so that method
   * then applies its entries singly, and halts at the faulty one.
   */
  public void applyAhead(LogPosition first, long commitIndex, Log log) {
    faults.requireHealthy();
    if (!ahead.isEmpty() || first.index() < batchesFromIndex) {
      return;
    }
    List<DecodedEntry> batch = List.of();
    List<List<Reply>> replies = new ArrayList<>();
    try {
      batch = new ReadAhead(keys, opened.get().skips()).batch(log, first.index(), commitIndex);
      if (!batch.isEmpty()) {
        write(batch, replies);
      }
    } catch (StoreFailedException e) {
      // A second attempt could hide the cause. If the commit failed, no entry was applied.
      throw faults.haltAt(
          replies.size() < batch.size() ? batch.get(replies.size()).position() : first, e);
    } catch (IOException | RuntimeException e) {
      LOG.warn("the entries from {} on failed as a batch; applying them singly", first, e);
      batchesFromIndex = first.index() + AppliedListener.EXACT_INTERVAL;
      return;
    }
    for (int i = 0; i < batch.size(); i++) {
      DecodedEntry entry = batch.get(i);
      List<Reply> own = replies.get(i);
      ahead.put(entry.position(), faults.apply(entry.position(), () -> report(entry, own)));
    }
  }

  /** Adds each entry's replies to the list, which after a failure shows how far the batch got. */
  private void write(List<DecodedEntry> batch, List<List<Reply>> replies) {
    live.write(stored ->
        BatchTables.change(
            stored,
            tables -> {
              for (DecodedEntry next : batch) {
                replies.add(applyCommands(tables, next.position(), next.key(), next.entry()));
              }
              return replies;
            }));
  }

  /**
   * Applies the commands of an entry, unless {@link #applyAhead} has, and returns their replies.
   *
   * @param entryBytes the entry's size in the log
   * @param stored the commands as the log stores them
   */
  public List<Reply> apply(
      LogPosition position, int entryBytes, ByteString stored, Supplier<Entry> decoded) {
    List<Reply> known = ahead.remove(position);
    if (known != null) {
      return known;
    }
    if (opened.get().skips().skipped().contains(position)) {
      LOG.warn(
          "entry {} is skipped, as all members have agreed: none of its commands are applied",
          position);
      advance(position);
      return List.of();
    }
    return faults.apply(position, () -> applyAndNotify(position, entryBytes, stored, decoded));
  }

  private List<Reply> applyAndNotify(
      LogPosition position, int entryBytes, ByteString stored, Supplier<Entry> decoded) {
    WrappedKey key = EncryptedEntry.keyOf(stored.asReadOnlyByteBuffer());
    Entry entry;
    List<Reply> replies;
    try {
      entry = decoded.get();
      opened.get().skips().retry(position);
      if (key != null && keys.current() == null && live.key() == null) {
        loader.encrypt(keys.unwrap(key));
      }
      replies = live.write(tables -> applyCommands(tables, position, key, entry));
    } catch (RuntimeException e) {
      recordFailure(position, e);
      throw e;
    } catch (IOException e) {
      throw new UncheckedIOException("the replica's files can't be written", e);
    }
    return report(new DecodedEntry(position, entryBytes, stored, key, entry), replies);
  }

  private List<Reply> report(DecodedEntry committed, List<Reply> replies) {
    LogPosition position = committed.position();
    Entry entry = committed.entry();
    conflicts.check(replies);
    keys.applied(committed.key(), replies);
    opened.get().keyApplied(committed.key());
    listener.applied(position, entry, replies);
    listener.logged(
        () -> AppliedEntry.commands(position, committed.stored().toByteArray()), replies);
    schedule.executed(entry.envelopes().size());
    afterApply(position, committed.sizeBytes());
    return replies;
  }

  /**
   * Applies an entry's commands, for the live store and for a replay alike.
   *
   * @param key what the entry was encrypted with; null for none
   */
  static List<Reply> applyCommands(
      Tables tables, LogPosition position, @Nullable WrappedKey key, Entry entry) {
    if (key != null) {
      EncryptionRules.adopt(tables, key);
    }
    return ReplicatedState.apply(tables, position, entry);
  }

  /**
   * Records the failure, so that an entry which fails on every member can be skipped. Failures of
   * the store and of decryption don't qualify. Neither do entries from a later version, which may
   * have applied them and responded.
   */
  private void recordFailure(LogPosition position, RuntimeException thrown) {
    if (thrown instanceof StoreFailedException
        || thrown instanceof DecryptionException
        || thrown instanceof MissingKeyException
        || thrown instanceof UncheckedIOException
        || thrown instanceof LaterLevelException
        || thrown instanceof UnsupportedVersionException) {
      return;
    }
    try {
      opened.get().skips().fail(position);
    } catch (IOException e) {
      LOG.warn("could not record the failure of entry {}", position, e);
    }
  }

  /** Applies an entry that has no commands. */
  public void advance(LogPosition position) {
    change(AppliedEntry.empty(position), tables -> ReplicatedState.advance(tables, position));
  }

  /** Applies a membership change. */
  public void changeMembers(LogPosition position, Membership members) {
    change(
        AppliedEntry.configuration(position, members),
        tables -> ReplicatedState.changeMembers(tables, position, members));
    opened.get().confirmConfiguration(position);
    listener.membersChanged(live.read(View::cluster));
  }

  private void change(AppliedEntry entry, Consumer<Tables> change) {
    LogPosition position = entry.position();
    faults.apply(
        position,
        () -> {
          live.write(tables -> {
            change.accept(tables);
            return position;
          });
          listener.logged(() -> entry, List.of());
          afterApply(position, 0);
          return position;
        });
  }

  private void afterApply(LogPosition position, int entryBytes) {
    schedule.applied(position.index(), entryBytes);
    opened.get().advanced(position);
    publishApplied(position);
    if (!appliedSinceStart) {
      appliedSinceStart = true;
      writer.record(opened.get().markerFile(), last -> last.withApplied(position));
    }
  }

  /** Continues from a state that was loaded. */
  public void loaded(LogPosition position) {
    ahead.clear();
    publishApplied(position);
  }

  /** Publishes the position first, so that threads woken by the listener see it. */
  private void publishApplied(LogPosition position) {
    applied = position;
    listener.advanced(position);
  }
}
