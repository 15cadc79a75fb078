package io.tidemark.http.api.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tidemark.node.cluster.peer.RecentTraffic;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The namespaces or API keys with the most requests for IDs in about the last minute. The numbers
 * of a busy node are estimates.
 *
 * @param time when the node that served this request collected the counts
 * @param nodes how many members and issuers have reported
 * @param busiest up to 20, the busiest first
 */
public record Busiest(Instant time, long nodes, List<TrafficShare> busiest) {

  /** What to group the requests by. */
  public enum TrafficGrouping {
    NAMESPACE,
    KEY
  }

  /**
   * The requests of one namespace, built-in kind or caller.
   *
   * @param tenant the tenant that the requests acted in
   * @param namespace the namespace, if they are grouped by that
   * @param kind the kind, for requests that named no namespace
   * @param principal the caller, if they are grouped by key; absent for callers without one
   * @param description the description of the caller's key, if you may see it
   * @param requests how many there were. Pipelined increments of one Redis key count as one
   * @param ids how many IDs they got, including replayed ones
   * @param failed how many were refused or failed
   * @param fromMemory how many got their IDs from the node's memory, without waiting
   * @param meanWaitMicros the mean wait of those that waited; null if none did
   */
  public record TrafficShare(
      String tenant,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String namespace,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String kind,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String principal,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String description,
      long requests,
      long ids,
      long failed,
      long fromMemory,
      @Nullable Long meanWaitMicros) {

    /** Converts the share of a namespace or a kind. */
    public static TrafficShare ofNamespace(RecentTraffic.Share share) {
      String name = share.name();
      return name.startsWith(RecentTraffic.KIND)
          ? of(share, null, name.substring(RecentTraffic.KIND.length()), null, null)
          : of(share, name, null, null, null);
    }

    /** Converts the share of a principal. */
    public static TrafficShare ofPrincipal(
        RecentTraffic.Share share, @Nullable String description) {
      return of(share, null, null, share.name().isEmpty() ? null : share.name(), description);
    }

    private static TrafficShare of(
        RecentTraffic.Share share,
        @Nullable String namespace,
        @Nullable String kind,
        @Nullable String principal,
        @Nullable String description) {
      return new TrafficShare(
          share.tenant(),
          namespace,
          kind,
          principal,
          description,
          share.requests(),
          share.ids(),
          share.failed(),
          share.fromMemory(),
          share.waited() == 0 ? null : share.waitMicros() / share.waited());
    }
  }
}
