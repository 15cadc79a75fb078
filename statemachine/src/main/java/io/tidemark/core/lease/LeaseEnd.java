package io.tidemark.core.lease;

import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import java.util.Comparator;

/** Key of the index of leases, ordered by expiry time. */
public record LeaseEnd(long endMillis, NamespaceKey lease) implements Comparable<LeaseEnd> {

  /** Where the index is stored. */
  public static final TableId<LeaseEnd, OneRow> TABLE =
      new TableId<>("lease_ends", 31, FeatureLevel.LEASES, 1_000_000);

  private static final Comparator<LeaseEnd> ORDER =
      Comparator.comparingLong(LeaseEnd::endMillis).thenComparing(LeaseEnd::lease);

  @Override
  public int compareTo(LeaseEnd other) {
    return ORDER.compare(this, other);
  }
}
