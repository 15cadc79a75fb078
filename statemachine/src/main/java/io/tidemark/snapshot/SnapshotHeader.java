package io.tidemark.snapshot;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Sha256;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The fields after the magic bytes.
 *
 * @param manifest the id of the {@link Manifest} of the checkpoint that holds the history; null if
 *     the file has all rows
 */
record SnapshotHeader(
    String clusterId, long epoch, LogPosition applied, @Nullable String manifest) {

  /** The format version of a file with all rows: a backup, or a snapshot below feature level 6. */
  static final int LOGICAL = 1;

  /** The format version of a snapshot with a checkpoint, and the highest that this node reads. */
  static final int VERSION = 2;

  private static final byte[] MAGIC = "TIDEMARK".getBytes(StandardCharsets.US_ASCII);

  static SnapshotHeader of(ClusterRecord cluster, @Nullable String manifest) {
    return new SnapshotHeader(cluster.clusterId(), cluster.epoch(), cluster.applied(), manifest);
  }

  /** Reads the magic bytes, and returns whether they are those of a snapshot of any version. */
  static boolean skipMagic(InputStream in) throws IOException {
    return Arrays.equals(in.readNBytes(MAGIC.length), MAGIC);
  }

  void write(DataOutputStream out) throws IOException {
    out.write(MAGIC);
    out.writeInt(manifest == null ? LOGICAL : VERSION);
    out.writeUTF(clusterId);
    out.writeLong(epoch);
    out.writeLong(applied.term());
    out.writeLong(applied.index());
    if (manifest != null) {
      out.write(HexFormat.of().parseHex(manifest));
    }
  }

  /** Reads what follows the version. */
  static SnapshotHeader readAfterVersion(DataInputStream in, int version) throws IOException {
    return new SnapshotHeader(
        in.readUTF(),
        in.readLong(),
        new LogPosition(in.readLong(), in.readLong()),
        version == LOGICAL ? null : readManifestId(in));
  }

  private static String readManifestId(DataInputStream in) throws IOException {
    byte[] id = new byte[Sha256.BYTES];
    in.readFully(id);
    return HexFormat.of().formatHex(id);
  }
}
