package io.tidemark.tools.access;

import io.tidemark.http.api.access.AccessCheck;
import io.tidemark.http.api.access.Verdict;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Fields;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Checks whether a key has a permission. */
@Command(
    name = "check",
    description = "Check whether a key has a permission, and why. Exits with code 4 if it doesn't.",
    footer = {"", "Example:", "  tidemark access check 4k2j9x0s7dq1mzbe issue orders"})
final class AccessCheckCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(index = "0", paramLabel = "KEY_ID", description = "The id of the key.")
  private String key = "";

  @Parameters(
      index = "1",
      paramLabel = "PERMISSION",
      description = "One of issue, read, create, manage, audit, keys, monitor, operate, root.")
  private String permission = "";

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "NAMESPACE",
      description = "The namespace to check the permission for.")
  private @Nullable String namespace;

  @Override
  public Integer call() {
    AccessCheck body = new AccessCheck(key, permission, namespace);
    ApiResult result = client.call(ApiCall.mutation("POST", "/v1/access/check", body));
    int code = Fields.print(spec, client, result);
    return result instanceof ApiResult.Response response
            && response.succeeded()
            && !response.as(Verdict.class).allowed()
        ? ExitCode.NOT_ALLOWED.code()
        : code;
  }
}
