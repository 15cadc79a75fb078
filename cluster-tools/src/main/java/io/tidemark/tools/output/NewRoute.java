package io.tidemark.tools.output;

import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.client.Failure;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** Sends requests to a route that earlier releases lack, passing over the nodes that run one. */
public final class NewRoute {

  private NewRoute() {}

  /** Returns the result from the first upgraded node, or else a 404 or why no node responded. */
  public static ApiResult send(ClientOptions client, ApiCall call) {
    List<Endpoint> endpoints = new ArrayList<>(client.endpoints());
    ApiResult result = new ApiClient(endpoints).call(client.addressed(call));
    while (result instanceof ApiResult.Response response
        && isFromEarlierRelease(response)
        && endpoints.remove(response.endpoint())
        && !endpoints.isEmpty()) {
      result = new ApiClient(endpoints).call(client.addressed(call));
    }
    return result;
  }

  /** Prints a result as it is, but explains a 404. Returns the exit code. */
  public static int print(CommandSpec spec, ApiResult result) {
    if (result instanceof ApiResult.Response response && isFromEarlierRelease(response)) {
      return CommandOutput.fail(
          spec,
          Failure.of(
              ExitCode.FAILED,
              "%s runs a release without this command; upgrade a node, and name it in --endpoints"
                  .formatted(response.endpoint())));
    }
    return CommandOutput.print(spec, result);
  }

  /** Like {@link Fields#print}, but explains a 404. */
  public static int printFields(CommandSpec spec, ClientOptions client, ApiResult result) {
    return result instanceof ApiResult.Response response && response.succeeded()
        ? Fields.print(spec, client, result)
        : print(spec, result);
  }

  private static boolean isFromEarlierRelease(ApiResult.Response response) {
    return response.status() == HttpURLConnection.HTTP_NOT_FOUND
        && response.text().contains("path_not_found");
  }
}
