package io.tidemark.tools.access;

import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Turns access control off. */
@Command(
    name = "off",
    description = {"Serve the clients of tenant default without a key."},
    footer = {"", "Example:", "  tidemark access off --api-key-file root.key"})
final class AccessOffCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    return new ModeChange(spec, client).to("off");
  }
}
