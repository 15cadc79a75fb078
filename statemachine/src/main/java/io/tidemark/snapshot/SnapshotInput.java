package io.tidemark.snapshot;

import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.encryption.EncryptionRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.DecryptingInput;
import io.tidemark.crypto.DecryptionException;
import io.tidemark.encoding.MalformedEncodingException;
import io.tidemark.encoding.RecordEncoding;
import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import io.tidemark.encoding.UnsupportedVersionException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UTFDataFormatException;
import java.nio.file.Path;
import java.util.Arrays;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Reads what {@link SnapshotOutput} writes. An instance reads one file and is not thread-safe. */
final class SnapshotInput {

  private static final int BUFFER_BYTES = 1 << 16;

  /** Receives the rows in file order. */
  @FunctionalInterface
  interface Rows {

    void add(Section<?, ?> section, byte[] key, byte[] record);

    /** Is called regularly while a sort delays the next row. */
    default void sorting() {}

    /** Returns the name of the step in {@link Progress}. */
    default String step() {
      return "checking the rows";
    }
  }

  /** Whether to read the checkpoint of a snapshot that has one. */
  enum Extent {
    FILE_ONLY,
    /** The history rows of a table with hidden keys come in any order. */
    WITH_HISTORY,
    WITH_SORTED_HISTORY
  }

  private final Path file;
  private final SnapshotBody body;

  private final Rows rows;
  private final Schema schema;
  private DataInputStream in;

  private SnapshotInput(Path file, SnapshotBody body, Rows rows, Schema schema) {
    this.file = file;
    this.body = body;
    this.in = new DataInputStream(new BufferedInputStream(body, BUFFER_BYTES));
    this.rows = rows;
    this.schema = schema;
  }

  /** Throws unless the file is a snapshot, of any version, with a valid checksum. */
  static void requireIntact(SnapshotSource source) throws IOException {
    try (SnapshotBody body = new SnapshotBody(source)) {
      source.progress().begin("verifying the checksum", body.sizeBytes());
      if (!SnapshotHeader.skipMagic(body)) {
        throw broken(source.file(), "is not a Tidemark snapshot: its header is missing");
      }
      body.requireChecksum();
    }
  }

  /** Reads the header of a file that has passed {@link #requireIntact}. */
  static SnapshotHeader header(SnapshotSource source) throws IOException {
    try (SnapshotBody body = new SnapshotBody(source)) {
      return new SnapshotInput(source.file(), body, (_, _, _) -> {}, Schema.CURRENT).readHeader();
    }
  }

  /** Reads a file that has passed {@link #requireIntact}, verifying the checksum again. */
  static SnapshotContent read(SnapshotSource source, Extent extent, Rows rows, Schema schema)
      throws IOException {
    Path file = source.file();
    try (SnapshotBody body = new SnapshotBody(source)) {
      SnapshotInput input = new SnapshotInput(file, body, rows, schema);
      SnapshotHeader header = input.readHeader();
      DataKey key = keyOf(source, header);
      if (key != null) {
        input.decryptWith(key.snapshotKey(header.toBytes()));
      }
      String manifest = header.manifest();
      if (manifest == null || extent == Extent.FILE_ONLY) {
        source.progress().begin(rows.step(), body.leftBytes());
        return input.read(header, null, false);
      }
      try (SnapshotHistory history =
          SnapshotHistory.open(source, manifest, header.applied().index(), key)) {
        source.progress().begin(rows.step(), body.leftBytes() + history.sizeBytes(schema));
        return input.read(header, history, extent == Extent.WITH_SORTED_HISTORY);
      }
    } catch (EOFException e) {
      throw BrokenSnapshotException.of(file, "ends too soon", e);
    } catch (UTFDataFormatException e) {
      throw BrokenSnapshotException.of(file, "has a header with invalid UTF-8", e);
    } catch (MalformedEncodingException e) {
      throw BrokenSnapshotException.of(file, "contains a malformed row: " + e.getMessage(), e);
    } catch (UnsupportedVersionException e) {
      throw BrokenSnapshotException.ofLaterVersion(file, "can't be read: " + e.getMessage());
    }
  }

  /** Returns the key of an encrypted snapshot, or null for another. */
  static @Nullable DataKey keyOf(SnapshotSource source, SnapshotHeader header) {
    SnapshotHeader.Encryption encryption = header.encryption();
    try {
      return encryption == null ? null : source.masterKeys().unwrap(encryption.key());
    } catch (DecryptionException e) {
      throw BrokenSnapshotException.of(source.file(), "has a modified key", e);
    }
  }

  private void decryptWith(SecretKeySpec key) {
    InputStream plain = new DecryptingInput(in, key, found -> broken(file, found));
    in = new DataInputStream(new BufferedInputStream(plain, BUFFER_BYTES));
  }

  private SnapshotContent read(
      SnapshotHeader header, @Nullable SnapshotHistory history, boolean sorted) throws IOException {
    long count = 0;
    long historyCount = 0;
    AccessRecord access = null;
    ArchiveRecord archive = null;
    boolean ofEncryptedCluster = false;
    int tag = in.readByte();
    for (Section<?, ?> section : Section.of(schema)) {
      byte[] last = new byte[0];
      while (tag == section.tag()) {
        byte[] key = readBytes(in.readUnsignedShort(), TableEncoding.KEY_BYTES_MAX);
        if (Arrays.compareUnsigned(last, key) >= 0) {
          throw broken(
              file, "has rows of table %s out of order".formatted(section.encoding().id()));
        }
        byte[] record = readBytes(in.readInt(), Integer.MAX_VALUE);
        rows.add(section, key, record);
        if (section.encoding().id().equals(AccessRecord.TABLE)) {
          access = (AccessRecord) section.encoding().decode(record);
        } else if (section.encoding().id().equals(ArchiveRecord.TABLE)) {
          archive = (ArchiveRecord) section.encoding().decode(record);
        }
        ofEncryptedCluster |= section.encoding().id().equals(EncryptionRecord.TABLE);
        last = key;
        count++;
        tag = in.readByte();
      }
      if (history != null) {
        historyCount += history.read(section, rows, sorted);
      }
    }
    ClusterRecord cluster = readCluster(tag, header);
    if (in.readByte() != Section.END_TAG || in.readLong() != count || in.read() != -1) {
      throw broken(file, "does not end after its %d rows".formatted(count));
    }
    String checksum = body.requireChecksum();
    return new SnapshotContent(
        new SnapshotSummary(
            header.clusterId(),
            header.epoch(),
            header.applied(),
            count + historyCount,
            body.sizeBytes(),
            checksum),
        cluster,
        access,
        ofEncryptedCluster,
        archive);
  }

  private SnapshotHeader readHeader() throws IOException {
    if (!SnapshotHeader.skipMagic(in)) {
      throw broken(file, "changed while it was read");
    }
    int version = in.readInt();
    if (version > SnapshotHeader.VERSION) {
      throw BrokenSnapshotException.ofLaterVersion(
          file,
          "has format version %d, this node knows up to %d"
              .formatted(version, SnapshotHeader.VERSION));
    }
    if (version < 1) {
      throw broken(file, "has the impossible format version " + version);
    }
    return SnapshotHeader.readAfterVersion(in, version);
  }

  private ClusterRecord readCluster(int tag, SnapshotHeader header) throws IOException {
    if (tag > 0 && tag != Schema.CLUSTER_TAG && !schema.knows(tag)) {
      throw BrokenSnapshotException.ofLaterVersion(
          file, "has rows of table %d, which this node doesn't know".formatted(tag));
    }
    if (tag != Schema.CLUSTER_TAG) {
      throw broken(file, "has the misplaced table " + tag);
    }
    byte[] key = readBytes(in.readUnsignedShort(), TableEncoding.KEY_BYTES_MAX);
    byte[] record = readBytes(in.readInt(), Integer.MAX_VALUE);
    ClusterRecord cluster = RecordEncoding.decodeCluster(record);
    if (!Arrays.equals(key, RecordEncoding.clusterKey())
        || !SnapshotHeader.of(cluster, header.manifest(), header.encryption()).equals(header)) {
      throw broken(file, "has a header that does not match its content");
    }
    return cluster;
  }

  /** Reads bytes without trusting the length: memory is only allocated for bytes that exist. */
  private byte[] readBytes(int length, int lengthMax) throws IOException {
    if (length < 0 || length > lengthMax) {
      throw broken(file, "claims a length of %d bytes".formatted(length));
    }
    byte[] bytes = in.readNBytes(length);
    if (bytes.length != length) {
      throw new EOFException();
    }
    return bytes;
  }

  private static BrokenSnapshotException broken(Path file, String found) {
    return BrokenSnapshotException.of(file, found);
  }
}
