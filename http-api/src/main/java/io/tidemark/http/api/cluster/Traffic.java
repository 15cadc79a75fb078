package io.tidemark.http.api.cluster;

import io.tidemark.node.cluster.peer.NodeTraffic;
import io.tidemark.node.cluster.peer.TrafficCounts;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counters of issued IDs. A rate is the difference between two responses.
 *
 * @param time when the node that served this request collected the counters
 * @param nodes the members that responded, and the issuers that report to them
 */
public record Traffic(Instant time, List<NodeCounters> nodes) {

  /**
   * What a process has issued since it started.
   *
   * @param name the node's name, which several issuers may share
   * @param role voter, listener or issuer
   * @param incarnation identifies an issuer's process; null for a member
   * @param time when it read its counters, by its own clock; an issuer's are up to a second old
   * @param ids how many IDs it has issued
   * @param requests how many requests got them
   * @param errors how many other requests for IDs failed with a 5xx status
   * @param latencyBuckets the requests by how long they waited for the cluster, in ascending order
   */
  public record NodeCounters(
      String name,
      String role,
      @Nullable Long incarnation,
      Instant time,
      long ids,
      long requests,
      long errors,
      List<LatencyBucket> latencyBuckets) {

    private static NodeCounters of(NodeTraffic node) {
      TrafficCounts counts = node.counts();
      return new NodeCounters(
          node.name(),
          node.role(),
          node.incarnation(),
          Instant.ofEpochMilli(counts.clockMillis()),
          counts.ids(),
          counts.requests(),
          counts.errors(),
          counts.waits().stream()
              .map(each -> new LatencyBucket(each.microsMax(), each.count()))
              .toList());
    }
  }

  /**
   * A bucket of a cumulative histogram.
   *
   * @param leMicros the longest wait that counts: 0 for requests served from memory, null for no
   *     limit
   * @param count how many requests waited no longer than that
   */
  public record LatencyBucket(@Nullable Long leMicros, long count) {}

  /** Converts the node's result. */
  public static Traffic of(Instant time, List<NodeTraffic> nodes) {
    return new Traffic(time, nodes.stream().map(NodeCounters::of).toList());
  }
}
