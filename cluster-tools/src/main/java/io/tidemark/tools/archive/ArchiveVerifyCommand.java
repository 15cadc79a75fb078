package io.tidemark.tools.archive;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The drill of a restore. */
@Command(
    name = "verify",
    description = {
      "Replay the archive as a restore would, and change nothing. Needs no cluster, and is safe"
          + " while one runs.",
      "Exits with 1 if an object that a restore reads is missing or corrupt."
    },
    footer = {"", "Example:", "  tidemark archive verify s3://backups/tidemark"})
final class ArchiveVerifyCommand implements Callable<Integer> {

  @Mixin private ReplayOptions options;

  @Option(
      names = "--work-dir",
      paramLabel = "DIR",
      description =
          "Where the state is rebuilt temporarily (default: the system's temporary directory).")
  private Path workDirectory =
      Path.of(System.getenv().getOrDefault("TMPDIR", System.getProperty("java.io.tmpdir")));

  @Override
  public Integer call() {
    return options.run(archive -> archive.verify(workDirectory), null);
  }
}
