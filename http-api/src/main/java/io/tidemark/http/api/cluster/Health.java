package io.tidemark.http.api.cluster;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.operate.ClusterObservation;
import java.util.List;

/**
 * The health of one node.
 *
 * @param status matches the HTTP status: up, down
 * @param node the node's name
 * @param live whether the process is live
 * @param ready whether the node can issue IDs
 * @param checks the individual checks
 */
public record Health(
    String status, String node, boolean live, boolean ready, List<HealthCheck> checks) {

  /**
   * The result of one check.
   *
   * @param name the name of the check
   * @param ok whether the check passed
   * @param detail what the check found
   */
  public record HealthCheck(String name, boolean ok, String detail) {}

  /** Converts the node's result. */
  public static Health of(boolean up, NodeName node, ClusterObservation.Health health) {
    return new Health(
        up ? "up" : "down",
        node.value(),
        health.live(),
        health.ready(),
        health.checks().stream()
            .map(check -> new HealthCheck(check.name(), check.ok(), check.detail()))
            .toList());
  }
}
