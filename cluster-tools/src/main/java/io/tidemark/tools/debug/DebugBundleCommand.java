package io.tidemark.tools.debug;

import io.tidemark.node.cluster.process.Build;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Collects diagnostics from every node into one archive. */
@Command(
    name = "bundle",
    description = {
      "Collect diagnostics from every reachable node: status, version, health, findings, archive"
          + " status, configuration without secrets, metrics, a thread dump, and recent log lines.",
      "Unreachable nodes are listed in manifest.json. Exits with code 3 if no node" + " responds."
    },
    footer = {
      "",
      "Example:",
      "  tidemark debug bundle tidemark.tar.gz --endpoints http://10.0.0.1:8080"
    })
final class DebugBundleCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "FILE", description = "The tar.gz file to create. It must not exist.")
  private Path file = Path.of("");

  @Override
  public Integer call() throws IOException {
    List<DebugSource> sources = DebugSource.all(client.endpoints());
    if (sources.stream().noneMatch(DebugSource::isReachable)) {
      return CommandOutput.fail(
          spec,
          Failure.of(
              new ApiResult.Unreachable(
                  sources.stream().map(DebugSource::unreachableReason).toList())));
    }
    DebugManifest manifest = new DebugManifest(Build.current().version(), InstantSource.system());
    try (DebugArchive archive = DebugArchive.create(file, InstantSource.system())) {
      for (DebugSource source : sources) {
        source.copyTo(archive, manifest);
      }
      archive.add("manifest.json", manifest.json());
    } catch (FileAlreadyExistsException e) {
      return CommandOutput.fail(
          spec,
          Failure.of(ExitCode.FAILED, "%s exists; give the bundle another name".formatted(file)));
    }
    sources.stream()
        .filter(source -> !source.isReachable())
        .forEach(source ->
            spec.commandLine()
                .getErr()
                .println(
                    "%s is left out: %s".formatted(source.name(), source.unreachableReason())));
    if (manifest.hasRefusals()) {
      spec.commandLine()
          .getErr()
          .println("some files are left out: use a key with the role operator");
    }
    spec.commandLine().getErr().flush();
    CommandOutput.print(
        spec,
        client.output() == ClientOptions.Output.JSON
            ? manifest.json()
            : "%s: %d of %d nodes, %d bytes"
                .formatted(
                    file,
                    sources.stream().filter(DebugSource::isReachable).count(),
                    sources.size(),
                    Files.size(file)));
    return ExitCode.OK.code();
  }
}
