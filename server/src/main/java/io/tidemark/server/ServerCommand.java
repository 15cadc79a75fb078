package io.tidemark.server;

import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.server.command.ExitCode;
import java.util.List;
import java.util.Map;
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

  private int run(NodeConfig valid) throws InterruptedException {
    Umask.restrict();
    if (valid.masterKeys().file() != null || valid.masterKeys().command() != null) {
      HeapDumps.disableImageDefault();
    }
    return process.run(
        valid.name(), valid.limits(), valid.outboundCaFile(), () -> start.start(valid));
  }
}
