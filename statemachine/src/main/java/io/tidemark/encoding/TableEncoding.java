package io.tidemark.encoding;

import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.core.window.WorkerRecord;

/**
 * Encodes the rows of one table. A key starts with its tenant, or with the empty tenant in a
 * cluster-wide table. Encoded keys, compared as unsigned bytes, sort in the natural order of the
 * key type. A key has at most {@link #KEY_BYTES_MAX} bytes.
 *
 * @param <K> key
 * @param <V> record
 */
public final class TableEncoding<K extends Comparable<? super K>, V> {

  /** The maximum key size, which is LMDB's limit. */
  public static final int KEY_BYTES_MAX = 511;

  public static final TableEncoding<NamespaceKey, NamespaceRecord> NAMESPACES =
      new TableEncoding<>(
          NamespaceRecord.TABLE, RowKeys.NAMESPACE, RecordEncoding.NAMESPACE_RECORD);

  public static final TableEncoding<LineKey, LineRecord> LINES =
      new TableEncoding<>(LineRecord.TABLE, RowKeys.LINE, RecordEncoding.LINE_RECORD);

  public static final TableEncoding<RangeKey, RangeRecord> RANGES =
      new TableEncoding<>(RangeRecord.TABLE, RowKeys.RANGE, RecordEncoding.RANGE_RECORD);

  public static final TableEncoding<IncarnationNumber, IncarnationRecord> INCARNATIONS =
      new TableEncoding<>(
          IncarnationRecord.TABLE, RowKeys.INCARNATION, RecordEncoding.INCARNATION_RECORD);

  public static final TableEncoding<WorkerKey, WorkerRecord> WORKERS =
      new TableEncoding<>(WorkerRecord.TABLE, RowKeys.WORKER, RecordEncoding.WORKER_RECORD);

  private final TableId<K, V> id;
  private final RowKeyCodec<K> keys;
  private final Codec<V> records;
  private final String keyDescription;
  private final String recordDescription;

  TableEncoding(TableId<K, V> id, RowKeyCodec<K> keys, Codec<V> records) {
    this.id = id;
    this.keys = keys;
    this.records = records;
    this.keyDescription = "a key of table " + id;
    this.recordDescription = "a record of table " + id;
  }

  public TableId<K, V> id() {
    return id;
  }

  public byte[] encodeKey(K key) {
    RowKeyWriter out = new RowKeyWriter();
    keys.writer().accept(out, key);
    return out.toBytes();
  }

  /**
   * Decodes a key.
   *
   * @throws MalformedEncodingException if the bytes are not a key of this table
   */
  public K decodeKey(byte[] bytes) {
    return RowKeyReader.decode(keyDescription, bytes, keys.reader());
  }

  /** Encodes a record deterministically. */
  public byte[] encode(V record) {
    return records.encode(record);
  }

  /**
   * Decodes a record.
   *
   * @throws EncodingException if the bytes are not a record of this table
   */
  public V decode(byte[] bytes) {
    return records.decode(recordDescription, bytes);
  }
}
