package io.tidemark.store;

import java.util.Arrays;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A table whose lower keys are in one store, and whose other keys are in another. */
final class SplitRows implements Rows.Counted {

  private final Counted lower;
  private final byte[] firstUpperKey;
  private final Counted upper;

  SplitRows(Counted lower, byte[] firstUpperKey, Counted upper) {
    this.lower = lower;
    this.firstUpperKey = firstUpperKey;
    this.upper = upper;
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    return part(key).get(key);
  }

  @Override
  public void put(byte[] key, byte[] value) {
    part(key).put(key, value);
  }

  @Override
  public void delete(byte[] key) {
    part(key).delete(key);
  }

  @Override
  public long count() {
    return lower.count() + upper.count();
  }

  @Override
  public void scan(byte[] from, BiPredicate<byte[], byte[]> visitor) {
    if (isUpper(from)) {
      upper.scan(from, visitor);
    } else {
      scanBoth(rows -> lower.scan(from, rows), upper::scanAll, visitor);
    }
  }

  @Override
  public void scanAll(BiPredicate<byte[], byte[]> visitor) {
    scanBoth(lower::scanAll, upper::scanAll, visitor);
  }

  @Override
  public void scanUnordered(
      byte[] first, byte @Nullable [] from, BiPredicate<byte[], byte[]> visitor) {
    if (isUpper(from == null ? first : from)) {
      upper.scanUnordered(first, from, visitor);
    } else {
      scanBoth(
          rows -> lower.scanUnordered(first, from, rows),
          rows -> upper.scanUnordered(lowestUpperKey(first), null, rows),
          visitor);
    }
  }

  /** Pads the boundary to a key's length, because an encrypted part reads a whole prefix. */
  private byte[] lowestUpperKey(byte[] key) {
    return Arrays.copyOf(firstUpperKey, key.length);
  }

  @Override
  public String scanOrder() {
    return upper.scanOrder();
  }

  private static void scanBoth(
      Consumer<BiPredicate<byte[], byte[]>> scanLower,
      Consumer<BiPredicate<byte[], byte[]>> scanUpper,
      BiPredicate<byte[], byte[]> visitor) {
    boolean[] more = {true};
    scanLower.accept((key, value) -> {
      more[0] = visitor.test(key, value);
      return more[0];
    });
    if (more[0]) {
      scanUpper.accept(visitor);
    }
  }

  private Rows part(byte[] key) {
    return isUpper(key) ? upper : lower;
  }

  private boolean isUpper(byte[] key) {
    return Arrays.compareUnsigned(key, firstUpperKey) >= 0;
  }
}
