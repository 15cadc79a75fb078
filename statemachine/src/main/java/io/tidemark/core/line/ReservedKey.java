package io.tidemark.core.line;

import java.util.Comparator;

/**
 * Whom values of a line were given to, and in which minute.
 *
 * @param minute since 1970, by replicated time
 * @param by the principal that asked for them; empty for nodes, which issue them from memory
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
