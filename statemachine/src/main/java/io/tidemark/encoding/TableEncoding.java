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
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.window.WorkerClass;
import io.tidemark.core.window.WorkerKey;
import io.tidemark.core.window.WorkerRecord;
import java.util.function.BiConsumer;
import java.util.function.Function;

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
          NamespaceRecord.TABLE,
          TableEncoding::writeNameKey,
          TableEncoding::readNameKey,
          RecordEncoding::writeNamespace,
          RecordEncoding::readNamespace);

  public static final TableEncoding<LineKey, LineRecord> LINES =
      new TableEncoding<>(
          LineRecord.TABLE,
          TableEncoding::writeLineKey,
          TableEncoding::readLineKey,
          RecordEncoding::writeLine,
          RecordEncoding::readLine);

  public static final TableEncoding<RangeKey, RangeRecord> RANGES =
      new TableEncoding<>(
          RangeRecord.TABLE,
          TableEncoding::writeRangeKey,
          TableEncoding::readRangeKey,
          RecordEncoding::writeRange,
          RecordEncoding::readRange);

  public static final TableEncoding<IncarnationNumber, IncarnationRecord> INCARNATIONS =
      new TableEncoding<>(
          IncarnationRecord.TABLE,
          TableEncoding::writeIncarnationKey,
          TableEncoding::readIncarnationKey,
          RecordEncoding::writeIncarnation,
          RecordEncoding::readIncarnation);

  public static final TableEncoding<WorkerKey, WorkerRecord> WORKERS =
      new TableEncoding<>(
          WorkerRecord.TABLE,
          (out, key) ->
              out.cluster()
                  .number(key.workerClass().timeUnitMillis(), Short.BYTES)
                  .number(key.workerClass().workerBits(), Byte.BYTES)
                  .number(key.number(), Integer.BYTES),
          TableEncoding::readWorkerKey,
          RecordEncoding::writeWorker,
          RecordEncoding::readWorker);

  private final TableId<K, V> id;
  private final BiConsumer<KeyWriter, K> keyWriting;
  private final Function<KeyReader, K> keyReading;
  private final BiConsumer<CborWriter, V> recordWriting;
  private final Function<CborReader, V> recordReading;

  /**
   * @param id the table
   * @param keyWriting encodes a key, preserving its order
   * @param recordWriting encodes a record, beginning with a version
   */
  TableEncoding(
      TableId<K, V> id,
      BiConsumer<KeyWriter, K> keyWriting,
      Function<KeyReader, K> keyReading,
      BiConsumer<CborWriter, V> recordWriting,
      Function<CborReader, V> recordReading) {
    this.id = id;
    this.keyWriting = keyWriting;
    this.keyReading = keyReading;
    this.recordWriting = recordWriting;
    this.recordReading = recordReading;
  }

  public TableId<K, V> id() {
    return id;
  }

  public byte[] encodeKey(K key) {
    KeyWriter out = new KeyWriter();
    keyWriting.accept(out, key);
    return out.toBytes();
  }

  /**
   * Decodes a key.
   *
   * @throws MalformedEncodingException if the bytes are not a key of this table
   */
  public K decodeKey(byte[] bytes) {
    return KeyReader.decode("a key of table " + id, bytes, keyReading);
  }

  /** Encodes a record deterministically. */
  public byte[] encode(V record) {
    return CborWriter.encode(out -> recordWriting.accept(out, record));
  }

  /**
   * Decodes a record.
   *
   * @throws EncodingException if the bytes are not a record of this table
   */
  public V decode(byte[] bytes) {
    return CborReader.decode("a record of table " + id, bytes, recordReading);
  }

  static void writeNameKey(KeyWriter out, NamespaceKey key) {
    out.text(key.tenant().value()).text(key.name().value());
  }

  static NamespaceKey readNameKey(KeyReader in) {
    return new NamespaceKey(new TenantId(in.text()), new NamespaceName(in.text()));
  }

  static void writeIncarnationKey(KeyWriter out, IncarnationNumber key) {
    out.cluster().number(key.value(), Integer.BYTES);
  }

  static IncarnationNumber readIncarnationKey(KeyReader in) {
    return new IncarnationNumber(in.cluster().number(Integer.BYTES));
  }

  static void writeRangeKey(KeyWriter out, RangeKey key) {
    writeLineKey(out, key.line());
    out.number(key.first(), Long.BYTES);
  }

  static RangeKey readRangeKey(KeyReader in) {
    return new RangeKey(readLineKey(in), in.number(Long.BYTES));
  }

  static void writeLineKey(KeyWriter out, LineKey key) {
    out.text(key.tenant().value())
        .number(key.namespaceNumber(), Long.BYTES)
        .text(key.label().value());
  }

  static LineKey readLineKey(KeyReader in) {
    return new LineKey(new TenantId(in.text()), in.number(Long.BYTES), new PeriodLabel(in.text()));
  }

  private static WorkerKey readWorkerKey(KeyReader in) {
    WorkerClass workerClass =
        new WorkerClass((int) in.cluster().number(Short.BYTES), (int) in.number(Byte.BYTES));
    return new WorkerKey(workerClass, (int) in.number(Integer.BYTES));
  }
}
