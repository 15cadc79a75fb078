package io.tidemark.findings;

import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.Member;
import io.tidemark.node.service.ClockOffset;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A disagreement between replicated time and most voters' clocks. It is always critical. */
record TimeFault(Condition condition, String summary, Remedy remedy) {

  static Optional<TimeFault> find(Cluster cluster, List<Member> voters) {
    Instant replicated = cluster.replicatedTime();
    if (replicated == null) {
      return Optional.empty();
    }
    if (cluster.heldTime() != null) {
      return Optional.of(
          new TimeFault(
              Condition.TIME_HELD,
              "replicated time is held at %s, because most voters' clocks have jumped to %s"
                  .formatted(replicated, cluster.heldTime()),
              Remedy.run(
                  "Most changes are refused. Correct the clocks. Only if they are right, as after a"
                      + " pause of their virtual machines, run",
                  "tidemark cluster time accept")));
    }
    return voters.stream()
        .map(Member::clock)
        .filter(Objects::nonNull)
        .sorted()
        .skip(voters.size() / 2)
        .findFirst()
        .map(clock -> new ClockOffset(replicated.toEpochMilli() - clock.toEpochMilli()))
        .filter(lead -> lead.millis() > 0 && lead.isOff())
        .map(lead ->
            new TimeFault(
                Condition.TIME_AHEAD,
                "replicated time is %s most voters' clocks".formatted(lead),
                Remedy.of(
                    "Correct the clocks if they are behind. Until they reach %s, records get that time, and leases and transactions don't expire"
                        .formatted(replicated))));
  }
}
