package io.tidemark.replica.transfer;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NodeName;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.Manifest;
import io.tidemark.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's side: retains a snapshot for each follower that needs one, and serves its files.
 *
 * <ol>
 *   <li>Only a follower that Raft is replicating to can read, and only the files of the manifest
 *       that was offered to it.
 *   <li>Retention ends after {@link #STALL_NANOS_MAX} without progress, or when the retained log
 *       exceeds both {@link #LOG_BYTES_MIN} and the checkpoint. The follower then continues with
 *       the newest snapshot, and keeps the files that both have in common.
 *   <li>A retained file that is missing or corrupt halts this node.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class CheckpointSender {
  private static final Logger LOG = LoggerFactory.getLogger(CheckpointSender.class);

  static final int CHUNK_BYTES_MAX = 1 << 20;
  static final long STALL_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);
  static final long LOG_BYTES_MIN = 1L << 30;

  /** Port: halts this node. */
  @FunctionalInterface
  public interface Halt {
    void halt(String detail, Exception cause);
  }

  private final SnapshotStorage snapshots;
  private final Path directory;
  private final Halt halt;
  private final TransferEvents events;
  private final Ticker ticker;
  private final AtomicLong logBytes = new AtomicLong();

  /** Changed only under this object's lock. */
  private final List<SnapshotHold> holds = new CopyOnWriteArrayList<>();

  private volatile CheckpointOffers offers =
      (_, _, _, _) -> {
        throw new IOException("this node is still starting");
      };

  public CheckpointSender(
      SnapshotStorage snapshots, Halt halt, TransferEvents events, Ticker ticker) {
    this.snapshots = snapshots;
    this.directory = snapshots.checkpoints().directory();
    this.halt = halt;
    this.events = events;
    this.ticker = ticker;
  }

  /** Sets the transport, without which no snapshot with a checkpoint is sent. */
  public void connect(CheckpointOffers transport) {
    offers = transport;
  }

  /** Counts the bytes of an applied entry. */
  public void applied(int entryBytes) {
    logBytes.addAndGet(entryBytes);
  }

  /**
   * Returns the last index that no follower needs. Call it after each new snapshot.
   *
   * @param snapshotIndex the last index in the newest snapshot
   */
  public synchronized long purgeLimit(long snapshotIndex) {
    long limit = snapshotIndex;
    for (SnapshotHold hold : holds) {
      enforceBounds(hold);
      if (!hold.isReleased()) {
        hold.mark(snapshotIndex, logBytes.get());
        limit = Math.min(limit, hold.firstIndex() - 1);
      }
    }
    return limit;
  }

  /**
   * Reads a part of a file for a follower; see {@link CheckpointSource#read}.
   *
   * @throws IOException if the request is refused, or the file can't be read
   */
  public byte[] read(NodeName follower, String manifestId, String name, long offset, int length)
      throws IOException {
    SnapshotHold hold =
        holds.stream()
            .filter(
                held -> held.follower().equals(follower) && held.manifestId().equals(manifestId))
            .findFirst()
            .orElseThrow(
                () -> new IOException("this checkpoint is not offered to node " + follower));
    Manifest.Entry file = hold.file(name);
    if (file == null && !name.equals(Manifest.storedName(manifestId))) {
      throw new IOException("the offered checkpoint has no such file");
    }
    if (offset < 0 || length < 1) {
      throw new IOException("can't read %d bytes at offset %d".formatted(length, offset));
    }
    verify(hold, name, false);
    byte[] chunk = read(hold, directory.resolve(name), offset, Math.min(length, CHUNK_BYTES_MAX));
    events.checkpointSent(chunk.length);
    return chunk;
  }

  private byte[] read(SnapshotHold hold, Path file, long offset, int length) throws IOException {
    // Opening may fail for a passing reason, such as too many open files.
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      try {
        byte[] chunk = new byte[Math.clamp(in.length() - offset, 0, length)];
        if (chunk.length > 0) {
          in.seek(offset);
          in.readFully(chunk);
        }
        return chunk;
      } catch (IOException e) {
        throw broken(
            hold,
            new IOException(
                "%s can't be read: %s; check the disk".formatted(file, e.getMessage()), e));
      }
    }
  }

  /**
   * Halts the node if this file of the hold is missing or corrupt.
   *
   * @param content whether to read the whole file
   */
  void verify(SnapshotHold hold, String name, boolean content) throws IOException {
    try {
      Manifest.Entry file = hold.file(name);
      if (file != null) {
        file.verify(directory, content);
      } else {
        var _ = Manifest.read(directory, hold.manifestId());
      }
    } catch (BrokenSnapshotException e) {
      throw broken(hold, e);
    }
  }

  /** Halts the node if the hold's snapshot file is missing or corrupt. */
  void verifySnapshot(SnapshotHold hold) throws IOException {
    try {
      SnapshotFile.verifyWithoutKey(hold.pin().file());
    } catch (BrokenSnapshotException e) {
      throw broken(hold, e);
    }
  }

  /** The files of a released hold may have been deleted on purpose. */
  private IOException broken(SnapshotHold hold, Exception cause) {
    if (!hold.isReleased()) {
      halt(hold.follower(), cause);
    }
    return new IOException(cause.getMessage(), cause);
  }

  private void halt(NodeName follower, Exception cause) {
    halt.halt(
        "node %s can't catch up from this node: %s".formatted(follower, cause.getMessage()), cause);
  }

  /**
   * Retains the newest snapshot. The lock ensures that the log after it is not purged meanwhile.
   *
   * @return null if there is no snapshot with a checkpoint now
   */
  synchronized @Nullable SnapshotHold hold(NodeName follower) throws IOException {
    SnapshotStorage.Pin pin;
    try {
      pin = snapshots.pinLatest();
    } catch (NoSuchFileException e) {
      halt(follower, BrokenSnapshotException.of(Path.of(e.getFile()), "is missing"));
      throw e;
    }
    if (pin == null) {
      return null;
    }
    SnapshotHold hold = null;
    try {
      if (SnapshotFile.claimedCluster(pin.file()).isEmpty()) {
        throw BrokenSnapshotException.of(pin.file(), "has a corrupt header");
      }
      if (pin.manifestId().isPresent()) {
        Manifest manifest = Manifest.read(directory, pin.manifestId().get());
        hold = new SnapshotHold(follower, pin, manifest, nanos(), logBytes.get());
        holds.add(hold);
        events.followersCatchingUp(holds.size());
        LOG.info(
            "node {} needs the snapshot at index {}; offering its checkpoint of {} MiB",
            follower,
            hold.index(),
            hold.checkpointBytes() >> 20);
      }
      return hold;
    } catch (BrokenSnapshotException e) {
      halt(follower, e);
      throw new IOException(e.getMessage(), e);
    } finally {
      if (hold == null) {
        pin.close();
      }
    }
  }

  void enforceBounds(SnapshotHold hold) {
    long bytesMax = Math.max(LOG_BYTES_MIN, hold.checkpointBytes());
    if (hold.idleNanos(nanos()) > STALL_NANOS_MAX) {
      abandon(
          hold,
          true,
          "it made no progress for %d minutes; see its log"
              .formatted(TimeUnit.NANOSECONDS.toMinutes(STALL_NANOS_MAX)));
    } else if (hold.retainedBytes(logBytes.get()) > bytesMax) {
      abandon(
          hold,
          false,
          "the log has grown by over %d MiB; it needs a faster link or disk, or less load"
              .formatted(bytesMax >> 20));
    }
  }

  private void abandon(SnapshotHold hold, boolean stalled, String reason) {
    if (release(hold, stalled)) {
      events.catchUpAbandoned();
      LOG.warn(
          "the snapshot at index {} is no longer retained for node {}: {}",
          hold.index(),
          hold.follower(),
          reason);
    }
  }

  /** Returns false if it was already released. */
  synchronized boolean release(SnapshotHold hold, boolean stalled) {
    if (!holds.remove(hold)) {
      return false;
    }
    hold.release(stalled);
    events.followersCatchingUp(holds.size());
    return true;
  }

  CheckpointOffers offers() {
    return offers;
  }

  long newestIndex() {
    return snapshots.position().index();
  }

  long nanos() {
    return ticker.nanos();
  }
}
