package io.tidemark.node.cluster.leadership;

import io.tidemark.node.cluster.peer.MemberHealth;
import java.util.Map;

/** Creates reports of members whose links are not known yet, and that have no other trouble. */
final class HealthReports {

  private HealthReports() {}

  static MemberHealth of(
      long appliedIndex,
      boolean working,
      String stall,
      String slowness,
      long logWaitMillis,
      Map<String, Integer> lateResponses) {
    return new MemberHealth(
        appliedIndex,
        working,
        stall,
        slowness,
        logWaitMillis,
        lateResponses,
        Map.of(),
        "",
        0,
        "",
        0);
  }
}
