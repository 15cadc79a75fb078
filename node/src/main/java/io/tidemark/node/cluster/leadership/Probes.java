package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.config.Zones;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Asks other voters whether they could take over. Never blocks. */
final class Probes {

  private static final long LAG_ENTRIES_MAX = 1_000;

  private final LeadershipService.Raft raft;
  private final LeadershipService.Cluster cluster;
  private final Zones zones;

  /** Only the polling thread uses these. */
  private final Map<Reason, CompletableFuture<ProbeResult>> running = new EnumMap<>(Reason.class);

  Probes(LeadershipService.Raft raft, LeadershipService.Cluster cluster, Zones zones) {
    this.raft = raft;
    this.cluster = cluster;
    this.zones = zones;
  }

  void start(Action.Probe probe) {
    running.put(
        probe.reason(),
        cluster
            .canWriteArchive(raft.self())
            .thenCombine(
                ask(probe.voters(), true),
                (own, responses) -> new ProbeResult(own, responses, probe.repeated())));
  }

  /** Returns the results that have arrived since the last call. */
  Map<Reason, ProbeResult> takeResults() {
    if (running.isEmpty()) {
      return Map.of();
    }
    Map<Reason, ProbeResult> results = new EnumMap<>(Reason.class);
    for (Reason reason : List.copyOf(running.keySet())) {
      CompletableFuture<ProbeResult> probe = running.get(reason);
      if (probe != null && probe.isDone()) {
        running.remove(reason);
        results.put(reason, probe.resultNow());
      }
    }
    return Collections.unmodifiableMap(results);
  }

  /** Completes normally, with the responses of those voters that respond in time. */
  CompletableFuture<Map<NodeName, ProbeResult.Response>> ask(
      Collection<NodeName> voters, boolean testArchive) {
    CompletableFuture<Map<NodeName, ProbeResult.Response>> all =
        CompletableFuture.completedFuture(new HashMap<>());
    for (NodeName voter : voters) {
      all =
          all.thenCombine(
              ask(voter, testArchive),
              (responses, response) -> {
                response.ifPresent(it -> responses.put(voter, it));
                return responses;
              });
    }
    return all;
  }

  private CompletableFuture<Optional<ProbeResult.Response>> ask(
      NodeName voter, boolean testArchive) {
    long commitIndex = raft.commitIndex();
    CompletableFuture<Boolean> canWrite =
        testArchive ? cluster.canWriteArchive(voter) : CompletableFuture.completedFuture(true);
    return cluster
        .status(voter)
        .thenCompose(status ->
            status.state() == MemberStatus.State.UP
                ? canWrite.thenApply(can -> Optional.of(response(status, can, commitIndex)))
                : CompletableFuture.completedFuture(Optional.empty()));
  }

  private ProbeResult.Response response(MemberStatus status, boolean canWrite, long commitIndex) {
    Zones its = status.zones();
    String preferred = zones.preferredLeader();
    return new ProbeResult.Response(
        canWrite,
        status.isDraining(),
        status.serves() && !status.isDraining(),
        raft.self().equals(status.raft().leader())
            && commitIndex - status.raft().appliedIndex() <= LAG_ENTRIES_MAX,
        its.own().equals(preferred)
            && (its.preferredLeader().isEmpty() || its.preferredLeader().equals(preferred)));
  }
}
