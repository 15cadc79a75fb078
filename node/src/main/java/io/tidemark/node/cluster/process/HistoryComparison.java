package io.tidemark.node.cluster.process;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.HistoryReport;
import io.tidemark.node.cluster.peer.HistoryReport.Sample;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.Vitals;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the totals of this node's tables, the history and the marks, with the other members' at
 * equal log indexes.
 *
 * <ol>
 *   <li>A node halts if a majority of the voters agree with each other and differ from it. So a
 *       corrupt minority never stops a healthy node.
 *   <li>A voter that was filled from a snapshot doesn't count towards that majority until it has
 *       agreed with all voters, because it shares the sender's mistakes.
 *   <li>Any other difference is reported until a later comparison with that member succeeds.
 * </ol>
 *
 * <p>One thread compares; any thread may read the result.
 */
public final class HistoryComparison {

  private static final Logger LOG = LoggerFactory.getLogger(HistoryComparison.class);

  private final NodeName self;
  private final OwnState state;
  private final FaultHandler faults;
  private volatile List<String> differsFrom = List.of();

  /** Port: this node's side of the comparison. */
  public interface OwnState {

    /** Returns the samples, newest first. */
    List<Sample> samples();

    /** See {@link HistoryReport#copied}. */
    boolean isCopy();

    /** Notes that every voter had the same totals as this node. Must not block. */
    void allAgreedAt(long index);
  }

  public HistoryComparison(NodeName self, OwnState state, FaultHandler faults) {
    this.self = self;
    this.state = state;
    this.faults = faults;
  }

  /** Returns what this node reports to its peers. */
  public HistoryReport report() {
    return new HistoryReport(state.samples(), differsFrom, state.isCopy());
  }

  /**
   * Compares the members' reports. This node's own is taken from the list too, because it dates
   * from the same moment as the others.
   *
   * @param members all members, including those that didn't respond
   */
  public void compare(List<MemberStatus> members) {
    List<Sample> own =
        members.stream()
            .filter(member -> member.name().equals(self))
            .flatMap(member -> reportOf(member).stream())
            .flatMap(report -> report.samples().stream())
            .toList();
    differsFrom =
        members.stream()
            .filter(member -> differs(own, member))
            .map(member -> member.name().value())
            .sorted()
            .toList();
    List<MemberStatus> voters =
        members.stream().filter(member -> member.role() == MemberStatus.Role.VOTER).toList();
    own.stream()
        .filter(sample -> voters.stream().allMatch(voter -> agrees(sample, voter)))
        .findFirst()
        .ifPresent(sample -> state.allAgreedAt(sample.index()));
    own.stream()
        .flatMap(sample -> outvoted(sample, voters).stream())
        .findFirst()
        .ifPresent(faults::halt);
  }

  private static boolean agrees(Sample own, MemberStatus member) {
    return sampleOf(member, own.index())
        .filter(other -> own.differences(other).isEmpty())
        .isPresent();
  }

  /** Compares the newest common sample. Without one, the previous result stands. */
  private boolean differs(List<Sample> own, MemberStatus member) {
    boolean before = differsFrom.contains(member.name().value());
    for (Sample sample : own) {
      Optional<Sample> other = sampleOf(member, sample.index());
      if (other.isEmpty()) {
        continue;
      }
      boolean now = !sample.differences(other.get()).isEmpty();
      if (now && !before) {
        LOG.error(
            "the history of this node differs from that of {} {}; one of them is corrupt, see"
                + " docs/operations/monitoring.md, Comparing replicas",
            member.name(),
            describe(sample, other.get()));
      } else if (before && !now) {
        LOG.info("the history of this node agrees with that of {} again", member.name());
      }
      return now;
    }
    return before;
  }

  /** Returns a fault if a majority of the voters have the same totals, and this node others. */
  private static Optional<Fault> outvoted(Sample own, List<MemberStatus> voters) {
    Map<NodeName, Sample> differing = new TreeMap<>();
    for (MemberStatus voter : voters) {
      reportOf(voter)
          .filter(report -> !report.copied())
          .flatMap(report -> report.at(own.index()))
          .filter(sample -> !own.differences(sample).isEmpty())
          .ifPresent(sample -> differing.put(voter.name(), sample));
    }
    for (Sample candidate : differing.values()) {
      List<NodeName> agreeing =
          differing.entrySet().stream()
              .filter(other -> candidate.differences(other.getValue()).isEmpty())
              .map(Map.Entry::getKey)
              .toList();
      if (2 * agreeing.size() > voters.size()) {
        String detail =
            "the history differs from that of the majority %s %s; keep a copy of this node's data directory, and rejoin it with an empty one"
                .formatted(agreeing, describe(own, candidate));
        return Optional.of(new Fault(Fault.Cause.STATE_BROKEN, detail, null));
      }
    }
    return Optional.empty();
  }

  private static String describe(Sample own, Sample other) {
    return own.differences(other).stream()
        .map(table ->
            "%s has %s here and %s there"
                .formatted(table, own.tables().get(table), other.tables().get(table)))
        .collect(Collectors.joining(", ", "at log index " + own.index() + " (", ")"));
  }

  private static Optional<Sample> sampleOf(MemberStatus member, long index) {
    return reportOf(member).flatMap(report -> report.at(index));
  }

  /** Returns nothing for a member that didn't respond, or runs an earlier version. */
  private static Optional<HistoryReport> reportOf(MemberStatus member) {
    return Optional.ofNullable(member.process().vitals()).map(Vitals::history);
  }
}
