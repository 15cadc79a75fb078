package io.tidemark.tools.archive;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.node.archive.restore.ReplayReport;
import io.tidemark.node.archive.restore.ReplayReport.Exactness;
import io.tidemark.tools.output.Columns;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Formats the result of {@code archive verify} and {@code archive restore}.
 *
 * @param file the backup that was written; null after a verification
 * @param location the archive's URL, followed by the flags of its store
 * @param keyFlags the flags that gave the master keys, after a space
 */
record ReplayText(ReplayReport report, @Nullable Path file, String location, String keyFlags) {

  String json() {
    ObjectNode json = new JsonMapper().createObjectNode();
    json.put("cluster_id", report.cluster().clusterId());
    json.put("epoch", report.cluster().epoch());
    json.put("mode", report.mode().word());
    json.put("index", report.cluster().applied().index());
    json.put("last_entry_at", lastEntryAt());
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
    report.warnings().forEach(json.putArray("warnings")::add);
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
    lines.add("SEGMENTS    %d to %d".formatted(report.base().firstSegment(), report.lastSegment()));
    lines.add(
        "LAST ENTRY  index %d, %s".formatted(report.cluster().applied().index(), lastEntryAt()));
    lines.add("FENCE       " + Objects.toString(report.fence(), Columns.NOTHING));
    lines.add("MASTER KEY  " + Objects.toString(report.masterKeyId(), Columns.NOTHING));
    lines.add("EXACT       %s: %s".formatted(isExact() ? "yes" : "no", reason()));
    lines.add("");
    lines.add(nextStep());
    lines.add("  " + nextCommand());
    if (file != null) {
      lines.add("Then start the nodes with --archive " + location);
    }
    return String.join("\n", lines);
  }

  /** After a verification, returns whether a restore can be exact. */
  private boolean isExact() {
    return report.exactness() == (file == null ? Exactness.UNCONFIRMED : Exactness.EXACT);
  }

  private String reason() {
    return switch (report.exactness()) {
      case EXACT -> "the file has everything that the cluster acknowledged";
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
    if (file == null) {
      return "The archive can be restored. Nothing was changed. If the cluster is lost, run:";
    }
    return isExact()
        ? "Wrote %s. Copy it to each new node, and run there:".formatted(file)
        : "Wrote %s. Stop the old cluster for good, and choose N: the most values per second that\nany sequence can have reserved since the last entry. Then run on the first new node:"
            .formatted(file);
  }

  private String nextCommand() {
    return file == null
        ? "tidemark archive restore %s%s --to FILE%s"
            .formatted(location, keyFlags, isExact() ? " --never-forced" : "")
        : "tidemark snapshot restore %s%s --data-dir DIR --name NAME --peers NAME=HOST:PORT,...%s"
            .formatted(
                file, keyFlags, isExact() ? "" : " --reserved-at-most N --old-cluster-stopped");
  }

  private String lastEntryAt() {
    return Instant.ofEpochMilli(report.cluster().replicatedTimeMillis()).toString();
  }
}
