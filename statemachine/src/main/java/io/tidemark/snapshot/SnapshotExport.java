package io.tidemark.snapshot;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Sha256;
import io.tidemark.crypto.Chunks;
import io.tidemark.encoding.Schema;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Converts a snapshot of either format, with its checkpoint, to a logical one. */
public final class SnapshotExport implements LogicalBackup {

  private final SnapshotSource source;
  private final SnapshotHeader header;
  private final long sizeBytes;
  private final long temporaryBytes;

  private SnapshotExport(
      SnapshotSource source, SnapshotHeader header, long sizeBytes, long temporaryBytes) {
    this.source = source;
    this.header = header;
    this.sizeBytes = sizeBytes;
    this.temporaryBytes = temporaryBytes;
  }

  /**
   * Verifies the snapshot file and opens its checkpoint, without reading the history's rows. The
   * caller keeps the files unchanged until the export is written.
   *
   * @throws BrokenSnapshotException if the snapshot is invalid
   */
  public static SnapshotExport of(SnapshotSource source) throws IOException {
    SnapshotInput.requireIntact(source);
    SnapshotHeader header = SnapshotInput.header(source);
    String manifest = header.manifest();
    if (manifest == null) {
      return new SnapshotExport(source, header, source.sizeBytes(), 0);
    }
    try (SnapshotHistory history =
        SnapshotHistory.open(
            source, manifest, header.applied().index(), SnapshotInput.keyOf(source, header))) {
      long storedBytes = source.sizeBytes() - header.toBytes().length - Sha256.BYTES;
      long rowBytes = header.encryption() == null ? storedBytes : Chunks.plainBytes(storedBytes);
      return new SnapshotExport(
          source,
          header,
          header.logical().toBytes().length
              + rowBytes
              + history.sizeBytes(Schema.CURRENT)
              + Sha256.BYTES,
          history.sortBytes(Schema.CURRENT));
    }
  }

  @Override
  public String clusterId() {
    return header.clusterId();
  }

  @Override
  public LogPosition applied() {
    return header.applied();
  }

  @Override
  public long sizeBytes() {
    return sizeBytes;
  }

  @Override
  public long temporaryBytes() {
    return temporaryBytes;
  }

  @Override
  public SnapshotSummary writeTo(OutputStream out) throws IOException {
    return SnapshotOutput.write(header.logical(), null, this::copyRows, out, Schema.CURRENT);
  }

  private long copyRows(RowOutput out) throws IOException {
    SnapshotInput.Rows copy =
        new SnapshotInput.Rows() {
          @Override
          public void add(Section<?, ?> section, byte[] key, byte[] record) {
            out.writeRow(section.tag(), key, record);
          }

          @Override
          public void sorting() {
            out.flush();
          }
        };
    try {
      return out.finish(
          SnapshotInput.read(source, SnapshotInput.Extent.WITH_SORTED_HISTORY, copy, Schema.CURRENT)
              .cluster());
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Does nothing: files are only open during a call. */
  @Override
  public void close() {}
}
