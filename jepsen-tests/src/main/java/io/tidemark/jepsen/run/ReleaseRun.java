package io.tidemark.jepsen.run;

import static io.tidemark.jepsen.run.ReleaseRequirement.atLeast;

import io.tidemark.jepsen.checker.Verdict;
import io.tidemark.jepsen.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * One of the runs that a release must pass.
 *
 * @param name the name on the command line
 * @param workload what clients do
 * @param nodes how many form the cluster
 * @param issuers nodes without a disk or a vote
 * @param peerTls whether they require TLS of one another
 * @param encryption whether and when the cluster is encrypted
 * @param faults in turn; 'mix' picks randomly from all
 * @param faultsMax the run ends after this many faults
 * @param calm the minimum quiet period before each fault
 * @param minutesMax the run ends after this many minutes, once it has had its {@link #faultsMin}
 * @param clients clients per node
 * @param rate calls per second of each client
 * @param demands requirements in addition to valid verdicts
 */
record ReleaseRun(
    String name,
    String workload,
    int nodes,
    int issuers,
    boolean peerTls,
    Encryption encryption,
    List<String> faults,
    int faultsMax,
    Duration calm,
    int minutesMax,
    int clients,
    double rate,
    List<ReleaseRequirement> demands) {

  /** Precedes the run's name at the end of its folder's name. */
  static final String FOLDER = "release-";

  static final int NODES = 3;
  static final int CLIENTS = 4;
  static final double RATE = 10;

  /** A quiet period long enough for a node to measure demand again and reserve for it. */
  static final Duration DEMAND_KNOWN = Duration.ofSeconds(10);

  ReleaseRun {
    faults = List.copyOf(faults);
    demands = List.copyOf(demands);
  }

  /** Whether all figures are as demanded. */
  boolean isMet(List<Verdict> verdicts) {
    return demands.stream().allMatch(demand -> demand.isMet(verdicts));
  }

  static List<ReleaseRun> all() {
    return Stream.concat(SickRuns.all().stream(), GeneralRuns.all().stream()).toList();
  }

  /** Returns the required total of faults, or 0. A slow machine needs longer to inject them. */
  int faultsMin() {
    return demands.stream()
        .filter(demand -> demand.figure().equals("faults"))
        .mapToInt(demand -> (int) demand.bound())
        .max()
        .orElse(0);
  }

  static ReleaseRun usual(
      String name, int count, List<String> faults, ReleaseRequirement... demands) {
    List<ReleaseRequirement> all = new ArrayList<>();
    int rounds = count / faults.size();
    faults.stream()
        .distinct()
        .map(fault ->
            atLeast("recovery", "faults." + fault, rounds * Collections.frequency(faults, fault)))
        .forEach(all::add);
    Collections.addAll(all, demands);
    return new ReleaseRun(
        name,
        Workloads.ALL,
        NODES,
        0,
        true,
        Encryption.OFF,
        faults,
        count,
        TestPlan.USUAL_CALM,
        90,
        CLIENTS,
        RATE,
        all);
  }

  ReleaseRun withRate(double newRate) {
    return new ReleaseRun(
        name,
        workload,
        nodes,
        issuers,
        peerTls,
        encryption,
        faults,
        faultsMax,
        calm,
        minutesMax,
        clients,
        newRate,
        demands);
  }

  ReleaseRun withCalm(Duration longer) {
    return new ReleaseRun(
        name,
        workload,
        nodes,
        issuers,
        peerTls,
        encryption,
        faults,
        faultsMax,
        longer,
        minutesMax,
        clients,
        rate,
        demands);
  }

  ReleaseRun of(String newWorkload, int voters) {
    return of(newWorkload, voters, issuers, clients);
  }

  ReleaseRun of(String newWorkload, int voters, int issuerNodes, int clientsPerNode) {
    return new ReleaseRun(
        name,
        newWorkload,
        voters,
        issuerNodes,
        peerTls,
        encryption,
        faults,
        faultsMax,
        calm,
        minutesMax,
        clientsPerNode,
        rate,
        demands);
  }

  ReleaseRun withoutTls() {
    return new ReleaseRun(
        name + "-no-tls",
        workload,
        nodes,
        issuers,
        false,
        encryption,
        faults,
        faultsMax,
        calm,
        minutesMax,
        clients,
        rate,
        demands);
  }

  ReleaseRun encrypted(String newName, Encryption when, int changesMin) {
    List<ReleaseRequirement> all = new ArrayList<>(demands);
    all.add(atLeast("encryption", "completed_under_load", changesMin));
    return new ReleaseRun(
        newName,
        workload,
        nodes,
        issuers,
        peerTls,
        when,
        faults,
        faultsMax,
        calm,
        minutesMax,
        clients,
        rate,
        all);
  }
}
