package io.tidemark.node.archive;

import io.tidemark.archive.ArchivedEntry;
import io.tidemark.archive.BaseRef;
import io.tidemark.core.archive.ArchiveOutcome;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.encryption.EncryptionOutcome;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.window.WindowOutcome;
import io.tidemark.node.log.StateReader;
import io.tidemark.replica.AppliedEntry;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes what the apply thread reports to the gate, the backlog and the writer's thread. */
public final class ArchiveFeed {
  /** Half a minute at full load, and hours of a quiet cluster. */
  private static final long BACKLOG_BYTES_MAX = 64 << 20;

  private static final int KEY_CHANGES_MAX = 100;

  private final boolean buffering;
  private final LongSupplier nanos;
  private final ReplyGate gate;
  private final Backlog backlog =
      new Backlog(Math.min(BACKLOG_BYTES_MAX, Runtime.getRuntime().maxMemory() / 12));

  /** The id of the master key after each key change that this process has applied, by index. */
  private final NavigableMap<Long, String> keyChanges = new ConcurrentSkipListMap<>();

  private volatile @Nullable StateReader state;
  private volatile @Nullable ArchiveRecord record;
  private volatile @Nullable String masterKeyId;
  private volatile @Nullable ClusterSecret secret;
  private volatile @Nullable Thread writer;

  /**
   * @param buffering whether this node has an archive location. It gates its replies either way
   * @param completions delivers the replies that were held
   */
  public ArchiveFeed(boolean buffering, LongSupplier nanos, Executor completions) {
    this.buffering = buffering;
    this.nanos = nanos;
    this.gate = new ReplyGate(this::elapsedMillis, completions);
  }

  /** Must be called before the replica starts. */
  public void readFrom(StateReader replica) {
    state = replica;
  }

  /** Reads the archive's record, the master key and the secret from the applied state. */
  public void refresh() {
    gate.setGated(
        Objects.requireNonNull(state)
            .read(
                view -> {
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
      if (outcome instanceof ArchiveOutcome) {
        refresh();
      } else if (outcome
          instanceof EncryptionOutcome.EncryptionKeyChanged(EncryptionRecord changed)) {
        keyChanges.put(entry.get().position().index(), changed.key().masterKeyId());
        if (keyChanges.size() > KEY_CHANGES_MAX) {
          keyChanges.pollFirstEntry();
        }
        refresh();
      }
      urgent = urgent || gate.isGated() || !isRoutine(outcome);
    }
    if (buffering && enabled() != null) {
      backlog.add(ArchivedEntry.of(entry.get(), replies, secret), urgent, elapsedMillis());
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
    return keyChanges.higherKey(archivedIndex) == null
        && (keyChanges.higherKey(base.index()) != null
            || !Objects.equals(base.masterKeyId(), masterKeyId));
  }

  /** Returns the master keys of a base and of the entries after it. */
  Stream<String> masterKeysSince(BaseRef base) {
    return Stream.concat(
        Stream.of(base.masterKeyId(), masterKeyId).filter(Objects::nonNull),
        keyChanges.tailMap(base.index()).values().stream());
  }

  /** Sets the thread to wake when a reply waits for the archive. */
  void setWriter(Thread thread) {
    writer = thread;
  }

  long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
  }
}
