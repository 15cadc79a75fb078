package io.tidemark.tools.access;

import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Enforces access control. */
@Command(
    name = "enable",
    description = {
      "Require an API key or token on requests.",
      "The first run creates the root key and prints it once; run it on a node's machine."
    },
    footer = {"", "Example:", "  tidemark access enable"})
final class AccessEnableCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    return new ModeChange(spec, client).to("enforce");
  }
}
