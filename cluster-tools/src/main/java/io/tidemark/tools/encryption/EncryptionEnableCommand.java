package io.tidemark.tools.encryption;

import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Enables encryption at rest. */
@Command(
    name = "enable",
    description = {
      "Encrypt a running cluster. This can't be undone.",
      "Refused unless every member is reachable and has the master key. Safe to repeat."
    },
    footer = {"", "Example:", "  tidemark encryption enable --wait"})
final class EncryptionEnableCommand implements Callable<Integer> {

  @Mixin private ClientOptions client;
  @Mixin private EncryptionKeyChangeOptions change;

  @Override
  public Integer call() throws InterruptedException {
    return change.finish(client, EncryptionKeyChangeOptions.send(client, "enable", null));
  }
}
