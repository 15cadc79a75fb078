package io.tidemark.tools.access;

import io.tidemark.http.api.access.Access;
import io.tidemark.http.api.access.AccessRequest;
import io.tidemark.http.json.ApiJson;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Changes the access mode. This requires a root key: either the one supplied or, if the cluster
 * never had one, a new key that is printed once.
 */
final class ModeChange {

  private static final String PATH = "/v1/access";

  private final CommandSpec spec;
  private final ClientOptions client;

  ModeChange(CommandSpec spec, ClientOptions client) {
    this.spec = spec;
    this.client = client;
  }

  /** Sets the mode and returns the exit code. */
  int to(String mode) {
    List<Endpoint> endpoints = client.endpoints();
    if (client.hasApiKey()) {
      return changed(new ApiClient(endpoints).call(change(mode)), mode);
    }
    ApiResult status = new ApiClient(endpoints).call(ApiCall.get(PATH));
    if (!(status instanceof ApiResult.Response response)) {
      return CommandOutput.print(spec, status);
    }
    if (!response.succeeded() || response.as(Access.class).rootKeys() != 0) {
      return CommandOutput.fail(
          spec,
          Failure.of(
              ExitCode.NOT_ALLOWED,
              "the cluster has or had root keys: give one with --api-key-file or TIDEMARK_API_KEY,"
                  + " or make a new one with 'tidemark access reset'"));
    }
    return switch (NewRootKey.create(endpoints)) {
      case NewRootKey.Result.Refused(Failure failure) -> CommandOutput.fail(spec, failure);
      case NewRootKey.Result.Created made -> withNew(made, mode);
    };
  }

  /** Sets the mode with a new root key. The key is valid, and printed, even if that fails. */
  private int withNew(NewRootKey.Result.Created made, String mode) {
    ApiResult result =
        new ApiClient(List.of(made.endpoint().withApiKey(made.key()))).call(change(mode));
    boolean done = result instanceof ApiResult.Response response && response.succeeded();
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case TABLE ->
              """
              The root key, shown this once. It may do everything; keep it safe:

                %s

              Give it to commands: export TIDEMARK_API_KEY=%s
              %s\
              """
                  .formatted(made.key(), made.key(), done ? message(mode) : "");
          case PLAIN -> made.key();
          case JSON -> json(made.body(), done ? mode : null);
        });
    return done ? ExitCode.OK.code() : CommandOutput.print(spec, result);
  }

  private int changed(ApiResult result, String mode) {
    if (client.output() == ClientOptions.Output.TABLE
        && result instanceof ApiResult.Response response
        && response.succeeded()) {
      CommandOutput.print(spec, message(mode));
      return ExitCode.OK.code();
    }
    return CommandOutput.print(spec, result);
  }

  private static ApiCall change(String mode) {
    return ApiCall.mutation("PUT", PATH, new AccessRequest(mode));
  }

  private static String message(String mode) {
    return switch (mode) {
      case "enforce" -> "From now on, the cluster requires an API key or token.";
      case "report" ->
          "Clients of tenant default need no key. 'tidemark access status' shows the requests that"
              + " enforcement would deny.";
      default -> "Clients of tenant default need no key.";
    };
  }

  private static String json(String body, @Nullable String mode) {
    try {
      ObjectNode json = (ObjectNode) ApiJson.MAPPER.readTree(body);
      return json.put("mode", mode).toString();
    } catch (JacksonException e) {
      throw new IllegalStateException("the node's response is not JSON", e);
    }
  }
}
