package io.tidemark.store;

import java.util.Arrays;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A table whose lower keys are in one store, and whose other keys are in another. */
final class SplitRows implements Rows {

  private final Rows lower;
  private final byte[] firstUpperKey;
  private final Rows upper;

  SplitRows(Rows lower, byte[] firstUpperKey, Rows upper) {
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
      scanBoth(lowerVisitor -> lower.scan(from, lowerVisitor), visitor);
    }
  }

  @Override
  public void scanAll(BiPredicate<byte[], byte[]> visitor) {
    scanBoth(lower::scanAll, visitor);
  }

  private void scanBoth(
      Consumer<BiPredicate<byte[], byte[]>> scanLower, BiPredicate<byte[], byte[]> visitor) {
    boolean[] more = {true};
    scanLower.accept(
        (key, value) -> {
          more[0] = visitor.test(key, value);
          return more[0];
        });
    if (more[0]) {
      upper.scanAll(visitor);
    }
  }

  private Rows part(byte[] key) {
    return isUpper(key) ? upper : lower;
  }

  private boolean isUpper(byte[] key) {
    return Arrays.compareUnsigned(key, firstUpperKey) >= 0;
  }
}
