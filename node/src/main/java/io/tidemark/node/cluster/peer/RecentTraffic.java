package io.tidemark.node.cluster.peer;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The busiest namespaces and callers of a process in about the last minute, the busiest first.
 *
 * @param namespaces includes the built-in kinds, whose names begin with {@link #KIND}
 */
public record RecentTraffic(List<Share> namespaces, List<Share> principals) {
  /** The most entries of a list. */
  public static final int SHARES_MAX = 100;

  /** Fewer for an issuer, whose report a voter holds for as long as the issuer's watch waits. */
  public static final int ISSUER_SHARES_MAX = 20;

  /** No namespace's name has a colon. */
  public static final String KIND = "kind:";

  /**
   * The estimated requests of one namespace or principal.
   *
   * @param failed those that got no IDs
   * @param fromMemory those that got IDs without waiting
   * @param waited those that waited, whatever their result
   * @param waitMicros the sum of their waits
   */
  public record Share(
      String tenant,
      String name,
      long requests,
      long ids,
      long failed,
      long fromMemory,
      long waited,
      long waitMicros) {

    /** Returns the sum of both, under this one's name. */
    public Share plus(Share other) {
      return new Share(
          tenant,
          name,
          requests + other.requests,
          ids + other.ids,
          failed + other.failed,
          fromMemory + other.fromMemory,
          waited + other.waited,
          waitMicros + other.waitMicros);
    }

    /** Returns a copy with another name. */
    public Share named(String other) {
      return new Share(tenant, other, requests, ids, failed, fromMemory, waited, waitMicros);
    }
  }

  /** Returns at most this many of each list. */
  public RecentTraffic first(int limit) {
    return new RecentTraffic(
        namespaces.stream().limit(limit).toList(), principals.stream().limit(limit).toList());
  }

  /** Adds up the shares of the same name, and returns those with the most requests. */
  public static List<Share> busiest(Stream<Share> shares, int limit) {
    return shares
        .collect(
            Collectors.toMap(each -> List.of(each.tenant, each.name), each -> each, Share::plus))
        .values()
        .stream()
        .sorted(
            Comparator.comparingLong(Share::requests)
                .thenComparingLong(Share::ids)
                .reversed()
                .thenComparing(Share::tenant)
                .thenComparing(Share::name))
        .limit(limit)
        .toList();
  }
}
