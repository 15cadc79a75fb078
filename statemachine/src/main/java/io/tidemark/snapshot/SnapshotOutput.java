package io.tidemark.snapshot;

import io.tidemark.core.state.View;
import io.tidemark.core.value.Sha256;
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

/** Writes the bytes of a snapshot: header, rows, count of rows, SHA-256 over all of these. */
final class SnapshotOutput {

  private static final int BUFFER_BYTES = 1 << 16;

  private SnapshotOutput() {}

  /** Writes and syncs the file, not its directory. */
  static SnapshotSummary write(View view, Path file, Sealing sealing, Schema schema)
      throws IOException {
    SnapshotHeader header = SnapshotHeader.of(view.cluster());
    MessageDigest digest = Sha256.begin();
    long rows;
    byte[] checksum;
    try (FileOutputStream raw = new FileOutputStream(PrivateFiles.recreate(file).toFile())) {
      try (OutputStream sealed = sealing.over(file, new Unclosed(raw))) {
        DataOutputStream out =
            new DataOutputStream(
                new BufferedOutputStream(new DigestOutputStream(sealed, digest), BUFFER_BYTES));
        header.write(out);
        rows = new RowOutput(out, schema).write(view);
        out.writeByte(Section.END_TAG);
        out.writeLong(rows);
        out.flush();
        checksum = digest.digest();
        sealed.write(checksum);
      }
      raw.getFD().sync();
    }
    return new SnapshotSummary(
        header.clusterId(),
        header.epoch(),
        header.applied(),
        rows,
        Files.size(file),
        HexFormat.of().formatHex(checksum));
  }

  /** Keeps the file open, so that it can be fsynced after the last byte. */
  private static final class Unclosed extends FilterOutputStream {

    Unclosed(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      out.write(bytes, offset, length);
    }

    @Override
    public void close() throws IOException {
      flush();
    }
  }
}
