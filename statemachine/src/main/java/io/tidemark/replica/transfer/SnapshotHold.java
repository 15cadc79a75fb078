package io.tidemark.replica.transfer;

import io.tidemark.core.value.NodeName;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.snapshot.Manifest;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot, its checkpoint and the log after it, which the leader retains for one follower.
 * Thread-safe.
 */
final class SnapshotHold {
  private final NodeName follower;
  private final SnapshotStorage.Pin pin;
  private final long checkpointBytes;
  private final Map<String, Manifest.Entry> files = new HashMap<>();
  private final String manifestId;
  private volatile boolean released;
  private volatile boolean stalled;

  // Guarded by this.
  private long progressNanos;
  private long doneBytes;
  private long matchIndex;

  /** The number of log bytes that had been applied at some indexes. */
  private final NavigableMap<Long, Long> logBytesAt = new TreeMap<>();

  SnapshotHold(
      NodeName follower, SnapshotStorage.Pin pin, Manifest manifest, long nanos, long logBytes) {
    this.follower = follower;
    this.pin = pin;
    this.checkpointBytes = manifest.sizeBytes();
    this.manifestId = manifest.id();
    this.progressNanos = nanos;
    this.matchIndex = index();
    manifest.files().forEach(file -> files.put(file.storedName(), file));
    logBytesAt.put(index(), logBytes);
  }

  NodeName follower() {
    return follower;
  }

  SnapshotStorage.Pin pin() {
    return pin;
  }

  long index() {
    return pin.snapshot().getIndex();
  }

  String manifestId() {
    return manifestId;
  }

  long checkpointBytes() {
    return checkpointBytes;
  }

  /** Returns the manifest's entry with this stored name, or null. */
  Manifest.@Nullable Entry file(String storedName) {
    return files.get(storedName);
  }

  /** Records the download's progress. Repeating a part does not count. */
  synchronized void downloaded(long bytes, long nanos) {
    if (bytes > doneBytes) {
      doneBytes = bytes;
      progressNanos = nanos;
    }
  }

  /** Records the last entry that the follower has acknowledged. */
  synchronized void matched(long index, long nanos) {
    if (index > matchIndex) {
      matchIndex = index;
      progressNanos = nanos;
      logBytesAt.headMap(Objects.requireNonNull(logBytesAt.floorKey(index))).clear();
    }
  }

  synchronized void mark(long index, long logBytes) {
    logBytesAt.putIfAbsent(index, logBytes);
  }

  /** Returns the first entry to retain. The leader needs its term to send the next one. */
  synchronized long firstIndex() {
    return matchIndex;
  }

  synchronized long idleNanos(long nanos) {
    return nanos - progressNanos;
  }

  /** Estimates the size of the retained log, given the total applied so far. */
  synchronized long retainedBytes(long logBytes) {
    return logBytes - Objects.requireNonNull(logBytesAt.floorEntry(matchIndex)).getValue();
  }

  void release(boolean forStalling) {
    stalled = forStalling;
    released = true;
    pin.close();
  }

  boolean isReleased() {
    return released;
  }

  /** Returns whether it was released because the follower made no progress. */
  boolean hasStalled() {
    return stalled;
  }
}
