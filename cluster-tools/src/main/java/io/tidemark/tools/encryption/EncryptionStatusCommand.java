package io.tidemark.tools.encryption;

import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Shows the state of encryption at rest. */
@Command(
    name = "status",
    description = "Show the keys in use, where unencrypted data remains, and which keys can go.",
    footer = {"", "Example:", "  tidemark encryption status"})
final class EncryptionStatusCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    return StatusOutput.print(spec, client, StatusOutput.fetch(client));
  }
}
