package io.tidemark.store;

import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the records of one table and caches the last result, because a busy cluster reads the
 * same rule repeatedly. Thread-safe.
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

  V decode(byte[] bytes) {
    Decoded<V> known = last;
    if (known == null || !Arrays.equals(known.bytes, bytes)) {
      known = new Decoded<>(bytes, decoding.apply(bytes));
      last = known;
    }
    return known.record;
  }
}
