package io.tidemark.findings;

import io.tidemark.access.AccessMode;
import io.tidemark.findings.CheckResult.Measure;
import io.tidemark.findings.CheckResult.Thresholds;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.EncryptionStatus;
import io.tidemark.http.api.cluster.Findings;
import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.http.api.cluster.LimitsReport;
import io.tidemark.http.api.cluster.Member;
import io.tidemark.node.NodeServices;
import io.tidemark.node.cluster.peer.CertificateValidity;
import io.tidemark.node.cluster.peer.NodeTraffic;
import io.tidemark.node.operate.ClusterObservation.Overview;
import io.tidemark.node.operate.StateReport;
import io.tidemark.node.recovery.archive.HistoryStatus;
import io.tidemark.node.recovery.archive.admin.ArchiveService;
import io.tidemark.node.service.ClockOffset;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs all checks with their default thresholds, and adds advice to what they find. */
public final class Diagnosis {

  private static final Thresholds LAG =
      new Thresholds(ClusterChecks.LAG_WARNING, ClusterChecks.LAG_CRITICAL);
  private static final Thresholds CLOCK =
      new Thresholds(ClusterChecks.CLOCK_WARNING, ClusterChecks.CLOCK_CRITICAL);
  private static final Thresholds FULL =
      new Thresholds(ClusterChecks.DISK_WARNING, ClusterChecks.DISK_CRITICAL);

  /** ACME clients usually renew with 30 days left. */
  private static final Duration HTTPS_NOTICE = Duration.ofDays(14);

  private final Cluster cluster;
  private final ClusterChecks checks;
  private final FindingList found;
  private final Instant now;

  /**
   * Checks the members.
   *
   * @param httpsEnd when this node's HTTPS certificate expires; null without one
   */
  public Diagnosis(Cluster cluster, @Nullable Instant httpsEnd, Instant now) {
    this.cluster = cluster;
    this.now = now;
    this.checks = new ClusterChecks(cluster);
    this.found = new FindingList(hasQuorum());
    checkQuorum();
    checkMembers();
    checkMetrics();
    checkHistory();
    checkCertificates(httpsEnd, now);
    checkZones();
    checkAccess();
  }

  /** Runs all checks on a member. Blocks while it queries the others, but needs no quorum. */
  public static Diagnosis of(
      NodeServices node, HttpsCertificate https, InstantSource wall, Caller caller) {
    Overview overview = node.overview();
    Diagnosis diagnosis =
        new Diagnosis(Cluster.of(overview), https.end().orElse(null), wall.instant());
    diagnosis.checkNodes(overview, node.traffic());
    Optional<StateReport> state = node.stateReport();
    state.ifPresent(report -> diagnosis.checkState(report, caller));
    if (diagnosis.hasQuorum()) {
      try {
        ArchiveService archive = node.serving().archive();
        diagnosis.checkRollback(archive.history());
        diagnosis.checkArchive(archive.appliedStatus(), archive.isConfigured());
        if (state.filter(StateReport::encrypted).isPresent()) {
          diagnosis.checkEncryption(EncryptionStatus.of(node.serving().encryption().status()));
        }
      } catch (ProblemException _) {
        // The quorum was just lost, or the node is stopping. The other findings still hold.
      }
    }
    return diagnosis;
  }

  /** Checks what the nodes measure about their disks, the network and their requests. */
  void checkNodes(Overview overview, List<NodeTraffic> traffic) {
    ProgressFindings.add(found, overview.members());
    TrafficFindings.checkIssuerClocks(found, traffic);
    TrafficFindings.checkRequests(found, traffic);
    if (hasQuorum()) {
      TrafficFindings.checkIssuers(
          found, overview.issuers(), traffic, overview.replicatedTimeMillis());
    }
  }

  /** Checks the replicated state. Names only what the caller may see. */
  void checkState(StateReport state, Caller caller) {
    for (Measure use : checks.limitUse(FULL, LimitsReport.of(state.limits()))) {
      found.addIfBad(
          FULL.of(use.value()),
          use.label().equals("rows") ? Condition.STATE_FULL : Condition.TABLE_FULL,
          Subject.limit(use.label()),
          "%s%% of the limit of %s is used"
              .formatted(Tenths.plain(use.value()), use.label().replace('_', ' ')),
          limitRemedy(use.label()));
    }
    found.otherwiseOk("limits", "The state and its history are within their limits");
    NamespaceFindings.add(found, state, caller);
    CompensationFindings.add(found, state, caller);
    TenantFindings.add(found, state.tenants(), caller, now);
  }

  private Remedy limitRemedy(String limit) {
    return switch (limit) {
      case "rows" ->
          Remedy.of(
              "The state stops growing at this limit. Stop creating namespaces and series;"
                  + " deleting them frees no rows");
      case "documents", "transactions", "idempotency_records" ->
          found.needingQuorum(
              "Make sure that the disks have room, and raise the limit",
              "tidemark cluster limits set --%s NEW_LIMIT".formatted(limit.replace('_', '-')));
      case "gaps" -> limitRemedy("documents");
      default ->
          found.needingQuorum(
              "This limit can't be set. Remove what is unused, or put new tenants on another"
                  + " cluster. To see all limits",
              "tidemark cluster limits");
    };
  }

  /** Checks the keys of a cluster that is encrypted. */
  void checkEncryption(EncryptionStatus status) {
    CheckResult result = ClusterChecks.encryption(status);
    if (result.level() != CheckResult.Level.OK) {
      found.add(
          Severity.WARNING,
          result.check(),
          null,
          "Encryption is " + result.summary(),
          Remedy.run("Follow the progress", "tidemark encryption status"));
    }
    found.otherwiseOk(result.check(), capitalized(result.summary()));
  }

  /** Checks the archive, if it is enabled or this node has a location for it. */
  void checkArchive(ArchiveService.Status status, boolean configured) {
    ArchiveFindings.add(found, status, cluster.members(), configured, now);
  }

  /** Checks that the cluster and its archive belong together. */
  void checkRollback(HistoryStatus status) {
    RollbackFindings.add(found, status);
  }

  /** Returns what the checks have found. */
  public Findings findings() {
    return found.toFindings();
  }

  /** Returns the same, as the metrics show it. */
  List<FindingLabels> labels() {
    return found.labels();
  }

  /** Returns whether a majority of the voters responds, and one of them leads. */
  boolean hasQuorum() {
    return hasMajority() && cluster.leader() != null;
  }

  private boolean hasMajority() {
    return 2 * checks.silentVoters().size() < checks.voters().size();
  }

  private boolean majorityHasLeader() {
    return checks.voters().stream()
        .filter(voter -> "leader".equals(voter.raftRole()))
        .anyMatch(leader -> 2 * votersLedBy(leader) > checks.voters().size());
  }

  private long votersLedBy(Member leader) {
    return checks.voters().stream().filter(voter -> leader.name().equals(voter.leader())).count();
  }

  private void checkQuorum() {
    int voters = checks.voters().size();
    String responding =
        "%d of %d voters respond".formatted(voters - checks.silentVoters().size(), voters);
    if (!hasMajority()) {
      found.add(
          Severity.CRITICAL,
          Condition.NO_QUORUM,
          null,
          "There is no quorum: only %s to %s".formatted(responding, cluster.self()),
          Remedy.run(
              "Start %s, or repair the network. Nodes stop issuing IDs without a quorum. If most voters have lost their disks, restore the cluster from its archive, or from the stopped survivor with the highest log index"
                  .formatted(String.join(" and ", checks.silentVoters())),
              "tidemark snapshot save FILE --data-dir DIR"));
    } else if (!hasQuorum() && majorityHasLeader()) {
      found.add(
          Severity.WARNING,
          "quorum",
          cluster.self(),
          "%s knows no leader, but a majority of the voters has one".formatted(cluster.self()),
          "If this lasts, check its disk and its network");
    } else if (!hasQuorum()) {
      reportMissingVotes("%s, but %s knows no leader".formatted(responding, cluster.self()));
    } else if (voters == 2) {
      found.add(
          Severity.WARNING,
          Condition.TWO_VOTERS,
          null,
          "The cluster has only two voters, and loses its quorum if either fails",
          Remedy.run(
              "Finish the rejoin or replacement of the third voter, or add one",
              "tidemark member add NEW_NAME NEW_RAFT_ADDRESS"));
    }
    found.otherwiseOk("quorum", "%s, and %s leads".formatted(responding, cluster.leader()));
  }

  /** A voter that responds has no vote until it runs Raft. */
  private void reportMissingVotes(String summary) {
    List<String> silent = checks.silentVoters();
    List<String> starting =
        checks.voters().stream()
            .filter(voter -> voter.raftRole() == null && !silent.contains(voter.name()))
            .map(Member::name)
            .toList();
    List<String> missing = Stream.concat(silent.stream(), starting.stream()).sorted().toList();
    String advice = "An election takes a few seconds. If this lasts, read the voters' logs";
    if (!starting.isEmpty()) {
      advice +=
          ", which say what %s must wait for before voting"
              .formatted(String.join(" and ", starting));
    }
    if (!silent.isEmpty()) {
      advice +=
          ". Start %s: a change of members needs a majority of both the old and the new voters"
              .formatted(String.join(" and ", silent));
    }
    found.add(
        Severity.CRITICAL,
        Condition.NO_QUORUM,
        null,
        missing.isEmpty() ? summary : summary + ". Missing votes: " + String.join(", ", missing),
        advice);
  }

  private void checkMembers() {
    for (Member member : cluster.members()) {
      String name = member.name();
      switch (MemberCondition.of(member)) {
        case AWAITS_REJOIN ->
            warnOf(
                name,
                "has lost its data and waits to be rejoined",
                found.needingQuorum("Run", "tidemark member rejoin " + name));
        case SILENT ->
            found.add(
                Severity.WARNING, Condition.DOWN, name, name + " doesn't respond", revival(member));
        case DRAINED -> warnOfDrained(member);
        case UNREADY ->
            warnOf(
                name,
                "is not ready" + (member.trouble() == null ? "" : ": " + member.trouble()),
                Remedy.of("If this lasts, read its log"));
        case READY -> {}
      }
    }
    found.otherwiseOk("members", "Every member is ready");
    checks
        .loneFounders()
        .forEach((name, risk) ->
            found.add(
                Severity.WARNING,
                "peers",
                name,
                capitalized(risk),
                capitalized(checks.loneFounderAdvice())));
    cluster.members().forEach(this::warnOfMissingRecord);
  }

  private void warnOfMissingRecord(Member member) {
    if (member.recordFault() != null) {
      found.add(
          Severity.WARNING,
          "peers",
          member.name(),
          "Node %s has no reliable record outside its data directory, so it could repeat IDs if its disk isn't mounted or is rolled back: %s"
              .formatted(member.name(), member.recordFault()),
          "Give it a lasting state directory on another disk: set XDG_STATE_HOME, or mount a volume"
              + " at /var/lib/tidemark-state in a container. Then restart it");
    }
  }

  private void warnOfDrained(Member member) {
    String message = member.name() + " is drained and issues no IDs";
    String advice = "After the maintenance, run";
    if (member.name().equals(cluster.leader())) {
      if (isSoleWriter(member)) {
        message += ", but leads because no voter that serves can write the archive";
        advice = "Don't stop it until another voter can write. To end the drain, run";
      } else {
        message += ", but leads until a healthy voter that serves can take over";
      }
    }
    found.add(
        Severity.WARNING,
        Condition.DRAINED,
        member.name(),
        message,
        Remedy.run(advice, "tidemark node undrain " + member.name()));
  }

  private boolean isSoleWriter(Member member) {
    List<Member> serving =
        checks.voters().stream()
            .filter(voter -> MemberCondition.of(voter) == MemberCondition.READY)
            .toList();
    return member.archiveFault() == null
        && !serving.isEmpty()
        && serving.stream().allMatch(voter -> voter.archiveFault() != null);
  }

  /** Membership can change only with a quorum. */
  private Remedy revival(Member member) {
    String start = "Start it, or check the network to " + member.raftAddress();
    return hasQuorum()
        ? Remedy.run(
            start + ". If it is gone for good",
            "tidemark member replace %s NEW_NAME NEW_RAFT_ADDRESS".formatted(member.name()))
        : Remedy.of(start);
  }

  private void warnOf(String member, String condition, Remedy remedy) {
    found.add(Severity.WARNING, "members", member, member + " " + condition, remedy);
  }

  private void checkMetrics() {
    checkMetric(
        Condition.LAG,
        MemberMetric.LAG,
        LAG,
        (name, value) -> "%s is %s entries behind".formatted(name, Tenths.plain(value)),
        "It may be catching up after a restart. If the lag grows, check its disk, CPU and network");
    found.otherwiseOk("lag", "The members that respond are up to date");
    checkMetric(
        Condition.CLOCK_OFF,
        MemberMetric.CLOCK,
        CLOCK,
        (name, value) ->
            "The clock of %s is off by %s"
                .formatted(name, new ClockOffset(value.longValue()).amount()),
        "Check its time synchronisation");
    TimeFault.find(cluster, checks.voters())
        .ifPresent(fault ->
            found.add(
                Severity.CRITICAL,
                fault.condition(),
                null,
                capitalized(fault.summary()),
                fault.remedy()));
    found.otherwiseOk("clock", "The clocks of the members that respond agree");
    checkMetric(
        Condition.DISK_FULL,
        MemberMetric.DISK,
        FULL,
        (name, value) -> "The disk of %s is %s%% full".formatted(name, Tenths.plain(value)),
        "Free some space or enlarge the disk. A node halts when it can't write");
    checkMetric(
        Condition.MAP_FULL,
        MemberMetric.MAP,
        FULL,
        (name, value) -> "The live store of %s is %s%% full".formatted(name, Tenths.plain(value)),
        "Restart the node, which rebuilds its live store");
    found.otherwiseOk("disk", "The members that respond have enough disk space");
  }

  private void checkMetric(
      Condition condition,
      MemberMetric metric,
      Thresholds thresholds,
      BiFunction<String, Double, String> message,
      String advice) {
    for (Member member : cluster.members()) {
      double value = metric.number().applyAsDouble(member);
      found.addIfBad(
          thresholds.of(value),
          condition,
          Subject.node(member.name()),
          message.apply(member.name(), value),
          Remedy.of(advice));
    }
  }

  private void checkHistory() {
    checks
        .historyMismatches()
        .forEach((name, mismatch) ->
            found.add(
                Severity.CRITICAL,
                Condition.HISTORY_MISMATCH,
                name,
                capitalized(mismatch),
                "Save a backup from each member. Then start any missing voters, so that a"
                    + " majority decides"));
    found.otherwiseOk("history", "No member reports a history that differs");
  }

  private void checkCertificates(@Nullable Instant httpsEnd, Instant now) {
    checks
        .expiringCertificates(now)
        .forEach((name, validity) ->
            addExpiry(
                Condition.PEER_CERTIFICATE,
                "peer",
                name,
                validity,
                Remedy.run(
                    "Replace its CA if that is what expires. Otherwise run",
                    "tidemark certs renew " + name)));
    CertificateValidity https = httpsEnd == null ? null : new CertificateValidity(httpsEnd, now);
    if (https != null && https.end().isBefore(now.plus(HTTPS_NOTICE))) {
      addExpiry(
          Condition.HTTPS_CERTIFICATE,
          "HTTPS",
          cluster.self(),
          https,
          Remedy.of(
              "Replace its certificate and key files, which it reloads within a minute. Check the"
                  + " other nodes too"));
    }
    found.otherwiseOk(
        "certificates",
        https == null
            ? "No peer certificate is due for renewal"
            : "Neither a peer certificate nor this node's HTTPS certificate is due for renewal");
  }

  private void addExpiry(
      Condition condition, String use, String node, CertificateValidity validity, Remedy remedy) {
    found.add(
        validity.end().isBefore(validity.now()) ? Severity.CRITICAL : Severity.WARNING,
        condition,
        node,
        "The %s certificate of %s %s".formatted(use, node, validity),
        remedy);
  }

  /** A silent voter reports no zone, and has a finding of its own. */
  private void checkZones() {
    if (checks.silentVoters().isEmpty()) {
      CheckResult result = checks.zones();
      String advice =
          "Spread the voters over at least three zones, and give them all the same preferred"
              + " leader zone or none";
      if (!ZoneCheck.majorities(checks.voters()).isEmpty()) {
        found.add(
            Severity.WARNING, Condition.ZONE_MAJORITY, null, capitalized(result.summary()), advice);
      } else if (result.level() != CheckResult.Level.OK) {
        found.add(Severity.WARNING, result.check(), null, capitalized(result.summary()), advice);
      }
      found.otherwiseOk(result.check(), capitalized(result.summary()));
    }
  }

  private void checkAccess() {
    String mode = cluster.access();
    if (AccessMode.ENFORCE.word().equals(mode)) {
      found.otherwiseOk("access", "Access control is enforced");
    } else if (mode != null) {
      found.add(
          Severity.WARNING,
          "access",
          null,
          "Access control is not enforced (mode %s): anyone who reaches a node can issue IDs and change the cluster"
              .formatted(mode),
          found.needingQuorum("Unless the network is trusted, run", "tidemark access enable"));
    }
  }

  static String capitalized(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }
}
