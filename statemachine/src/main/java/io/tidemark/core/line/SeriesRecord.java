package io.tidemark.core.line;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.ReservedCapacityRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.RequestHash;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A series that has been used.
 *
 * @param number takes the place of the namespace's number in the keys of its lines, so that no rule
 *     ever scans the lines of another series. Namespaces and series draw from the same numbers. On
 *     a shared counter, it is the namespace's number
 */
public record SeriesRecord(String name, long number) {

  /**
   * Where these records are stored. The limit of lines bounds those with their own counter. The
   * others are recorded from {@link FeatureLevel#SHARED_SERIES} on, while there is room.
   */
  public static final TableId<SeriesKey, SeriesRecord> TABLE =
      new TableId<>("series", 46, FeatureLevel.REGISTER, 10_000_000);

  /** The capacity of each series that is reserved for open transactions. */
  public static final TableId<SeriesKey, ReservedCapacityRecord> RESERVED_CAPACITY =
      new TableId<>("series_promised", 53, FeatureLevel.REGISTER, 10_000_000);

  /**
   * Visits the series of a namespace in the store's own order, until the visitor returns false.
   *
   * @param after the hash to continue after; null to start with the first
   */
  public static void scan(
      View view,
      NamespaceRecord namespace,
      @Nullable RequestHash after,
      BiPredicate<RequestHash, SeriesRecord> visitor) {
    view.table(TABLE)
        .scanUnordered(
            new SeriesKey(namespace.tenant(), namespace.number(), RequestHash.LOWEST),
            after == null ? null : new SeriesKey(namespace.tenant(), namespace.number(), after),
            key -> key.namespaceNumber() == namespace.number(),
            (key, series) -> key.series().equals(after) || visitor.test(key.series(), series));
  }
}
