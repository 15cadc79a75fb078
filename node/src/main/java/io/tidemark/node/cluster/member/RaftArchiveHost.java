package io.tidemark.node.cluster.member;

import io.tidemark.core.archive.ArchiveCommand;
import io.tidemark.core.archive.ArchiveOutcome;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import io.tidemark.encoding.EntryEncoding;
import io.tidemark.node.cluster.exchange.PeerExchange;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.exchange.ProbeStore;
import io.tidemark.node.cluster.exchange.ReportArchive;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.Submission;
import io.tidemark.node.recovery.archive.ArchiveHost;
import io.tidemark.node.recovery.archive.ArchiveStatus;
import io.tidemark.node.recovery.archive.HistoryStatus;
import io.tidemark.node.recovery.archive.StoreProbe;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives the archive access to this member's log, state and peers. */
record RaftArchiveHost(
    Division division,
    StateReader state,
    Submitter submitter,
    PeerSurvey peers,
    PeerExchange local,
    InstantSource wall)
    implements ArchiveHost {
  private static final long TIMEOUT_MILLIS = 1_500;

  @Override
  public <R> R read(Function<? super View, R> query) {
    return state.read(query);
  }

  @Override
  public long leadingTerm() {
    long term = division.term();
    return division.isLeaderReady() && division.term() == term ? term : -1;
  }

  /** Bypasses the node's proposer, whose entries may all be waiting for the archive. */
  @Override
  public boolean log(ArchiveCommand command) {
    IncarnationNumber incarnation =
        read(
            view -> view.cluster().current().getOrDefault(division.self(), IncarnationNumber.NONE));
    if (incarnation.equals(IncarnationNumber.NONE)) {
      return false;
    }
    Envelope envelope =
        new Envelope(
            division.self(),
            incarnation,
            wall.millis(),
            /* nonce= */ 0,
            TenantId.DEFAULT,
            /* principal= */ "",
            /* requestId= */ "",
            command.featureLevel(),
            command);
    Submission submission =
        submitter.submit(EntryEncoding.encode(new Entry(List.of(envelope))), TIMEOUT_MILLIS).join();
    return submission instanceof Submission.Committed committed
        && committed.replies().stream()
            .anyMatch(reply -> reply.outcome() instanceof ArchiveOutcome);
  }

  @Override
  public Set<NodeName> voters() {
    return division.voters().keySet();
  }

  @Override
  public CompletableFuture<ArchiveStatus> leaderStatus() {
    NodeName leader = division.leader();
    if (leader == null) {
      return CompletableFuture.failedFuture(new IllegalStateException("none is known"));
    }
    ReportArchive.Request request = new ReportArchive.Request(division.clusterId());
    return peers
        .send(leader, PeerRpc.REPORT_ARCHIVE, request, local::reportArchive, TIMEOUT_MILLIS)
        .thenApply(ReportArchive.Response::status);
  }

  @Override
  public CompletableFuture<StoreProbe.Result> probe(
      NodeName voter, @Nullable UUID race, long timeoutMillis) {
    ProbeStore.Request request = new ProbeStore.Request(division.clusterId(), race, null);
    return peers
        .send(voter, PeerRpc.PROBE_STORE, request, local::probeStore, timeoutMillis)
        .thenApply(ProbeStore.Response::result);
  }

  @Override
  public CompletableFuture<HistoryStatus> historyOf(@Nullable NodeName voter) {
    NodeName asked = voter == null ? division.leader() : voter;
    if (asked == null) {
      return CompletableFuture.completedFuture(HistoryStatus.UNKNOWN);
    }
    ReportArchive.Request request = new ReportArchive.Request(division.clusterId());
    return peers
        .send(asked, PeerRpc.REPORT_ARCHIVE, request, local::reportArchive, TIMEOUT_MILLIS)
        .thenApply(
            response -> Objects.requireNonNullElse(response.history(), HistoryStatus.UNKNOWN))
        .exceptionally(_ -> HistoryStatus.UNKNOWN);
  }
}
