package io.tidemark.core.lease;

import io.tidemark.core.value.NamespaceKey;
import java.util.Comparator;

/** Key of a worker number of a pool. */
public record PoolNumberKey(NamespaceKey pool, int number) implements Comparable<PoolNumberKey> {

  private static final Comparator<PoolNumberKey> ORDER =
      Comparator.comparing(PoolNumberKey::pool).thenComparingInt(PoolNumberKey::number);

  @Override
  public int compareTo(PoolNumberKey other) {
    return ORDER.compare(this, other);
  }
}
