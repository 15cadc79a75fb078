package io.tidemark.tools.archive;

import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.http.api.archive.DisableArchiveRequest;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Disables the archive. */
@Command(
    name = "disable",
    description = "Stop archiving. The archive's objects stay in the store.",
    footer = {"", "Example:", "  tidemark archive disable"})
final class ArchiveDisableCommand implements Callable<Integer> {
  @Mixin private ArchiveChange change;

  @Option(
      names = "--force",
      description =
          "Stop even if the store is down. In sync mode, this rules out --never-forced in a"
              + " restore.")
  private boolean force;

  @Override
  public Integer call() throws InterruptedException {
    return change.finish(
        change.send("disable", new DisableArchiveRequest(force)), ArchiveMode.OFF.word());
  }
}
