package io.tidemark.replica.disk;

import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.value.LogPosition;
import io.tidemark.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates every entry of the on-disk log while Ratis is not running.
 *
 * <p>Ratis deletes a segment whose first bytes are zero, and treats a corrupt length that points
 * past the end of the file as the end of the log. It also rejects a segment with a torn tail,
 * because the space after it is preallocated with zeros. So Ratis is only started on a log that has
 * passed these checks:
 *
 * <ol>
 *   <li>Segments are contiguous. Segments before a gap that a snapshot covers are leftovers of an
 *       interrupted purge.
 *   <li>An open segment reaches the snapshot. Otherwise an installation was interrupted before its
 *       purge, and all segments are leftovers. Ratis would keep the open one, and fail every
 *       append.
 *   <li>A closed segment contains exactly the entries in its name.
 *   <li>The open segment, always the last, may have a torn tail: invalid bytes with no valid entry
 *       after them. Such a write was never acknowledged, because entries are fsynced first. If it
 *       was acknowledged anyway, the other members have seen that this node held it.
 * </ol>
 *
 * <p>Reading changes nothing. {@link #repair} removes leftovers and a torn tail, and makes the rest
 * durable.
 */
public final class StoredLog {

  private static final Pattern REWRITTEN = Pattern.compile("log_.*\\.tmp");

  private final List<Path> leftOver;
  private final List<Path> finished = new ArrayList<>();
  private final LogPosition last;
  private final Set<WrappedKey> keys = new LinkedHashSet<>();
  private @Nullable Open open;
  private boolean torn;

  /** The open segment. */
  private record Open(Path file, LogSegmentFile content, boolean isEmpty) {}

  private StoredLog(List<LogSegment> segments, List<Path> rewritten, long snapshotIndex)
      throws IOException {
    leftOver = new ArrayList<>(rewritten);
    LogPosition reached = LogPosition.NOTHING;
    for (LogSegment segment : withoutLeftOvers(segments, snapshotIndex)) {
      reached = read(segment, reached, snapshotIndex);
    }
    last = reached;
    Open stale = open;
    if (stale != null && stale.content().nextIndex() <= snapshotIndex) {
      leftOver.addAll(finished);
      leftOver.add(stale.file());
      finished.clear();
      open = null;
    }
  }

  /**
   * Reads and checks the log.
   *
   * @param current Ratis' directory {@code current}; it may not exist
   * @param snapshotIndex where the newest snapshot ends; -1 if there is none
   * @throws DamagedLogException if an entry is damaged or missing
   */
  public static StoredLog read(Path current, long snapshotIndex) throws IOException {
    List<LogSegment> segments = LogSegment.list(current);
    List<Path> rewritten =
        DurableFiles.list(current).stream()
            .filter(file -> REWRITTEN.matcher(file.getFileName().toString()).matches())
            .toList();
    return new StoredLog(segments, rewritten, snapshotIndex);
  }

  /** Returns the position of the last intact entry, or {@link LogPosition#NOTHING}. */
  public LogPosition last() {
    return last;
  }

  /** Returns the keys of the entries after the snapshot, which a start must decrypt. */
  public Set<WrappedKey> keys() {
    return Collections.unmodifiableSet(keys);
  }

  /** Returns whether the log has neither leftovers nor a torn tail. */
  public boolean isIntact() {
    return !torn && leftOver.isEmpty();
  }

  /**
   * Deletes the leftovers of an interrupted purge or repair, truncates a torn tail, and makes the
   * rest durable. Ratis assumes that everything it finds at startup is durable, so it could
   * otherwise acknowledge entries that a power failure would lose.
   *
   * <p>The last writes of a killed process may only be in the page cache. After a failed write the
   * kernel may even mark the pages clean, so that another fsync does nothing. This can only affect
   * the open segment, because Ratis fsyncs a segment before closing it. So the open segment is
   * rewritten from the validated bytes.
   *
   * @throws IOException on a disk error; no part of the log may be acknowledged then
   */
  public void repair() throws IOException {
    repair(DurableFiles::fsync);
  }

  void repair(DurableFiles.Fsync files) throws IOException {
    for (Path file : leftOver) {
      Files.delete(file);
      DurableFiles.fsyncParent(file);
    }
    for (Path file : finished) {
      files.fsync(file);
      DurableFiles.fsyncParent(file);
    }
    Open segment = open;
    if (segment == null) {
      return;
    }
    if (segment.isEmpty()) {
      Files.delete(segment.file());
      DurableFiles.fsyncParent(segment.file());
    } else {
      DurableFiles.replace(segment.file(), segment.content().intactBytes());
    }
  }

  private List<LogSegment> withoutLeftOvers(List<LogSegment> segments, long snapshotIndex)
      throws DamagedLogException {
    int first = 0;
    for (int i = 1; i < segments.size(); i++) {
      LogSegment before = segments.get(i - 1);
      LogSegment next = segments.get(i);
      if (before.isOpen()) {
        throw new DamagedLogException(before.file(), "is open, but " + next.file() + " follows it");
      }
      if (next.start() != before.end() + 1) {
        if (before.end() > snapshotIndex || next.start() <= before.end()) {
          throw new DamagedLogException(
              next.file(), "does not follow the segment before it, which ends at " + before.end());
        }
        first = i;
      }
    }
    segments.subList(0, first).forEach(segment -> leftOver.add(segment.file()));
    return segments.subList(first, segments.size());
  }

  private LogPosition read(LogSegment segment, LogPosition before, long snapshotIndex)
      throws IOException {
    LogSegmentFile file =
        LogSegmentFile.read(
            segment.file(),
            segment.start(),
            before.term(),
            entry -> {
              WrappedKey key = entry.getIndex() > snapshotIndex ? LogSegment.keyOf(entry) : null;
              if (key != null) {
                keys.add(key);
              }
            });
    String damage = file.damage();
    if (!segment.isOpen()) {
      if (damage != null || file.nextIndex() != segment.end() + 1) {
        throw new DamagedLogException(
            segment.file(),
            "is damaged at byte %d: %s"
                .formatted(
                    file.endBytes(), damage == null ? "entries are missing at its end" : damage));
      }
      finished.add(segment.file());
    } else {
      if (damage != null && file.hasEntryAfterDamage()) {
        throw new DamagedLogException(
            segment.file(), "is damaged at byte %d: %s".formatted(file.endBytes(), damage));
      }
      boolean empty = file.nextIndex() == segment.start();
      open = new Open(segment.file(), file, empty);
      torn = damage != null || empty;
    }
    return file.nextIndex() == segment.start()
        ? before
        : new LogPosition(file.term(), file.nextIndex() - 1);
  }
}
