package io.tidemark.tools.cluster;

import io.tidemark.node.cluster.start.StateDirectory;
import io.tidemark.node.config.RecordPlaces;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Deletes the records that stop a node whose data directory is empty or an older copy. */
@Command(
    name = "forget",
    description = {
      "Let an empty data directory form a new cluster, or an older copy start. Both issue the same"
          + " IDs again.",
      "Run it on the machine of each stopped node. It deletes the records of the directory's"
          + " cluster and progress, and no data. A node that starts with its data writes them"
          + " again."
    },
    footer = {"", "Example:", "  tidemark node forget --data-dir /var/lib/tidemark"})
final class NodeForgetCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(
      names = "--data-dir",
      required = true,
      paramLabel = "DIR",
      description = "The node's data directory, which need not exist.")
  private Path dataDir = Path.of("");

  @Option(
      names = "--state-dir",
      paramLabel = "DIR",
      description =
          "Where the record is, as the node's refusal says (default: where a node that is started"
              + " from this shell keeps it).")
  private @Nullable Path stateDir;

  @Override
  public Integer call() {
    Path data = dataDir.toAbsolutePath().normalize();
    List<Path> places =
        stateDir != null
            ? List.of(stateDir)
            : RecordPlaces.of(data, null, RecordPlaces.processEnvironment()).stateDirectories();
    boolean found = false;
    for (Path place : places) {
      try {
        found |= forget(data, place);
      } catch (IOException e) {
        String reason = "can't change %s (%s); run this as the node's user".formatted(place, e);
        return CommandOutput.fail(spec, new Failure(ExitCode.FAILED, List.of(reason)));
      }
    }
    CommandOutput.print(
        spec,
        found
            ? "forgot the cluster of %s; its node may form a new one if that directory is empty, or start from an older copy"
                .formatted(data)
            : "found no record of %s in %s".formatted(data, places));
    return ExitCode.OK.code();
  }

  private static boolean forget(Path data, Path place) throws IOException {
    // Fails for another user's directory, which would otherwise look empty.
    try (var _ = Files.newDirectoryStream(place)) {
      return new StateDirectory(place).forget(data);
    } catch (NoSuchFileException e) {
      return false;
    }
  }
}
