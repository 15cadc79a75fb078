package io.tidemark.tools.transaction;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.DryRunOption;
import io.tidemark.tools.client.MayBeEmpty;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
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

  ApiCall call(String action, Record body) {
    return ApiCall.idempotent(
        "POST", dryRun.addTo(TransactionCommand.path(id) + "/" + action), body);
  }
}
