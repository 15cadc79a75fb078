package io.tidemark.tools.access;

import io.tidemark.http.api.access.RotateRequest;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Replaces a key's secret. */
@Command(
    name = "rotate",
    description =
        "Replace a key's secret and print the new one once. Its id and roles don't change.",
    footer = {"", "Example:", "  tidemark key rotate 4k2j9x0s7dq1mzbe --overlap 24h"})
final class ApiKeyRotateCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "KEY_ID", description = "The id of the key.")
  private String key = "";

  @Option(
      names = "--overlap",
      paramLabel = "TIME",
      description =
          "How long the old secret stays valid, such as 24h (default: revoked immediately).")
  private @Nullable String overlap;

  @Override
  public Integer call() {
    ApiCall call =
        ApiCall.mutation("POST", ApiKeyPath.of(key) + "/rotate", new RotateRequest(overlap));
    return IssuedOutput.print(spec, client, client.call(call));
  }
}
