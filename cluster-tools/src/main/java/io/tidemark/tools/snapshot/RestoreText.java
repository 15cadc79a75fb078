package io.tidemark.tools.snapshot;

import io.tidemark.core.archive.ArchiveRecord;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.json.ApiJson;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.recovery.restore.RestoredAccess;
import io.tidemark.snapshot.SnapshotContent;
import io.tidemark.snapshot.SnapshotSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The output of a restore: what it did, and the next steps.
 *
 * @param file the arguments that name the backup and its keys
 * @param bounds null for an exact restore
 */
record RestoreText(
    String file,
    TargetOptions target,
    NodeConfig config,
    SnapshotContent backup,
    SnapshotSummary state,
    @Nullable BoundsText bounds) {

  /** Returns one JSON object. As in the API, numbers that may be large are strings. */
  String json() {
    ObjectNode json = ApiJson.MAPPER.createObjectNode();
    json.put("node", config.name().value());
    json.put("data_dir", config.dataDir().toString());
    json.put("cluster_id", state.clusterId());
    json.put("epoch", state.epoch());
    json.put("sha256", state.checksum());
    json.put("exact", backup.isExact());
    json.put("access", RestoredAccess.of(backup, config).mode().word());
    if (backup.fence() > 0) {
      json.put("archive_fence", backup.fence());
    }
    if (bounds != null) {
      bounds.addTo(json);
    }
    ObjectNode commands = json.putObject("commands");
    others().forEach(other -> commands.put(other.value(), command(other)));
    return json.toString();
  }

  String table() {
    List<String> lines = new ArrayList<>();
    lines.add("restored %s as node %s of a new cluster".formatted(config.dataDir(), config.name()));
    lines.add("CLUSTER            " + state.clusterId());
    lines.add("EPOCH              " + state.epoch());
    lines.add(
        "MEMBERS            "
            + config.peers().keySet().stream()
                .map(NodeName::value)
                .collect(Collectors.joining(", ")));
    if (bounds == null) {
      lines.add("EXACT              nothing is skipped; API keys and open transactions stay");
    } else {
      bounds.addFields(lines);
    }
    lines.add("ACCESS             " + RestoredAccess.of(backup, config).describe());
    lines.add("STATE SHA-256      %s, the same on every node".formatted(state.checksum()));
    if (bounds != null) {
      bounds.addAdvice(lines);
    }
    addArchiveAdvice(lines);
    if (!others().isEmpty()) {
      lines.add("");
      lines.add(
          (bounds == null ? "With" : "Within the hour, with")
              + " the same file, run for each other node that is not restored yet:");
      others().stream().map(this::command).distinct().forEach(line -> lines.add("  " + line));
      lines.add("");
      lines.add("When all are restored, start all of them with these peers.");
    }
    return String.join("\n", lines);
  }

  private void addArchiveAdvice(List<String> lines) {
    ArchiveRecord archive = backup.archive();
    if (archive == null || !archive.isEnabled()) {
      return;
    }
    lines.add("");
    if (backup.fence() == 0) {
      lines.add("The new cluster does not archive. Unless this is a drill whose IDs nobody uses:");
      lines.add("- Start it with the old cluster's --archive, so that it checks the bound.");
      lines.add("- Once it serves, give it an empty location and run 'tidemark archive enable'.");
      lines.add("- Never restore the old archive with --never-forced.");
      return;
    }
    lines.add("Start every node with the old cluster's --archive. The new cluster continues it");
    lines.add(
        "in %s mode, after the fence at segment %d."
            .formatted(archive.mode().word(), backup.fence()));
  }

  private List<NodeName> others() {
    return config.peers().keySet().stream().filter(peer -> !peer.equals(config.name())).toList();
  }

  /** Returns the command for another node, pinning every value that the first run chose. */
  private String command(NodeName other) {
    return "tidemark snapshot restore "
        + file
        + target.argumentsFor(other, config)
        + (bounds == null ? "" : bounds.options());
  }
}
