package io.tidemark.tools.access;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.client.ExitCode;
import io.tidemark.tools.client.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Has a node make a root key, for whoever can read its directory: the node says which file, and the
 * command reads it on this machine.
 */
final class NewRootKey {

  private NewRootKey() {}

  /** What became of it. */
  sealed interface Result {

    /**
     * A new root key.
     *
     * @param endpoint the node that made it
     * @param answer as the node told it
     */
    record Made(Endpoint endpoint, String key, String answer) implements Result {

      /** Without the key, which the response has too. */
      @Override
      public String toString() {
        return "a root key of " + endpoint;
      }
    }

    /** None was made. */
    record Refused(Failure failure) implements Result {}
  }

  /** Asks the first node whose directory can be read here. */
  static Result make(List<Endpoint> endpoints) {
    List<String> reasons = new ArrayList<>();
    for (Endpoint endpoint : endpoints) {
      ApiClient node = new ApiClient(List.of(endpoint));
      ApiResult where = node.call(ApiCall.get("/v1/access/proof"));
      if (!(where instanceof ApiResult.Answered answered)) {
        reasons.add("%s does not answer".formatted(endpoint));
        continue;
      }
      if (!answered.succeeded()) {
        return new Result.Refused(Failure.of(answered));
      }
      Path file = Path.of(answered.field("file"));
      String proof;
      try {
        proof = Files.readString(file);
      } catch (IOException e) {
        reasons.add("%s of %s can't be read here".formatted(file, endpoint));
        continue;
      }
      return made(
          endpoint,
          node.call(
              ApiCall.change(
                  "POST",
                  "/v1/access/root-key",
                  new JsonMapper().createObjectNode().put("proof", proof.strip()).toString())));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "a root key is made for whoever can read the directory of a node: run this on the machine"
            + " of a node as the user that the node runs as, or give a root key with"
            + " --api-key-file");
    reasons.forEach(reason -> lines.add("  " + reason));
    return new Result.Refused(new Failure(ExitCode.NOT_ALLOWED, lines));
  }

  private static Result made(Endpoint endpoint, ApiResult result) {
    return switch (result) {
      case ApiResult.Answered answered when answered.succeeded() ->
          new Result.Made(endpoint, answered.field("key"), answered.text());
      case ApiResult.Answered answered -> new Result.Refused(Failure.of(answered));
      case ApiResult.Unreachable unreachable -> new Result.Refused(Failure.of(unreachable));
      case ApiResult.Unknown unknown -> new Result.Refused(Failure.of(unknown));
    };
  }
}
