package io.tidemark.tools.archive;

import io.tidemark.core.restore.Restoration;
import io.tidemark.core.value.NodeName;
import io.tidemark.crypto.MasterKey;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.recovery.archive.restore.ReplayReport;
import io.tidemark.node.recovery.archive.restore.RestoreRefusedException;
import io.tidemark.node.recovery.restore.ExactRestorePlan;
import io.tidemark.node.recovery.restore.RestoredAccess;
import io.tidemark.node.recovery.restore.RestoredDirectory;
import io.tidemark.snapshot.SnapshotContent;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.SnapshotSummary;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * A data directory that was restored straight from the archive. Only an exact restore can do that:
 * it has no options that the nodes must agree on, so each replays to the same state.
 */
record RestoredNode(NodeConfig config, SnapshotSummary state, RestoredAccess access) {

  static void requireUsable(Path dataDir) throws IOException, StartRefusedException {
    RestoredDirectory.requireUnused(dataDir);
    Path existing = dataDir;
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
      throw new IOException(existing + " is not a directory that this user can write to");
    }
  }

  static void requireExact(ReplayReport report) {
    if (report.exactness() != ReplayReport.Exactness.EXACT) {
      throw new RestoreRefusedException(
          "the archive doesn't end in sync mode, so the restore can't be exact. Repeat this command"
              + " on one node, with --to FILE in place of --never-forced");
    }
    String refusal = Restoration.whyUnusable(report.cluster());
    if (refusal != null) {
      throw new RestoreRefusedException(refusal);
    }
  }

  /** Creates the data directory from the file that the report describes. */
  static RestoredNode write(
      NodeConfig config, Path file, ReplayReport report, ReplayOptions.Session session)
      throws IOException, StartRefusedException {
    requireExact(report);
    String keyId = report.masterKeyId();
    SnapshotSource stored =
        keyId == null
            ? SnapshotSource.of(file)
            : new EncryptedBackup(file, BackupKey.of(session.keys().require(keyId)));
    SnapshotSource source = stored.reportingTo(session.progress());
    SnapshotContent backup = SnapshotFile.inspect(source, Set.of(), new ArrayList<>());
    ExactRestorePlan plan = new ExactRestorePlan(backup, config.peers());
    MasterKey master = session.keys().all().stream().findFirst().orElse(null);
    return new RestoredNode(
        config,
        RestoredDirectory.write(source, plan, config.dataDir(), config.name(), master),
        RestoredAccess.of(backup, config));
  }

  void addTo(ObjectNode json) {
    json.put("node", config.name().value());
    json.put("data_dir", config.dataDir().toString());
    json.put("cluster_id", state.clusterId());
    json.put("epoch", state.epoch());
    json.put("sha256", state.checksum());
    json.put("access", access.mode().word());
  }

  void addTo(List<String> lines) {
    lines.add("Restored %s as node %s.".formatted(config.dataDir(), config.name()));
    lines.add("NEW CLUSTER %s, the same on every node".formatted(state.clusterId()));
    lines.add(
        "MEMBERS     "
            + config.peers().keySet().stream()
                .map(NodeName::value)
                .collect(Collectors.joining(", ")));
    lines.add("ACCESS      " + access.describe());
    lines.add("");
  }
}
