package io.tidemark.tools.access;

import io.tidemark.http.api.access.Key;
import io.tidemark.http.api.access.RotateRequest;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.util.List;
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
    footer = {
      "",
      "If you rotate the key that you are using and get no response, run the command again.",
      "",
      "Example:",
      "  tidemark key rotate 4k2j9x0s7dq1mzbe --overlap 24h"
    })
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
    ApiResult result = client.call(call);
    int exitCode = IssuedOutput.print(spec, client, result);
    if (result instanceof ApiResult.Response response && response.succeeded()) {
      Key rotated = response.as(Key.class);
      if (Boolean.TRUE.equals(rotated.newSecretUnused())) {
        return confirm(rotated, response.endpoint());
      }
    }
    return exitCode;
  }

  /** Uses the new secret once it has been printed. Until then, the old one keeps its power. */
  private int confirm(Key rotated, Endpoint endpoint) {
    if (spec.commandLine().getOut().checkError()) {
      return failed("the new secret can't be printed; the old one still works, so rotate again");
    }
    ApiClient renewed = new ApiClient(List.of(endpoint.withApiKey(rotated.requireSecret())));
    return renewed.call(ApiCall.get("/v1/caller")) instanceof ApiResult.Response response
            && response.succeeded()
        ? ExitCode.OK.code()
        : failed(
            "the new secret has not been accepted yet, so the old one may still work; keep both,"
                + " and run 'tidemark key get %s' with the new one".formatted(rotated.id()));
  }

  private int failed(String message) {
    return CommandOutput.fail(spec, Failure.of(ExitCode.FAILED, message));
  }
}
