package io.tidemark.tools.cluster;

import io.tidemark.findings.MemberCondition;
import io.tidemark.http.api.cluster.Cluster;
import io.tidemark.http.api.cluster.IssuerProcess;
import io.tidemark.http.api.cluster.JoiningMember;
import io.tidemark.http.api.cluster.Member;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.service.ClockOffset;
import io.tidemark.tools.certs.PeerTlsOverview;
import io.tidemark.tools.output.Columns;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A {@code GET /v1/cluster} response as table rows.
 *
 * @param problems human-readable problems; empty if the cluster is healthy
 * @param notes lines below the table: clock offsets on serving nodes, disabled access control,
 *     expiring certificates, the next TLS migration step, the node being added, and the issuers
 */
record ClusterTable(
    List<String> header, List<List<String>> rows, List<String> problems, String notes) {
  private static final List<String> HEADER =
      List.of(
          "NODE", "ROLE", "LEADER", "TERM", "COMMIT", "APPLIED", "LAG", "RAFT", "HTTP", "VERSION",
          "HEALTH");
  private static final List<String> ISSUER_HEADER =
      List.of("ISSUER", "INCARNATION", "HTTP", "VERSION", "STARTED", "ZONE");
  private static final String PEER_TLS = "PEER TLS";
  private static final String UNKNOWN = Columns.NOTHING;
  private static final String HEALTHY = "ok";

  /**
   * The node's clock is clearly wrong, but it still serves at least the kinds that need no time.
   */
  private static final String CLOCK_OFF = "clock off";

  ClusterTable {
    header = List.copyOf(header);
    rows = List.copyOf(rows);
    problems = List.copyOf(problems);
  }

  static ClusterTable of(Cluster cluster) {
    List<List<String>> rows = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    StringBuilder notes = new StringBuilder();
    PeerTlsOverview tls = new PeerTlsOverview(cluster);
    boolean zoned = hasZones(cluster);
    List<String> header = new ArrayList<>(HEADER);
    if (tls.isInUse()) {
      header.add(PEER_TLS);
    }
    if (zoned) {
      header.add("ZONE");
    }
    if (cluster.leader() == null) {
      problems.add("there is no leader: a majority of the voters must be up and reach one another");
    }
    for (Member member : cluster.members()) {
      String health = health(member);
      String clock = clock(member);
      if (MemberCondition.of(member).isFault()) {
        String reported = Objects.requireNonNullElse(member.trouble(), "");
        String why = clock.isEmpty() || reported.contains("its clock") ? reported : clock;
        problems.add(
            "%s is %s%s".formatted(text(member.name()), health, why.isEmpty() ? "" : ": " + why));
      } else if (!clock.isEmpty()) {
        notes.append("%s: %s%n".formatted(text(member.name()), clock));
        health = health.equals(HEALTHY) ? CLOCK_OFF : health;
      }
      rows.add(row(member, health, tls.isInUse(), zoned));
    }
    if (rows.isEmpty()) {
      problems.add("the response lists no members");
    }
    notes.append(open(cluster));
    tls.expiringCertificates(Instant.now()).forEach(line -> notes.append(line).append('\n'));
    notes.append(tls.nextStep().isEmpty() ? "" : tls.nextStep() + "\n");
    notes.append(pending(cluster.pending()));
    notes.append(issuers(cluster.issuers()));
    return new ClusterTable(header, rows, problems, notes.toString());
  }

  /** Returns whether any member reports a zone. */
  static boolean hasZones(Cluster cluster) {
    return cluster.members().stream().anyMatch(member -> member.zone() != null);
  }

  /** Returns a table of the issuers after a blank line, or an empty string if there are none. */
  private static String issuers(List<IssuerProcess> issuers) {
    List<List<String>> rows =
        issuers.stream()
            .map(issuer ->
                List.of(
                    issuer.name(),
                    number(issuer.incarnation()),
                    issuer.httpAddress(),
                    issuer.version(),
                    issuer.startedAt().truncatedTo(ChronoUnit.SECONDS).toString(),
                    text(issuer.zone())))
            .toList();
    return rows.isEmpty() ? "" : "\n" + Columns.aligned(ISSUER_HEADER, rows);
  }

  /** Returns a warning if access control is off and a node has a non-loopback HTTP address. */
  private static String open(Cluster cluster) {
    if (!"off".equals(cluster.access())) {
      return "";
    }
    for (Member member : cluster.members()) {
      String http = text(member.httpAddress());
      if (!http.equals(UNKNOWN) && !HostPort.parse(http).isLoopback()) {
        return "access is off: whoever reaches %s may do everything; 'tidemark access enable' changes that\n"
            .formatted(http);
      }
    }
    return "";
  }

  /** Returns a line describing the node being added, or an empty string if there is none. */
  static String pending(@Nullable JoiningMember pending) {
    if (pending == null) {
      return "";
    }
    String leaving = text(pending.inPlaceOf());
    String lag = number(pending.lag());
    return "%s (%s) is catching up, %s; then it becomes a %s%s\n"
        .formatted(
            text(pending.name()),
            text(pending.raftAddress()),
            lag.equals(UNKNOWN) ? "and does not answer" : "with a lag of " + lag,
            text(pending.role()),
            leaving.equals(UNKNOWN) ? "" : ", in place of " + leaving);
  }

  /**
   * Returns a member's row. The columns for peer TLS and the zone are appended only if they are in
   * use.
   */
  private static List<String> row(Member member, String health, boolean withTls, boolean withZone) {
    List<String> row = new ArrayList<>(row(member, health));
    if (withTls) {
      row.add(text(member.peerTls()));
    }
    if (withZone) {
      row.add(text(member.zone()));
    }
    return row;
  }

  private static List<String> row(Member member, String health) {
    return List.of(
        text(member.name()),
        text(member.role()),
        text(member.leader()),
        number(member.term()),
        number(member.commitIndex()),
        number(member.appliedIndex()),
        number(member.lag()),
        text(member.raftAddress()),
        text(member.httpAddress()),
        text(member.version()),
        health);
  }

  /** Returns a short health label. */
  private static String health(Member member) {
    return switch (MemberCondition.of(member)) {
      case READY -> HEALTHY;
      case DRAINED -> "draining";
      case UNREADY -> "not ready";
      case SILENT, AWAITS_REJOIN -> Objects.requireNonNullElse(member.state(), "unknown");
    };
  }

  /** Describes a member's clock offset, or returns an empty string if none is known to be large. */
  private static String clock(Member member) {
    ClockOffset offset =
        new ClockOffset(Objects.requireNonNullElse(member.clockOffsetMillis(), 0L));
    return offset.isOff()
        ? "its clock is %s the other voters'; check its time synchronisation".formatted(offset)
        : "";
  }

  private static String text(@Nullable String value) {
    return value == null || value.isEmpty() ? UNKNOWN : value;
  }

  private static String number(@Nullable Long value) {
    return value == null || value < 0 ? UNKNOWN : value.toString();
  }

  /** Returns the aligned table with its header, followed by the notes. */
  String table() {
    return Columns.aligned(header, rows) + notes;
  }

  /** Returns tab-separated rows without a header, for {@code cut} and {@code awk}. */
  String plain() {
    return Columns.tabbed(rows);
  }
}
