package io.tidemark.core.line;

import java.util.Comparator;

/**
 * Key of a reservation summary: the minute, the line and the caller.
 *
 * @param minute minutes since 1970, in replicated time
 * @param by the caller; empty if a node reserved the values to issue them from memory
 */
public record ReservedKey(long minute, LineKey line, String by) implements Comparable<ReservedKey> {

  private static final Comparator<ReservedKey> ORDER =
      Comparator.comparingLong(ReservedKey::minute)
          .thenComparing(ReservedKey::line)
          .thenComparing(ReservedKey::by);

  @Override
  public int compareTo(ReservedKey other) {
    return ORDER.compare(this, other);
  }
}
