package io.tidemark.node.cluster.member;

import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.Admit;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.cluster.exchange.ProbeStore;
import io.tidemark.node.cluster.exchange.WrongPeerException;
import io.tidemark.node.cluster.peer.MemberChange.Verdict;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.start.StartExchange;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.recovery.archive.AdmissionCheck;
import io.tidemark.node.recovery.archive.Archiver;
import io.tidemark.node.support.failure.Causes;
import io.tidemark.replica.DataKeyStatus;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Queries the members and a joining node on behalf of the leader's {@link ChangePlan}. */
final class ClusterInspector implements ChangePlan.ClusterAccess {

  private static final long REQUEST_MILLIS_MAX = 1_000;

  private final Division division;
  private final PeerSurvey survey;
  private final ExchangeClient client;
  private final List<String> agreed;
  private final Supplier<DataKeyStatus> keys;
  private final Supplier<Archiver> archiver;

  /**
   * @param agreed the log entries that the members have agreed to skip
   * @param keys the keys of this node's files
   */
  ClusterInspector(
      Division division,
      PeerSurvey survey,
      ExchangeClient client,
      List<String> agreed,
      Supplier<DataKeyStatus> keys,
      Supplier<Archiver> archiver) {
    this.archiver = archiver;
    this.keys = keys;
    this.agreed = List.copyOf(agreed);
    this.division = division;
    this.survey = survey;
    this.client = client;
  }

  @Override
  public SortedMap<NodeName, Long> lagEntries() {
    SortedMap<NodeName, Long> lags = new TreeMap<>();
    for (MemberStatus status : survey.statuses(REQUEST_MILLIS_MAX).join()) {
      if (status.state() == MemberStatus.State.UP && status.raft().role() != null) {
        lags.put(status.name(), Math.max(0, division.commitIndex() - status.raft().appliedIndex()));
      }
    }
    return lags;
  }

  @Override
  public ChangePlan.Admission admit(
      NodeName node, HostPort address, boolean listener, Membership members) {
    Probe.Response response;
    try {
      response =
          client
              .call(
                  node,
                  address,
                  PeerRpc.PROBE,
                  new Probe.Request(division.self().value()),
                  REQUEST_MILLIS_MAX)
              .join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof WrongPeerException wrong) {
        return ineligible(
            "the node at %s is %s, not %s".formatted(address, wrong.actual().node(), node));
      }
      boolean moves =
          !members.addresses().getOrDefault(node, address.toString()).equals(address.toString());
      return notYet(
          "nothing responds at %s; start node %s there with --join %s%s"
              .formatted(
                  address,
                  node,
                  division.clusterId(),
                  moves ? ", or with --move node if it has its data directory" : ""));
    }
    boolean ours = division.clusterId().equals(response.clusterId());
    boolean applies =
        response.phase() == Probe.Phase.APPLICANT || response.phase() == Probe.Phase.JOINING;
    SortedSet<String> missing = ours && applies ? missingMasterKeys(response) : new TreeSet<>();
    if (!missing.isEmpty()) {
      return ineligible(
          "the cluster is encrypted, and node %s lacks master key %s; restart it with the members' keys in --encryption-key-file or --encryption-key-command"
              .formatted(node, String.join(" and ", missing)));
    }
    ChangePlan.Refused unfit = ours && applies && !listener ? checkArchive(node, address) : null;
    if (unfit != null) {
      return unfit;
    }
    return switch (response.phase()) {
      case STARTING -> notYet("node %s is starting".formatted(node));
      case APPLICANT -> {
        if (response.clusterId() == null) {
          yield notYet("node %s has not found a member of its cluster yet".formatted(node));
        }
        yield ours ? sendAdmit(node, address, listener, members) : wrongCluster(node, response);
      }
      case JOINING ->
          ours ? checkSkippedEntries(node, address, response) : wrongCluster(node, response);
      case EMPTY ->
          ineligible(
              "node %s waits to form a new cluster; start it with --join %s"
                  .formatted(node, division.clusterId()));
      case PREPARED, RESTORED -> wrongCluster(node, response);
      case FORMED ->
          ours
              ? ineligible(
                  "the data directory of node %s is from an earlier membership; start it with an empty one and --join %s"
                      .formatted(node, division.clusterId()))
              : wrongCluster(node, response);
    };
  }

  @Override
  public ChangePlan.@Nullable Refused checkArchive(NodeName listener) {
    HostPort address = division.listeners().get(listener);
    return address == null ? null : checkArchive(listener, address);
  }

  private ChangePlan.@Nullable Refused checkArchive(NodeName node, HostPort address) {
    AdmissionCheck.Candidate candidate =
        (marker, timeoutMillis) ->
            client
                .call(
                    node,
                    address,
                    PeerRpc.PROBE_STORE,
                    new ProbeStore.Request(division.clusterId(), null, marker),
                    timeoutMillis)
                .thenApply(ProbeStore.Response::result);
    try {
      return archiver
          .get()
          .faultOf(candidate)
          .map(fault ->
              ineligible(
                  "node %s can't write the archive: %s. A voter needs the members' archive settings and credentials"
                      .formatted(node, fault)))
          .orElse(null);
    } catch (CompletionException e) {
      return notYet("node %s has not tested the archive: %s".formatted(node, Causes.message(e)));
    }
  }

  /** A new node gets the leader's files, which may still need a former key during a rotation. */
  private SortedSet<String> missingMasterKeys(Probe.Response response) {
    DataKeyStatus status = keys.get();
    return Stream.concat(Stream.ofNullable(status.current()), status.inUse().stream())
        .map(WrappedKey::masterKeyId)
        .filter(id -> !response.masterKeys().contains(id))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Refuses a node whose skipped entries differ. If it has been running since before an entry was
   * skipped, it may have applied that entry.
   */
  private ChangePlan.Admission checkSkippedEntries(
      NodeName node, HostPort address, Probe.Response response) {
    Probe.Skips skips = response.skips();
    return skips != null && skips.agreed().equals(agreed)
        ? new ChangePlan.Joining(node, address, response.membersIndex())
        : ineligible(
            "node %s does not skip the same log entries as the members; empty its directory and start it again"
                .formatted(node));
  }

  private ChangePlan.Admission sendAdmit(
      NodeName node, HostPort address, boolean listener, Membership members) {
    SortedMap<NodeName, HostPort> addresses = MembershipWatch.addresses(members);
    try {
      Admit.Response response =
          client
              .call(
                  node,
                  address,
                  PeerRpc.ADMIT,
                  new Admit.Request(
                      division.clusterId(),
                      node.value(),
                      StartExchange.texts(addresses),
                      new TreeSet<>(members.listeners().stream().map(NodeName::value).toList()),
                      members.index(),
                      listener,
                      division.term()),
                  REQUEST_MILLIS_MAX)
              .join();
      return response.admitted()
          ? new ChangePlan.Joining(node, address, members.index())
          : ineligible(response.detail());
    } catch (CompletionException e) {
      return notYet("node %s did not respond: %s".formatted(node, Causes.message(e)));
    }
  }

  private static ChangePlan.Refused wrongCluster(NodeName node, Probe.Response response) {
    return ineligible(
        "node %s belongs to cluster %s, or is configured to join it; start it with an empty directory"
            .formatted(node, response.clusterId()));
  }

  private static ChangePlan.Refused ineligible(String detail) {
    return new ChangePlan.Refused(Verdict.UNFIT, detail);
  }

  private static ChangePlan.Refused notYet(String detail) {
    return new ChangePlan.Refused(Verdict.NOT_YET, detail);
  }
}
