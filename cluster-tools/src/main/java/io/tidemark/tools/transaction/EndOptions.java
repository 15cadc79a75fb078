package io.tidemark.tools.transaction;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.DryRunOption;
import io.tidemark.tools.client.MayBeEmpty;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options shared by {@code tx void} and {@code tx cancel}. */
final class EndOptions {

  @Parameters(paramLabel = "ID", description = "The transaction.")
  private String id = "";

  @MayBeEmpty
  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "The reason, which appears in the gap report.")
  private @Nullable String reason;

  @Mixin private DryRunOption dryRun;

  @Nullable String reason() {
    return reason;
  }

  /** Sends the request and returns the exit code. */
  int end(CommandSpec spec, ClientOptions client, String action, Record body) {
    ApiCall call =
        ApiCall.idempotent("POST", dryRun.addTo(TransactionCommand.path(id) + "/" + action), body);
    return TransactionOutput.print(spec, client, client.call(call));
  }
}
