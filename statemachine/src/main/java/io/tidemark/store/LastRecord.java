package io.tidemark.store;

import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the records of one table, but not the same bytes twice in a row: a busy cluster reads the
 * same rule again and again. Safe for use by many threads.
 *
 * @param <V> record, immutable
 */
final class LastRecord<V> {
  private final Function<byte[], V> decoding;
  private volatile @Nullable Decoded<V> last;

  private static final class Decoded<V> {
    final byte[] bytes;
    final V record;

    Decoded(byte[] bytes, V record) {
      this.bytes = bytes;
      this.record = record;
    }
  }

  LastRecord(Function<byte[], V> decoding) {
    this.decoding = decoding;
  }

  /** These bytes are likely to come next; decoded, they would give exactly this record. */
  void expect(byte[] bytes, V record) {
    last = new Decoded<>(bytes, record);
  }

  V decode(byte[] bytes) {
    Decoded<V> known = last;
    if (known == null || !Arrays.equals(known.bytes, bytes)) {
      known = new Decoded<>(bytes, decoding.apply(bytes));
      last = known;
    }
    return known.record;
  }
}
