package io.tidemark.replica;

import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.value.LogPosition;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.live.FaultLatch;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.LogicalBackup;
import io.tidemark.snapshot.SnapshotExport;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.SnapshotSummary;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A backup from the replica's newest snapshot, whose files are kept until it is closed. Its rows
 * never come from the live store. Corruption in those files halts the node.
 */
final class PinnedBackup implements LogicalBackup {

  private final OpenSnapshot snapshot;
  private final SnapshotExport export;
  private final @Nullable MasterKey masterKey;
  private final FaultLatch faults;

  private PinnedBackup(
      OpenSnapshot snapshot,
      SnapshotExport export,
      @Nullable MasterKey masterKey,
      FaultLatch faults) {
    this.snapshot = snapshot;
    this.export = export;
    this.masterKey = masterKey;
    this.faults = faults;
  }

  /**
   * Pins a snapshot of everything applied so far. Takes one, unless the newest suffices.
   *
   * @param work an existing directory for temporary files
   */
  static LogicalBackup open(Replica replica, Path work, FaultLatch faults) throws IOException {
    long index = replica.read(view -> view.cluster().applied().index());
    if (replica.snapshots().position().index() < index) {
      takeSnapshot(replica);
    }
    SnapshotStorage.Pin pin = replica.snapshots().pinLatest();
    RandomAccessFile file = null;
    boolean opened = false;
    try {
      if (pin == null || pin.snapshot().getIndex() < index) {
        throw new IOException("this node is installing a snapshot from the leader");
      }
      file = new RandomAccessFile(pin.file().toFile(), "r");
      OpenSnapshot snapshot = new OpenSnapshot(pin, file);
      SnapshotExport export =
          SnapshotExport.of(snapshot.workingIn(work).withKeys(replica.keys().masters()));
      MasterKey masterKey = masterKey(replica, pin.file());
      opened = true;
      return new PinnedBackup(snapshot, export, masterKey, faults);
    } catch (BrokenSnapshotException e) {
      throw halt(faults, e);
    } catch (MissingKeyException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      if (!opened && pin != null) {
        pin.close();
      }
      if (!opened && file != null) {
        file.close();
      }
    }
  }

  /**
   * Prefers the key in the state, because snapshots follow a key change late. Only a snapshot that
   * is being installed can be ahead of the state.
   */
  private static @Nullable MasterKey masterKey(Replica replica, Path snapshot) throws IOException {
    Optional<WrappedKey> key =
        replica
            .read(view -> Optional.ofNullable(EncryptionRecord.of(view)))
            .map(EncryptionRecord::key);
    if (key.isEmpty()) {
      key = SnapshotFile.claimedKey(snapshot);
    }
    return key.map(WrappedKey::masterKeyId).map(replica.keys().masters()::require).orElse(null);
  }

  private static void takeSnapshot(Replica replica) throws IOException {
    try {
      replica.takeSnapshotNow().get();
    } catch (ExecutionException | RejectedExecutionException e) {
      throw new IOException("no snapshot could be taken; check this node's disk and log", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node is stopping");
    }
  }

  private static IOException halt(FaultLatch faults, BrokenSnapshotException e) {
    faults.halt(Fault.Cause.SNAPSHOT_BROKEN, "a backup found corruption: " + e.getMessage(), e);
    return new IOException(e.getMessage(), e);
  }

  @Override
  public String clusterId() {
    return export.clusterId();
  }

  @Override
  public LogPosition applied() {
    return export.applied();
  }

  @Override
  public @Nullable MasterKey masterKey() {
    return masterKey;
  }

  @Override
  public long sizeBytes() {
    return export.sizeBytes();
  }

  @Override
  public long temporaryBytes() {
    return export.temporaryBytes();
  }

  @Override
  public SnapshotSummary writeTo(OutputStream out) throws IOException {
    try {
      return export.writeTo(out);
    } catch (BrokenSnapshotException e) {
      throw halt(faults, e);
    }
  }

  @Override
  public void close() throws IOException {
    snapshot.pin().close();
    snapshot.content().close();
  }

  /** Keeps the file open, because an installation deletes it even if it is pinned. */
  private record OpenSnapshot(SnapshotStorage.Pin pin, RandomAccessFile content)
      implements SnapshotSource {

    @Override
    public Path file() {
      return pin.file();
    }

    @Override
    public long sizeBytes() throws IOException {
      return content.length();
    }

    @Override
    public InputStream open() throws IOException {
      content.seek(0);
      return new InputStream() {
        @Override
        public int read() throws IOException {
          return content.read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
          return content.read(buffer, offset, length);
        }
      };
    }
  }
}
