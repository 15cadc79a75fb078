package io.tidemark.core.namespace;

/** How the series of a sequence count. */
public enum SeriesCounter {
  /** The template prints the series, and each has its own lines. */
  SEPARATE,
  /** The template prints the series, and all count on one line. */
  SHARED,
  /** Each series has its own counter, and its IDs are bare numbers. */
  UNPRINTED
}
