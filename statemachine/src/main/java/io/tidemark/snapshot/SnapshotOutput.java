package io.tidemark.snapshot;

import io.tidemark.core.state.View;
import io.tidemark.core.value.Sha256;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.EncryptingOutput;
import io.tidemark.encoding.Schema;
import io.tidemark.files.PrivateFiles;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Writes the bytes of a snapshot: header, rows, count of rows, SHA-256 over all of these. In an
 * encrypted snapshot, the rows and their count are ciphertext, so the checksum can be verified
 * without a key.
 */
final class SnapshotOutput {

  private static final int BUFFER_BYTES = 1 << 16;

  private SnapshotOutput() {}

  /** Writes a whole snapshot to a stream, and leaves it open. */
  @FunctionalInterface
  interface Content {
    SnapshotSummary writeTo(OutputStream out) throws IOException;
  }

  /** Writes all rows and the cluster record, and returns the number of table rows. */
  @FunctionalInterface
  interface Rows {
    long writeTo(RowOutput out) throws IOException;
  }

  /** Writes and syncs the file, not its directory. */
  static SnapshotSummary write(Content content, Path file, Sealing sealing) throws IOException {
    try (FileOutputStream raw = new FileOutputStream(PrivateFiles.recreate(file).toFile())) {
      SnapshotSummary plain;
      try (OutputStream sealed = sealing.over(file, new Unclosed(raw))) {
        plain = content.writeTo(sealed);
      }
      raw.getFD().sync();
      return new SnapshotSummary(
          plain.clusterId(),
          plain.epoch(),
          plain.applied(),
          plain.rows(),
          Files.size(file),
          plain.checksum());
    }
  }

  /** Writes the bytes to a stream, and leaves it open. */
  static SnapshotSummary write(
      View view,
      @Nullable String manifest,
      @Nullable DataKey key,
      OutputStream target,
      Schema schema)
      throws IOException {
    return write(
        SnapshotHeader.of(
            view.cluster(), manifest, key == null ? null : SnapshotHeader.Encryption.of(key)),
        key,
        out -> out.write(view),
        target,
        schema);
  }

  static SnapshotSummary write(
      SnapshotHeader header,
      @Nullable DataKey key,
      Rows content,
      OutputStream target,
      Schema schema)
      throws IOException {
    MessageDigest digest = Sha256.begin();
    Unclosed counted = new Unclosed(target);
    OutputStream body = new DigestOutputStream(counted, digest);
    body.write(header.toBytes());
    DataOutputStream out =
        new DataOutputStream(
            new BufferedOutputStream(
                key == null ? body : new EncryptingOutput(body, key.snapshotKey(header.toBytes())),
                BUFFER_BYTES));
    long rows = content.writeTo(new RowOutput(out, schema));
    out.writeByte(Section.END_TAG);
    out.writeLong(rows);
    out.close(); // Only after success, because it marks the ciphertext as complete.
    byte[] checksum = digest.digest();
    counted.write(checksum);
    return new SnapshotSummary(
        header.clusterId(),
        header.epoch(),
        header.applied(),
        rows,
        counted.sizeBytes,
        HexFormat.of().formatHex(checksum));
  }

  /** Keeps the file open, so that it can be fsynced after the last byte, and counts the bytes. */
  private static final class Unclosed extends FilterOutputStream {

    private long sizeBytes;

    Unclosed(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      out.write(bytes, offset, length);
      sizeBytes += length;
    }

    @Override
    public void close() throws IOException {
      flush();
    }
  }
}
