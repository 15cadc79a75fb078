package io.tidemark.node.cluster.member;

import io.tidemark.clock.Ticker;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.Applied;
import io.tidemark.node.cluster.exchange.Drain;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.HandOver;
import io.tidemark.node.cluster.exchange.HeartbeatClocks;
import io.tidemark.node.cluster.exchange.Inquiry;
import io.tidemark.node.cluster.exchange.PeerExchange;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.exchange.Pending;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.exchange.ReportKeys;
import io.tidemark.node.cluster.exchange.ReportTraffic;
import io.tidemark.node.cluster.exchange.TakeSnapshot;
import io.tidemark.node.cluster.leadership.PeerHealth;
import io.tidemark.node.cluster.peer.DrainControl;
import io.tidemark.node.cluster.peer.EncryptionKeyReport;
import io.tidemark.node.cluster.peer.LeadershipTransfer;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.MemberStatus.ProcessStatus;
import io.tidemark.node.cluster.peer.MemberStatus.RaftStatus;
import io.tidemark.node.cluster.peer.NodeTraffic;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.cluster.peer.PendingMember;
import io.tidemark.node.cluster.peer.ReceivedClocks;
import io.tidemark.node.cluster.peer.SnapshotResult;
import io.tidemark.node.config.HostPort;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends requests to members in parallel. Each request has its own deadline. */
final class PeerSurvey implements Peers {

  private static final long PENDING_MILLIS_MAX = 2_000;
  private static final long RECONNECT_MILLIS_MAX = 200;

  private final Division division;
  private final ExchangeClient client;
  private final HeartbeatClocks clocks;
  private final PeerExchange local;
  private final Leadership leadership;
  private final PeerHealth health;
  private final Supplier<SortedMap<IncarnationNumber, IssuerRecord>> issuers;
  private final Ticker ticker;

  /**
   * @param local handles the requests that are addressed to this node
   */
  PeerSurvey(
      Division division,
      ExchangeClient client,
      HeartbeatClocks clocks,
      PeerExchange local,
      Leadership leadership,
      PeerHealth health,
      Supplier<SortedMap<IncarnationNumber, IssuerRecord>> issuers,
      Ticker ticker) {
    this.issuers = issuers;
    this.division = division;
    this.client = client;
    this.clocks = clocks;
    this.local = local;
    this.leadership = leadership;
    this.health = health;
    this.ticker = ticker;
  }

  @Override
  public CompletableFuture<LeadershipTransfer> handOver(Optional<NodeName> to, long timeoutMillis) {
    return leadership.handOver(to.orElse(null), timeoutMillis).thenApply(PeerSurvey::toTransfer);
  }

  private static LeadershipTransfer toTransfer(HandOver.Response response) {
    @Nullable String leader = response.leader();
    return leader == null
        ? new LeadershipTransfer.Failed(response.detail())
        : new LeadershipTransfer.Done(new NodeName(leader));
  }

  @Override
  public CompletableFuture<Void> reconnect() {
    return CompletableFuture.allOf(
        allMembers().values().stream()
            .map(address -> client.reconnect(address, RECONNECT_MILLIS_MAX))
            .toArray(CompletableFuture<?>[]::new));
  }

  @Override
  public CompletableFuture<List<MemberStatus>> statuses(long timeoutMillis) {
    SortedMap<NodeName, HostPort> voters = division.voters();
    long sentNanos = ticker.nanos();
    List<CompletableFuture<MemberStatus>> statuses = new ArrayList<>();
    allMembers()
        .forEach((name, address) -> {
          MemberStatus.Role role =
              voters.containsKey(name) ? MemberStatus.Role.VOTER : MemberStatus.Role.LISTENER;
          statuses.add(requestStatus(name, role, address, sentNanos, timeoutMillis));
        });
    return all(statuses);
  }

  /** Completes normally within the timeout. A node that is no longer a voter is down. */
  CompletableFuture<MemberStatus> statusOfVoter(NodeName name, long timeoutMillis) {
    @Nullable HostPort address = division.voters().get(name);
    MemberStatus.Role role = MemberStatus.Role.VOTER;
    return address == null
        ? CompletableFuture.completedFuture(down(name, role, "", false))
        : requestStatus(name, role, address, ticker.nanos(), timeoutMillis);
  }

  private CompletableFuture<MemberStatus> requestStatus(
      NodeName name, MemberStatus.Role role, HostPort address, long sentNanos, long timeoutMillis) {
    return inquire(name, address, true, timeoutMillis)
        .thenCompose(response ->
            division.clusterId().equals(response.clusterId())
                ? CompletableFuture.completedFuture(
                    status(name, role, address, response, sinceMillis(sentNanos) / 2))
                : awaitsRejoin(name, address, response, timeoutMillis - sinceMillis(sentNanos))
                    .thenApply(awaits -> down(name, role, address.toString(), awaits)))
        .exceptionally(thrown -> down(name, role, address.toString(), false));
  }

  @Override
  public Optional<ReceivedClocks> heartbeatClocks() {
    return clocks.ofMajority(division.voters().keySet(), division.self());
  }

  @Override
  public Map<NodeName, CompletableFuture<Long>> voterClocks(long timeoutMillis) {
    Map<NodeName, CompletableFuture<Long>> clocks = new TreeMap<>();
    inquireOthers(timeoutMillis)
        .forEach(
            (name, status) -> clocks.put(name, status.thenApply(Inquiry.Response::clockMillis)));
    if (division.voters().containsKey(division.self())) {
      clocks.put(division.self(), CompletableFuture.completedFuture(0L));
    }
    return clocks;
  }

  @Override
  public CompletableFuture<List<NodeName>> applied(LogPosition position, long timeoutMillis) {
    Applied.Request request =
        new Applied.Request(division.clusterId(), position.index(), timeoutMillis);
    Map<NodeName, Applied.Response> responses = new ConcurrentHashMap<>();
    List<CompletableFuture<Boolean>> received = new ArrayList<>();
    for (NodeName member : members()) {
      received.add(
          send(member, PeerRpc.APPLIED, request, local::applied, timeoutMillis)
              .thenAccept(response -> responses.put(member, response))
              .handle((_, thrown) -> thrown == null));
    }
    return all(received).thenApply(_ -> reached(responses));
  }

  /** Issuers may share a name, which then counts only if all of them have applied the index. */
  private List<NodeName> reached(Map<NodeName, Applied.Response> responses) {
    Set<Long> acknowledged = new HashSet<>();
    Map<NodeName, Boolean> reached = new TreeMap<>();
    members().forEach(member -> reached.put(member, false));
    responses.forEach((member, response) -> {
      reached.put(member, response.reached());
      acknowledged.addAll(response.issuers());
    });
    issuers
        .get()
        .forEach((number, issuer) ->
            reached.merge(
                issuer.name(), acknowledged.contains(number.value()), Boolean::logicalAnd));
    reached.values().removeIf(has -> !has);
    return List.copyOf(reached.keySet());
  }

  @Override
  public List<NodeName> nodes() {
    return Stream.concat(
            members().stream(), issuers.get().values().stream().map(IssuerRecord::name).sorted())
        .distinct()
        .toList();
  }

  @Override
  public CompletableFuture<DrainControl.DrainResult> drain(
      NodeName member, boolean drained, boolean force, long timeoutMillis) {
    return send(
            member,
            PeerRpc.DRAIN,
            new Drain.Request(division.clusterId(), drained, force),
            local::drain,
            timeoutMillis)
        .thenApply(response -> new DrainControl.DrainResult(response.verdict(), response.detail()));
  }

  @Override
  public CompletableFuture<SnapshotResult> takeSnapshot(NodeName member, long timeoutMillis) {
    return send(
            member,
            PeerRpc.TAKE_SNAPSHOT,
            new TakeSnapshot.Request(division.clusterId()),
            local::takeSnapshot,
            timeoutMillis)
        .thenApply(TakeSnapshot.Response::take);
  }

  @Override
  public CompletableFuture<Optional<PendingMember>> pending(long timeoutMillis) {
    @Nullable NodeName leader = division.leader();
    if (leader == null) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return send(
            leader,
            PeerRpc.PENDING,
            // Leaves time for the leader's own response.
            new Pending.Request(division.clusterId(), timeoutMillis / 2),
            local::pending,
            timeoutMillis)
        .thenApply(Pending.Response::member)
        .exceptionally(silent -> Optional.empty());
  }

  @Override
  public CompletableFuture<SortedMap<NodeName, Optional<EncryptionKeyReport>>> keyReports(
      boolean reload, long timeoutMillis) {
    ReportKeys.Request request = new ReportKeys.Request(division.clusterId(), reload);
    return pending(PENDING_MILLIS_MAX)
        .thenCompose(joining -> {
          SortedMap<NodeName, HostPort> members = allMembers();
          joining.ifPresent(node -> members.put(node.name(), HostPort.parse(node.raftAddress())));
          SortedMap<NodeName, Optional<EncryptionKeyReport>> reports =
              new ConcurrentSkipListMap<>();
          List<CompletableFuture<Void>> received = new ArrayList<>();
          members.forEach((name, address) ->
              received.add(
                  keyReport(name, address, request, timeoutMillis)
                      .thenAccept(report -> reports.put(name, report))));
          return all(received).thenApply(_ -> reports);
        });
  }

  private CompletableFuture<Optional<EncryptionKeyReport>> keyReport(
      NodeName name, HostPort address, ReportKeys.Request request, long timeoutMillis) {
    CompletableFuture<ReportKeys.Response> response =
        name.equals(division.self())
            ? local.reportKeys(request).orTimeout(timeoutMillis, TimeUnit.MILLISECONDS)
            : client.call(name, address, PeerRpc.REPORT_KEYS, request, timeoutMillis);
    return response
        .thenApply(body -> Optional.of(body.report()))
        .exceptionally(_ -> Optional.empty());
  }

  /**
   * Sends a request to one member.
   *
   * @param here handles the request if the member is this node
   */
  <Q, A> CompletableFuture<A> send(
      NodeName member,
      PeerRpc<Q, A> call,
      Q request,
      Function<Q, CompletableFuture<A>> here,
      long timeoutMillis) {
    if (member.equals(division.self())) {
      return here.apply(request).orTimeout(timeoutMillis, TimeUnit.MILLISECONDS);
    }
    @Nullable HostPort address = allMembers().get(member);
    return address == null
        ? CompletableFuture.failedFuture(new IllegalArgumentException(member + " is not a member"))
        : client.call(member, address, call, request, timeoutMillis);
  }

  @Override
  public CompletableFuture<List<NodeTraffic>> traffic(long timeoutMillis) {
    ReportTraffic.Request request = new ReportTraffic.Request(division.clusterId());
    Set<NodeName> voters = division.voters().keySet();
    TrafficSurvey survey = new TrafficSurvey();
    List<CompletableFuture<Boolean>> received = new ArrayList<>();
    for (NodeName member : members()) {
      received.add(
          send(member, PeerRpc.REPORT_TRAFFIC, request, local::reportTraffic, timeoutMillis)
              .thenAccept(report -> survey.add(member, voters.contains(member), report))
              .handle((_, thrown) -> thrown == null));
    }
    return all(received).thenApply(_ -> survey.nodes());
  }

  @Override
  public List<NodeName> members() {
    return List.copyOf(allMembers().keySet());
  }

  /** Requests the status of every other voter. A future fails if its node is in another cluster. */
  SortedMap<NodeName, CompletableFuture<Inquiry.Response>> inquireOthers(long timeoutMillis) {
    SortedMap<NodeName, CompletableFuture<Inquiry.Response>> inquiries = new TreeMap<>();
    division
        .voters()
        .forEach((name, address) -> {
          if (!name.equals(division.self())) {
            inquiries.put(
                name,
                inquire(name, address, false, timeoutMillis).thenApply(this::requireSameCluster));
          }
        });
    return inquiries;
  }

  /** Returns whether a node without a cluster waits to join this one. */
  private CompletableFuture<Boolean> awaitsRejoin(
      NodeName name, HostPort address, Inquiry.Response status, long timeoutMillis) {
    if (status.clusterId() != null) {
      return CompletableFuture.completedFuture(false);
    }
    return client
        .call(
            name, address, PeerRpc.PROBE, new Probe.Request(division.self().value()), timeoutMillis)
        .thenApply(probe ->
            probe.phase() == Probe.Phase.APPLICANT
                && division.clusterId().equals(probe.clusterId()));
  }

  private Inquiry.Response requireSameCluster(Inquiry.Response response) {
    if (!division.clusterId().equals(response.clusterId())) {
      throw new IllegalStateException("it belongs to cluster " + response.clusterId());
    }
    return response;
  }

  private SortedMap<NodeName, HostPort> allMembers() {
    SortedMap<NodeName, HostPort> allMembers = new TreeMap<>(division.voters());
    allMembers.putAll(division.listeners());
    return allMembers;
  }

  private CompletableFuture<Inquiry.Response> inquire(
      NodeName name, HostPort address, boolean history, long timeoutMillis) {
    Inquiry.Request request = new Inquiry.Request(division.clusterId(), history);
    return name.equals(division.self())
        ? local.status(request)
        : client.call(name, address, PeerRpc.STATUS, request, timeoutMillis);
  }

  private long sinceMillis(long nanos) {
    return (ticker.nanos() - nanos) / 1_000_000;
  }

  /**
   * @param ageMillis the estimated time from sending the requests until the member read its clock
   */
  private static MemberStatus status(
      NodeName name,
      MemberStatus.Role role,
      HostPort address,
      Inquiry.Response response,
      long ageMillis) {
    @Nullable String leader = response.leader();
    return new MemberStatus(
        name,
        role,
        MemberStatus.State.UP,
        address.toString(),
        new ProcessStatus(
            response.httpAddress(),
            response.version(),
            response.clockMillis() - ageMillis,
            response.vitals()),
        new RaftStatus(
            response.raftRole(),
            leader == null ? null : new NodeName(leader),
            response.term(),
            response.commitIndex(),
            response.appliedIndex(),
            Objects.requireNonNullElse(response.health(), MemberHealth.UNKNOWN)),
        response.trouble().isEmpty(),
        response.trouble(),
        /* awaitsRejoin= */ false);
  }

  /** A member that loses large packets may still have responded to the roll call. */
  private MemberStatus down(
      NodeName name, MemberStatus.Role role, String address, boolean awaitsRejoin) {
    return new MemberStatus(
        name,
        role,
        MemberStatus.State.DOWN,
        address,
        ProcessStatus.UNKNOWN,
        new RaftStatus(
            null, null, -1, -1, -1, health.recent().getOrDefault(name, MemberHealth.UNKNOWN)),
        false,
        awaitsRejoin ? "its data directory is empty; run: tidemark member rejoin " + name : "",
        awaitsRejoin);
  }

  private static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> futures) {
    return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
        .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
  }
}
