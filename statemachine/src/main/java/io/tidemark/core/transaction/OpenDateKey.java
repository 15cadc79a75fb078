package io.tidemark.core.transaction;

import io.tidemark.core.value.NamespaceKey;
import java.util.Comparator;

/**
 * Key of {@link OpenDates}.
 *
 * @param dated whether the items have a date. Otherwise they got their numbers when they were
 *     opened
 * @param time the date in days since 1970; for undated items, the start of the quarter of an hour
 *     of their opening, in milliseconds
 */
public record OpenDateKey(NamespaceKey namespace, boolean dated, long time)
    implements Comparable<OpenDateKey> {

  private static final Comparator<OpenDateKey> ORDER =
      Comparator.comparing(OpenDateKey::namespace)
          .thenComparing(OpenDateKey::dated)
          .thenComparingLong(OpenDateKey::time);

  @Override
  public int compareTo(OpenDateKey other) {
    return ORDER.compare(this, other);
  }
}
