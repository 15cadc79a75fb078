package io.tidemark.findings;

import io.tidemark.core.event.EventRecord;
import io.tidemark.findings.CheckResult.Level;
import io.tidemark.findings.CheckResult.Measure;
import io.tidemark.findings.CheckResult.Thresholds;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.EncryptionNode;
import io.tidemark.http.api.cluster.EncryptionStatus;
import io.tidemark.http.api.cluster.LimitUse;
import io.tidemark.http.api.cluster.LimitsReport;
import io.tidemark.http.api.cluster.Member;
import io.tidemark.node.cluster.peer.CertificateValidity;
import io.tidemark.node.service.ClockOffset;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The checks of one node's view of the cluster. They tolerate the fields that older releases lack.
 */
public record ClusterChecks(Cluster cluster) {

  /** The default warning threshold of {@link #lag}, in entries. */
  public static final int LAG_WARNING = 1_000;

  /** The default critical threshold of {@link #lag}, in entries. */
  public static final int LAG_CRITICAL = 10_000;

  /** The default warning threshold of {@link #clock}, in milliseconds. */
  public static final int CLOCK_WARNING = 1_000;

  /** The default critical threshold of {@link #clock}, in milliseconds. */
  public static final int CLOCK_CRITICAL = 10_000;

  /** The default warning threshold of {@link #disk}, in percent. */
  public static final int DISK_WARNING = 80;

  /** The default critical threshold of {@link #disk}, in percent. */
  public static final int DISK_CRITICAL = 90;

  /** The replicated state stops growing at this fraction of its maximum size. */
  private static final double GROWTH_END_SHARE = 0.8;

  /** Checks how many committed entries each member has yet to apply. */
  public CheckResult lag(Thresholds thresholds) {
    return each(
        "lag",
        thresholds,
        List.of(MemberMetric.LAG),
        List.of(),
        worst ->
            "the largest lag is %s, of %s".formatted(Tenths.plain(worst.value()), worst.label()));
  }

  /** Checks each member's offset from the median clock, and replicated time against the clocks. */
  public CheckResult clock(Thresholds thresholds) {
    CheckResult offsets = clockOffsets(thresholds);
    return TimeFault.find(cluster, voters())
        .map(fault -> new CheckResult("clock", Level.CRITICAL, fault.summary(), offsets.measures()))
        .orElse(offsets);
  }

  private CheckResult clockOffsets(Thresholds thresholds) {
    return each(
        "clock",
        thresholds,
        List.of(MemberMetric.CLOCK),
        List.of(),
        worst ->
            "%s is the farthest off, by %s"
                .formatted(worst.label(), new ClockOffset((long) worst.value()).amount()));
  }

  /**
   * Checks each member's disk and live store, and the limits of the state and its history.
   *
   * @param limits null if they are unknown
   */
  public CheckResult disk(Thresholds thresholds, @Nullable LimitsReport limits) {
    return each(
        "disk",
        thresholds,
        List.of(MemberMetric.DISK, MemberMetric.MAP),
        limitUse(thresholds, limits),
        worst ->
            "%s is the fullest, %s %% used".formatted(worst.label(), Tenths.plain(worst.value())));
  }

  /** Checks how the voters are spread over zones. */
  public CheckResult zones() {
    return ZoneCheck.judge(cluster);
  }

  /** Checks that all files are encrypted with the current keys. */
  public static CheckResult encryption(EncryptionStatus status) {
    if (!status.enabled()) {
      return new CheckResult("encryption", Level.CRITICAL, "encryption is off", List.of());
    }
    if (status.complete()) {
      return new CheckResult("encryption", Level.OK, "all files use the current keys", List.of());
    }
    String behind =
        status.nodes().stream()
            .filter(node -> !"".equals(node.pending()))
            .map(EncryptionNode::name)
            .collect(Collectors.joining(", "));
    String clear = status.clearData() ? "; unencrypted data remains" : "";
    return new CheckResult(
        "encryption", Level.WARNING, "not done or not reachable: " + behind + clear, List.of());
  }

  /** Returns the members that vote. */
  public List<Member> voters() {
    return cluster.members().stream().filter(member -> "voter".equals(member.role())).toList();
  }

  /** Returns the names of the voters that don't respond. */
  public List<String> silentVoters() {
    return voters().stream()
        .filter(voter -> !"up".equals(voter.state()))
        .map(Member::name)
        .toList();
  }

  /** Describes, by member, the histories that differ. */
  Map<String, String> historyMismatches() {
    Map<String, String> mismatches = new LinkedHashMap<>();
    for (Member member : cluster.members()) {
      List<String> others = member.historyDiffersFrom();
      if (others != null && !others.isEmpty()) {
        mismatches.put(
            member.name(),
            "the history of %s differs from that of %s"
                .formatted(member.name(), String.join(", ", others)));
      }
    }
    return mismatches;
  }

  /** Describes, by member, the settings that could lead to a second cluster. */
  public Map<String, String> loneFounders() {
    Map<String, String> founders = new LinkedHashMap<>();
    for (Member member : cluster.members()) {
      if (Boolean.TRUE.equals(member.formsAlone()) && cluster.members().size() > 1) {
        founders.put(
            member.name(),
            "the setting 'peers' of %s names only itself, so it could form a second cluster if it loses its data"
                .formatted(member.name()));
      }
    }
    return founders;
  }

  /** Returns how to correct one of the {@link #loneFounders}. */
  public String loneFounderAdvice() {
    return "set it to %s and restart that node"
        .formatted(
            cluster.members().stream()
                .map(member -> member.name() + "=" + member.raftAddress())
                .collect(Collectors.joining(",")));
  }

  /** Returns, by member, the peer certificates that are due for renewal. */
  public Map<String, CertificateValidity> expiringCertificates(Instant now) {
    Map<String, CertificateValidity> due = new LinkedHashMap<>();
    for (Member member : cluster.members()) {
      Instant end = member.peerCertificateEnds();
      if (end != null && new CertificateValidity(end, now).isRenewalDue()) {
        due.put(member.name(), new CertificateValidity(end, now));
      }
    }
    return due;
  }

  /** Returns how much of each cluster-wide limit is used. */
  List<Measure> limitUse(Thresholds thresholds, @Nullable LimitsReport limits) {
    List<Measure> measures = new ArrayList<>();
    double rows =
        MemberMetric.percent(
            MemberMetric.orNegative(cluster.rows()),
            MemberMetric.orNegative(cluster.rowsMax()) * GROWTH_END_SHARE);
    if (rows >= 0) {
      measures.add(new Measure("rows", rows, "%", thresholds));
    }
    if (limits != null) {
      Map<String, LimitUse> uses = limits.byName();
      uses.remove(EventRecord.TABLE.name()); // At its limit, it drops the oldest events.
      uses.forEach((name, use) -> add(measures, name, use, thresholds));
    }
    return measures;
  }

  private static void add(
      List<Measure> measures, String label, @Nullable LimitUse use, Thresholds thresholds) {
    if (use != null) {
      measures.add(
          new Measure(
              label,
              MemberMetric.percent((double) use.used(), (double) use.limit()),
              "%",
              thresholds));
    }
  }

  /**
   * Evaluates the metrics of every member against the same thresholds. A missing metric is a
   * warning, because the member's condition is unknown.
   *
   * @param common cluster-wide measures
   * @param summary describes the worst measure
   */
  private CheckResult each(
      String check,
      Thresholds thresholds,
      List<MemberMetric> metrics,
      List<Measure> common,
      Function<Measure, String> summary) {
    List<Measure> measures = new ArrayList<>(common);
    Set<String> silent = new LinkedHashSet<>();
    for (Member member : cluster.members()) {
      for (MemberMetric metric : metrics) {
        double value = metric.number().applyAsDouble(member);
        if (value >= 0) {
          measures.add(
              new Measure(member.name() + metric.label(), value, metric.unit(), thresholds));
        } else {
          silent.add(member.name());
        }
      }
    }
    Optional<Measure> worst = measures.stream().max(Comparator.comparingDouble(Measure::value));
    if (worst.isEmpty()) {
      return CheckResult.unknown(check, "no member tells");
    }
    Level level =
        thresholds.of(worst.get().value()).or(silent.isEmpty() ? Level.OK : Level.WARNING);
    String missing = silent.isEmpty() ? "" : "; nothing known of " + String.join(", ", silent);
    return new CheckResult(check, level, summary.apply(worst.get()) + missing, measures);
  }
}
