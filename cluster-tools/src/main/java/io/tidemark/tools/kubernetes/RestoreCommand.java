package io.tidemark.tools.kubernetes;

import io.tidemark.files.DurableFiles;
import io.tidemark.http.json.ApiJson;
import io.tidemark.node.config.ApiKeyFile;
import io.tidemark.tools.archive.ArchiveCommand;
import io.tidemark.tools.snapshot.SnapshotCommand;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code tidemark kubernetes restore}. */
@Command(
    name = "restore",
    description = {
      "Restore the first voter from a backup or an archive, and record the new cluster's id.",
      "Does nothing once an id is recorded, because a second restore could issue IDs again."
    },
    footer = {
      "",
      "Example:",
      "  tidemark kubernetes restore --name tidemark --data-dir /var/lib/tidemark/node \\",
      "    --root-key-file root.key --not-after 2027-01-01T18:00:00Z \\",
      "    -- tidemark.snapshot --raise-by 1000000 --old-cluster-stopped"
    })
final class RestoreCommand extends PodCommand {
  @Mixin private ReleaseOptions options;

  @Option(
      names = "--data-dir",
      required = true,
      paramLabel = "DIR",
      description = "The data directory to create.")
  private Path dataDir = Path.of("");

  @Option(
      names = "--root-key-file",
      required = true,
      paramLabel = "FILE",
      description = "The file with the new cluster's root key.")
  private Path rootKey = Path.of("");

  @Option(
      names = "--not-after",
      required = true,
      paramLabel = "TIME",
      description = "Refuse after this time, at most a day from now, such as 2027-01-01T18:00:00Z.")
  private Instant notAfter = Instant.EPOCH;

  @Option(
      names = "--from-archive",
      paramLabel = "URL",
      description = "Make the backup from this archive, with 'archive restore'.")
  private String archive = "";

  @Option(names = "--never-forced", description = "As for 'archive restore'.")
  private boolean neverForced;

  @Option(names = "--fence-live", description = "As for 'archive restore'.")
  private boolean fenceLive;

  @Option(
      names = "--work-dir",
      paramLabel = "DIR",
      description = "Where the archive is replayed (default: the current directory).")
  private Path workDir = Path.of("");

  @Parameters(
      paramLabel = "ARGUMENT",
      description =
          "After --, the backup unless an archive is given, and the options for 'snapshot"
              + " restore'.")
  private List<String> arguments = List.of();

  @Override
  void run() throws IOException, InterruptedException, UnsafeStepException {
    restore(options.connect(), Instant.now());
  }

  void restore(Release release, Instant now)
      throws IOException, InterruptedException, UnsafeStepException {
    // Helm may start a retry while the pod of an attempt that timed out is still running.
    try (FileChannel lock =
            FileChannel.open(
                dataDir.resolveSibling("restore.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        var _ = lock.lock()) {
      ClusterConfigMap record = ClusterConfigMap.read(release);
      if (record.hasCluster()) {
        print(
            "cluster %s exists, so nothing is restored"
                .formatted(record.get(ClusterConfigMap.CLUSTER_ID)));
        return;
      }
      requireOrder(record, now);
      if (archive.isEmpty()) {
        write(begin(record), arguments);
      } else {
        writeFromArchive(begin(record));
      }
    }
  }

  private void requireOrder(ClusterConfigMap record, Instant now) throws UnsafeStepException {
    if (!record.isRestoring() || !record.get(ClusterConfigMap.PEERS).isEmpty()) {
      throw new UnsafeStepException(
          "ConfigMap %s-cluster awaits no restore, so voters may be running; 'tidemark kubernetes prepare --restore' must run first"
              .formatted(record.release().name()));
    }
    // The values may stay in Git, and be applied again when the namespace is lost years later.
    if (now.isAfter(notAfter) || now.plus(Duration.ofDays(1)).isBefore(notAfter)) {
      throw new UnsafeStepException(
          "restore.notAfter is %s, which is not within the next 24 hours; restoring a backup twice with one bound issues IDs again, so check the file and the bound, and set a new time"
              .formatted(notAfter));
    }
  }

  /**
   * Discards what an earlier attempt wrote. No voter has run on it, and this attempt may have
   * another backup, bound or key.
   */
  private ClusterConfigMap begin(ClusterConfigMap record)
      throws IOException, InterruptedException, UnsafeStepException {
    Release release = record.release();
    if (record.get(ClusterConfigMap.RESTORE_BEGUN).isEmpty()) {
      if (Files.exists(dataDir)) {
        throw new UnsafeStepException(
            "claim %s has data, but no cluster id is recorded; uninstall, delete the claim and ConfigMap %s-cluster, and install again"
                .formatted(release.claim(0), release.name()));
      }
      record.with(ClusterConfigMap.RESTORE_BEGUN, true).save();
    }
    DurableFiles.deleteTree(staging());
    if (Files.exists(dataDir)) {
      Files.move(dataDir, staging(), StandardCopyOption.ATOMIC_MOVE);
      DurableFiles.deleteTree(staging());
    }
    return ClusterConfigMap.read(release);
  }

  private void writeFromArchive(ClusterConfigMap record) throws IOException, InterruptedException {
    Path work = workDir.resolve("archive-restore");
    DurableFiles.deleteTree(work);
    String backup = Files.createDirectory(work).resolve("tidemark.snapshot").toString();
    List<String> words =
        new ArrayList<>(List.of("restore", archive, "--output=json", "--to=" + backup));
    if (neverForced) {
      words.add("--never-forced");
    }
    if (fenceLive) {
      words.add("--fence-live");
    }
    arguments.stream()
        .filter(word -> word.startsWith("--encryption-key-file="))
        .forEach(words::add);
    try {
      JsonNode report = ApiJson.MAPPER.readTree(capture(new ArchiveCommand(), words));
      print(report.toString());
      if (neverForced && !report.path("exact").asBoolean()) {
        throw new IOException(
            "the restore can't be exact: %s; repeat it with a bound and restore.oldClusterStopped instead of restore.neverForced"
                .formatted(report.path("reason").asString()));
      }
      write(record, Stream.concat(Stream.of(backup), arguments.stream()).toList());
    } finally {
      DurableFiles.deleteTree(work);
    }
  }

  private void write(ClusterConfigMap record, List<String> backupAndOptions)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of("restore", "--output=json"));
    words.add("--data-dir=" + staging());
    words.add("--name=" + record.release().voter(0));
    words.add("--peers=" + record.get(ClusterConfigMap.PEERS_AFTER_RESTORE));
    if (!neverForced) { // An exact restore keeps the API keys.
      words.add("--root-key-hash=" + ApiKeyFile.readRoot(rootKey).text());
    }
    words.addAll(backupAndOptions);
    String report = capture(new SnapshotCommand(), words);
    Files.move(staging(), dataDir, StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.fsyncParent(dataDir);
    record.restoredAs(ApiJson.MAPPER.readTree(report).path("cluster_id").asString()).save();
    print(report);
  }

  /** The voter must never find half a restore. */
  private Path staging() {
    return dataDir.resolveSibling("restoring");
  }
}
