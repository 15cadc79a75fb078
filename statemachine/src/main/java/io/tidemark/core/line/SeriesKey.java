package io.tidemark.core.line;

import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.Comparator;
import java.util.List;

/** Key of a series: the tenant, the namespace's number, and the hash of the series' name. */
public record SeriesKey(TenantId tenant, long namespaceNumber, RequestHash series)
    implements Comparable<SeriesKey> {

  private static final Comparator<SeriesKey> ORDER =
      Comparator.comparing(SeriesKey::tenant)
          .thenComparingLong(SeriesKey::namespaceNumber)
          .thenComparing(SeriesKey::series);

  public static SeriesKey of(TenantId tenant, long namespaceNumber, String series) {
    return new SeriesKey(tenant, namespaceNumber, hashOf(series));
  }

  public static RequestHash hashOf(String series) {
    return RequestHash.of(List.of(series));
  }

  @Override
  public int compareTo(SeriesKey other) {
    return ORDER.compare(this, other);
  }
}
