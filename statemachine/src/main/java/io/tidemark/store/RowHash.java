package io.tidemark.store;

import io.tidemark.encoding.TableEncoding;
import java.util.random.RandomGenerator;

/**
 * A 96-bit hash of a row's table and key.
 *
 * @param high its upper half is never 0
 */
record RowHash(long high, int low) {

  /**
   * A randomly chosen hash function. Whatever keys the callers choose, two of them collide with a
   * probability of 2<sup>-96</sup>: it consists of three multilinear hashes of 32 bits, which are
   * strongly universal (Lemire and Kaser, "Strongly universal string hashing is fast"). A
   * cryptographic hash would cost as much as the read that it protects. Thread-safe.
   */
  static final class Function {

    /** For a constant, the tag and the length, and each four bytes of a key. */
    private static final int TERMS = 2 + Math.ceilDiv(TableEncoding.KEY_BYTES_MAX, Integer.BYTES);

    private final long[] factors;

    Function(RandomGenerator random) {
      this.factors = random.longs(3L * TERMS).toArray();
    }

    RowHash of(int tag, byte[] key) {
      long word = (long) tag << Short.SIZE | key.length;
      long first = factors[0] + factors[3] * word;
      long second = factors[1] + factors[4] * word;
      long third = factors[2] + factors[5] * word;
      for (int at = 0, term = 6; at < key.length; term += 3) {
        word = 0;
        for (int end = Math.min(at + Integer.BYTES, key.length); at < end; at++) {
          word = word << Byte.SIZE | Byte.toUnsignedLong(key[at]);
        }
        first += factors[term] * word;
        second += factors[term + 1] * word;
        third += factors[term + 2] * word;
      }
      // Without mixing, consecutive keys could form long runs in a table with linear probing.
      long high = TableTotals.mix(first >>> Integer.SIZE << Integer.SIZE | second >>> Integer.SIZE);
      return new RowHash(high >>> Integer.SIZE == 0 ? ~high : high, (int) (third >>> Integer.SIZE));
    }
  }
}
