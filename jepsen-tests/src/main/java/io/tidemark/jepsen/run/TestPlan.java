package io.tidemark.jepsen.run;

import io.tidemark.jepsen.nemesis.Fault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One test.
 *
 * @param workload the name of what clients do
 * @param faults the faults to pick from; empty for a run without faults
 * @param inOrder whether they are injected in order instead of randomly
 * @param faultsMin the test continues until this many faults, even if its time is up
 * @param faultsMax the test ends after this many faults, even if time remains
 * @param calm the minimum quiet period before each fault
 * @param lasts how long clients run
 * @param voters nodes of the cluster
 * @param issuers nodes without a disk or a vote, which clients use too
 * @param peerTls whether nodes require TLS of one another
 * @param encryption whether and when the cluster is encrypted
 * @param sessionsPerNode clients of each node
 * @param rate calls per second that each client makes, unless responses are slower
 * @param seed the seed of all random choices
 * @param distribution directory of the packaged distribution
 * @param mutant directory of classes that override the distribution's; null for none
 */
public record TestPlan(
    String workload,
    List<Fault> faults,
    boolean inOrder,
    int faultsMin,
    int faultsMax,
    Duration calm,
    Duration lasts,
    int voters,
    int issuers,
    boolean peerTls,
    Encryption encryption,
    int sessionsPerNode,
    double rate,
    long seed,
    Path distribution,
    @Nullable Path mutant) {

  /** Long enough for nodes to serve again, but not to reserve much. */
  public static final Duration USUAL_CALM = Duration.ofSeconds(2);

  private static final Duration CALM_MAX = Duration.ofMinutes(10);
  private static final int ISSUERS_MAX = 20;

  public TestPlan {
    faults = List.copyOf(faults);
    if (issuers < 0 || issuers > ISSUERS_MAX) {
      throw new IllegalArgumentException(
          "a test has 0 to %d issuers, not %d".formatted(ISSUERS_MAX, issuers));
    }
    if (calm.isNegative() || calm.compareTo(CALM_MAX) > 0) {
      throw new IllegalArgumentException(
          "the quiet period before a fault must be between 0 and %d s, not %s"
              .formatted(CALM_MAX.toSeconds(), calm));
    }
    if ((voters != 1 && voters < 3) || sessionsPerNode < 1 || rate <= 0) {
      throw new IllegalArgumentException(
          "a test needs 1 or at least 3 nodes, a client and a rate above 0, not %d, %d and %s"
              .formatted(voters, sessionsPerNode, rate));
    }
  }

  boolean allowsAnotherFault(int injected, boolean timeIsUp) {
    return injected < faultsMax && (injected < faultsMin || !timeIsUp);
  }

  boolean needs(Fault.Need need) {
    return faults.stream().anyMatch(fault -> fault.need() == need);
  }

  boolean sickens() {
    return faults.stream().anyMatch(fault -> fault.need().sickens());
  }

  /** Returns the {@code test} options that reproduce the same faults, victims and clients. */
  String options() {
    return "--workload %s --faults %s%s%s --faults-max %d --calm %d --time %d --nodes %d%s%s%s --clients %d --rate %s --seed %d"
        .formatted(
            workload,
            faults.isEmpty() ? "none" : String.join(",", faults.stream().map(Fault::name).toList()),
            inOrder ? " --in-order" : "",
            faultsMin == 0 ? "" : " --faults-min " + faultsMin,
            faultsMax,
            calm.toSeconds(),
            lasts.toSeconds(),
            voters,
            issuers == 0 ? "" : " --issuers " + issuers,
            peerTls ? "" : " --no-peer-tls",
            encryption == Encryption.OFF ? "" : " --encryption " + encryption,
            sessionsPerNode,
            rate,
            seed);
  }

  /** Returns the faults' names in a form suitable for a folder name. */
  public String faultsText() {
    return switch (faults.size()) {
      case 0 -> "none";
      case 1, 2, 3 -> String.join("+", faults.stream().map(Fault::name).toList());
      default -> "mix";
    };
  }
}
