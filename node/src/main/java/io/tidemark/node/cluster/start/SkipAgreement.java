package io.tidemark.node.cluster.start;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.config.identity.StartRefusedException.Kind;
import io.tidemark.replica.disk.SkippedEntries;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node may skip a log entry. A replica that applied the entry and one that
 * skipped it would diverge permanently, and one could reissue the other's IDs. So a majority is not
 * enough: the entry must have failed on every member, and every member must be configured to skip
 * it. A recorded agreement is permanent, and nodes that start later adopt it.
 */
public final class SkipAgreement {

  private final NodeName self;
  private final String clusterId;
  private final SkippedEntries entries;
  private final Optional<LogPosition> wanted;
  private final long snapshotIndex;

  /**
   * @param wanted the entry that this node is configured to skip
   * @param snapshotIndex the index of the newest snapshot; every entry up to it was applied here
   *     unless it is recorded as skipped
   */
  public SkipAgreement(
      NodeName self,
      String clusterId,
      SkippedEntries entries,
      Optional<LogPosition> wanted,
      long snapshotIndex) {
    this.snapshotIndex = snapshotIndex;
    this.self = self;
    this.clusterId = clusterId;
    this.entries = entries;
    this.wanted = wanted.filter(position -> !entries.skipped().contains(position));
  }

  /**
   * Validates the configured entry and durably offers to skip it. An offer can't be withdrawn.
   *
   * @throws StartRefusedException if the entry did not fail on this node
   */
  public void require() throws IOException, StartRefusedException {
    Optional<LogPosition> offered = entries.offered();
    if (offered.isPresent() && !offered.equals(wanted)) {
      throw new StartRefusedException(
          Kind.CONFLICT,
          "node %s has offered to skip entry %s, and others may have skipped it since; start it with --skip-entry %s, like all other members"
              .formatted(self, text(offered.get()), text(offered.get())));
    }
    if (wanted.isEmpty()) {
      return;
    }
    if (!wanted.equals(entries.failed()) || snapshotIndex >= wanted.get().index()) {
      throw new StartRefusedException(
          Kind.CONFLICT,
          "node %s is configured to skip entry %s, but %s; only an entry that fails on every node can be skipped"
              .formatted(
                  self,
                  text(wanted.get()),
                  entries
                      .failed()
                      .map(failed -> "the last one that failed here is " + text(failed))
                      .orElse("none has failed here")));
    }
    entries.offer(wanted.get());
  }

  /** Records the skipped entries again after the replica's directory was emptied. */
  public void rewrite() throws IOException {
    entries.rewrite();
  }

  /** Returns the offered and agreed skips, as reported to peers. */
  public Probe.Skips report() {
    return report(entries, wanted.orElse(null));
  }

  public static Probe.Skips report(SkippedEntries entries, @Nullable LogPosition offered) {
    return new Probe.Skips(
        offered == null ? null : text(offered),
        entries.skipped().stream().map(SkipAgreement::text).toList());
  }

  /**
   * Adopts the skips that the members have agreed on, and records this node's offer as agreed once
   * all other members make the same offer.
   *
   * @return what this node is still waiting for, or empty
   * @throws StartRefusedException if this node's snapshot may include an entry that the members
   *     skip
   */
  public Optional<String> settle(SortedMap<NodeName, ProbeRounds.ProbeResult> responses)
      throws IOException, StartRefusedException {
    SortedMap<NodeName, Probe.Skips> members = members(responses);
    for (Probe.Skips skips : members.values()) {
      for (String agreed : skips.agreed()) {
        follow(position(agreed));
      }
    }
    if (wanted.isEmpty() || entries.skipped().contains(wanted.get())) {
      return Optional.empty();
    }
    String text = text(wanted.get());
    List<NodeName> missing =
        responses.keySet().stream()
            .filter(name ->
                !members.containsKey(name)
                    || !text.equals(members.getOrDefault(name, Probe.Skips.NONE).offered()))
            .toList();
    if (missing.isEmpty()) {
      entries.skip(wanted.get());
      return Optional.empty();
    }
    return Optional.of(
        "node %s skips entry %s only together with all members; start %s with --skip-entry %s, too"
            .formatted(self, text, missing, text));
  }

  private void follow(LogPosition agreed) throws IOException, StartRefusedException {
    if (!entries.skipped().contains(agreed) && snapshotIndex >= agreed.index()) {
      throw new StartRefusedException(
          Kind.CONFLICT,
          "the members skip entry %s, which the snapshot of node %s covers and may hold; re-add the node as a new peer with an empty directory"
              .formatted(text(agreed), self));
    }
    entries.skip(agreed);
  }

  private SortedMap<NodeName, Probe.Skips> members(
      Map<NodeName, ProbeRounds.ProbeResult> responses) {
    SortedMap<NodeName, Probe.Skips> members = new TreeMap<>();
    responses.forEach((name, response) -> {
      if (response instanceof ProbeRounds.ProbeResult.Responded(Probe.Response probe)
          && clusterId.equals(probe.clusterId())
          && probe.skips() != null) {
        members.put(name, probe.skips());
      }
    });
    return members;
  }

  private static String text(LogPosition position) {
    return "%d:%d".formatted(position.term(), position.index());
  }

  private static LogPosition position(String text) {
    int colon = text.indexOf(':');
    return new LogPosition(
        Long.parseLong(text.substring(0, colon)), Long.parseLong(text.substring(colon + 1)));
  }
}
