package io.tidemark.node.cluster.member;

import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKeys;
import io.tidemark.node.cluster.exchange.Admit;
import io.tidemark.node.cluster.exchange.Applied;
import io.tidemark.node.cluster.exchange.ChangeMembers;
import io.tidemark.node.cluster.exchange.CounterExchange;
import io.tidemark.node.cluster.exchange.Dismiss;
import io.tidemark.node.cluster.exchange.Drain;
import io.tidemark.node.cluster.exchange.HandOver;
import io.tidemark.node.cluster.exchange.Inquiry;
import io.tidemark.node.cluster.exchange.IssuerExchange;
import io.tidemark.node.cluster.exchange.OfferCheckpoint;
import io.tidemark.node.cluster.exchange.PeerExchange;
import io.tidemark.node.cluster.exchange.Pending;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.exchange.ProbeStore;
import io.tidemark.node.cluster.exchange.Propose;
import io.tidemark.node.cluster.exchange.ReadCheckpoint;
import io.tidemark.node.cluster.exchange.ReadIndex;
import io.tidemark.node.cluster.exchange.ReportArchive;
import io.tidemark.node.cluster.exchange.ReportKeys;
import io.tidemark.node.cluster.exchange.ReportTraffic;
import io.tidemark.node.cluster.exchange.Sighting;
import io.tidemark.node.cluster.exchange.TakeSnapshot;
import io.tidemark.node.cluster.leadership.ProgressWatch;
import io.tidemark.node.cluster.peer.DrainControl;
import io.tidemark.node.cluster.peer.EncryptionKeyReporter;
import io.tidemark.node.cluster.peer.MemberChange;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.SnapshotResult;
import io.tidemark.node.cluster.process.LeaderClocks;
import io.tidemark.node.cluster.read.CatchUp;
import io.tidemark.node.cluster.read.ReadIndexes;
import io.tidemark.node.cluster.start.OlderDiskGuard;
import io.tidemark.node.cluster.start.PeerProgressStore;
import io.tidemark.node.cluster.start.SelfReport;
import io.tidemark.node.cluster.start.StartExchange;
import io.tidemark.node.cluster.start.UnfinishedRemoval;
import io.tidemark.node.cluster.watch.PeerProgressWatch;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.node.log.Submission;
import io.tidemark.node.recovery.archive.Archiver;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Handles peer requests on a running member. It is created with the Ratis server, before the member
 * exists, and reports that the node is starting until {@link #open} is called.
 */
final class MemberExchange implements PeerExchange {

  private final DataDirectory directory;
  private final String httpAddress;
  private final SelfReport self;
  private final DrainControl drainControl;
  private final PeerProgressStore progressStore;
  private final OlderDiskGuard disk;
  private final Probe.Skips skips;
  private final MasterKeys masterKeys;
  private volatile @Nullable Running running;

  /** The components that exist once Raft is running. */
  record Running(
      Division division,
      Submitter submitter,
      LeaderClocks clocks,
      CounterExchange counters,
      CatchUp catchUp,
      Leadership leadership,
      MemberChanges changes,
      MembershipWatch membership,
      OnDemandSnapshots snapshot,
      CheckpointExchange checkpoints,
      EncryptionKeyReporter keys,
      IssuerFeed issuers,
      Archiver archiver,
      ProgressWatch progress,
      PeerProgressWatch peerProgress) {}

  /**
   * @param directory must have an identity
   */
  MemberExchange(
      DataDirectory directory,
      String httpAddress,
      SelfReport self,
      DrainControl drainControl,
      PeerProgressStore progressStore,
      OlderDiskGuard disk,
      Probe.Skips skips,
      MasterKeys masterKeys) {
    this.directory = directory;
    this.httpAddress = httpAddress;
    this.self = self;
    this.drainControl = drainControl;
    this.progressStore = progressStore;
    this.disk = disk;
    this.skips = skips;
    this.masterKeys = masterKeys;
  }

  void open(Running member) {
    running = member;
  }

  @Override
  public CompletableFuture<Probe.Response> probe(Probe.Request request) {
    SortedMap<String, Sighting> sightings = disk.respond(request).orElse(null);
    if (sightings == null) {
      return CompletableFuture.failedFuture(
          new IllegalStateException(
              "node %s halts, because a member's disk went back in time; see its log"
                  .formatted(identity().node())));
    }
    Running now = running;
    if (now != null && !request.brief()) {
      // The sender may be an old disk of a member that has registered since the last poll.
      now.peerProgress().pollIfReadable();
    }
    Probe.Response response =
        StartExchange.recorded(
            identity(),
            progressStore.of(new NodeName(request.node())),
            skips,
            masterKeys,
            health(),
            sightings);
    return CompletableFuture.completedFuture(
        request.brief()
            ? response.brief()
            : UnfinishedRemoval.conceal(response, request, directory));
  }

  @Override
  public CompletableFuture<Propose.Response> propose(Propose.Request request) {
    Running now = running;
    if (now == null || !request.clusterId().equals(identity().clusterId())) {
      return CompletableFuture.completedFuture(
          Propose.Response.of(
              new Submission.Refused(
                  "node %s of cluster %s can't accept an entry for cluster %s now"
                      .formatted(identity().node(), identity().clusterId(), request.clusterId()))));
    }
    CompletableFuture<Submission> submission =
        request.addClocks()
            ? now.clocks().submit(request.entry(), request.timeoutMillis())
            : now.submitter().submit(request.entry(), request.timeoutMillis());
    return submission.thenApply(Propose.Response::of);
  }

  @Override
  public CompletableFuture<Inquiry.Response> status(Inquiry.Request request) {
    Running now = running;
    return CompletableFuture.completedFuture(
        now == null
            ? statusResponse(request, null, null, -1, -1, -1)
            : statusResponse(
                request,
                now.division().role(),
                now.division().leader(),
                now.division().term(),
                now.division().commitIndex(),
                now.division().appliedIndex()));
  }

  @Override
  public CompletableFuture<ReadIndex.Response> readIndex(ReadIndex.Request request) {
    Running now = running;
    if (now == null || !request.clusterId().equals(identity().clusterId())) {
      return CompletableFuture.completedFuture(new ReadIndex.Response(ReadIndexes.UNCONFIRMED));
    }
    return now.counters()
        .readIndex(Map.of())
        .thenApply(index -> new ReadIndex.Response(index, now.division().term()));
  }

  @Override
  public CompletableFuture<Applied.Response> applied(Applied.Request request) {
    Running now = running;
    if (now == null || !request.clusterId().equals(identity().clusterId())) {
      return CompletableFuture.completedFuture(new Applied.Response(false, -1));
    }
    // The sender's deadline is the timeout, and a slow issuer must not hide this member's response.
    long issuersDeadline =
        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(request.timeoutMillis()) / 4 * 3;
    return now.catchUp()
        .await(request.index(), request.timeoutMillis())
        .thenCompose(reached ->
            reached
                ? now.issuers()
                    .awaitApplied(
                        request.index(),
                        TimeUnit.NANOSECONDS.toMillis(issuersDeadline - System.nanoTime()))
                    .thenApply(issuers ->
                        new Applied.Response(true, now.division().appliedIndex(), issuers))
                : CompletableFuture.completedFuture(
                    new Applied.Response(false, now.division().appliedIndex())));
  }

  @Override
  public @Nullable CounterExchange counters() {
    Running now = running;
    return now == null ? null : now.counters();
  }

  @Override
  public IssuerExchange issuers() {
    Running now = running;
    return now == null ? IssuerExchange.STARTING : now.issuers();
  }

  @Override
  public CompletableFuture<HandOver.Response> handOver(HandOver.Request request) {
    Running now = running;
    if (now == null || !request.clusterId().equals(identity().clusterId())) {
      return CompletableFuture.completedFuture(
          new HandOver.Response(
              null,
              "node %s of cluster %s can't hand over leadership of cluster %s now"
                  .formatted(identity().node(), identity().clusterId(), request.clusterId())));
    }
    @Nullable String to = request.to();
    return now.leadership()
        .handOverHere(
            to == null ? null : new NodeName(to),
            Leadership.Cause.OPERATOR,
            request.timeoutMillis());
  }

  @Override
  public CompletableFuture<Boolean> giveWay(HandOver.Notice notice) {
    Running now = running;
    if (now == null || !notice.clusterId().equals(identity().clusterId())) {
      return PeerExchange.super.giveWay(notice);
    }
    now.leadership().history().givesWay(notice.term(), notice.cause());
    return CompletableFuture.completedFuture(true);
  }

  @Override
  public CompletableFuture<Admit.Response> admit(Admit.Request request) {
    Identity identity = identity();
    boolean admitted =
        identity.phase() == Identity.Phase.JOINING
            && identity.clusterId().equals(request.clusterId())
            && identity.node().value().equals(request.node());
    return CompletableFuture.completedFuture(
        new Admit.Response(
            admitted,
            admitted
                ? ""
                : "node %s is a member of cluster %s already"
                    .formatted(identity.node(), identity.clusterId())));
  }

  @Override
  public CompletableFuture<ChangeMembers.Response> changeMembers(ChangeMembers.Request request) {
    Running now = running;
    if (now == null || !request.clusterId().equals(identity().clusterId())) {
      return CompletableFuture.completedFuture(
          new ChangeMembers.Response(
              MemberChange.Verdict.NO_LEADER,
              -1,
              "node %s of cluster %s can't change cluster %s now"
                  .formatted(identity().node(), identity().clusterId(), request.clusterId())));
    }
    @Nullable String address = request.address();
    @Nullable String by = request.by();
    return now.changes()
        .changeHere(
            new MemberChange(
                request.action(),
                new NodeName(request.node()),
                address == null ? null : HostPort.parse(address),
                by == null ? null : new NodeName(by),
                request.expectedIndex()),
            request.timeoutMillis())
        .thenApply(result ->
            new ChangeMembers.Response(result.verdict(), result.membersIndex(), result.detail()));
  }

  @Override
  public CompletableFuture<Dismiss.Response> dismiss(Dismiss.Request request) {
    Running now = running;
    return CompletableFuture.completedFuture(
        now == null ? new Dismiss.Response(false) : now.membership().dismiss(request));
  }

  @Override
  public CompletableFuture<Drain.Response> drain(Drain.Request request) {
    if (!request.clusterId().equals(identity().clusterId())) {
      return CompletableFuture.completedFuture(
          new Drain.Response(
              DrainControl.Verdict.NOT_SERVING,
              "node %s belongs to cluster %s, not to %s"
                  .formatted(identity().node(), identity().clusterId(), request.clusterId())));
    }
    return (request.drained() ? drainControl.drain(request.force()) : drainControl.resume())
        .thenApply(Drain.Response::of);
  }

  @Override
  public CompletableFuture<TakeSnapshot.Response> takeSnapshot(TakeSnapshot.Request request) {
    Running now = running;
    if (now == null || !request.clusterId().equals(identity().clusterId())) {
      return CompletableFuture.completedFuture(
          new TakeSnapshot.Response(
              SnapshotResult.notTaken(
                  SnapshotResult.Verdict.NOT_SERVING,
                  "node %s of cluster %s can't take a snapshot for cluster %s now"
                      .formatted(identity().node(), identity().clusterId(), request.clusterId()))));
    }
    return now.snapshot().take().thenApply(TakeSnapshot.Response::new);
  }

  @Override
  public CompletableFuture<Pending.Response> pending(Pending.Request request) {
    Running now = running;
    return now == null || !request.clusterId().equals(identity().clusterId())
        ? CompletableFuture.completedFuture(Pending.Response.NONE)
        : now.changes().pending(request.timeoutMillis()).thenApply(Pending.Response::of);
  }

  @Override
  public CompletableFuture<OfferCheckpoint.Response> offerCheckpoint(
      OfferCheckpoint.Request request) {
    Running now = running;
    return now == null || !request.clusterId().equals(identity().clusterId())
        ? unable("transfer a checkpoint", request.clusterId())
        : now.checkpoints().handle(request);
  }

  @Override
  public CompletableFuture<ReadCheckpoint.Response> readCheckpoint(ReadCheckpoint.Request request) {
    Running now = running;
    return now == null || !request.clusterId().equals(identity().clusterId())
        ? unable("transfer a checkpoint", request.clusterId())
        : now.checkpoints().handle(request);
  }

  @Override
  public CompletableFuture<ReportKeys.Response> reportKeys(ReportKeys.Request request) {
    Running now = running;
    return now == null || !request.clusterId().equals(identity().clusterId())
        ? unable("report the keys", request.clusterId())
        : now.keys().report(request.reload()).thenApply(ReportKeys.Response::new);
  }

  @Override
  public CompletableFuture<ReportTraffic.Response> reportTraffic(ReportTraffic.Request request) {
    Running now = running;
    return now == null || !request.clusterId().equals(identity().clusterId())
        ? PeerExchange.super.reportTraffic(request)
        : CompletableFuture.completedFuture(
            new ReportTraffic.Response(self.traffic(), now.issuers().traffic()));
  }

  @Override
  public CompletableFuture<ReportArchive.Response> reportArchive(ReportArchive.Request request) {
    Running now = running;
    return now == null || !request.clusterId().equals(identity().clusterId())
        ? unable("report the archive", request.clusterId())
        : CompletableFuture.completedFuture(
            new ReportArchive.Response(
                now.archiver().localStatus(), now.archiver().localHistory()));
  }

  @Override
  public CompletableFuture<ProbeStore.Response> probeStore(ProbeStore.Request request) {
    Running now = running;
    if (now == null || !request.clusterId().equals(identity().clusterId())) {
      return unable("test the archive", request.clusterId());
    }
    UUID marker = request.marker();
    return (marker == null
            ? now.archiver().probe(request.race())
            : now.archiver().probeAsCandidate(marker))
        .thenApply(ProbeStore.Response::new);
  }

  private <T> CompletableFuture<T> unable(String action, String clusterId) {
    return CompletableFuture.failedFuture(
        new IllegalStateException(
            "node %s of cluster %s can't %s of cluster %s now"
                .formatted(identity().node(), identity().clusterId(), action, clusterId)));
  }

  private @Nullable MemberHealth health() {
    Running now = running;
    return now == null
        ? null
        : now.progress()
            .health()
            .withArchiveFault(now.archiver().localFault())
            .withLateVoters(now.division().lateVoters())
            .withDraining(self.isDraining());
  }

  private Identity identity() {
    return directory.identity().orElseThrow();
  }

  private Inquiry.Response statusResponse(
      Inquiry.Request request,
      @Nullable String role,
      @Nullable NodeName leader,
      long term,
      long commit,
      long applied) {
    return new Inquiry.Response(
        identity().clusterId(),
        httpAddress,
        role,
        leader == null ? null : leader.value(),
        term,
        commit,
        applied,
        self.version(),
        self.notReadyReason(),
        self.clockMillis(),
        request.history() ? self.vitals() : self.vitals().withHistory(null),
        request.history() ? health() : null);
  }
}
