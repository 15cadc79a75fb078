package io.tidemark.snapshot;

import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Sha256;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.RandomBytes;
import java.io.ByteArrayOutputStream;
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
 * @param encryption null unless the rows and the checkpoint are encrypted
 */
record SnapshotHeader(
    String clusterId,
    long epoch,
    LogPosition applied,
    @Nullable String manifest,
    @Nullable Encryption encryption) {
  /** The format version of a file with all rows: a backup, or a snapshot below feature level 6. */
  static final int LOGICAL = 1;

  /** The format version of a snapshot with a checkpoint. */
  static final int WITH_CHECKPOINT = 2;

  /** The format version of an encrypted snapshot, and the highest that this node reads. */
  static final int VERSION = 3;

  private static final int SALT_BYTES = 32;

  private static final byte[] MAGIC = "TIDEMARK".getBytes(StandardCharsets.US_ASCII);

  /**
   * @param salt random, in hex; it gives each file a key of its own
   */
  record Encryption(WrappedKey key, String salt) {
    static Encryption of(DataKey key) {
      return new Encryption(key.wrapped(), HexFormat.of().formatHex(RandomBytes.next(SALT_BYTES)));
    }
  }

  static SnapshotHeader of(
      ClusterRecord cluster, @Nullable String manifest, @Nullable Encryption encryption) {
    return new SnapshotHeader(
        cluster.clusterId(), cluster.epoch(), cluster.applied(), manifest, encryption);
  }

  /** Returns the header of a logical snapshot of the same state. */
  SnapshotHeader logical() {
    return new SnapshotHeader(clusterId, epoch, applied, null, null);
  }

  byte[] toBytes() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    write(new DataOutputStream(bytes));
    return bytes.toByteArray();
  }

  /** Reads the magic bytes, and returns whether they are those of a snapshot of any version. */
  static boolean skipMagic(InputStream in) throws IOException {
    return Arrays.equals(in.readNBytes(MAGIC.length), MAGIC);
  }

  private void write(DataOutputStream out) throws IOException {
    out.write(MAGIC);
    out.writeInt(manifest == null ? LOGICAL : encryption == null ? WITH_CHECKPOINT : VERSION);
    out.writeUTF(clusterId);
    out.writeLong(epoch);
    out.writeLong(applied.term());
    out.writeLong(applied.index());
    if (manifest != null) {
      out.write(HexFormat.of().parseHex(manifest));
    }
    if (encryption != null) {
      out.write(encryption.key().toBytes());
      out.write(HexFormat.of().parseHex(encryption.salt()));
    }
  }

  /** Reads what follows the version. */
  static SnapshotHeader readAfterVersion(DataInputStream in, int version) throws IOException {
    return new SnapshotHeader(
        in.readUTF(),
        in.readLong(),
        new LogPosition(in.readLong(), in.readLong()),
        version == LOGICAL ? null : HexFormat.of().formatHex(read(in, Sha256.BYTES)),
        version < VERSION
            ? null
            : new Encryption(
                WrappedKey.of(read(in, WrappedKey.BYTES)),
                HexFormat.of().formatHex(read(in, SALT_BYTES))));
  }

  private static byte[] read(DataInputStream in, int count) throws IOException {
    byte[] bytes = new byte[count];
    in.readFully(bytes);
    return bytes;
  }
}
