package io.tidemark.core.register;

import io.tidemark.core.value.NamespaceKey;
import java.util.Comparator;

/** Key of a namespace's next {@link RetentionSweep}: when it is due, in replicated time. */
public record SweepKey(long dueMillis, NamespaceKey namespace) implements Comparable<SweepKey> {

  private static final Comparator<SweepKey> ORDER =
      Comparator.comparingLong(SweepKey::dueMillis).thenComparing(SweepKey::namespace);

  @Override
  public int compareTo(SweepKey other) {
    return ORDER.compare(this, other);
  }
}
