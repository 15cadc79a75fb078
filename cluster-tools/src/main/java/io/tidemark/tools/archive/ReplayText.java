package io.tidemark.tools.archive;

import io.tidemark.http.json.ApiJson;
import io.tidemark.node.recovery.archive.restore.ReplayReport;
import io.tidemark.node.recovery.archive.restore.ReplayReport.Exactness;
import io.tidemark.tools.output.Columns;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats the result of {@code archive verify} and {@code archive restore}.
 *
 * @param file the backup that was written, if any
 * @param node the node that was restored, if any
 */
record ReplayText(
    ReplayReport report, Arguments arguments, @Nullable Path file, @Nullable RestoredNode node) {

  /** A leader writes a segment at least every 10 s. */
  private static final Duration STOPPED_AFTER = Duration.ofMinutes(1);

  /**
   * Parts of printed commands. All but the first begin with a space.
   *
   * @param location the archive's URL, followed by the flags of its store
   * @param archive the archive and its keys, as they were given
   * @param successor describes a node that replaces one of the old cluster
   * @param otherNode describes a node that must not use the old cluster's settings
   */
  record Arguments(String location, String archive, String successor, String otherNode) {}

  /** Formats a duration like {@code 26h3m10s}. */
  static String format(Duration age) {
    return age.truncatedTo(ChronoUnit.SECONDS).toString().substring(2).toLowerCase(Locale.ROOT);
  }

  List<String> warnings() {
    List<String> warnings = new ArrayList<>(report.warnings());
    if (isPlainBackup() && report.fence() != null) {
      warnings.add(
          "the archive was restored before. If a cluster ran from that restore, the bound must also"
              + " cover its RAISED BY and all that it reserved");
    }
    if ((wroteNothing() || isPlainBackup()) && report.age().compareTo(STOPPED_AFTER) > 0) {
      warnings.add(
          "the archive has stopped: its last segment was written %s ago. If the cluster has issued IDs since, the archive lacks them, and --never-forced would issue them again. Check 'tidemark archive status', and keep the nodes' disks"
              .formatted(format(report.age())));
    }
    return warnings;
  }

  String json() {
    ObjectNode json = ApiJson.MAPPER.createObjectNode();
    json.put("cluster_id", report.cluster().clusterId());
    json.put("epoch", report.cluster().epoch());
    json.put("mode", report.mode().word());
    json.put("index", report.cluster().applied().index());
    json.put("last_entry_at", lastEntryAt());
    json.put("age_seconds", report.age().toSeconds());
    json.put("base", report.base().key());
    json.put("base_index", report.base().index());
    json.put("first_segment", report.base().firstSegment());
    json.put("last_segment", report.lastSegment());
    json.put("fence", report.fence());
    json.put("master_key_id", report.masterKeyId());
    json.put("file", file == null ? null : file.toString());
    json.put("exact", isExact());
    json.put("reason", reason());
    json.put("next_command", nextCommand());
    if (node != null) {
      node.addTo(json.putObject("restored"));
    }
    warnings().forEach(json.putArray("warnings")::add);
    return json.toString();
  }

  String table() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "CLUSTER     %s, epoch %d"
            .formatted(report.cluster().clusterId(), report.cluster().epoch()));
    lines.add("MODE        " + report.mode().word());
    lines.add(
        "BASE        index %d, %s"
            .formatted(report.base().index(), Instant.ofEpochMilli(report.base().createdMillis())));
    lines.add(
        "SEGMENTS    "
            + (report.lastSegment() < report.base().firstSegment()
                ? Columns.NOTHING
                : "%d to %d".formatted(report.base().firstSegment(), report.lastSegment())));
    lines.add(
        "LAST ENTRY  index %d, %s".formatted(report.cluster().applied().index(), lastEntryAt()));
    lines.add("AGE         " + format(report.age()));
    lines.add("FENCE       " + Objects.toString(report.fence(), Columns.NOTHING));
    lines.add("MASTER KEY  " + Objects.toString(report.masterKeyId(), Columns.NOTHING));
    lines.add("EXACT       %s: %s".formatted(isExact() ? "yes" : "no", reason()));
    lines.add("");
    if (node != null) {
      node.addTo(lines);
    }
    lines.add(nextStep());
    lines.add("  " + nextCommand());
    if (isPlainBackup()) {
      lines.add(
          "Don't give these nodes the old cluster's archive, backup directory or addresses while it"
              + " runs.");
    } else if (file != null) {
      lines.add("Then start the nodes with --archive " + arguments.location());
    }
    return String.join("\n", lines);
  }

  private boolean wroteNothing() {
    return file == null && node == null;
  }

  private boolean isPlainBackup() {
    return report.exactness() == Exactness.UNFENCED;
  }

  /** After a verification, returns whether a restore can be exact. */
  private boolean isExact() {
    return report.exactness() == (wroteNothing() ? Exactness.UNCONFIRMED : Exactness.EXACT);
  }

  private String reason() {
    return switch (report.exactness()) {
      case EXACT ->
          "the %s has everything that the cluster acknowledged"
              .formatted(node == null ? "file" : "node");
      case UNFENCED -> "the file is a plain backup, and the cluster may have gone on";
      case UNCONFIRMED ->
          (file == null ? "with --never-forced, if" : "repeat this command with --never-forced, if")
              + " nobody used --force or restored a plain backup after the last entry";
      case CHANGING ->
          "the cluster was leaving sync mode or disabling the archive, and may have issued IDs"
              + " after the last entry";
      case ASYNC -> "outside sync mode, the cluster may have issued IDs after the last entry";
    };
  }

  private String nextStep() {
    if (node != null) {
      return "Start this node. The cluster forms when all members are up. On each that is not"
          + " restored yet, run with its own settings:";
    }
    if (isPlainBackup()) {
      return "Wrote %s. The archive is unchanged. Unless this is a drill whose IDs nobody uses, stop the old\ncluster for good. N is the most values per second that any sequence can have reserved since the\nlast entry. Run on the first new node:"
          .formatted(file);
    }
    if (file == null) {
      return "The archive can be restored. Nothing was changed. If the cluster is lost, run:";
    }
    return isExact()
        ? "Wrote %s. Copy it to each new node, and run there:".formatted(file)
        : "Wrote %s. Stop the old cluster for good, and choose N: the most values per second that\nany sequence can have reserved since the last entry. Then run on the first new node:"
            .formatted(file);
  }

  private String nextCommand() {
    if (file == null) {
      return "tidemark archive restore"
          + arguments.archive()
          + (node == null ? " --to FILE" : "")
          + (isExact() ? " --never-forced" : "");
    }
    return "tidemark snapshot restore "
        + file
        + (isPlainBackup() ? arguments.otherNode() : arguments.successor())
        + (isExact() ? "" : " --reserved-at-most N --old-cluster-stopped");
  }

  private String lastEntryAt() {
    return Instant.ofEpochMilli(report.cluster().replicatedTimeMillis()).toString();
  }
}
