package io.tidemark.node.recovery.archive;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.archive.ArchivedEntry;
import io.tidemark.archive.BaseRef;
import io.tidemark.archive.Segment;
import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveConflict;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.node.recovery.backup.BackupWorkspace;
import io.tidemark.node.support.objectstore.ObjectStore;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Extends the archive's chain during one term of a leader.
 *
 * <ol>
 *   <li>It appends only to a tail of its own history, and only after its token is in the log. A
 *       fence or another history halts the cluster.
 *   <li>One put is in flight at a time. After a failure, it repeats the same bytes.
 *   <li>It archives nothing of a later term.
 *   <li>Each segment names a complete base, from which an unbroken chain reaches it.
 * </ol>
 *
 * <p>It starts no thread. One thread calls {@link #step}; any may read its progress.
 */
final class ArchiveWriter implements Closeable {
  /** How long entries are collected for a segment in {@code async} mode. */
  static final long BATCH_MILLIS = 800;

  /** Even an idle cluster writes this often, so that a restore can tell that it is running. */
  static final long HEARTBEAT_MILLIS = 8_000;

  /** After so long a pause, a put may have taken a number that retention has freed. */
  static final long RELIST_MILLIS = 60_000;

  /** The tail's number is logged this often, so that a new leader lists only one page. */
  static final long SEGMENTS_PER_CLAIM = 500;

  private static final long SEGMENT_BYTES = 4 << 20;

  /** The leader that the writer works for. */
  interface Leader {
    /** Returns the archive's record in the applied state. */
    ArchiveRecord record();

    /** Logs a command in the writer's term. Returns whether it was applied here, and accepted. */
    boolean log(ArchiveCommand command);

    /** Returns whether a base is damaged, or predates a key change or an operator's request. */
    boolean isOutdated(BaseRef base, long archivedIndex);

    /** Returns false while a restore from a base is in doubt, so that no reply may rest on it. */
    boolean trusts(BaseRef base);

    /** Starts to write a base of the applied state. It must fail if that is of a later term. */
    CompletableFuture<BaseRef> writeBase(long firstSegment);

    /** Returns the elapsed time, which includes any suspension of the machine. */
    long elapsedMillis();

    long wallMillis();
  }

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Put(Tail tail, byte[] bytes, long sinceMillis) {}

  private final Segment.Author author;
  private final Leader leader;
  private final ObjectStore store;
  private final Backlog backlog;
  private final BacklogSpool spool;
  private final ReplyGate gate;
  private final BaseSchedule bases;

  private Tail tail = Tail.EMPTY;
  private boolean listed;

  /** When the listing or the put began that last showed {@link #tail} to be the end. */
  private long confirmedMillis;

  private long heartbeatDueMillis = Long.MIN_VALUE;

  /** The tail's number in this writer's latest claim; -1 before the first. */
  private long claimed = -1;

  private @Nullable Put unfinished;
  private volatile boolean slow;
  private volatile Tail archived = Tail.EMPTY;

  /**
   * @param workspace only used if the backlog fills up while a base is awaited
   */
  ArchiveWriter(
      Segment.Author author,
      Leader leader,
      ObjectStore store,
      Backlog backlog,
      BackupWorkspace workspace,
      ReplyGate gate) {
    this.author = author;
    this.leader = leader;
    this.store = store;
    this.backlog = backlog;
    this.spool = new BacklogSpool(backlog, workspace);
    this.gate = gate;
    this.bases = new BaseSchedule(leader);
  }

  /**
   * Does the next thing that is due. After a failure it can be called again.
   *
   * @return false if there is nothing to do for now
   */
  boolean step() throws IOException {
    if (!listed) {
      return list();
    }
    if (unfinished == null) {
      if (!claim()) {
        return false;
      }
      publish();
      unfinished = nextPut();
    }
    if (unfinished == null) {
      return false;
    }
    put(unfinished);
    return true;
  }

  /** Returns the newest link that is known to be archived. */
  Tail archived() {
    return archived;
  }

  /** Returns whether the latest put took too long for {@code sync} mode. */
  boolean isSlow() {
    return slow && gate.isGated();
  }

  private boolean list() throws IOException {
    long began = leader.elapsedMillis();
    // A put that has returned leaves its number taken, by this writer or another.
    long taken = (unfinished == null ? tail : unfinished.tail()).number();
    Tail found = Tail.require(store, leader.record(), taken);
    if (!isOwnHistory(found)) {
      // A deposed leader gets here too, but can't log anything in its term.
      leader.log(
          new ArchiveCommand.Halt(
              author.term(), new ArchiveConflict(found.segment() == null, found.number())));
      throw new IOException(
          "%s is a fence, or was written by another leader"
              .formatted(ArchiveKeys.segment(found.number())));
    }
    tail = found;
    listed = true;
    confirmedMillis = began;
    unfinished = null;
    return true;
  }

  private boolean isOwnHistory(Tail found) {
    Tail.Header segment = found.segment();
    if (segment != null && segment.author().token() == author.token()) {
      // A copy of this process, resumed from a snapshot of its memory, has the same token.
      return found.equals(tail) || (unfinished != null && found.equals(unfinished.tail()));
    }
    return found.belongsTo(leader.record())
        && (segment == null || segment.author().term() <= author.term());
  }

  /** Logs the token and the tail if that is due. The first segment is logged before it counts. */
  private boolean claim() {
    long due = claimed <= 0 ? claimed + 1 : claimed + SEGMENTS_PER_CLAIM;
    if (tail.number() >= due) {
      long tailToken = tail.segment() == null ? 0 : tail.segment().author().token();
      if (!leader.log(
          new ArchiveCommand.Claim(
              author.archiveId(), author.token(), author.term(), tailToken, tail.number()))) {
        return false;
      }
      claimed = tail.number();
    }
    return true;
  }

  /** Releases what waits for the tail: replies, memory, and the second entry of a mode change. */
  private void publish() {
    Tail.Header last = tail.segment();
    if (last == null) {
      return;
    }
    backlog.discardThrough(last.lastIndex());
    archived = tail;
    if (!leader.trusts(last.base())) {
      return;
    }
    gate.archived(last.lastIndex(), slow);
    ArchiveRecord.Pending pending = leader.record().pending();
    if (pending != null && pending.index() <= last.lastIndex()) {
      leader.log(new ArchiveCommand.FinishChange(pending.index()));
    }
  }

  private @Nullable Put nextPut() throws IOException {
    if (!spool.isEmpty()) {
      spool.fill(SEGMENT_BYTES); // Draining it can take longer than the backlog lasts.
    }
    Tail.Header last = tail.segment();
    BaseRef fresh = bases.unnamed(last);
    if (last == null) {
      return startOver(fresh);
    }
    if (fresh == null && backlog.follows(last.lastIndex()) && spool.isEmpty() && !isDue()) {
      bases.beginIfDue(last, tail.number() + 1);
      return null;
    }
    List<ArchivedEntry> entries = entriesAfter(last.lastIndex());
    if (entries == null) {
      Put restart = startOver(fresh);
      return restart == null && isHeartbeatDue() ? continuation(last, List.of()) : restart;
    }
    if (fresh != null && fresh.index() <= last.lastIndex() + entries.size()) {
      return putOf(fresh, 0, last.lastIndex(), entries);
    }
    bases.beginIfDue(last, tail.number() + 1);
    return entries.isEmpty() && !isHeartbeatDue() && !isSlow() ? null : continuation(last, entries);
  }

  /** Continues from a new base, because the entries after the tail are not available. */
  private @Nullable Put startOver(@Nullable BaseRef fresh) throws IOException {
    if (fresh != null) {
      List<ArchivedEntry> entries = entriesAfter(fresh.index());
      if (entries != null) {
        return putOf(fresh, 0, fresh.index(), entries);
      }
    }
    if (bases.isWriting()) {
      spool.fill(SEGMENT_BYTES);
    } else {
      spool.close();
      bases.begin(tail.number() + 1);
    }
    return null;
  }

  /** A slow store is tried with empty segments, because the gate admits no entries. */
  private boolean isDue() {
    return backlog.waitedMillis(leader.elapsedMillis()) >= (gate.isGated() ? 0 : BATCH_MILLIS)
        || backlog.bytes() >= SEGMENT_BYTES
        || isHeartbeatDue()
        || isSlow();
  }

  private boolean isHeartbeatDue() {
    return leader.elapsedMillis() >= heartbeatDueMillis;
  }

  /** Makes the next step write the waiting entries, however new they are. */
  void hurry() {
    heartbeatDueMillis = Long.MIN_VALUE;
  }

  private @Nullable List<ArchivedEntry> entriesAfter(long index) throws IOException {
    List<ArchivedEntry> entries = spool.after(index, SEGMENT_BYTES);
    return entries == null
        ? null
        : entries.stream()
            .takeWhile(each -> each.entry().position().term() <= author.term())
            .toList();
  }

  private Put continuation(Tail.Header last, List<ArchivedEntry> entries) {
    return putOf(last.base(), last.bytesSinceBase(), last.lastIndex(), entries);
  }

  private Put putOf(
      BaseRef base, long bytesSinceBase, long afterIndex, List<ArchivedEntry> entries) {
    long added = entries.stream().mapToLong(each -> each.entry().bytes().length).sum();
    Segment segment =
        new Segment(
            tail.number() + 1,
            tail.hash(),
            author,
            leader.wallMillis(),
            base,
            bytesSinceBase + added,
            afterIndex + 1,
            entries);
    byte[] bytes = segment.encode();
    return new Put(Tail.of(segment, bytes), bytes, leader.elapsedMillis());
  }

  private void put(Put put) throws IOException {
    long began = leader.elapsedMillis();
    boolean created = store.putIfAbsent(ArchiveKeys.segment(put.tail().number()), put.bytes());
    long ended = leader.elapsedMillis();
    slow = ended - began > ReplyGate.BEHIND_MILLIS;
    heartbeatDueMillis = began + HEARTBEAT_MILLIS;
    if (created && ended - confirmedMillis <= RELIST_MILLIS) {
      tail = put.tail();
      confirmedMillis = put.sinceMillis();
      unfinished = null;
    } else {
      listed = false;
    }
  }

  @Override
  public void close() throws IOException {
    spool.close();
  }
}
