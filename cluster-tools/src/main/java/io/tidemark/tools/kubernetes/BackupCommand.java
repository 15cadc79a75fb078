package io.tidemark.tools.kubernetes;

import io.tidemark.tools.snapshot.SnapshotCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark kubernetes backup}. */
@Command(
    name = "backup",
    description = {
      "Save a backup as tidemark-TIME.snapshot, and then delete the oldest ones.",
      "If the volume is full, old backups are deleted first, but never the newest.",
      "The cluster and the key come from TIDEMARK_ENDPOINTS and TIDEMARK_API_KEY_FILE."
    },
    footer = {"", "Example:", "  tidemark kubernetes backup /backups --retain 28"})
final class BackupCommand extends PodCommand {
  @Parameters(paramLabel = "DIR", description = "The directory of the backups.")
  private Path directory = Path.of("");

  @Option(
      names = "--retain",
      paramLabel = "N",
      description = "How many backups to keep (default: 28).")
  private int retain = 28;

  @Override
  void run() throws IOException, UnsafeStepException {
    if (retain < 1) {
      throw new UnsafeStepException("--retain %d: must be 1 or more".formatted(retain));
    }
    BackupVolume volume =
        new BackupVolume(directory, Files.getFileStore(directory)::getUsableSpace, this::print);
    volume.add(
        Instant.now(),
        file -> print(capture(new SnapshotCommand(), List.of("save", file.toString()))));
    volume.prune(retain).forEach(kept -> print("keeping " + kept.getFileName()));
  }
}
