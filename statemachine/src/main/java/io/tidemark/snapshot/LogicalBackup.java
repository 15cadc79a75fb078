package io.tidemark.snapshot;

import io.tidemark.core.value.LogPosition;
import io.tidemark.crypto.MasterKey;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** The state at one log position, ready to be written as a logical snapshot. Not thread-safe. */
public interface LogicalBackup extends Closeable {

  String clusterId();

  /** Returns the last log position that the backup includes. */
  LogPosition applied();

  /**
   * Returns the cluster's current master key, or null if the cluster is not encrypted. {@link
   * #writeTo} writes plaintext either way.
   */
  default @Nullable MasterKey masterKey() {
    return null;
  }

  /** Returns exactly how many bytes {@link #writeTo} writes. */
  long sizeBytes();

  /** Returns the most disk space that {@link #writeTo} uses for temporary files. */
  long temporaryBytes();

  /**
   * Writes the bytes that {@link SnapshotFile#write} produces for this state, with bounded memory,
   * and leaves the stream open. The final checksum is only written after every row was verified, so
   * the output of a failed call is never a valid backup.
   *
   * <p>An encrypted history must be sorted first. Meanwhile nothing is written, but the stream is
   * flushed regularly, and a flush that fails ends the call.
   *
   * @throws BrokenSnapshotException if the stored state is corrupt
   */
  SnapshotSummary writeTo(OutputStream out) throws IOException;
}
