package io.tidemark.findings;

import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.node.cluster.peer.LinkState;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Finds broken and lossy links between members that are running. */
final class NetworkFindings {

  /** A link is judged by the responses in both directions. */
  private static final int LINK_RESPONSES = 2 * MemberHealth.RESPONSES;

  /** Fewer late responses are normal, for example after a start. */
  private static final int LATE_MIN = 5;

  /** This many are reported even if all links are alike. */
  private static final int LATE_ANYWAY = 12;

  /** Between those two, a link must be this many times worse than the best one. */
  private static final int WORSE_FACTOR = 3;

  /** Both directions between two members. */
  private record Link(MemberStatus one, MemberStatus other) {

    boolean touches(String member) {
      return one.name().value().equals(member) || other.name().value().equals(member);
    }

    boolean isIn(LinkState state) {
      return one.raft().health().links().get(other.name().value()) == state
          || other.raft().health().links().get(one.name().value()) == state;
    }

    int late() {
      return late(one, other) + late(other, one);
    }

    private static int late(MemberStatus caller, MemberStatus responder) {
      return caller.raft().health().lateResponses().getOrDefault(responder.name().value(), 0);
    }
  }

  private NetworkFindings() {}

  static void add(FindingList found, List<MemberStatus> members) {
    List<MemberStatus> reporting =
        members.stream().filter(member -> !member.raft().health().links().isEmpty()).toList();
    report(
        found,
        Condition.NETWORK_BROKEN,
        reporting,
        linksIn(LinkState.DOWN, reporting),
        (ends, _) -> "Connections between %s fail in one direction or both".formatted(ends),
        "Check that firewalls and routes let every member connect to every other member's Raft"
            + " port");
    report(
        found,
        Condition.NETWORK_BROKEN,
        reporting,
        linksIn(LinkState.LOSES_LARGE_PACKETS, reporting),
        (ends, _) -> "Large packets between %s are lost".formatted(ends),
        "Compare the MTU of the hosts and of any tunnel between them, and let ICMP through");
    reporting.forEach(member -> checkGaveWay(found, member));

    List<MemberStatus> up =
        members.stream().filter(member -> member.state() == MemberStatus.State.UP).toList();
    report(
        found,
        Condition.NETWORK_SLOW,
        up,
        lateLinks(up),
        (ends, links) ->
            "%d%% of the responses between %s are late".formatted(percent(links), ends),
        "Check for packet loss and for a lack of CPU");
    found.otherwiseOk("network", "No member reports a broken link or many late responses");
  }

  private static void checkGaveWay(FindingList found, MemberStatus member) {
    String reason = member.raft().health().gaveWay();
    if (!reason.isEmpty()) {
      found.add(
          Severity.WARNING,
          "network",
          member.name().value(),
          "%s tried to give up leadership in the last ten minutes, because %s"
              .formatted(member.name(), reason),
          "Check its firewall and its MTU. This finding ends by itself");
    }
  }

  /**
   * Names a member if most of its links are bad, and otherwise the link.
   *
   * @param message takes the words for the two ends, and their links
   */
  private static void report(
      FindingList found,
      Condition condition,
      List<MemberStatus> members,
      List<Link> bad,
      BiFunction<String, List<Link>, String> message,
      String advice) {
    List<Link> unexplained = new ArrayList<>(bad);
    for (MemberStatus member : members) {
      String name = member.name().value();
      List<Link> own = bad.stream().filter(link -> link.touches(name)).toList();
      if (own.size() > members.size() / 2) {
        unexplained.removeAll(own);
        found.add(
            Severity.WARNING,
            condition,
            name,
            message.apply(name + " and other members", own),
            advice);
      }
    }
    for (Link link : unexplained) {
      found.add(
          Severity.WARNING,
          condition,
          null,
          message.apply(link.one().name() + " and " + link.other().name(), List.of(link)),
          advice);
    }
  }

  private static List<Link> linksIn(LinkState state, List<MemberStatus> members) {
    return links(members).stream().filter(link -> link.isIn(state)).toList();
  }

  private static List<Link> lateLinks(List<MemberStatus> members) {
    List<Link> links = links(members);
    long best = links.stream().mapToLong(Link::late).min().orElse(0);
    int threshold = Math.clamp(WORSE_FACTOR * best, LATE_MIN, LATE_ANYWAY);
    return links.stream().filter(link -> link.late() >= threshold).toList();
  }

  private static List<Link> links(List<MemberStatus> members) {
    List<Link> links = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      for (MemberStatus other : members.subList(i + 1, members.size())) {
        links.add(new Link(members.get(i), other));
      }
    }
    return links;
  }

  private static int percent(List<Link> links) {
    return 100 * links.stream().mapToInt(Link::late).sum() / (LINK_RESPONSES * links.size());
  }
}
