package io.tidemark.node.recovery.archive;

import io.tidemark.archive.ArchivedEntry;
import io.tidemark.archive.BaseRef;
import io.tidemark.clock.Ticker;
import io.tidemark.core.archive.ArchiveOutcome;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.encryption.EncryptionOutcome;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.window.WindowOutcome;
import io.tidemark.node.log.StateReader;
import io.tidemark.replica.apply.AppliedEntry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes what the apply thread reports to the gate, the backlog and the writer's thread. */
public final class ArchiveFeed {
  /** Half a minute at full load, and hours of a quiet cluster. */
  private static final long BACKLOG_BYTES_MAX = 64 << 20;

  private final boolean buffering;
  private final Ticker ticker;
  private final ReplyGate gate;
  private final RollbackGuard guard;
  private final Backlog backlog =
      new Backlog(Math.min(BACKLOG_BYTES_MAX, Runtime.getRuntime().maxMemory() / 12));

  /** For each master key's id, the index of the last entry seen to need it. */
  private final Map<String, Long> lastKeyUses = new ConcurrentHashMap<>();

  /** This process has seen every entry after this index. */
  private volatile long loadedIndex = Long.MAX_VALUE;

  private volatile long lastKeyChangeIndex = -1;
  private volatile long lastBaseRequestIndex = -1;
  private volatile @Nullable StateReader state;
  private volatile @Nullable ArchiveRecord record;
  private volatile @Nullable String masterKeyId;
  private volatile @Nullable ClusterSecret secret;
  private volatile @Nullable Thread writer;

  /**
   * @param buffering whether this node has an archive location. It gates its replies either way
   * @param completions delivers the replies that were held
   */
  public ArchiveFeed(boolean buffering, Ticker ticker, Executor completions) {
    this.buffering = buffering;
    this.ticker = ticker;
    this.gate = new ReplyGate(this::elapsedMillis, completions);
    this.guard = new RollbackGuard(buffering, gate, this::elapsedMillis);
  }

  /** Must be called before the replica starts. */
  public void readFrom(StateReader replica) {
    state = replica;
  }

  /** Takes note of a state that was loaded from a snapshot at this index. */
  public void stateReplaced(long index) {
    loadedIndex = index;
    refresh();
  }

  /** Reads the archive's record, the master key and the secret from the applied state. */
  void refresh() {
    gate.setGated(
        Objects.requireNonNull(state)
            .read(view -> {
              EncryptionRecord encryption = EncryptionRecord.of(view);
              ArchiveRecord current = ArchiveRecord.of(view);
              masterKeyId = encryption == null ? null : encryption.key().masterKeyId();
              secret = view.cluster().secret();
              record = current;
              return current != null && current.isGated();
            }));
    if (enabled() == null) {
      backlog.discardThrough(Long.MAX_VALUE);
    }
  }

  /** Takes note of an applied entry, before its replies leave. */
  public void logged(Supplier<AppliedEntry> entry, List<Reply> replies) {
    boolean urgent = false;
    for (Reply reply : replies) {
      Outcome outcome = reply.outcome();
      if (outcome instanceof ArchiveOutcome.ArchiveSet(ArchiveRecord set, long index)) {
        if (set.equals(record) && set.pending() == null) {
          lastBaseRequestIndex = index;
        }
        refresh();
      } else if (outcome
          instanceof EncryptionOutcome.EncryptionKeyChanged(EncryptionRecord changed)) {
        lastKeyChangeIndex = entry.get().position().index();
        lastKeyUses.put(changed.key().masterKeyId(), lastKeyChangeIndex);
        refresh();
      }
      urgent = urgent || gate.isGated() || !isRoutine(outcome);
    }
    if (buffering && enabled() != null) {
      AppliedEntry applied = entry.get();
      // An entry that was in flight during a key change follows it under the former key.
      WrappedKey key = applied.key();
      if (key != null) {
        lastKeyUses.put(key.masterKeyId(), applied.position().index());
      }
      backlog.add(ArchivedEntry.of(applied, replies, secret), urgent, elapsedMillis());
      if (urgent && gate.isGated()) {
        LockSupport.unpark(writer);
      }
    }
  }

  /** Returns whether even an idle cluster logs this. */
  private static boolean isRoutine(Outcome outcome) {
    return outcome instanceof IncarnationOutcome.ClockReported
        || outcome instanceof WindowOutcome.WindowExtended;
  }

  public ReplyGate gate() {
    return gate;
  }

  public RollbackGuard guard() {
    return guard;
  }

  Backlog backlog() {
    return backlog;
  }

  /** Returns the record as of the latest archive command, or null unless the cluster archives. */
  @Nullable ArchiveRecord enabled() {
    ArchiveRecord current = record;
    return current != null && current.isEnabled() ? current : null;
  }

  /** Returns whether the keys have changed since a base, and the archive has the latest change. */
  boolean hasNewKeys(BaseRef base, long archivedIndex) {
    long changeIndex = lastKeyChangeIndex;
    return changeIndex <= archivedIndex
        && (changeIndex > base.index() || !Objects.equals(base.masterKeyId(), masterKeyId));
  }

  /** An operator asks for a new base by repeating the setting that is in effect. */
  boolean isBaseRequestedAfter(BaseRef base) {
    return lastBaseRequestIndex > base.index();
  }

  /** Returns the master keys of a base and of the entries seen after it. */
  Stream<String> masterKeysSince(BaseRef base) {
    return Stream.concat(
        Stream.of(base.masterKeyId(), masterKeyId).filter(Objects::nonNull),
        lastKeyUses.entrySet().stream()
            .filter(use -> use.getValue() > base.index())
            .map(Map.Entry::getKey));
  }

  /**
   * Returns whether this process has seen every entry after a base. A base before the fence is a
   * former cluster's, so its index is of another log.
   */
  boolean hasSeenAllSince(BaseRef base) {
    ArchiveRecord current = record;
    return current != null
        && base.firstSegment() > current.chain().fence()
        && base.index() >= loadedIndex;
  }

  /** Sets the thread to wake when a reply waits for the archive. */
  void setWriter(Thread thread) {
    writer = thread;
  }

  long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(ticker.nanos());
  }
}
