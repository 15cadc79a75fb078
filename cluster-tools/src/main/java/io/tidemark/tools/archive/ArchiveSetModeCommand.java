package io.tidemark.tools.archive;

import io.tidemark.http.api.archive.ArchiveModeRequest;
import io.tidemark.http.api.archive.EnabledMode;
import io.tidemark.http.json.ApiNames;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes the archive's mode. */
@Command(
    name = "set-mode",
    description = {
      "Change the archive's mode.",
      "In sync mode, responses wait for the archive. That allows an exact restore, but an outage of"
          + " the store stops the cluster."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark archive set-mode sync",
      "  tidemark archive set-mode async --force"
    })
final class ArchiveSetModeCommand implements Callable<Integer> {
  @Mixin private ArchiveChange change;

  @Parameters(paramLabel = "MODE", description = "async or sync.")
  private EnabledMode mode = EnabledMode.ASYNC;

  @Option(
      names = "--force",
      description =
          "Leave sync mode even if the store is down. This rules out --never-forced in a restore.")
  private boolean force;

  @Override
  public Integer call() throws InterruptedException {
    String wanted = ApiNames.of(mode);
    return change.finish(change.send("mode", new ArchiveModeRequest(wanted, force)), wanted);
  }
}
