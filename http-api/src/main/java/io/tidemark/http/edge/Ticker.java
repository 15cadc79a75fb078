package io.tidemark.http.edge;

/** A monotonic clock. */
@FunctionalInterface
public interface Ticker {

  /** Returns nanoseconds since an arbitrary origin. */
  long nanos();
}
