package io.tidemark.node.cluster.exchange;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests from peers. No method blocks. If a future fails, the sender gets a failed call
 * with the exception's message.
 */
public interface PeerExchange {

  CompletableFuture<Probe.Response> probe(Probe.Request request);

  CompletableFuture<Propose.Response> propose(Propose.Request request);

  CompletableFuture<Inquiry.Response> status(Inquiry.Request request);

  CompletableFuture<ReadIndex.Response> readIndex(ReadIndex.Request request);

  CompletableFuture<Applied.Response> applied(Applied.Request request);

  CompletableFuture<HandOver.Response> handOver(HandOver.Request request);

  default CompletableFuture<Boolean> giveWay(HandOver.Notice notice) {
    return CompletableFuture.completedFuture(false);
  }

  CompletableFuture<Admit.Response> admit(Admit.Request request);

  CompletableFuture<ChangeMembers.Response> changeMembers(ChangeMembers.Request request);

  CompletableFuture<Dismiss.Response> dismiss(Dismiss.Request request);

  CompletableFuture<Drain.Response> drain(Drain.Request request);

  CompletableFuture<TakeSnapshot.Response> takeSnapshot(TakeSnapshot.Request request);

  CompletableFuture<Pending.Response> pending(Pending.Request request);

  default CompletableFuture<ReportKeys.Response> reportKeys(ReportKeys.Request request) {
    return CompletableFuture.failedFuture(new IllegalStateException("Raft is not running yet"));
  }

  default CompletableFuture<OfferCheckpoint.Response> offerCheckpoint(
      OfferCheckpoint.Request request) {
    return CompletableFuture.failedFuture(new IllegalStateException("Raft is not running yet"));
  }

  default CompletableFuture<ReadCheckpoint.Response> readCheckpoint(
      ReadCheckpoint.Request request) {
    return CompletableFuture.failedFuture(new IllegalStateException("Raft is not running yet"));
  }

  default CompletableFuture<ReportArchive.Response> reportArchive(ReportArchive.Request request) {
    return CompletableFuture.failedFuture(new IllegalStateException("Raft is not running yet"));
  }

  default CompletableFuture<ProbeStore.Response> probeStore(ProbeStore.Request request) {
    return CompletableFuture.failedFuture(new IllegalStateException("Raft is not running yet"));
  }

  /** Returns what handles requests for ordered counters; null until Raft is running. */
  default @Nullable CounterExchange counters() {
    return null;
  }

  /** Returns what handles the requests of issuers. */
  default IssuerExchange issuers() {
    return IssuerExchange.STARTING;
  }

  /** Returns the counters of this member and of the issuers that watch it. */
  default CompletableFuture<ReportTraffic.Response> reportTraffic(ReportTraffic.Request request) {
    return CompletableFuture.completedFuture(new ReportTraffic.Response(null, List.of()));
  }
}
