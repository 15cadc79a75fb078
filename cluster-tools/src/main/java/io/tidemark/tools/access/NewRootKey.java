package io.tidemark.tools.access;

import io.tidemark.http.api.access.Key;
import io.tidemark.http.api.access.Proof;
import io.tidemark.http.api.access.RootKeyRequest;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.client.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Obtains a new root key by proving read access to a node's data directory. The node returns the
 * path of a proof file, and this command reads it locally and sends back its content.
 */
public final class NewRootKey {

  private NewRootKey() {}

  /** The outcome of requesting a root key. */
  public sealed interface Result {

    /**
     * A new root key.
     *
     * @param endpoint the node that created it
     * @param body the response body
     */
    record Created(Endpoint endpoint, String key, String body) implements Result {

      /** Omits the key and the response body, which contains it. */
      @Override
      public String toString() {
        return "a root key of " + endpoint;
      }
    }

    /** No key was created. */
    record Refused(Failure failure) implements Result {}
  }

  /** Requests a key from the first node whose data directory is readable on this machine. */
  public static Result create(List<Endpoint> endpoints) {
    List<String> reasons = new ArrayList<>();
    for (Endpoint endpoint : endpoints) {
      ApiClient node = new ApiClient(List.of(endpoint));
      ApiResult where = node.call(ApiCall.get("/v1/access/proof"));
      if (!(where instanceof ApiResult.Response response)) {
        reasons.add("%s does not respond".formatted(endpoint));
        continue;
      }
      if (!response.succeeded()) {
        return new Result.Refused(Failure.of(response));
      }
      Path file = Path.of(response.as(Proof.class).file());
      String proof;
      try {
        proof = Files.readString(file);
      } catch (IOException e) {
        reasons.add("%s of %s can't be read here".formatted(file, endpoint));
        continue;
      }
      RootKeyRequest body = new RootKeyRequest(proof.strip());
      return toResult(endpoint, node.call(ApiCall.mutation("POST", "/v1/access/root-key", body)));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "creating a root key requires read access to a node's data directory: run this on"
            + " the machine of a node as the user that runs the node, or give a root key with"
            + " --api-key-file");
    reasons.forEach(reason -> lines.add("  " + reason));
    return new Result.Refused(new Failure(ExitCode.NOT_ALLOWED, lines));
  }

  private static Result toResult(Endpoint endpoint, ApiResult result) {
    return switch (result) {
      case ApiResult.Response response when response.succeeded() ->
          new Result.Created(endpoint, response.as(Key.class).requireSecret(), response.text());
      case ApiResult.Response response -> new Result.Refused(Failure.of(response));
      case ApiResult.Unreachable unreachable -> new Result.Refused(Failure.of(unreachable));
      case ApiResult.Unknown unknown -> new Result.Refused(Failure.of(unknown));
    };
  }
}
