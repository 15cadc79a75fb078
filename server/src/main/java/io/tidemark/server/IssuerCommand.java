package io.tidemark.server;

import io.tidemark.node.config.IssuerConfig;
import io.tidemark.node.config.LoadedIssuerConfig;
import io.tidemark.server.command.ExitCode;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs one issuer in the foreground. */
@Command(
    name = "issuer",
    description = {
      "Run a node without a disk or a vote in the foreground.",
      "It issues IDs from memory, and forwards other requests to a voter. SIGTERM drains it, and it"
          + " can also be killed at any time. Settings can also come from environment variables"
          + " (TIDEMARK_PEERS) or a YAML file, as for 'tidemark server'."
    },
    footer = {
      "",
      "Example:",
      "  tidemark issuer --http 0.0.0.0:8080 \\",
      "    --peers n1=10.0.0.1:7400,n2=10.0.0.2:7400,n3=10.0.0.3:7400"
    })
final class IssuerCommand implements Callable<Integer> {
  private final Map<String, String> environment;

  @Mixin private SettingFlags flags = SettingFlags.ofIssuer();

  @Mixin private NodeProcess process;

  IssuerCommand(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws InterruptedException {
    LoadedIssuerConfig loaded = flags.loadIssuer(environment);
    IssuerConfig config = loaded.config();
    if (config == null) {
      return process.refuse(ExitCode.USAGE.code(), loaded.messages());
    }
    process.say(loaded.messages());
    return process.run(
        config.name(),
        config.limits(),
        config.outboundCaFile(),
        () -> ServingMember.startIssuer(config, loaded.values()));
  }
}
