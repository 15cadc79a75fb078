package io.tidemark.replica;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.value.LogPosition;
import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.LogicalBackup;
import io.tidemark.snapshot.SnapshotExport;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.SnapshotSummary;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;

/**
 * A backup from the replica's newest snapshot, whose files are kept until it is closed. It never
 * reads the live store. Corruption in those files halts the node.
 */
final class PinnedBackup implements LogicalBackup {

  private final OpenSnapshot snapshot;
  private final SnapshotExport export;
  private final FaultLatch faults;

  private PinnedBackup(OpenSnapshot snapshot, SnapshotExport export, FaultLatch faults) {
    this.snapshot = snapshot;
    this.export = export;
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
      opened = true;
      return new PinnedBackup(snapshot, export, faults);
    } catch (BrokenSnapshotException e) {
      throw halt(faults, e);
    } finally {
      if (!opened && pin != null) {
        pin.close();
      }
      if (!opened && file != null) {
        file.close();
      }
    }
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
  public long sizeBytes() {
    return export.sizeBytes();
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
