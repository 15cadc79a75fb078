package io.tidemark.tools.cluster;

import io.tidemark.tools.cluster.ClusterRoster.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Decides in which order a rolling restart takes the nodes, and what it waits for. */
record RestartRules(ClusterRoster roster) {

  /**
   * Voters that can't write the archive come first, because the restart may correct them, and among
   * them those that don't serve anyway. Otherwise the leader is last, so leadership moves only
   * once.
   */
  List<String> order() {
    return roster.members().stream()
        .sorted(
            Comparator.comparing((Entry member) -> !member.lacksArchive())
                .thenComparing(member -> member.lacksArchive() && member.isReady())
                .thenComparing(member -> member.name().equals(roster.leader()))
                .thenComparing(Entry::name))
        .map(Entry::name)
        .toList();
  }

  /** Returns why a node must not be stopped yet. */
  List<String> beforeRestart(Entry node) {
    // While the leader can't write the archive, nodes may only get ready through this restart.
    boolean repairs =
        node.lacksArchive()
            && roster.member(roster.leader()).filter(Entry::lacksArchive).isPresent();
    List<String> problems = unhealthy(!repairs);
    if (node.isVoter() && !node.lacksArchive() && otherVoters(node).allMatch(Entry::lacksArchive)) {
      otherVoters(node).map(RestartRules::archiveProblem).forEach(problems::add);
    }
    return problems;
  }

  /** A node refuses to drain unless it and another voter serve, which must not hold up a repair. */
  boolean drains(Entry node) {
    return !node.lacksArchive() || (node.isReady() && otherVoters(node).anyMatch(Entry::isReady));
  }

  /** Returns why the restart of a node is not complete. */
  List<String> afterRestart(Entry before, Entry node) {
    List<String> problems = unhealthy(true);
    // If all nodes serve through an outage of the whole store, a restart makes nothing worse.
    boolean outage = before.lacksArchive() && otherVoters(node).allMatch(Entry::lacksArchive);
    if (node.isReady() && node.incarnation() <= before.incarnation()) {
      problems.addFirst("%s still runs as before".formatted(node.name()));
    } else if (node.lacksArchive() && !(outage && problems.isEmpty())) {
      problems.addFirst(archiveProblem(node));
    }
    return problems;
  }

  static String archiveProblem(Entry member) {
    return "%s can't write the archive: %s".formatted(member.name(), member.archiveFault());
  }

  private List<String> unhealthy(boolean mustServe) {
    List<String> problems = new ArrayList<>();
    for (Entry member : roster.members()) {
      String reason = member.unhealthyReason(mustServe);
      if (!reason.isEmpty()) {
        problems.add(member.name() + " " + reason);
      }
    }
    return problems;
  }

  private Stream<Entry> otherVoters(Entry node) {
    return roster.members().stream().filter(member -> member.isVoter() && !member.equals(node));
  }
}
