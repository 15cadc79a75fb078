package io.tidemark.core.namespace;

/**
 * The condition for changing a namespace, as in HTTP's {@code If-Match} and {@code If-None-Match:
 * *}.
 */
public sealed interface Precondition {

  /** The change is unconditional. */
  record None() implements Precondition {}

  /** The namespace must not exist (a tombstone doesn't count as existing). */
  record Absent() implements Precondition {}

  /** The namespace must exist with exactly this generation. */
  record AtGeneration(long generation) implements Precondition {}

  /** The namespace must exist. */
  record Present() implements Precondition {}

  static Precondition none() {
    return new None();
  }
}
