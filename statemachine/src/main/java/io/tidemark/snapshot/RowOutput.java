package io.tidemark.snapshot;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.View;
import io.tidemark.encoding.RecordEncoding;
import io.tidemark.encoding.Schema;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Writes all rows of a view: each is its table's tag (1 byte), the length of the key (2 bytes), the
 * key, the length of the record (4 bytes), and the record; numbers are big-endian.
 */
final class RowOutput {

  /** The size of a row's tag and lengths. */
  static final int FRAME_BYTES = Byte.BYTES + Short.BYTES + Integer.BYTES;

  private final DataOutputStream out;
  private final Schema schema;
  private long rows;

  RowOutput(DataOutputStream out, Schema schema) {
    this.out = out;
    this.schema = schema;
  }

  /** Writes the tables' rows, then the cluster record. Returns the number of table rows. */
  long write(View view) throws IOException {
    try {
      for (Section<?, ?> section : Section.of(schema)) {
        section.forEach(view, (key, record) -> writeRow(section.tag(), key, record));
      }
      return finish(view.cluster());
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Writes the cluster record. Returns the number of rows before it. */
  long finish(ClusterRecord cluster) {
    long tableRows = rows;
    writeRow(Schema.CLUSTER_TAG, RecordEncoding.clusterKey(), RecordEncoding.encode(cluster));
    return tableRows;
  }

  void flush() {
    try {
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void writeRow(int tag, byte[] key, byte[] record) {
    try {
      out.writeByte(tag);
      out.writeShort(key.length);
      out.write(key);
      out.writeInt(record.length);
      out.write(record);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    rows++;
  }
}
