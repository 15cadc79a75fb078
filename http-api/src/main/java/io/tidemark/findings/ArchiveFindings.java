package io.tidemark.findings;

import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.http.api.archive.ArchiveProgress;
import io.tidemark.http.api.archive.ArchiveProgress.ArchiveBase;
import io.tidemark.http.api.archive.ArchiveReport;
import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.http.api.cluster.Member;
import io.tidemark.node.recovery.archive.ArchiveStatus;
import io.tidemark.node.recovery.archive.admin.ArchiveService;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes an archive that is off, behind or damaged, or can't be written or restored from. */
final class ArchiveFindings {
  private static final String CHECK = "archive";
  private static final Remedy FOLLOW = Remedy.run("Follow the progress", "tidemark archive status");

  private static final long LAG_WARNING_MILLIS = 30_000;
  private static final long LAG_CRITICAL_MILLIS = 300_000;

  /** In sync mode, requests fail at this lag. */
  private static final long SYNC_LAG_CRITICAL_MILLIS = 2_000;

  /** A base is begun daily. */
  private static final Duration BASE_AGE_MAX = Duration.ofHours(36);

  private ArchiveFindings() {}

  static void add(
      FindingList found,
      ArchiveService.Status status,
      List<Member> members,
      boolean configured,
      Instant now) {
    if (status.mode() == ArchiveMode.OFF) {
      if (configured) {
        found.add(
            Severity.WARNING,
            Condition.ARCHIVE_OFF,
            null,
            "The archive is configured but off, so nothing is archived",
            Remedy.run(
                "Remove the archive setting, or enable the archive, which needs an empty location"
                    + " after the restore of a plain backup",
                "tidemark archive enable"));
      }
      return;
    }
    if (status.writer() != null) {
      addBase(found, status.writer(), now);
    }
    members.forEach(member -> addVoter(found, member, status));
    addProgress(found, ArchiveReport.of(status));
  }

  private static void addVoter(FindingList found, Member voter, ArchiveService.Status status) {
    if (voter.archiveFault() != null && !hasOtherFinding(found, voter.name(), status.writer())) {
      found.add(
          Severity.WARNING,
          Condition.ARCHIVE_UNWRITABLE,
          voter.name(),
          "%s can't write the archive: %s".formatted(voter.name(), voter.archiveFault()),
          "Check its archive settings, its credentials, and its mount or network. Without a voter"
              + " that can write, "
              + (status.mode() == ArchiveMode.SYNC ? "requests fail" : "nothing is archived"));
    }
  }

  /** The leader reports its own failures, and the voters that use another storage. */
  private static boolean hasOtherFinding(
      FindingList found, String voter, @Nullable ArchiveStatus writer) {
    return (writer != null && writer.error() != null && writer.node().equals(voter))
        || found.toFindings().findings().stream()
            .anyMatch(each -> each.check().equals(CHECK) && voter.equals(each.node()));
  }

  private static void addBase(FindingList found, ArchiveStatus writer, Instant now) {
    ArchiveStatus.Base base = writer.base();
    if (base == null) {
      return;
    }
    if (writer.damage() != null) {
      found.add(
          Severity.WARNING,
          Condition.ARCHIVE_DAMAGED,
          null,
          "The archive was damaged, and has been repaired: " + writer.damage(),
          "Make sure that no lifecycle rule or other program changes or deletes its objects");
    }
    Duration age = Duration.between(Instant.ofEpochMilli(base.createdMillis()), now);
    if (age.compareTo(BASE_AGE_MAX) > 0) {
      found.add(
          Severity.WARNING,
          Condition.ARCHIVE_BASE_OLD,
          null,
          "The archive's daily base backup is %d hours old".formatted(age.toHours()),
          FOLLOW);
    }
  }

  private static void addProgress(FindingList found, ArchiveReport report) {
    ArchiveProgress writer = report.writer();
    if (writer == null) {
      found.add(
          Severity.WARNING,
          Condition.ARCHIVE_BEHIND,
          null,
          "No leader reports on the archive",
          FOLLOW);
      return;
    }
    long lag = writer.lagMillis();
    ArchiveBase base = writer.lastBase();
    String summary =
        "The archive is %s s behind in %s mode, %s%s"
            .formatted(
                (base == null ? "at least " : "") + Tenths.plain(lag / 1_000.0),
                report.mode(),
                base == null
                    ? "with no known base backup to restore from"
                    : "with a base backup of " + base.time().truncatedTo(ChronoUnit.SECONDS),
                writer.error() == null
                    ? ""
                    : "; %s can't write it: %s".formatted(writer.node(), writer.error()));
    boolean blocks =
        report.mode().equals(ArchiveMode.SYNC.word()) && lag > SYNC_LAG_CRITICAL_MILLIS;
    if (blocks) {
      found.add(
          Severity.CRITICAL,
          Condition.ARCHIVE_BLOCKS,
          null,
          summary,
          Remedy.run(
              "Requests fail until it catches up. Repair the store, or give up exact restores",
              "tidemark archive set-mode async --force"));
    }
    boolean behind = writer.error() != null || lag > LAG_WARNING_MILLIS;
    if (!report.restorable() || (behind && !blocks)) {
      found.add(
          lag > LAG_CRITICAL_MILLIS || (writer.error() != null && !report.restorable())
              ? Severity.CRITICAL
              : Severity.WARNING,
          report.restorable() ? Condition.ARCHIVE_BEHIND : Condition.ARCHIVE_UNRESTORABLE,
          null,
          blocks ? "The archive is not known to be restorable" : summary,
          writer.error() == null
              ? FOLLOW
              : Remedy.of(
                  "Check the store, and the archive settings and credentials of " + writer.node()));
    }
    found.otherwiseOk(CHECK, summary);
  }
}
