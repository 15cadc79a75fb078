package io.tidemark.node.support;

import java.util.function.LongSupplier;

/** A monotonic clock. Readings may overflow, so compare them only by their difference. */
@FunctionalInterface
public interface Ticker extends LongSupplier {

  /** Returns nanoseconds since an arbitrary origin. */
  long nanos();

  /** Returns {@link #nanos}, for code that takes its clock as a {@link LongSupplier}. */
  @Override
  default long getAsLong() {
    return nanos();
  }
}
