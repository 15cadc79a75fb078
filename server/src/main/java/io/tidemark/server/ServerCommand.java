package io.tidemark.server;

import io.tidemark.importer.ContainerMemory;
import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.server.command.ExitCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs one member in the foreground. */
@Command(
    name = "server",
    description = {
      "Run a cluster node in the foreground.",
      "SIGTERM drains the node, which then exits with code 0. Settings can also come"
          + " from environment variables (TIDEMARK_DATA_DIR) or a YAML file (data_dir). Flags"
          + " override variables, which override the file."
    },
    footer = {
      "",
      "Example:",
      "  tidemark server --name n1 --data-dir /var/lib/tidemark --http 127.0.0.1:8080 \\",
      "    --peers n1=10.0.0.1:7400,n2=10.0.0.2:7400,n3=10.0.0.3:7400"
    })
final class ServerCommand implements Callable<Integer> {
  /** The default of the Compose files and the Helm chart. */
  private static final long CONTAINER_MIB_MIN = 768;

  private final Member.Start start;
  private final Map<String, String> environment;

  @Mixin private SettingFlags flags = SettingFlags.ofVoter();

  @Mixin private NodeProcess process;

  ServerCommand(Member.Start start, Map<String, String> environment) {
    this.start = start;
    this.environment = environment;
  }

  @Override
  public Integer call() throws InterruptedException {
    return switch (flags.report(environment).loaded()) {
      case LoadedConfig.Refused(List<String> faults) ->
          process.refuse(ExitCode.USAGE.code(), faults);
      case LoadedConfig.Valid(NodeConfig valid, List<String> warnings) -> {
        process.say(warnings);
        yield run(valid);
      }
    };
  }

  static List<String> memoryWarnings(Optional<ContainerMemory.Usage> container) {
    return container.stream()
        .map(usage -> usage.limitBytes() >> 20)
        .filter(mebibytes -> mebibytes < CONTAINER_MIB_MIN)
        .map(mebibytes ->
            ("the container's memory limit is %d MiB, so the node may refuse large"
                    + " uploads or be killed under load; raise it to at least %d MiB")
                .formatted(mebibytes, CONTAINER_MIB_MIN))
        .toList();
  }

  private int run(NodeConfig valid) throws InterruptedException {
    ContainerMemory memory = ContainerMemory.ofProcess();
    process.say(memoryWarnings(memory.usage()));
    HeapRelease.start(memory);
    Umask.restrict();
    if (valid.masterKeys().file() != null || valid.masterKeys().command() != null) {
      HeapDumps.disableImageDefault();
    }
    return process.run(
        valid.name(), valid.limits(), valid.outboundCaFile(), () -> start.start(valid));
  }
}
