package io.tidemark.core.value;

/**
 * The condition for changing a namespace, as in HTTP's {@code If-Match} and {@code If-None-Match:
 * *}. It also serves tenants and token issuers, whose generation is a fingerprint of their
 * settings.
 */
public sealed interface Precondition {

  /** The change is unconditional. */
  record None() implements Precondition {}

  /** The namespace must not exist (a tombstone doesn't count as existing). */
  record Absent() implements Precondition {}

  /**
   * The namespace must not exist, and must not have existed since it was read.
   *
   * @param generation that of its tombstone; 0 for a name that was never used
   */
  record AbsentSince(long generation) implements Precondition {}

  /** The namespace must exist with exactly this generation. */
  record AtGeneration(long generation) implements Precondition {}

  /** The namespace must exist. */
  record Present() implements Precondition {}

  /** Returns the lowest feature level that supports it. */
  default int featureLevel() {
    return this instanceof AbsentSince ? FeatureLevel.KEPT_FIELDS : 1;
  }

  static Precondition none() {
    return new None();
  }
}
