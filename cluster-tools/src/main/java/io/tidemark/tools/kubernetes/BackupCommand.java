package io.tidemark.tools.kubernetes;

import io.tidemark.tools.snapshot.SnapshotCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark kubernetes backup}. */
@Command(
    name = "backup",
    description = {
      "Save a backup as tidemark-TIME.snapshot, and then delete the oldest ones.",
      "The cluster and the key come from TIDEMARK_ENDPOINTS and TIDEMARK_API_KEY_FILE."
    },
    footer = {"", "Example:", "  tidemark kubernetes backup /backups --retain 28"})
final class BackupCommand extends PodCommand {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  @Parameters(paramLabel = "DIR", description = "The directory of the backups.")
  private Path directory = Path.of("");

  @Option(
      names = "--retain",
      paramLabel = "N",
      description = "How many backups to keep (default: 28).")
  private int retain = 28;

  @Override
  void run() throws IOException, RefusedException {
    if (retain < 1) {
      throw new RefusedException("--retain %d: must be 1 or more".formatted(retain));
    }
    Path file = directory.resolve("tidemark-%s.snapshot".formatted(TIME.format(Instant.now())));
    print(capture(new SnapshotCommand(), List.of("save", file.toString())));
    prune(directory, retain).forEach(kept -> print("keeping " + kept.getFileName()));
  }

  /** Deletes all but the newest backups, and returns those. Other files stay. */
  static List<Path> prune(Path directory, int retain) throws IOException {
    List<Path> backups;
    try (Stream<Path> files = Files.list(directory)) {
      backups =
          files
              .filter(
                  file ->
                      file.getFileName().toString().matches("tidemark-\\d{8}T\\d{6}Z\\.snapshot"))
              .sorted()
              .toList();
    }
    int surplus = Math.max(0, backups.size() - retain);
    for (Path old : backups.subList(0, surplus)) {
      Files.delete(old);
    }
    return backups.subList(surplus, backups.size());
  }
}
