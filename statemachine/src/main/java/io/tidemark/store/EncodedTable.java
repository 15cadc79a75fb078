package io.tidemark.store;

import io.tidemark.core.state.Table;
import io.tidemark.encoding.EncodedRows;
import io.tidemark.encoding.TableEncoding;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A table of records on top of its encoded rows, inside one transaction. */
final class EncodedTable<K extends Comparable<? super K>, V> implements Table<K, V>, EncodedRows {

  private final Rows.Counted rows;
  private final TableEncoding<K, V> encoding;
  private final LastRecord<V> records;

  EncodedTable(Rows.Counted rows, TableEncoding<K, V> encoding, LastRecord<V> records) {
    this.rows = rows;
    this.encoding = encoding;
    this.records = records;
  }

  @Override
  public @Nullable V get(K key) {
    byte[] record = rows.get(encoding.encodeKey(key));
    return record == null ? null : records.decode(record);
  }

  @Override
  public void scan(K from, BiPredicate<? super K, ? super V> visitor) {
    rows.scan(
        encoding.encodeKey(from),
        (key, record) -> visitor.test(encoding.decodeKey(key), encoding.decode(record)));
  }

  @Override
  public void scanKeys(K from, Predicate<? super K> visitor) {
    rows.scan(encoding.encodeKey(from), (key, _) -> visitor.test(encoding.decodeKey(key)));
  }

  @Override
  public void scanAll(BiPredicate<? super K, ? super V> visitor) {
    rows.scanAll((key, record) -> visitor.test(encoding.decodeKey(key), encoding.decode(record)));
  }

  @Override
  public void scanUnordered(
      K first,
      @Nullable K from,
      Predicate<? super K> group,
      BiPredicate<? super K, ? super V> visitor) {
    rows.scanUnordered(
        encoding.encodeKey(first),
        from == null ? null : encoding.encodeKey(from),
        (key, record) -> {
          K decoded = encoding.decodeKey(key);
          return group.test(decoded) && visitor.test(decoded, encoding.decode(record));
        });
  }

  @Override
  public String scanOrder() {
    return rows.scanOrder();
  }

  @Override
  public void forEachEncoded(BiConsumer<byte[], byte[]> visitor) {
    rows.scanAll((key, record) -> {
      visitor.accept(key, record);
      return true;
    });
  }

  @Override
  public long rows() {
    return rows.count();
  }

  @Override
  public void put(K key, V value) {
    rows.put(encoding.encodeKey(key), encoding.encode(value));
  }

  @Override
  public void delete(K key) {
    rows.delete(encoding.encodeKey(key));
  }
}
